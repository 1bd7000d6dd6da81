/**
 * Opens the data folders of version 0.1.0, whose replicas kept a log of their own in records. That
 * log is a valid Raft log: an epoch is a term, its owner is the vote, and the committed entries are
 * a snapshot. Each replica converts its own records, and Raft's first checkpoint makes the result
 * durable. The next start lets the old records go. All replicas must be upgraded together.
 */
import { type Data, decode, encode } from '../lib/codec/cbor.ts';
import { mapValues, sortedMap } from '../lib/collections/sorted-map.ts';
import { controlFile } from '../lib/control-file.ts';
import { persist } from '../lib/effects.ts';
import { asText } from '../lib/validation/shape.ts';
import type { Bytes, NodeId } from '../protocol.ts';
import type { Command } from '../raft/command.ts';
import { applyOperation } from '../raft/key-value.ts';
import type { Durable, Snapshot } from '../raft/server.ts';
import { applied, firstMachine, type Machine } from '../raft/sessions/machine.ts';
import { machineOfData } from '../raft/storage/codec.ts';
import { encodeControl } from '../raft/storage/storage.ts';
import { isSegmentFile } from '../write-ahead-log/log.ts';
import type { ReplicaProgram } from './promises.ts';
import { slotOf, withRevision } from './store.ts';

type OldRecord =
  | { readonly type: 'joined'; readonly epoch: number }
  /** The entries replace those after the first `from`. */
  | {
      readonly type: 'taken';
      readonly epoch: number;
      readonly commit: number;
      readonly piece: {
        readonly from: number;
        readonly snapshot?: { readonly epoch: number; readonly machine: Bytes };
        readonly entries: readonly { readonly epoch: number; readonly command: Command }[];
      };
    };

const isOld = (record: unknown): record is OldRecord => typeof record === 'object';
const isBlock = (record: unknown): boolean => record === 'block of numbers';
/** The record that says that Raft's files hold the old data. */
const migrated = 'migrated to Raft';

interface Cluster {
  readonly replicas: readonly NodeId[];
  readonly sessionsMax: number;
}

export function migrating(program: ReplicaProgram, cluster: Cluster): ReplicaProgram {
  return {
    ...program,
    compacted: (_self, records) =>
      records.includes(migrated) ? records.filter((record) => !isOld(record)) : records,
    start(self, records, files, now) {
      const old = records.includes(migrated) ? [] : records.filter(isOld);
      const blocks = records.filter(isBlock);
      if (old.length === 0) return program.start(self, blocks, files, now);
      // Raft creates its segments only after its first control file is durable.
      const isDone = [...files.keys()].some(isSegmentFile);
      const control = () => encodeControl({ start: 1, durable: converted(old, cluster) });
      const all = files.has(controlFile) ? files : new Map([...files, [controlFile, control()]]);
      const step = program.start(self, blocks, all, now);
      return isDone ? { ...step, effects: [persist(migrated), ...step.effects] } : step;
    },
  };
}

function converted(records: readonly OldRecord[], { replicas, sessionsMax }: Cluster): Durable {
  const first = { snapshot: { index: 1, term: 1, machine: firstMachine }, log: [] };
  const { snapshot, log } = records.reduce<Log>(
    (before, record) => (record.type === 'taken' ? taken(before, record, sessionsMax) : before),
    first,
  );
  const currentTerm = records.at(-1)?.epoch ?? 1;
  return {
    currentTerm,
    votedFor: replicas[(currentTerm - 1) % replicas.length] as NodeId,
    snapshot: { ...snapshot, machine: withRevisions(snapshot.machine) },
    log: log.map(({ term, command }, offset) => {
      if (command === 'NoOp') return { term, command };
      const operation = { ...command.operation, revision: snapshot.index + offset + 1 };
      return { term, command: { ...command, operation } };
    }),
  };
}

type Log = Pick<Durable, 'snapshot' | 'log'>;

function taken(before: Log, record: OldRecord & { type: 'taken' }, sessionsMax: number): Log {
  const { from, snapshot: given, entries } = record.piece;
  let snapshot: Snapshot = given
    ? { index: from, term: given.epoch, machine: machineOfData(decode(given.machine) as Data) }
    : before.snapshot;
  const kept = from - snapshot.index;
  const added = entries
    .slice(Math.max(0, -kept))
    .map(({ epoch: term, command }) => ({ term, command: storable(command) }));
  const log = [...before.log.slice(0, Math.max(0, kept)), ...added];
  for (const { term, command } of log.splice(0, record.commit - snapshot.index)) {
    const index = snapshot.index + 1;
    const options = { index, sessionsMax, apply: applyOperation };
    snapshot = {
      index,
      term,
      machine: applied<Machine['store']>(snapshot.machine, command, options),
    };
  }
  return { snapshot, log };
}

/**
 * The revision is the index of the last write, which every replica finds alike whatever it had
 * committed.
 */
function withRevisions({ store, sessions, ended }: Machine): Machine {
  const revision = [...sessions.values()].reduce((last, { used }) => Math.max(last, used), 1);
  const slots = sortedMap([...store].map(([key, value]) => [slotOf(key), value] as const));
  return {
    store: withRevision(slots, revision),
    sessions: mapValues(sessions, (session) => ({ ...session, answer: session.used })),
    ended,
  };
}

/**
 * Entries written before operations were validated may hold a value that no old snapshot could,
 * such as 0.5. It becomes text.
 */
function storable(command: Command): Command {
  if (command === 'NoOp' || command.operation.type !== 'put') return command;
  const { operation } = command;
  try {
    if (typeof operation.value !== 'string') encode(operation.value ?? null);
    return command;
  } catch {
    return { ...command, operation: { ...operation, value: asText(operation.value) } };
  }
}
