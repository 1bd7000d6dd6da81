/**
 * Searches for a version order that satisfies a level, where the history leaves that order open
 * (the question that Cobra and PolySI give to a SAT solver). Each level is a set of clauses on one
 * total order of events (order-solver.ts). The events are the commits, and for snapshot isolation
 * and prefix also the moments at which snapshots are taken.
 *
 * The main clause: if T read a key from V, and W writes that key too, then W commits before V or
 * after T's snapshot.
 */
import type { Budget } from '../budget.ts';
import { type Compiled, initial } from './compiled.ts';
import { addRealTime, kinds, placesOf, slotOf, type VersionOrder } from './dependencies.ts';
import { Edges } from './graph.ts';
import { IncrementalOrder } from './incremental-order.ts';
import { type Clause, chargeWork, type Precedence, solveOrder } from './order-solver.ts';
import type { Shape } from './shapes.ts';
import { latestEffects } from './writes.ts';

/** Dependencies that every version order has, among them all reads, sessions and real time. */
export interface CertainGraph {
  readonly nodes: number;
  readonly edges: Edges;
}

interface Problem {
  readonly compiled: Compiled;
  readonly shape: Shape;
  /** The event at which a transaction reads. Its commit has the transaction's own number. */
  readonly snapshot: (t: number) => number;
}

export type Found =
  | { readonly verdict: 'ok'; readonly order: VersionOrder }
  /**
   * `involved`: the transactions whose reads and writes no version order explains, given the
   * certain dependencies.
   */
  | { readonly verdict: 'violation'; readonly involved: readonly number[] }
  | { readonly verdict: 'unknown' };

/**
 * Finds a version order that satisfies the level, or shows that there is none. Most systems commit
 * writers in real-time order even if they serve stale reads. That assumption keeps every conflict
 * local, so it is tried first.
 */
export function searchVersionOrder(
  compiled: Compiled,
  shape: Shape,
  certain: CertainGraph,
  budget: Budget,
): Found {
  if ((shape.edges & kinds.realTime) === 0) {
    const before = (shape.before ?? 0) | kinds.realTime;
    const timed = { ...shape, edges: shape.edges | kinds.realTime, before };
    const found = search(compiled, timed, withWritersInRealTime(compiled, certain), budget);
    if (found.verdict !== 'violation') return found;
  }
  return search(compiled, shape, certain, budget);
}

function withWritersInRealTime(compiled: Compiled, certain: CertainGraph): CertainGraph {
  const { committed, writes } = compiled;
  const { from, to, kind, count } = certain.edges;
  const edges = new Edges(count + 1);
  for (let e = 0; e < count; e++)
    if (kind[e] !== kinds.realTime) edges.add(from[e]!, to[e]!, kind[e]!);
  const writers = committed.map((_, t) => (writes.first[t] === writes.first[t + 1] ? 0 : 1));
  return {
    nodes: committed.length + addRealTime({ ...compiled, committed: writers }, edges),
    edges,
  };
}

function search(
  compiled: Compiled,
  shape: Shape,
  { nodes, edges }: CertainGraph,
  budget: Budget,
): Found {
  const count = compiled.committed.length;
  const hasSnapshots = shape.forbids === 'after';
  const snapshot = (t: number) => (hasSnapshots && t < count ? nodes + t : t);
  const problem = { compiled, shape, snapshot };
  const hints = timeHints(problem, hasSnapshots ? nodes + count : nodes);
  const order = IncrementalOrder.of(eventEdges(problem, edges), hints);
  if (order === undefined) return { verdict: 'violation', involved: [] };
  const readers = new Map<Clause, number>();
  const versions = compiled.known.map((known, key) => [...known, ...compiled.open[key]!]);
  const violated = () => {
    const { position } = order;
    for (const writers of versions) writers.sort((a, b) => position[a]! - position[b]!);
    return new Candidate(problem, order, versions).violatedClauses(budget, readers);
  };
  const result = solveOrder(order, violated, budget);
  if (result === 'ok' && budget.exhausted === undefined) return { verdict: 'ok', order: versions };
  if (typeof result === 'string') return { verdict: 'unknown' };
  const events = result.core.flatMap((clause) =>
    [...clause.flat(), readers.get(clause) ?? []].flat(),
  );
  const involved = new Set(events.map((event) => event % nodes));
  return { verdict: 'violation', involved: [...involved].sort((a, b) => a - b) };
}

/**
 * The first order tried: writers commit when they returned or were first read, and other
 * transactions as early as they can.
 */
function timeHints({ compiled, snapshot }: Problem, events: number): Float64Array {
  const { writes, times } = compiled;
  const hints = new Float64Array(events).fill(-Number.MAX_VALUE);
  for (const [t, effect] of latestEffects(compiled).entries()) {
    if (writes.first[t] === writes.first[t + 1]) continue;
    hints[snapshot(t)] = times.invoke[t]!;
    hints[t] = effect;
  }
  return hints;
}

