/**
 * The batches of a breadth-first search. A thread expands rows of the state table, checks all
 * properties, and proposes the successors that it does not find in the table. The main thread adds
 * the proposals in order, so every state gets the same row as with one worker.
 *
 * A result is the count of each label, followed by records. A record is a parent row and then
 * either a label, a key's hash, the key and, under VIEW or SYMMETRY, a row; or, for liveness
 * checking, the complement of a target that is in the table.
 */

import type { SpilledStates } from '../disk/spilled-states.ts';
import {
  type BreadthFirstSearch,
  type NamedEntry,
  predicatesOf,
  type SearchPlan,
} from '../explore/breadth-first.ts';
import type { FoundSteps } from '../explore/found-steps.ts';
import { type RowCode, rowCodeOf } from '../explore/row-code.ts';
import { prefetchSize } from '../explore/state-table.ts';
import { type Batch, type Evaluator, inputMax, refuse, resultMax } from './batch.ts';
import { absent } from './recent-states.ts';
import type { Job, Span } from './scheduler.ts';
import type { SharedStates } from './shared-states.ts';

/** A speculative evaluation checks no limits, so it must be short. */
const generatedMax = 1 << 20;

/** The number of successors that are looked up together, so that their cache misses overlap. */
const lookupSize = 64;

/** A successor that has not been looked up yet. */
interface Successor {
  parent: number;
  slot: number;
  /** Its entry in the cache of recent states, when it was generated. */
  cached: number;
  hash: number;
  readonly codes: Int32Array;
  readonly key: Int32Array;
}

export class Expansion implements Evaluator {
  private readonly plan: SearchPlan;
  private readonly states: SharedStates;
  private readonly withSteps: boolean;
  private readonly visibleRows: () => number;
  private readonly failing: ReturnType<typeof predicatesOf>['failing'];
  private readonly rowCode: RowCode;
  private readonly keyCode: RowCode;
  /** The first `waiting` are in use. */
  private readonly successors: Successor[] = [];
  private waiting = 0;
  private result: Int32Array = new Int32Array(0);
  private length = 0;
  private visible = 0;
  private parent = 0;
  private generated = 0;

  /**
   * `withSteps`: report every step, for the state graph. `visibleRows`: how many rows this thread
   * may read.
   */
  constructor(
    plan: SearchPlan,
    states: SharedStates,
    withSteps: boolean,
    visibleRows: () => number,
  ) {
    this.plan = plan;
    this.states = states;
    this.withSteps = withSteps;
    this.visibleRows = visibleRows;
    this.failing = predicatesOf(plan.program).failing;
    this.rowCode = rowCodeOf(states.width);
    this.keyCode = rowCodeOf(states.keys.width);
  }

  level(batch: Batch): number {
    return batch.level;
  }

  evaluate({ from, to, result, input }: Batch): number {
    const { states } = this;
    const { program, next, checkDeadlock } = this.plan;
    const run = program.entries[next] as () => void;
    this.visible = this.visibleRows();
    this.result = result;
    this.length = program.labels.length + 1;
    this.generated = 0;
    this.waiting = 0;
    result.fill(0, 0, this.length);
    program.sink = this.onStep;
    for (this.parent = from; this.parent < to; this.parent++) {
      const before = this.generated;
      const codes = states.isOnDisk
        ? states.localOf(input, (this.parent - from) * states.width)
        : states.chunkOf(this.parent);
      program.load(codes, 0);
      run();
      if (this.generated === before && checkDeadlock) refuse('violation');
      if (this.waiting >= lookupSize) this.lookUp();
    }
    this.lookUp();
    return this.length;
  }

  private readonly onStep = (label: number): void => {
    const { plan, result } = this;
    const slot = label < 0 ? plan.program.labels.length : label;
    result[slot] = (result[slot] as number) + 1;
    if (++this.generated > generatedMax) refuse('size');
    const inModel = this.hold(plan.constraints) && this.hold(plan.actionConstraints);
    if (inModel) this.enqueue(slot);
    if ((!inModel && !this.hold(plan.invariants)) || !this.hold(plan.actionProperties))
      refuse('violation');
  };

  private hold(formulas: readonly NamedEntry[]): boolean {
    return formulas.length === 0 || this.failing(formulas) === undefined;
  }

  /**
   * A recent state is old: it is in the table, or this thread has proposed it before. A thread's
   * batches are in ascending order, so that proposal reaches the table first.
   */
  private enqueue(slot: number): void {
    const { states } = this;
    const codes = this.plan.program.next;
    const cached = states.recent.get(codes);
    if (cached !== absent && !this.withSteps) return;
    if (this.waiting === this.successors.length) this.addSuccessor();
    const successor = this.successors[this.waiting++] as Successor;
    successor.parent = this.parent;
    successor.slot = slot;
    successor.cached = cached;
    if (cached >= 0) return;
    this.rowCode.copy(codes, 0, successor.codes, 0);
    successor.hash = states.keys.hashOf(states.keyOf(codes, successor.key));
    if (states.isStable) states.recent.put(codes, -1);
  }

  private addSuccessor(): void {
    const codes = new Int32Array(this.states.width);
    const key = new Int32Array(this.states.keys.width);
    if (this.waiting * (3 + key.length) > resultMax) refuse('size');
    this.successors.push({ parent: 0, slot: 0, cached: 0, hash: 0, codes, key });
  }

