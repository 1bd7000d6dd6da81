/**
 * A server takes its snapshot of an earlier state of its state machine, so that some applied
 * entries stay in the log. A follower that lags a little then gets entries, and not a snapshot.
 * States are immutable, so keeping an old one needs no copy.
 */
import { sortedMap } from '../../lib/collections/sorted-map.ts';
import { entriesFrom, type Server, type Snapshot, termAt } from '../server.ts';
import type { StateMachine } from '../state-machine.ts';
import { entryWeight, weighsMore } from '../storage/weight.ts';

/**
 * Two decoded states that are at least `keptEntries` apart, or fewer entries that are large. The
 * older one is therefore always old enough: it is the next snapshot, or the one that the server
 * has.
 */
export interface SnapshotCandidates {
  readonly older: Snapshot<unknown>;
  readonly newer: Snapshot<unknown>;
}

export function candidatesOf(snapshot: Snapshot<unknown>): SnapshotCandidates {
  return { older: snapshot, newer: snapshot };
}

export function encoded(stateMachine: StateMachine, snapshot: Snapshot<unknown>): Snapshot {
  const store = sortedMap(stateMachine.snapshot.encode(snapshot.machine.store));
  return { ...snapshot, machine: { ...snapshot.machine, store } };
}

export function decoded(stateMachine: StateMachine, snapshot: Snapshot): Snapshot<unknown> {
  const { index, machine } = snapshot;
  const store = index === 0 ? stateMachine.initial : stateMachine.snapshot.decode(machine.store);
  return { ...snapshot, machine: { ...machine, store } };
}

export function aged(
  candidates: SnapshotCandidates,
  server: Server,
  { keptEntries, pieceBytes }: { readonly keptEntries: number; readonly pieceBytes: number },
): SnapshotCandidates {
  const { applied: index, machine } = server;
  const since = entriesFrom(server, candidates.newer.index + 1, index);
  if (since.length < keptEntries && !weighsMore(since, entryWeight, 4 * pieceBytes))
    return candidates;
  return { older: candidates.newer, newer: { index, term: termAt(server, index), machine } };
}
