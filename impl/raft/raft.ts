/**
 * Raft (Ongaro and Ousterhout, ATC 2014; Ongaro's thesis, 2014), configured as a key-value store.
 * For another state machine, see replicated-state-machine.ts. For membership changes, see
 * impl/raft-reconfig.
 *
 * The core of the paper is in server.ts, message.ts, election.ts and replication.ts. Each folder
 * adds one mechanism to it.
 */

import { nameBytesMax, textBytesMax } from '../lib/validation/shape.ts';
import type { Protocol } from '../protocol.ts';
import { type KeyValueMachine, keyValueMachine } from './key-value.ts';
import type { NodeOptions } from './node/node-state.ts';
import { operationRoom, type RaftOptions, serverOptions } from './options.ts';
import { replicatedStateMachine } from './replicated-state-machine.ts';
import {
  jsonSnapshot,
  mapSnapshot,
  type SnapshotCodec,
  type StateMachine,
} from './state-machine.ts';

export type { RaftOptions, SnapshotCodec, StateMachine };
export { jsonSnapshot, mapSnapshot, replicatedStateMachine };

/** Throws RangeError if a size is out of range. */
export function raft(options: RaftOptions): Protocol {
  return replicatedStateMachine(storeFor(options), options);
}

export function nodeOptions(options: RaftOptions): NodeOptions {
  return serverOptions(storeFor(options), options);
}

/** The largest operation has a key and two values. */
export function storeFor(options: RaftOptions): KeyValueMachine {
  const room = operationRoom(options);
  const share = Math.max(Math.floor(room / 3), Math.floor((room - nameBytesMax) / 2));
  return keyValueMachine(Math.min(textBytesMax, share));
}
