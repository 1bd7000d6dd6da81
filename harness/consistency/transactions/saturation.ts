/**
 * Infers a register's version order by saturation, for the two levels that require a total order
 * consistent with session or real-time order. If T read a key from V, and W writes it too:
 *
 *     W comes before T  =>  W comes before V        (else T would have read W, or something after it)
 *     V comes before W  =>  T comes before W        (else T would have read W)
 *
 * The rules are applied to a fixed point (Biswas and Enea 2019, section 3; Cobra, OSDI 2020, prunes
 * the same way). Reachability is stored as vector clocks: for each transaction, how much of each
 * session precedes and follows it. Only each session's nearest writer matters; session order
 * implies the rest.
 *
 * A cycle is a violation. Without one, level-search.ts searches the remaining orders.
 */
import type { Budget } from '../budget.ts';
import { type Forced, type Sessions, sessionsOf } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import { kinds } from './dependencies.ts';
import { Edges, type Graph, pack, topologicalOrder } from './graph.ts';
import { WriterTable } from './writer-table.ts';

export interface Saturated {
  /** Transactions, and one node for each return where real time counts. */
  readonly nodes: number;
  readonly edges: Edges;
  readonly forced: readonly Forced[];
  /** `incomplete`: the budget ran out, and more edges may follow. */
  readonly outcome: 'cycle' | 'complete' | 'incomplete';
}

export interface SaturationOptions {
  /**
   * Adds the dependencies to start from, which include the session order. Returns how many nodes it
   * adds.
   */
  readonly start: (edges: Edges) => number;
  /** The transactions whose reads the order must explain; default all. */
  readonly readers?: readonly number[];
  readonly budget: Budget;
}

/** The size limit for all clocks together, in entries. */
const cellsMax = 1 << 25;
/** One step of the budget pays for this many clock entries in one round. */
const cellsPerStep = 4096;

/** Saturates one history any number of times, with the same tables. */
export class Saturation {
  readonly #compiled: Compiled;
  readonly #sessions: Sessions;
  readonly #writers: WriterTable;

  constructor(compiled: Compiled) {
    this.#compiled = compiled;
    this.#sessions = sessionsOf(compiled);
    this.#writers = new WriterTable(compiled, this.#sessions);
  }

  run({ start, readers, budget }: SaturationOptions): Saturated {
    const { committed, reads } = this.#compiled;
    const edges = new Edges(4 * committed.length + reads.key.length + 1024);
    const nodes = committed.length + start(edges);
    const cells = nodes * this.#sessions.sessions;
    const round = new Round(this.#compiled, this.#sessions, this.#writers, edges);
    const { forced } = round;
    for (;;) {
      const graph = pack(nodes, edges);
      const order = topologicalOrder(graph);
      if (order === undefined) return { nodes, edges, forced, outcome: 'cycle' };
      if (cells > cellsMax || !budget.spendMany((cells + 32 * edges.count) / cellsPerStep))
        return { nodes, edges, forced, outcome: 'incomplete' };
      if (!round.infer(graph, order, readers ?? committed.keys()))
        return { nodes, edges, forced, outcome: 'complete' };
    }
  }
}

class Round {
  readonly forced: Forced[] = [];
  readonly #compiled: Compiled;
  readonly #sessions: Sessions;
  readonly #edges: Edges;
  readonly #writers: WriterTable;
  /**
   * For each node and session: the last position that precedes or is the node, and the first that
   * follows it.
   */
  #before = new Int32Array(0);
  #after = new Int32Array(0);

  constructor(compiled: Compiled, sessions: Sessions, writers: WriterTable, edges: Edges) {
    this.#compiled = compiled;
    this.#sessions = sessions;
    this.#edges = edges;
    this.#writers = writers;
  }

  /** Adds the edges that follow from the graph. Returns whether there were any. */
  infer(graph: Graph, order: Int32Array, readers: Iterable<number>): boolean {
    this.#computeClocks(graph, order);
    const { reads } = this.#compiled;
    const count = this.#edges.count;
    for (const t of readers)
      for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++)
        this.#inferFrom(t, reads.key[slot]!, reads.from[slot]!);
    return this.#edges.count > count;
  }

  /** Sets the clocks. */
  #computeClocks({ nodes, start, target }: Graph, order: Int32Array): void {
    const { session, position, sessions } = this.#sessions;
    const { committed } = this.#compiled;
    if (this.#before.length === 0) this.#before = new Int32Array(nodes * sessions);
    if (this.#after.length === 0) this.#after = new Int32Array(nodes * sessions);
    const before = this.#before.fill(0);
    const after = this.#after.fill(never);
    for (let t = 0; t < committed.length; t++) {
      if (committed[t] === 0) continue;
      before[t * sessions + session[t]!] = position[t]!;
      after[t * sessions + session[t]!] = position[t]!;
    }
    for (const node of order)
      for (let e = start[node]!; e < start[node + 1]!; e++) {
        const from = node * sessions;
        const to = target[e]! * sessions;
        for (let s = 0; s < sessions; s++)
          if (before[from + s]! > before[to + s]!) before[to + s] = before[from + s]!;
      }
    for (let at = order.length - 1; at >= 0; at--) {
      const from = order[at]! * sessions;
      for (let e = start[order[at]!]!; e < start[order[at]! + 1]!; e++) {
        const to = target[e]! * sessions;
        for (let s = 0; s < sessions; s++)
          if (after[to + s]! < after[from + s]!) after[from + s] = after[to + s]!;
      }
    }
  }

  #inferFrom(t: number, key: number, from: number): void {
    const { session, position, sessions } = this.#sessions;
    const mine = t * sessions;
    const theirs = from * sessions;
    const end = this.#writers.firstCell(key + 1);
    for (let cell = this.#writers.firstCell(key); cell < end; cell++) {
      const s = this.#writers.sessionOf(cell);
      const earlier = this.#writers.lastUpTo(cell, this.#before[mine + s]!, t);
      if (earlier !== -1 && earlier !== from) {
        if (from === initial) this.#edges.add(t, earlier, kinds.rw);
        else if (this.#before[theirs + s]! < position[earlier]!) {
          this.#edges.add(earlier, from, kinds.ww);
          this.forced.push({ first: earlier, second: from, reader: t, key });
        }
      }
      const since = from === initial ? 1 : this.#after[theirs + s]!;
      const later = this.#writers.firstFrom(cell, since, from === initial ? t : from, t);
      if (later !== -1 && this.#after[mine + session[later]!]! > position[later]!)
        this.#edges.add(t, later, kinds.rw);
    }
  }
}

const never = 0x7fffffff;
