/** When a user's call must be refused, answered or kept waiting: the table in specs/tcp/README.md. */
import type { NodeStep } from 'lockstep/model';
import type { Connection, Received } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Operation, Result } from '../../impl/tcp/user.ts';
import { allOf, arrivedIn, find, isOpening, nameIn, sentIn } from './steps.ts';

const opens = ({ type }: Operation): boolean => type === 'connect' || type === 'listen';

function isRefused(operation: Operation, host: Host): boolean {
  const { self, setting } = host.context;
  const known = find(host, operation);
  if (opens(operation)) {
    if (operation.peer === self || !setting.hosts.includes(operation.peer)) return true;
    return known ? known.state !== 'CLOSED' : host.connections.size >= setting.connectionsMax;
  }
  if (known === undefined || operation.type !== 'write') return known === undefined;
  return (
    !['ESTABLISHED', 'CLOSE-WAIT'].includes(known.state) ||
    known.queue.length + operation.bytes.length > setting.queueBytes ||
    [...operation.bytes].some((byte) => byte > '\xff')
  );
}

function mustWait({ type }: Operation, connection: Connection | undefined): boolean {
  if (connection === undefined || connection.wasReset) return false;
  if (type === 'read') return connection.buffer === '' && !connection.hasEnded;
  if (type === 'write') return connection.queue !== '';
  return type === 'close' ? connection.isFinPending : isOpening(connection);
}

export function callRules({ event, before, after, effects }: NodeStep<Host>): true | string {
  const operation = event.type === 'call' ? (event.operation as Operation) : before.openCall;
  const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome as
    | Result
    | undefined;
  if (operation === undefined) return allOf({ 'only a call is answered': outcome === undefined });
  const [from, to] = [find(before, operation), find(after, operation)];
  const isCall = event.type === 'call';
  if (isCall && isRefused(operation, before))
    return allOf({ 'the call is refused': outcome?.type === 'fail' && effects.length === 1 });
  const givesUp = event.type === 'input' && nameIn(event, before) !== undefined;
  const resets = sentIn(effects).filter(({ type }) => type === 'Reset');
  if (operation.type === 'abort' || (givesUp && opens(operation)))
    return allOf({
      'the connection is dropped': to === undefined && outcome?.type === (givesUp ? 'fail' : 'ok'),
      'the peer is reset':
        from?.state === 'LISTEN' || from?.state === 'CLOSED'
          ? resets.length === 0
          : resets[0]?.seq === from?.next,
    });
  if (isCall && operation.type === 'write' && to?.queue !== `${from?.queue}${operation.bytes}`)
    return 'the bytes are not queued';
  if (isCall && opens(operation)) {
    const asked = 'congestionControl' in operation ? operation.congestionControl : undefined;
    if (to?.congestionControl !== (asked ?? before.context.setting.congestionControl))
      return 'the connection has another congestion controller than the call or the host names';
  }
  if (outcome === undefined)
    return allOf({
      'the call has to wait': !givesUp && after.openCall !== undefined && mustWait(operation, to),
    });
  const isReset =
    arrivedIn(event)?.type === 'Reset' || (from?.wasReset === true && !opens(operation));
  if (givesUp || isReset) {
    const mayHaveArrived = operation.type === 'write' || operation.type === 'close';
    return allOf({
      'the call is interrupted': outcome.type === (mayHaveArrived ? 'info' : 'fail'),
      'the call is over': after.openCall === undefined && to?.wasReset !== true,
    });
  }
  if (outcome.type !== 'ok' || after.openCall !== undefined) return 'the call must succeed and end';
  if (operation.type !== 'read')
    return allOf({
      'the call is complete': !mustWait(operation, to),
      'a close sends a FIN':
        operation.type !== 'close' || !['ESTABLISHED', 'CLOSE-WAIT'].includes(to?.state ?? ''),
    });
  const { bytes, hasEnded } = outcome.output as Received;
  return allOf({
    'a read returns something': bytes !== '' || hasEnded,
    'a read takes all that there is':
      (!isCall || bytes === from?.buffer) &&
      (to?.buffer ?? '') === '' &&
      hasEnded === (to?.hasEnded ?? true),
  });
}
