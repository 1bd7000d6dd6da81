/**
 * Replicates any deterministic state machine (state-machine.ts) with Raft. The result is a whole
 * protocol: servers with a write-ahead log, snapshots and linearizable reads, and clients with
 * sessions, retries and redirects. Other protocols build on this file; raft.ts is its first user.
 */
import { type Data, encodeJson } from '../lib/codec/cbor.ts';
import { json, oneOf, refined, validator, variants } from '../lib/validation/shape.ts';
import type { Protocol } from '../protocol.ts';
import { serverProgram } from './node/server-program.ts';
import { clusterOptions, operationRoom, type RaftOptions, serverOptions } from './options.ts';
import { clientProgram } from './sessions/client.ts';
import type { StateMachine } from './state-machine.ts';
import type { Transfer } from './transfer.ts';

/**
 * All servers must have the same `stateMachine`. A client's operation ends as `ok`, as `fail` (a
 * read without a reply), or as `info` (it may have been executed, at most once). A leader takes the
 * input `{ type: 'transfer', target }`. Throws RangeError if a size in `options` is out of range.
 *
 * @example
 * const counter = replicatedStateMachine<number, 'next' | 'last', number>(
 *   {
 *     name: 'counter',
 *     initial: 0,
 *     operations: oneOf(['next', 'last']),
 *     isRead: (operation) => operation === 'last',
 *     read: (count) => count,
 *     apply: (count) => ({ state: count + 1, output: count + 1 }),
 *     snapshot: jsonSnapshot(),
 *   },
 *   { servers: ['s1', 's2', 's3'], clients: ['c1'] },
 * );
 */
export function replicatedStateMachine<State, Operation, Output>(
  stateMachine: StateMachine<State, Operation, Output>,
  options: RaftOptions,
): Protocol {
  const { servers, clients, attemptsMax = Math.max(6, servers.length + 1) } = options;
  const server = serverProgram(serverOptions(stateMachine, options));
  const client = clientProgram({ servers, attemptsMax, stateMachine });
  // `operationRoom` leaves 128 bytes for the rest of a record, which needs half of them.
  const bytesMax = operationRoom(options) + 64;
  const loggable = refined(json(), (operation) =>
    encodeJson(operation as Data).length > bytesMax
      ? `is larger than the ${bytesMax} bytes that fit into the log`
      : undefined,
  );
  const checkShape = validator(stateMachine.operations);
  const checkLoggable = validator(loggable);
  return {
    name: stateMachine.name,
    nodes: [...servers, ...clients],
    clients,
    options: clusterOptions(options),
    program: (node) => (servers.includes(node) ? server : client),
    validateOperation: (operation) => checkShape(operation) ?? checkLoggable(operation),
    validateInput: validator(variants<Transfer>({ transfer: { target: oneOf(servers) } }), 'input'),
  };
}
