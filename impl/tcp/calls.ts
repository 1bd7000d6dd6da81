/** What users call: connections are opened, used and given up. */
import { takeBlock } from '../lib/client/request-numbers.ts';
import { without } from '../lib/collections/sorted-map.ts';
import { complete, send } from '../lib/effects.ts';
import { type Connection, newConnection, type Place } from './connection.ts';
import { connect, listen } from './handshake.ts';
import { follow, type Host, type HostStep, keyOf, timers } from './host.ts';
import { abort } from './reset.ts';
import { plus } from './segment.ts';
import { close, write } from './sender.ts';
import { interrupted, type Operation, type Told } from './user.ts';

/** The next first number, and what must be durable before it is used. */
export function takeFirst(state: Host) {
  const { firstNumber = -2, firstNumberStep, firstNumbersAtOnce } = state.place.setting;
  const count = state.count + 1;
  return {
    first: plus(firstNumber, state.count * firstNumberStep),
    state: { ...state, count },
    effects: takeBlock(count, firstNumbersAtOnce),
  };
}

const refused = (state: Host, reason: string): HostStep => ({
  state,
  effects: [complete({ type: 'fail', reason })],
});

export function call(state: Host, operation: Operation): HostStep {
  if (operation.type === 'connect' || operation.type === 'listen') return open(state, operation);
  const known = state.connections.get(keyOf(operation));
  if (known === undefined) return refused(state, 'there is no connection');
  if (operation.type === 'abort') return drop(state, known, { type: 'ok', output: null });
  const reason = operation.type === 'write' && whyNotWrite(known, operation.bytes, state.place);
  if (reason) return refused(state, reason);
  return follow({ ...state, asked: operation }, { connection: changed(known, operation) }, known);
}

function changed(connection: Connection, operation: Operation): Connection {
  if (operation.type === 'write') return write(connection, operation.bytes);
  return operation.type === 'close' ? close(connection) : connection;
}

function open(state: Host, operation: Operation): HostStep {
  const { place, connections } = state;
  const { connectionsMax, hosts } = place.setting;
  if (operation.peer === place.self || !hosts.includes(operation.peer))
    return refused(state, 'there is no such host');
  const known = connections.get(keyOf(operation));
  if (known !== undefined && known.state !== 'CLOSED') return refused(state, 'the port is in use');
  if (known === undefined && connections.size >= connectionsMax)
    return refused(state, 'there are too many connections');
  const asking = { ...state, asked: operation };
  if (operation.type === 'listen')
    return follow(asking, { connection: listen(operation, place.setting) });
  const { first, ...taken } = takeFirst(asking);
  const step = follow(taken.state, connect(operation, first, place));
  return { ...step, effects: [...taken.effects, ...step.effects] };
}

/** What users are told who write to a connection that takes no more. */
export const closedReason = 'the connection is closed';

function whyNotWrite(
  { state, queue }: Connection,
  bytes: string,
  { setting }: Place,
): string | undefined {
  if (state !== 'ESTABLISHED' && state !== 'CLOSE-WAIT') return closedReason;
  if (/[^\0-\xff]/.test(bytes)) return 'these are not bytes';
  return queue.length + bytes.length > setting.queueBytes ? 'the peer is too slow' : undefined;
}

/** The user no longer waits. A connection that is not established has nobody else to care for it. */
export function giveUp(state: Host): HostStep | undefined {
  const { asked } = state;
  if (asked === undefined) return undefined;
  const outcome = interrupted(asked, 'gave up');
  const known = state.connections.get(keyOf(asked));
  if (known !== undefined && (asked.type === 'connect' || asked.type === 'listen'))
    return drop(state, known, outcome);
  return { state: { ...state, asked: undefined }, effects: [complete(outcome)] };
}

function drop(state: Host, before: Connection, outcome: Told): HostStep {
  const { place, connections } = state;
  const after = newConnection(before, 'CLOSED', place.setting);
  return {
    state: { ...state, asked: undefined, connections: without(connections, keyOf(before)) },
    effects: [
      complete(outcome),
      ...abort(before, place).map(send),
      ...timers(place, after, { before }),
    ],
  };
}
