/** The user's calls: opening, using and aborting connections. */

import { takeBlock } from '../lib/client/request-numbers.ts';
import { without } from '../lib/collections/sorted-map.ts';
import { complete, send } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import { type Connection, newConnection } from './connection.ts';
import { connect, listen } from './handshake.ts';
import { finishStep, type Host, type HostStep, keyOf, timers } from './host.ts';
import type { Setting } from './options.ts';
import { defaultFirstIsn } from './options.ts';
import { abort } from './reset.ts';
import { plus } from './segment.ts';
import { close, write } from './sender.ts';
import { interrupted, type Operation, type Result } from './user.ts';

/** The next initial sequence number, and the step that reserves it durably. */
export function takeIsn(state: Host): readonly [isn: number, reserved: HostStep] {
  const { firstIsn = defaultFirstIsn, isnStep, isnBlock } = state.context.setting;
  const isnCount = state.isnCount + 1;
  return [
    plus(firstIsn, state.isnCount * isnStep),
    { state: { ...state, isnCount }, effects: takeBlock(isnCount, isnBlock) },
  ];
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
  const { setting } = state.context;
  const reason = operation.type === 'write' && writeError(known, operation.bytes, setting);
  if (reason) return refused(state, reason);
  const connection = applied(known, operation);
  return finishStep({ ...state, openCall: operation }, { connection }, known);
}

function applied(connection: Connection, operation: Operation): Connection {
  if (operation.type === 'write') return write(connection, operation.bytes);
  return operation.type === 'close' ? close(connection) : connection;
}

function open(state: Host, operation: Operation): HostStep {
  const { context, connections } = state;
  const { connectionsMax, hosts } = context.setting;
  if (operation.peer === context.self || !hosts.includes(operation.peer))
    return refused(state, 'there is no such host');
  const known = connections.get(keyOf(operation));
  if (known !== undefined && known.state !== 'CLOSED') return refused(state, 'the port is in use');
  if (known === undefined && connections.size >= connectionsMax)
    return refused(state, 'there are too many connections');
  const calling = { ...state, openCall: operation };
  if (operation.type === 'listen')
    return finishStep(calling, { connection: listen(operation, context.setting) });
  const [isn, reserved] = takeIsn(calling);
  return andThen(reserved, (host) => finishStep(host, connect(operation, isn, context)));
}

/** The reason for refusing a write after a close or a reset. */
export const closedReason = 'the connection is closed';

function writeError(
  { state, queue }: Connection,
  bytes: string,
  { queueBytes }: Setting,
): string | undefined {
  if (state !== 'ESTABLISHED' && state !== 'CLOSE-WAIT') return closedReason;
  if (/[^\0-\xff]/.test(bytes)) return 'these are not bytes';
  return queue.length + bytes.length > queueBytes ? 'the send buffer is full' : undefined;
}

/** The user stops waiting. That aborts a connection which is not yet established. */
export function giveUp(state: Host): HostStep | undefined {
  const { openCall } = state;
  if (openCall === undefined) return undefined;
  const outcome = interrupted(openCall, 'gave up');
  const known = state.connections.get(keyOf(openCall));
  if (known !== undefined && (openCall.type === 'connect' || openCall.type === 'listen'))
    return drop(state, known, outcome);
  return { state: { ...state, openCall: undefined }, effects: [complete(outcome)] };
}

function drop(state: Host, before: Connection, outcome: Result): HostStep {
  const { context, connections } = state;
  const connection = newConnection(before, 'CLOSED', context.setting);
  return {
    state: { ...state, openCall: undefined, connections: without(connections, keyOf(before)) },
    effects: [
      complete(outcome),
      ...abort(before, context).map(send),
      ...timers(context, { connection }, before),
    ],
  };
}
