/**
 * The session guarantees (Terry et al. 1994), defined by visibility and arbitration as in Viotti
 * and Vukolic 2016. They state what a transaction must see besides what it read, because of its own
 * session or the sessions that it observed. Each session may have its own arbitration order, in
 * which writers precede their observers and versions follow the order that lists reveal. So
 * sessions are checked independently, and may order concurrent writes differently. Reads are
 * checked individually: atomic visibility belongs to other levels. PRAM is read your writes,
 * monotonic reads and monotonic writes together, plus the session's own order in its own view.
 */
import { type Forced, ordersByClock, predecessors, sessionsOf } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import { anyCycle, cyclicPart, type Step } from './cycles.ts';
import { kinds } from './dependencies.ts';
import { orderOfFollowed } from './followed-writes.ts';
import { Edges, orderByIndex, pack } from './graph.ts';

export const sessionLevels = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'pram',
] as const;

export type SessionLevel = (typeof sessionLevels)[number];

/**
 * The orders that readers force on writers. Each holds only in the view of the reader's session.
 */
export function sessionOrders(compiled: Compiled, level: SessionLevel): Forced[] | 'unknown' {
  switch (level) {
    case 'read-your-writes':
      return orderOfOwn(compiled);
    case 'monotonic-reads':
      return orderOfReads(compiled);
    case 'writes-follow-reads':
      return orderOfFollowed(compiled);
    default:
      return ordersByClock(compiled, level);
  }
}

const pairsMax = 4_000_000;

/** A session's writes to a key precede the versions that the session reads later. */
function orderOfOwn(compiled: Compiled): Forced[] | 'unknown' {
  const { reads, writes, committed } = compiled;
  const { session } = sessionsOf(compiled);
  const sessionWriters = new Map<string, number[]>();
  const forced: Forced[] = [];
  const recorded = new Set<number>();
  const cell = (key: number, t: number) => `${key} ${session[t]}`;
  for (let t = 0; t < committed.length; t++) {
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++) {
      const key = reads.key[slot]!;
      const second = reads.from[slot]!;
      for (const first of sessionWriters.get(cell(key, t)) ?? []) {
        const pair = first * (committed.length + 1) + second + 1;
        if (first === second || (recorded.has(pair) && second !== initial)) continue;
        if (recorded.add(pair).size > pairsMax) return 'unknown';
        forced.push({ first, second, reader: t, key });
      }
    }
    for (let at = writes.first[t]!; at < writes.first[t + 1]!; at++) {
      const list = sessionWriters.get(cell(writes.key[at]!, t));
      if (list === undefined) sessionWriters.set(cell(writes.key[at]!, t), [t]);
      else list.push(t);
    }
  }
  return forced;
}

/** Writers that a session has seen precede the versions of the same key that it reads later. */
function orderOfReads(compiled: Compiled): Forced[] {
  const { reads, writes, committed } = compiled;
  const { session } = sessionsOf(compiled);
  const forced: Forced[] = [];
  /** By key and session: the writers seen that are not known to come before another one of them. */
  const seen = new Map<string, Set<number>>();
  const cell = (key: number, t: number) => `${key} ${session[t]}`;

  function orderBeforeReads(t: number): void {
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++) {
      const key = reads.key[slot]!;
      const second = reads.from[slot]!;
      const writers = seen.get(cell(key, t));
      if (writers === undefined) continue;
      for (const first of writers)
        if (first !== second && first !== t) forced.push({ first, second, reader: t, key });
    }
  }

  /** A session that has seen a writer has seen all of its writes, also those to other keys. */
  function markAsSeen(writer: number, reader: number): void {
    for (let at = writes.first[writer]!; at < writes.first[writer + 1]!; at++) {
      const writers = seen.get(cell(writes.key[at]!, reader));
      if (writers === undefined) seen.set(cell(writes.key[at]!, reader), new Set([writer]));
      else writers.add(writer);
    }
  }

  for (let t = 0; t < committed.length; t++) {
    orderBeforeReads(t);
    // The writers that were seen earlier now precede the version that was read, so they can be
    // forgotten. A transaction's reads are compared with what its session saw before it, not with
    // each other, so the update waits until after its last read.
    const begin = reads.first[t]!;
    const end = reads.first[t + 1]!;
    for (let slot = begin; slot < end; slot++)
      if (reads.from[slot] !== initial) seen.delete(cell(reads.key[slot]!, t));
    for (let slot = begin; slot < end; slot++)
      if (reads.from[slot] !== initial) markAsSeen(reads.from[slot]!, t);
  }
  return forced;
}

/** Adds the edges that are common to every session's arbitration order. */
function addRelation(compiled: Compiled, level: SessionLevel, edges: Edges): void {
  if (level === 'monotonic-writes' || level === 'pram') addWritersInSessions(compiled, edges);
  if (level === 'writes-follow-reads') addFollowing(compiled, edges);
}

