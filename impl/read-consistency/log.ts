/**
 * The log of one replica, and the store after its committed entries. The state machine is that of impl/raft, which carries out
 * each write once and keeps the place of the client's last one. Entries are applied as soon as they are committed, so a read
 * looks at the store as it is after `commit` entries.
 */
import { type Data, decode, encode } from '../lib/codec/cbor.ts';
import { asText } from '../lib/validation/shape.ts';
import { machineOfData, plain } from '../raft/codec.ts';
import { applyOperation } from '../raft/key-value.ts';
import { applied, firstMachine, type Machine } from '../raft/machine.ts';
import type { Entry, Piece, Setting } from './message.ts';

export interface Log {
  /** The first `start` entries are dropped. */
  readonly start: number;
  /** The epoch of the last dropped entry. */
  readonly startEpoch: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly machine: Machine;
}

/** The first epoch has begun, and all replicas have its first entry. */
export const firstLog: Log = {
  start: 1,
  startEpoch: 1,
  entries: [],
  commit: 1,
  machine: firstMachine,
};

export function lengthOf({ start, entries }: Log): number {
  return start + entries.length;
}

/** The number of entries up to the end of this piece. */
export function endOf({ from, entries }: Piece): number {
  return from + entries.length;
}

/** Of an entry that is kept, or of the last dropped one. */
export function epochAt({ start, startEpoch, entries }: Log, place: number): number {
  return entries[place - start - 1]?.epoch ?? startEpoch;
}

/** The epoch of the leader that this log is from. Each leader begins with an entry of its own, so the last entry tells. */
export function epochOf(log: Log): number {
  return epochAt(log, lengthOf(log));
}

/** The entries after the first `from`. If some of them are dropped: the store, and the entries after it. */
export function pieceOf(log: Log, from: number): Piece {
  const { start, entries } = log;
  return from >= start ? { from, entries: entries.slice(from - start) } : snapshotOf(log);
}

/** The store, and the entries that are not committed yet. */
export function snapshotOf(log: Log): Piece {
  const { start, entries, commit, machine } = log;
  const snapshot = { epoch: epochAt(log, commit), machine: encode(plain(machine)) };
  return { from: commit, snapshot, entries: entries.slice(commit - start) };
}

/** The log up to the place where the piece begins, and then the piece. Of that, `commit` entries are committed. */
export function extended(log: Log, piece: Piece, commit: number, setting: Setting): Log {
  return trimmed(appliedUpTo(withPiece(log, piece), commit, setting), setting);
}

function withPiece(log: Log, { from, snapshot, entries }: Piece): Log {
  if (snapshot !== undefined) {
    const machine = machineOfData(decode(snapshot.machine) as Data);
    return { start: from, startEpoch: snapshot.epoch, entries, commit: from, machine };
  }
  const kept = log.entries.slice(0, Math.max(0, from - log.start));
  return { ...log, entries: [...kept, ...entries.slice(Math.max(0, log.start - from))] };
}

function appliedUpTo(log: Log, commit: number, { sessionsMax }: Setting): Log {
  let { machine } = log;
  for (let index = log.commit + 1; index <= commit; index++) {
    const { command } = log.entries[index - log.start - 1] as Entry;
    machine = applied(machine, storable(command), { index, sessionsMax, apply: applyOperation });
  }
  return { ...log, machine, commit: Math.max(log.commit, commit) };
}

/** Entries written before operations were validated may hold a value that no snapshot can, such as 0.5. It becomes text. */
function storable(command: Entry['command']): Entry['command'] {
  if (command === 'NoOp' || command.operation.type !== 'put') return command;
  const { operation } = command;
  try {
    if (typeof operation.value !== 'string') encode(operation.value ?? null);
    return command;
  } catch {
    return { ...command, operation: { ...operation, value: asText(operation.value) } };
  }
}

function trimmed(log: Log, { keptMax }: Setting): Log {
  const start = Math.max(log.start, log.commit - keptMax);
  const entries = log.entries.slice(start - log.start);
  return { ...log, start, startEpoch: epochAt(log, start), entries };
}