  /** Records the waiting successors. It overwrites the registers, so no action may be running. */
  private lookUp(): void {
    const { successors, waiting } = this;
    const { keys, recent } = this.states;
    for (let i = 0; i < waiting; i++) keys.prefetch((successors[i] as Successor).hash);
    for (let i = 0; i < waiting; i++) {
      const successor = successors[i] as Successor;
      const { cached, codes, key, hash } = successor;
      const row = cached >= 0 ? cached : keys.findBefore(key, hash, this.visible);
      if (row < 0) this.propose(successor);
      else if (this.withSteps) {
        this.begin(successor.parent, ~row, 0);
        if (cached < 0 && recent.get(codes) !== absent) recent.put(codes, row);
      }
    }
    this.waiting = 0;
  }

  private propose({ parent, slot, cached, hash, codes, key }: Successor): void {
    const { states, plan, result } = this;
    this.begin(parent, slot, 2 * codes.length + 2);
    result[this.length++] = hash;
    this.keyCode.copy(key, 0, result, this.length);
    this.length += key.length;
    if (states.isReduced) {
      this.rowCode.copy(states.rowOf(codes), 0, result, this.length);
      this.length += codes.length;
    }
    if (cached !== absent || plan.invariants.length === 0) return;
    plan.program.loadNext(codes, 0);
    if (!this.hold(plan.invariants)) refuse('violation');
  }

  /** Starts a record with room for `more` words. */
  private begin(parent: number, second: number, more: number): void {
    if (this.length + 2 + more > resultMax) refuse('size');
    this.result[this.length++] = parent;
    this.result[this.length++] = second;
  }
}

/** The main thread's side. The job ends when the states move to disk, and another continues. */
export class ExpansionJob implements Job {
  private readonly search: BreadthFirstSearch;
  private readonly states: SharedStates;
  private readonly steps: FoundSteps | undefined;
  private readonly statesMax: number;
  private readonly key: Int32Array;
  private readonly row: Int32Array;
  private readonly keyCode: RowCode;
  private readonly isOnDisk: boolean;

  constructor(
    search: BreadthFirstSearch,
    states: SharedStates,
    steps: FoundSteps | undefined,
    statesMax = Number.POSITIVE_INFINITY,
  ) {
    this.search = search;
    this.states = states;
    this.steps = steps;
    this.statesMax = statesMax;
    this.isOnDisk = states.isOnDisk;
    this.key = new Int32Array(states.keys.width);
    this.keyCode = rowCodeOf(states.keys.width);
    this.row = new Int32Array(states.isReduced ? states.width : 0);
  }

  get position(): number {
    return this.search.parent;
  }

  get known(): number {
    return this.search.table.size;
  }

  isDone(): boolean {
    return this.isOnDisk !== this.states.isOnDisk || this.search.isDone();
  }

  /** Moves the states that were found so far to the shared table, in the same rows. */
  share(): void {
    const { search, states } = this;
    const { table } = search;
    if (table === states || this.isOnDisk) return;
    table.copyTo(states);
    search.table = states;
    table.clear();
  }

  fill({ from, to, input }: Batch): void {
    if (!this.isOnDisk) return;
    const { table } = this.search;
    for (let row = from, at = 0; row < to; row++) {
      const codes = this.states.rowOf(table.chunkOf(row));
      for (let i = 0; i < codes.length; i++) input[at++] = codes[i] as number;
    }
  }

  spanFrom(from: number): Span {
    const { levelEnd, depth } = this.search;
    const last = this.isOnDisk ? from + Math.floor(inputMax / this.states.width) : this.known;
    return from < levelEnd
      ? { end: Math.min(levelEnd, last), level: depth }
      : { end: Math.min(this.known, last), level: depth + 1 };
  }

  runUntil(end: number): void {
    this.search.expand(end);
  }

  commit({ from, to, result, length }: Batch): boolean {
    const { search, states, steps, key } = this;
    const { taken } = search;
    // The search must stop at the same state as with one worker.
    if (this.known + length / (3 + key.length) > this.statesMax) return false;
    if (from < search.pause && search.pause < to) return false;
    search.beforeState();
    search.poll();
    if (this.isOnDisk !== states.isOnDisk) return false;
    let at = 0;
    for (; at < taken.length; at++) {
      taken[at] = (taken[at] as number) + (result[at] as number);
      search.generated += result[at] as number;
    }
    let begun = from;
    for (let prefetched = at; at < length; ) {
      if (at === prefetched) prefetched = this.prefetch(result, at, length);
      const parent = result[at++] as number;
      const slot = result[at++] as number;
      if (slot >= 0) at = this.addProposal(result, at, parent, slot);
      if (steps === undefined) continue;
      for (; begun <= parent; begun++) steps.begin();
      steps.add(slot < 0 ? ~slot : states.keys.row);
    }
    if (steps !== undefined) for (; begun < to; begun++) steps.begin();
    search.skipTo(to);
    return true;
  }

  /** Adds the proposed state at `start` to the table if it is new, and returns its record's end. */
  private addProposal(result: Int32Array, start: number, parent: number, slot: number): number {
    const { search, states, key, row } = this;
    const hash = result[start] as number;
    this.keyCode.copy(result, start + 1, key, 0);
    let at = start + 1 + key.length;
    for (let i = 0; i < row.length; i++) row[i] = result[at++] as number;
    if (!states.keys.addHashed(key, hash)) return at;
    if (this.isOnDisk)
      (search.table as SpilledStates).push(states.localOf(states.isReduced ? row : key, 0));
    else if (states.isReduced) states.rows.push(row);
    search.discover(parent, slot);
    return at;
  }

  /** Prefetches the slots of some records from `start` on, and returns the end of those records. */
  private prefetch(result: Int32Array, start: number, length: number): number {
    const proposal = 1 + this.key.length + this.row.length;
    let at = start;
    for (let count = 0; count < prefetchSize && at < length; count++, at += 2) {
      if ((result[at + 1] as number) < 0) continue;
      this.states.keys.prefetch(result[at + 2] as number);
      at += proposal;
    }
    return at;
  }
}
