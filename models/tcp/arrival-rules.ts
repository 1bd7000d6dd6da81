/** What an arriving segment must do to the control block, and how it must be answered: RFC 9293, section 3.10.7. */
import { type NodeStep, sameData } from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Segment } from '../../impl/tcp/segment.ts';
import { allOf, arrivedIn, classify, find, gap, reassembled, sentIn, sizeOf } from './steps.ts';

type Verdict = 'ignore' | 'reset' | 'challenge' | 'abort' | 'synchronize' | 'accept';

/** How a host must treat a segment. */
export function verdictOn(arrived: Segment, known: Connection | undefined, host: Host): Verdict {
  const { type } = arrived;
  if (known?.state === 'LISTEN' && type === 'Syn') return 'synchronize';
  if (known === undefined || known.state === 'CLOSED' || known.state === 'LISTEN')
    return type === 'Reset' ? 'ignore' : 'reset';
  const { seq, ack } = classify(arrived, known, host.context.setting);
  if (known.state === 'SYN-SENT') {
    if (type === 'Reset') return ack === 'all' ? 'abort' : 'ignore';
    if (type !== 'Syn' && ack !== 'all') return 'reset';
    return type.startsWith('Syn') ? 'synchronize' : 'ignore';
  }
  if (type === 'Reset' && known.state === 'TIME-WAIT') return 'ignore';
  if (type === 'Reset') return seq === 'next' ? 'abort' : 'challenge';
  if (type !== 'Syn' && known.state === 'SYN-RECEIVED' && ack !== 'all') return 'reset';
  return type === 'Syn' || seq === 'outside' || ack === 'unsent' ? 'challenge' : 'accept';
}

export function arrivalRules(step: NodeStep<Host>): true | string {
  const { event, before, after, effects } = step;
  const arrived = arrivedIn(event) as Segment;
  const name = { peer: arrived.source, port: arrived.port };
  const [from, to] = [find(before, name), find(after, name)];
  const sent = sentIn(effects);
  const types = sent.map(({ type }) => type).join();
  const verdict = verdictOn(arrived, from, before);
  if (verdict === 'accept') return accepted(arrived, from as Connection, to, step);
  if (verdict === 'synchronize')
    return allOf({
      'the SYN is acknowledged':
        types === (arrived.type === 'Syn' ? 'SynAck' : 'Ack') &&
        gap(arrived.seq, sent[0]?.ack ?? 0) === 1,
      'the window of the SYN is taken':
        to !== undefined && gap(to.next, to.edge) === arrived.window,
    });
  if (verdict === 'abort') {
    const isNotified = effects.some(({ kind }) => kind === 'complete');
    const listens = from?.state === 'SYN-RECEIVED' && from.isPassive;
    return allOf({
      'a reset is not answered': sent.length === 0,
      'a reset is reported to the user': listens
        ? to?.state === 'LISTEN' && to.isPassive && to.congestionControl === from.congestionControl
        : isNotified
          ? !to
          : to?.wasReset === true,
      'a reset discards all data': to === undefined || to.buffer + to.queue === '',
    });
  }
  const answer = { ignore: '', reset: 'Reset', challenge: 'Ack' }[verdict];
  return allOf({
    [`the answer is [${answer}]`]: types === answer,
    'a reset has the numbers that its receiver expects': sent.every(
      ({ type, seq, ack }) =>
        type !== 'Reset' || (seq === arrived.ack && gap(arrived.seq, ack) === sizeOf(arrived)),
    ),
    'an unacceptable segment changes nothing': sameData(from, to),
  });
}

function accepted(
  arrived: Segment,
  from: Connection,
  to: Connection | undefined,
  { before, effects }: NodeStep<Host>,
): true | string {
  const isAllAcknowledged = gap(from.acked, arrived.ack) > from.queue.length;
  if (to === undefined)
    return allOf({
      'only the last acknowledgement ends it': from.state === 'LAST-ACK' && isAllAcknowledged,
    });
  const { bufferBytes } = before.context.setting;
  const count = Math.max(0, gap(from.acked, arrived.ack));
  const room = from.hasEnded ? 0 : bufferBytes - gap(from.unread, from.expected);
  const { bytes, hasEnded } = reassembled(arrived, from, room);
  const offset = gap(from.expected, arrived.seq);
  const isStored = (at: number): boolean =>
    offset + at >= room ||
    gap(to.expected, arrived.seq + at) < 0 ||
    to.outOfOrder.has((arrived.seq + at) | 0);
  const sent = sentIn(effects);
  return allOf({
    'the acknowledged bytes leave the queue':
      gap(from.acked, to.acked) === count && to.queue === from.queue.slice(count),
    'the window only moves forward':
      gap(from.edge, to.edge) === Math.max(0, gap(from.edge, arrived.ack) + arrived.window),
    'the bytes in order are delivered':
      gap(from.expected, to.expected) === bytes.length + (hasEnded ? 1 : 0) &&
      to.buffer === (to.unread === from.unread ? from.buffer + bytes : '') &&
      to.hasEnded === (from.hasEnded || hasEnded),
    'out-of-order bytes are kept':
      from.hasEnded ||
      (Array.from({ length: sizeOf(arrived) }, (_, at) => at).every(isStored) &&
        [...from.outOfOrder.keys()].every((n) => gap(to.expected, n) < 0 || to.outOfOrder.has(n))),
    'data and FIN are acknowledged': sizeOf(arrived) === 0 || sent.length > 0,
    'an acknowledgement is not acknowledged':
      sizeOf(arrived) > 0 || sent.every(({ type }) => type !== 'Ack'),
    'the state follows TcpStates': stateAfter(from, isAllAcknowledged, hasEnded) === to.state,
  });
}

/** The mapping to TcpStates refuses a wrong transition. This also notices one that is missing. */
function stateAfter(from: Connection, isAllAcknowledged: boolean, completes: boolean): string {
  const hasFin = from.hasEnded || completes;
  if (['SYN-RECEIVED', 'ESTABLISHED', 'CLOSE-WAIT'].includes(from.state))
    return hasFin ? 'CLOSE-WAIT' : 'ESTABLISHED';
  if (from.state === 'LAST-ACK') return isAllAcknowledged ? 'CLOSED' : 'LAST-ACK';
  if (from.isFinPending && !isAllAcknowledged) return hasFin ? 'CLOSING' : 'FIN-WAIT-1';
  return hasFin ? 'TIME-WAIT' : 'FIN-WAIT-2';
}
