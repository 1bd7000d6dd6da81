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
import { prefetchSize } from '../explore/state-table.ts';
import { type Batch, type Evaluator, inputMax, refuse, resultMax } from './batch.ts';
import { absent } from './recent-states.ts';
import type { Job, Span } from './scheduler.ts';
import type { SharedStates } from './shared-states.ts';

/** A speculative evaluation checks no limits, so it must be short. */
const generatedMax = 1 << 20;

export class Expansion implements Evaluator {
  private readonly plan: SearchPlan;
  private readonly states: SharedStates;
  private readonly withSteps: boolean;
  private readonly visibleRows: () => number;
  private readonly failing: ReturnType<typeof predicatesOf>['failing'];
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
    }
    return this.length;
  }

  private readonly onStep = (label: number): void => {
    const { plan, result } = this;
    const slot = label < 0 ? plan.program.labels.length : label;
    result[slot] = (result[slot] as number) + 1;
    if (++this.generated > generatedMax) refuse('size');
    const inModel = this.hold(plan.constraints) && this.hold(plan.actionConstraints);
    const mayBeNew = !inModel || this.propose(slot);
    if ((mayBeNew && !this.hold(plan.invariants)) || !this.hold(plan.actionProperties))
      refuse('violation');
  };

  private hold(formulas: readonly NamedEntry[]): boolean {
    return formulas.length === 0 || this.failing(formulas) === undefined;
  }

  /**
   * Records the step. Returns false if its target is known to be old: it is in the table, or this
   * thread has proposed it before. A thread's batches are in ascending order, so that proposal
   * reaches the table first.
   */
  private propose(slot: number): boolean {
    const { states } = this;
    const codes = this.plan.program.next;
    const cached = states.recent.get(codes);
    if (cached !== absent && !this.withSteps) return false;
    const key = cached < 0 ? states.keyOf(codes) : undefined;
    const hash = key === undefined ? 0 : states.keys.hashOf(key);
    const row = key === undefined ? cached : states.keys.findBefore(key, hash, this.visible);
    if (key !== undefined && states.isStable) states.recent.put(codes, row);
    if (row >= 0) {
      if (this.withSteps) this.begin(~row, 0);
      return false;
    }
    this.begin(slot, 2 * codes.length + 2);
    this.result[this.length++] = hash;
    this.append(key as Int32Array);
    if (states.isReduced) this.append(states.rowOf(codes));
    return cached === absent;
  }

  /** Starts a record with room for `more` words. */
  private begin(second: number, more: number): void {
    if (this.length + 2 + more > resultMax) refuse('size');
    this.result[this.length++] = this.parent;
    this.result[this.length++] = second;
  }

  private append(codes: Int32Array): void {
    const { result, length } = this;
    for (let i = 0; i < codes.length; i++) result[length + i] = codes[i] as number;
    this.length += codes.length;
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
    const { search, states, steps, key, row } = this;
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
      if (slot >= 0) {
        const hash = result[at++] as number;
        for (let i = 0; i < key.length; i++) key[i] = result[at++] as number;
        for (let i = 0; i < row.length; i++) row[i] = result[at++] as number;
        if (states.keys.addHashed(key, hash)) {
          if (this.isOnDisk)
            (search.table as SpilledStates).push(states.localOf(states.isReduced ? row : key, 0));
          else if (states.isReduced) states.rows.push(row);
          search.discover(parent, slot);
        }
      }
      if (steps === undefined) continue;
      for (; begun <= parent; begun++) steps.begin();
      steps.add(slot < 0 ? ~slot : states.keys.row);
    }
    if (steps !== undefined) for (; begun < to; begun++) steps.begin();
    search.skipTo(to);
    return true;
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
