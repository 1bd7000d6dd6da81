/**
 * A log: its last entries, and a snapshot of the store that all before them have made. Two logs are compared by the epochs of
 * their entries, never by their lengths or by how much was acknowledged: Kafka did the latter, and lost writes (KIP-101,
 * KIP-279). Where position and epoch are the same, so is all that comes before.
 */

import { apply, emptyStore, type Store } from '../chain-replication/store.ts';
import { asText } from '../lib/validation/shape.ts';
import type { Ends, Entry, LogEnd, Piece, Request } from './message.ts';

/** The store after the first `length` entries, the last one of epoch `last`. */
export type Snapshot = LogEnd & { readonly store: Store };

export interface Log {
  readonly start: Snapshot;
  readonly entries: readonly Entry[];
}

/** All replicas begin with it: one entry, with which the first primary has begun. */
export const firstLog: Log = { start: { last: 1, length: 1, store: emptyStore }, entries: [] };

export function endOf(log: Log): LogEnd {
  const length = lengthOf(log);
  return { last: epochAt(log, length), length };
}

export function lengthOf({ start, entries }: Log): number {
  return start.length + entries.length;
}

/** Of the entry at a position, from 1; 0: the log ends before it, or has it only in the snapshot. */
export function epochAt({ start, entries }: Log, position: number): number {
  if (position === start.length) return start.last;
  return entries[position - start.length - 1]?.epoch ?? 0;
}

/** The entries behind one position, up to another. */
export function entriesOf(log: Log, from: number, to = lengthOf(log)): readonly Entry[] {
  const { start, entries } = log;
  return entries.slice(from - start.length, to - start.length);
}

/** The store after the first `to` entries, made from an earlier one. */
export function storeAt(log: Log, to: number, { length, store }: Omit<Snapshot, 'last'>): Store {
  return entriesOf(log, length, to).reduce(
    (made, { request }, index) =>
      isOperation(request) ? apply(made, request, length + index + 1) : made,
    store,
  );
}

/** Entries written before operations were validated may hold anything. Those of an unknown type change nothing. */
export function isOperation(request: Request | null): request is Request {
  return /^(get|read|put|cas)$/.test(asText(request?.operation?.type));
}

export function withLast({ start, entries }: Log, entry: Entry): Log {
  return { start, entries: [...entries, entry] };
}

/** The log with this piece at its end, in the place of what it had there. */
export function joined(log: Log, { position, after, store, entries }: Piece): Log {
  if (store !== null) {
    const { versions, sessions } = store;
    const whole = { versions: new Map(versions), sessions: new Map(sessions) };
    return { start: { last: after, length: position, store: whole }, entries };
  }
  const { start } = log;
  return { start, entries: [...entriesOf(log, start.length, position), ...entries] };
}

/** The oldest entries go into the snapshot, until there are `max` left. Those behind position `until` stay. */
export function shortened(log: Log, max: number, until = lengthOf(log)): Log {
  const { start } = log;
  const length = Math.max(start.length, Math.min(until, lengthOf(log) - max));
  const snapshot = { last: epochAt(log, length), length, store: storeAt(log, length, start) };
  return { start: snapshot, entries: entriesOf(log, length) };
}

/** What comes behind a position. If the snapshot hides that, it is all that there is. */
export function pieceOf(log: Log, position: number): Piece {
  const { start, entries } = log;
  if (position >= start.length)
    return {
      position,
      after: epochAt(log, position),
      store: null,
      entries: entriesOf(log, position),
    };
  const { last: after, length, store } = start;
  const sent = { versions: [...store.versions], sessions: [...store.sessions] };
  return { position: length, after, store: sent, entries };
}

export function isBehind(one: LogEnd, other: LogEnd): boolean {
  return one.last < other.last || (one.last === other.last && one.length < other.length);
}

/** For each epoch the position of its last entry. Of the epochs in the snapshot only the last one is known. */
export function endsOf({ start, entries }: Log): Ends {
  const ends = entries.map(({ epoch }, index) => [epoch, start.length + index + 1] as const);
  return [...new Map([[start.last, start.length], ...ends])];
}

/**
 * The number of entries that both logs have in common; 0: the snapshots hide it. An epoch has one primary, which only appends.
 * So two logs are the same up to the last epoch that is in both, and as far as both have entries of it.
 */
export function partingPoint(log: Log, ends: Ends): number {
  const own = new Map(endsOf(log));
  return Math.max(...ends.map(([epoch, end]) => Math.min(end, own.get(epoch) ?? 0)));
}
