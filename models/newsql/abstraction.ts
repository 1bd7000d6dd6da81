/**
 * The state of specs/newsql/NewSql.tla, from the notes of history-variables.ts. Keys and shards are
 * numbered from 1.
 */
import { type NodeId, sameData } from 'lockstep/model';
import { isIn } from '../../impl/lib/transactions/keys.ts';
import { isReading } from '../../impl/lib/transactions/message.ts';
import { clientOf, numberOf, type Row, type Tx } from '../../impl/newsql/message.ts';
import { isNote, type Note, type NoteOf } from './history-variables.ts';
import type { Layout } from './layout.ts';

export interface Txn {
  readonly id: Tx;
  readonly reads: ReadonlySet<number>;
  readonly writes: ReadonlySet<number>;
  readonly stale: number;
  readonly began: number;
}

/** The fields that not every variable has are optional. */
export interface Fact {
  readonly tx: Txn;
  readonly shard?: number;
  readonly seen?: ReadonlySet<readonly [key: number, writer: Tx]>;
  readonly ts?: number;
  readonly at?: number;
}

type Facts = Record<'locks' | 'prepared' | 'resolved' | 'committed' | 'snapshots', Fact[]>;

export interface View extends Readonly<Facts> {
  readonly now: number;
  readonly txns: readonly Txn[];
  readonly aborted: readonly Txn[];
  readonly closed: readonly number[];
  /** Not a variable: the term of each shard's newest leader. */
  readonly terms: readonly number[];
}

export type Records = (node: NodeId) => readonly unknown[];

function notesOf(records: Records, nodes: readonly NodeId[]): readonly Note[] {
  return nodes.flatMap((node) => records(node).filter(isNote));
}

function only<Kind extends Note['note']>(notes: readonly Note[], kind: Kind): NoteOf<Kind>[] {
  return notes.filter((note): note is NoteOf<Kind> => note.note === kind);
}

/** Each committed entry once, as the replica that first applied it saw it. */
function logOf(notes: readonly Note[]): readonly NoteOf<'entry'>[] {
  const all = only(notes, 'entry').sort(
    (one, other) => one.index - other.index || one.at - other.at,
  );
  return all.filter(({ index }, position) => index !== all[position - 1]?.index);
}

/**
 * The transactions that were prepared before an entry and no longer after it. `ts` is the commit
 * timestamp, or 0 for an abort.
 */
function resolutionsIn(
  log: readonly NoteOf<'entry'>[],
): readonly { readonly id: Tx; readonly ts: number; readonly at: number }[] {
  return log.flatMap(({ command, prepared, at }, position) => {
    const ts = command.type === 'commit' ? command.timestamp : 0;
    return (log[position - 1]?.prepared ?? [])
      .filter(([id]) => !prepared.some(([other]) => other === id))
      .map(([id]) => ({ id, ts, at }));
  });
}

const knownTxns = new WeakMap<Note, Txn>();

function txnOf({ keys }: Layout, note: NoteOf<'begin'>): Txn {
  const { accesses, staleTicks = 0 } = note.operation;
  const numbers = (has: (key: string) => boolean) =>
    new Set(keys.flatMap((key, index) => (has(key) ? [index + 1] : [])));
  const txn = knownTxns.get(note) ?? {
    id: note.tx,
    reads: numbers((key) =>
      accesses.some((one) =>
        one.type === 'scan' ? isIn(one, key) : one.type !== 'write' && one.key === key,
      ),
    ),
    writes: numbers((key) => accesses.some((one) => !isReading(one) && one.key === key)),
    stale: staleTicks,
    began: note.at,
  };
  knownTxns.set(note, txn);
  return txn;
}