function addWritersInSessions({ transactions, committed, writes }: Compiled, edges: Edges): void {
  const last = new Map<string, number>();
  for (let t = 0; t < transactions.length; t++) {
    if (committed[t] === 0 || writes.first[t] === writes.first[t + 1]) continue;
    const { process, outcome } = transactions[t]!;
    const before = last.get(process);
    if (before !== undefined) edges.add(before, t, kinds.session);
    if (outcome === 'ok') last.set(process, t);
  }
}

/**
 * Each transaction gets an extra node, numbered after all transactions, for what its session has
 * read so far. A writer follows its node.
 */
function addFollowing(compiled: Compiled, edges: Edges): void {
  const { reads, writes, committed } = compiled;
  const count = committed.length;
  const before = predecessors(compiled);
  for (let t = 0; t < count; t++) {
    if (committed[t] === 0) continue;
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++)
      if (reads.from[slot] !== initial) edges.add(reads.from[slot]!, count + t, kinds.wr);
    if (before[t] !== -1) edges.add(count + before[t]!, count + t, kinds.session);
    if (writes.first[t] !== writes.first[t + 1]) edges.add(count + t, t, kinds.follows);
  }
}

/** Finds a cycle in the view of some session. `base` has the edges that all sessions share. */
export function sessionCycle(
  compiled: Compiled,
  level: SessionLevel,
  { base, forced }: { base: Edges; forced: readonly Forced[] },
): Step[] | undefined {
  const count = compiled.committed.length;
  addRelation(compiled, level, base);
  const all = cyclicPart(2 * count, base, -1);
  if (all !== undefined) return anyCycle(all);
  // Edges that agree with one topological order of the base cannot close a cycle, which is nearly
  // always the case.
  const rank = orderByIndex(pack(2 * count, base));
  const rankOf = (node: number) => (node < count ? rank[node]! : rank[node - count]! - 0.5);
  for (const sessionSteps of ordersOfSessions(compiled, level, forced).values()) {
    if (sessionSteps.every(({ from, to }) => rankOf(from) < rankOf(to))) continue;
    const edges = new Edges(base.count + sessionSteps.length);
    for (let e = 0; e < base.count; e++) edges.add(base.from[e]!, base.to[e]!, base.kind[e]!);
    for (const { from, to, kind } of sessionSteps) edges.add(from, to, kind);
    const cyclic = cyclicPart(2 * count, edges, -1);
    if (cyclic !== undefined) return anyCycle(cyclic);
  }
  return undefined;
}

/** For each session, the edges that only its own view has. */
function ordersOfSessions(
  compiled: Compiled,
  level: SessionLevel,
  forced: readonly Forced[],
): Map<number, Step[]> {
  const { session } = sessionsOf(compiled);
  const bySession = new Map<number, Step[]>();
  const add = (reader: number, step: Step) => {
    const steps = bySession.get(session[reader]!);
    if (steps === undefined) bySession.set(session[reader]!, [step]);
    else steps.push(step);
  };
  const before = predecessors(compiled);
  for (const [t, from] of before.entries()) {
    // An indeterminate transaction has its own session, but follows its predecessor in the view of
    // the predecessor's session.
    if (from !== -1 && (session[from] === session[t] || level === 'pram'))
      for (const step of ownSteps(compiled, level, from, t)) add(from, step);
  }
  for (const { first, second, reader } of forced)
    if (second !== initial) add(reader, { from: first, to: second, kind: kinds.forced });
  return bySession;
}

/**
 * The edges that a transaction gets from its session predecessor. The node for what the session has
 * written or seen is numbered as in `addFollowing`.
 */
function ownSteps(compiled: Compiled, level: SessionLevel, from: number, t: number): Step[] {
  const { reads, writes, committed } = compiled;
  const count = committed.length;
  if (level === 'pram') return [{ from, to: t, kind: kinds.session }];
  if (level !== 'read-your-writes' && level !== 'monotonic-reads') return [];
  const steps: Step[] = [{ from: count + from, to: count + t, kind: kinds.session }];
  if (reads.first[t] !== reads.first[t + 1])
    steps.push({ from: count + t, to: t, kind: kinds.session });
  if (level === 'read-your-writes' && writes.first[from] !== writes.first[from + 1])
    steps.push({ from, to: count + t, kind: kinds.session });
  if (level === 'monotonic-reads')
    for (let slot = reads.first[from]!; slot < reads.first[from + 1]!; slot++)
      if (reads.from[slot] !== initial)
        steps.push({ from: reads.from[slot]!, to: count + t, kind: kinds.follows });
  return steps;
}