/** The dependencies as edges between events. */
function eventEdges({ compiled, shape, snapshot }: Problem, dependencies: Edges): Edges {
  const edges = new Edges(dependencies.count + compiled.committed.length + 1);
  // Under the other levels a transaction may miss a writer that committed before it.
  const readsPrefix = shape.forbids === 'every' || shape.forbids === 'after';
  for (let e = 0; e < dependencies.count; e++) {
    const from = dependencies.from[e]!;
    const to = dependencies.to[e]!;
    const kind = dependencies.kind[e]!;
    if ((kind & shape.edges) === 0) continue;
    if (kind !== kinds.rw) edges.add(from, kind & (shape.before ?? 0) ? snapshot(to) : to, kind);
    else if (readsPrefix) edges.add(snapshot(from), to, kind);
  }
  for (let t = 0; t < compiled.committed.length; t++)
    if (snapshot(t) !== t) edges.add(snapshot(t), t, kinds.session);
  return edges;
}

/** One order of events, and the version order that follows from it. */
class Candidate {
  readonly #problem: Problem;
  readonly #order: IncrementalOrder;
  readonly #versions: VersionOrder;
  readonly #places: Int32Array;

  constructor(problem: Problem, order: IncrementalOrder, versions: VersionOrder) {
    this.#problem = problem;
    this.#order = order;
    this.#versions = versions;
    this.#places = placesOf(problem.compiled, versions);
  }

  /**
   * Incomplete once the budget is exhausted. Records the reader of each clause about a read in
   * `readers`.
   */
  violatedClauses(budget: Budget, readers: Map<Clause, number>): Clause[] {
    const { compiled, shape } = this.#problem;
    const { reads, writes, committed } = compiled;
    const clauses = (shape.before ?? 0) & kinds.ww ? this.#concurrentWriters() : [];
    this.#order.work += reads.key.length + writes.key.length;
    for (let t = 0; t < committed.length && chargeWork(this.#order, budget); t++)
      for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++) {
        const clause = this.#missedWriter(t, reads.key[slot]!, reads.from[slot]!);
        if (clause === undefined) continue;
        clauses.push(clause);
        readers.set(clause, t);
      }
    return clauses;
  }

  /**
   * Snapshot isolation: of two writers of a key, one commits before the other takes its snapshot.
   */
  #concurrentWriters(): Clause[] {
    const { snapshot } = this.#problem;
    const { position } = this.#order;
    const clauses: Clause[] = [];
    for (const writers of this.#versions)
      for (let at = 1; at < writers.length; at++) {
        const first = writers[at - 1]!;
        const second = writers[at]!;
        if (position[first]! < position[snapshot(second)]!) continue;
        clauses.push([
          [first, snapshot(second)],
          [second, snapshot(first)],
        ]);
      }
    return clauses;
  }

  /**
   * The clause that a read violates if it missed a later version that the level makes visible to
   * it.
   */
  #missedWriter(reader: number, key: number, source: number): Clause | undefined {
    const { compiled, shape, snapshot } = this.#problem;
    const { position } = this.#order;
    const writers = this.#versions[key]!;
    const next = source === initial ? 0 : this.#places[slotOf(compiled, source, key)]! + 1;
    for (let at = next; at < writers.length; at++) {
      const writer = writers[at]!;
      if (position[writer]! >= position[snapshot(reader)]!) break;
      this.#order.work++;
      if (shape.forbids === 'conflicts' && !this.#isDirectlyVisible(writer, reader)) continue;
      const hide: Precedence[] | undefined =
        shape.forbids === 'single' ? this.#waysToCut(writer, reader) : [[snapshot(reader), writer]];
      if (hide === undefined || source === initial) return hide;
      // Two writes that did not overlap in real time most likely took effect in that order.
      const { invoke, end } = compiled.times;
      const overlaps = invoke[writer]! <= Math.min(end[source]!, end[reader]!);
      return overlaps ? [[writer, source], ...hide] : [...hide, [writer, source]];
    }
    return undefined;
  }

  /**
   * Update atomic: a transaction sees the writers that it reads from, and earlier writers of the
   * keys that it writes.
   */
  #isDirectlyVisible(writer: number, t: number): boolean {
    const { compiled } = this.#problem;
    const { reads, writes } = compiled;
    if (reads.from.subarray(reads.first[t]!, reads.first[t + 1]!).includes(writer)) return true;
    const keys = writes.key.subarray(writes.first[t]!, writes.first[t + 1]!);
    return keys.some((key) => slotOf(compiled, writer, key) !== -1);
  }

  /**
   * Parallel snapshot isolation: visibility is transitive along wr and ww edges. If such a path
   * leads from the writer to the reader, returns the reversal of each of its ww edges.
   */
  #waysToCut(writer: number, reader: number): Precedence[] | undefined {
    const { reads, writes } = this.#problem.compiled;
    const { position } = this.#order;
    const successors = new Map([[reader, { to: reader, isWrite: false }]]);
    const reach = (from: number | undefined, to: number, isWrite: boolean) => {
      this.#order.work += 4;
      if (from === undefined || from === initial || successors.has(from)) return;
      if (position[from]! >= position[writer]!) successors.set(from, { to, isWrite });
    };
    for (const t of successors.keys()) {
      if (successors.has(writer)) break;
      for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++)
        reach(reads.from[slot], t, false);
      for (let slot = writes.first[t]!; slot < writes.first[t + 1]!; slot++)
        reach(this.#versions[writes.key[slot]!]![this.#places[slot]! - 1], t, true);
    }
    if (!successors.has(writer)) return undefined;
    const reversals: Precedence[] = [];
    for (let t = writer; t !== reader; t = successors.get(t)!.to)
      if (successors.get(t)!.isWrite) reversals.push([successors.get(t)!.to, t]);
    return reversals;
  }
}