export function viewOf(layout: Layout, records: Records): View {
  const { keys, options } = layout;
  const byClients = notesOf(records, options.clients);
  const byShard = options.shards.map(({ servers }) => notesOf(records, servers));
  const logs = byShard.map(logOf);
  const txns = new Map(only(byClients, 'begin').map((note) => [note.tx, txnOf(layout, note)]));
  const txn = (tx: Tx): Txn => txns.get(tx) as Txn;
  const shardOf = (key: string): number =>
    options.shards.findLastIndex(({ from }) => from <= key) + 1;
  const coordinatorOf = ({ reads, writes }: Txn): number =>
    shardOf(keys[Math.min(...reads, ...writes) - 1] as string);
  const seenIn = writersIn(layout, logs.flat());
  const used = new Map(only(byClients, 'used').map(({ tx, rows }) => [tx, rows]));
  const facts: Facts = { locks: [], prepared: [], resolved: [], committed: [], snapshots: [] };
  const terms = byShard.map((notes) =>
    Math.max(0, ...only(notes, 'leads').map(({ term }) => term)),
  );

  for (const [index, log] of logs.entries()) {
    const shard = index + 1;
    for (const { id, ts, at } of resolutionsIn(log)) {
      const tx = txn(id);
      facts.resolved.push({ tx, shard, ts });
      if (ts > 0 && coordinatorOf(tx) === shard)
        facts.committed.push({ tx, ts, at, seen: seenIn(used.get(id) ?? []) });
    }
    for (const [id, ts] of log.at(-1)?.prepared ?? []) {
      const rows = (used.get(id) ?? []).filter(([key]) => shardOf(key) === shard);
      facts.prepared.push({ tx: txn(id), shard, ts, seen: seenIn(rows) });
    }
    const everPrepared = new Set(log.flatMap(({ prepared }) => prepared.map(([id]) => id)));
    for (const [id, rows] of readLocks(byShard[index] ?? [], terms[index] ?? 0))
      if (!everPrepared.has(id)) facts.locks.push({ tx: txn(id), shard, seen: seenIn(rows) });
  }
  for (const { tx, server, timestamp: ts, rows, at } of only(byClients, 'snapshot')) {
    const shard = options.shards.findIndex(({ servers }) => servers.includes(server)) + 1;
    facts.snapshots.push({ tx: txn(tx), shard, ts, at, seen: seenIn(rows) });
  }
  const aborted = [...txns.values()].filter(
    (tx) =>
      tx.writes.size > 0 &&
      hasEnded(logs[coordinatorOf(tx) - 1]?.at(-1), tx.id) &&
      !facts.committed.some((commit) => commit.tx === tx),
  );
  const times = [...facts.committed, ...facts.snapshots].map(({ at = 0 }) => at);
  const now = Math.max(0, ...times, ...[...txns.values()].map(({ began }) => began));
  const closed = logs.map((log) => log.at(-1)?.closed ?? 0);
  return { ...facts, now, txns: [...txns.values()], aborted, closed, terms };
}

/** The transaction is not prepared, and never will be. */
function hasEnded(last: NoteOf<'entry'> | undefined, tx: Tx): boolean {
  if (last === undefined || last.prepared.some(([other]) => other === tx)) return false;
  return last.ended.some(([client, number]) => client === clientOf(tx) && number >= numberOf(tx));
}

/** The locks of a deposed leader do not count, since it cannot commit a prepare record. */
function readLocks(notes: readonly Note[], term: number): ReadonlyMap<Tx, readonly Row[]> {
  const locks = new Map<Tx, readonly Row[]>();
  for (const note of notes) {
    if (note.note === 'read' && note.term === term) locks.set(note.tx, note.rows);
    if (note.note === 'release' && note.term === term) locks.delete(note.tx);
  }
  return locks;
}

/**
 * Names each row by the committed transaction that wrote it. Every operation of a workload writes
 * values of its own.
 */
function writersIn({ keys }: Layout, entries: readonly NoteOf<'entry'>[]) {
  const commands = entries.map(({ command }) => command);
  const committed = new Set(commands.flatMap((one) => (one.type === 'commit' ? [one.tx] : [])));
  const writes = commands.flatMap((one) =>
    one.type === 'prepare' && committed.has(one.tx)
      ? one.work.writes.map(([key, value]) => ({ key, value, tx: one.tx }))
      : [],
  );
  return (rows: readonly Row[]): NonNullable<Fact['seen']> =>
    new Set(
      rows.map(([key, value]) => {
        const write = writes.find((one) => one.key === key && sameData(one.value, value));
        return [keys.indexOf(key) + 1, write?.tx ?? 'no transaction'] as const;
      }),
    );
}
