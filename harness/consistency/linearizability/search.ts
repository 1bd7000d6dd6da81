/**
 * The general search for a linearization: iterative depth-first search with a cache of
 * configurations (Wing and Gong 1993; Lowe 2017). Operations are linearized ("placed") as late as
 * possible, only when one of them returns.
 *
 * Five reductions preserve completeness. A read that fits the state is placed at once. Among
 * identical open operations, only the first to return is tried. An operation that need not happen
 * is tried only if it changes the state and the next step could not have followed without it. A
 * configuration subsumes those that used more indeterminate operations (visited.ts). The search
 * backtracks when an open read can no longer return its output (the object's `growth`).
 */
import type { Budget } from '../budget.ts';
import type { History, Operation } from '../history.ts';
import { arena } from './arena.ts';
import { Configuration } from './configuration.ts';
import { GrowthPruning } from './growth-pruning.ts';
import { type AnyObject, nowhere, Steps } from './steps.ts';
import { type Timeline, timeline } from './timeline.ts';
import { Unknowns } from './unknowns.ts';
import { VisitedSet } from './visited.ts';

/**
 * A partial linearization that cannot be extended: the operation that must come next is not
 * allowed.
 */
export interface DeadEnd {
  /** Indices into the history, in the order in which they took effect. */
  readonly order: readonly number[];
  readonly state: unknown;
}

export type Outcome =
  | { readonly type: 'order'; readonly order: readonly number[]; readonly state: unknown }
  /**
   * `stuck` is the operation that no partial linearization gets past; `deadEnds` are those that
   * reach it.
   */
  | {
      readonly type: 'none';
      readonly stuck: number;
      readonly deadEnds: readonly DeadEnd[];
      /** The last configuration, well before the end, that every partial linearization passes. */
      readonly checkpoint?: DeadEnd | undefined;
    }
  | { readonly type: 'unknown'; readonly reason: string };

export interface SearchOptions {
  /**
   * How many dead ends to report; they are found by a second search over the beginning of the
   * history.
   */
  readonly deadEndsMax?: number;
  /**
   * Operations that either happened as observed, within their interval, or not at all (shrink.ts).
   */
  readonly isOptional?: (index: number) => boolean;
}

/** Searches one partition, which is all of `history`. Results are indices into `history`. */
export function search(
  history: History,
  object: AnyObject,
  budget: Budget,
  { deadEndsMax = 8, isOptional }: SearchOptions = {},
): Outcome {
  const isIrrelevant = (index: number) =>
    neverMatters(history[index]!, object, isOptional?.(index));
  const line = timeline(history, { isIrrelevant, isOptional });
  const first = new Search({ history, line, object, budget });
  const found = first.run();
  if (budget.exhausted !== undefined) return { type: 'unknown', reason: budget.exhausted };
  if (found) return { type: 'order', ...first.here() };
  const stuck = line.source[line.stops[first.furthest]!]!;
  if (deadEndsMax === 0) return { type: 'none', stuck, deadEnds: [] };
  const second = new Search({ history, line, object, budget });
  second.collect(first.furthest, first.lastCommonStop(), deadEndsMax);
  const { deadEnds, checkpoint } = second;
  return { type: 'none', stuck, deadEnds, checkpoint };
}

// A failed operation did not happen; a read that need not happen changes nothing when it does.
function neverMatters(operation: Operation, object: AnyObject, optional = false): boolean {
  const { outcome, input, output } = operation;
  if (outcome === 'fail') return true;
  if (outcome === 'ok') return optional && object.isRead?.(input, output) === true;
  return object.asRegister?.(input, undefined)?.type === 'read';
}

/**
 * The minimum distance in stops from a checkpoint to the end, so that an explanation has some
 * context.
 */
const contextStops = 12;

interface Task {
  readonly history: History;
  readonly line: Timeline;
  readonly object: AnyObject;
  readonly budget: Budget;
}

class Search {
  readonly #steps: Steps;
  readonly #line: Timeline;
  readonly #budget: Budget;
  readonly #at: Configuration;
  readonly #visited: VisitedSet;
  /**
   * The stack frames, one per configuration on the current path: the trail length and the number of
   * choices.
   */
  readonly #marks: Int32Array;
  readonly #bases: Int32Array;
  readonly #isExpanded: Int32Array;
  /**
   * The state before the optional operation that led here, if no step has depended on that
   * operation yet; else -1.
   */
  readonly #unused: Int32Array;
  #depth = 0;
  /** Pairs (operation, state after it, or -1 to leave it out), the next to try on top. */
  readonly #choices: number[] = [];
  /** For each completed operation, its index in return order. */
  readonly #rank: Int32Array;
  /**
   * The number of configurations seen at each stop, capped at 2. Passing a stop without a frame
   * counts as 2.
   */
  readonly #met: Int32Array;
  readonly #pruning: GrowthPruning | undefined;
  /**
   * For each kind of operation, the open one that returns first, and the round in which it was
   * recorded.
   */
  readonly #first: Int32Array;
  readonly #round: Int32Array;
  #rounds = 0;
  #collectAt = -1;
  #checkpointAt = -1;
  #deadEndsMax = 0;
  furthest = 0;
  readonly deadEnds: DeadEnd[] = [];
  checkpoint: DeadEnd | undefined;

  constructor({ history, line, object, budget }: Task) {
    const steps = new Steps(history, line, object, budget);
    const size = line.source.length;
    this.#steps = steps;
    this.#line = line;
    this.#budget = budget;
    const unknown = [...line.unknown.keys()].filter((operation) => line.unknown[operation] === 1);
    const unknowns = new Unknowns(unknown, (operation) => steps.kind(operation));
    this.#at = new Configuration(line, unknowns, 0);
    this.#visited = new VisitedSet(this.#at.open.length);
    const take = arena(line.stops.length + 7 * size + 4);
    this.#met = take(line.stops.length);
    this.#marks = take(size + 1);
    this.#bases = take(size + 1);
    this.#isExpanded = take(size + 1);
    this.#unused = take(size + 1);
    this.#rank = take(size);
    line.stops.forEach((operation, index) => {
      this.#rank[operation] = index;
    });
    this.#first = take(size);
    this.#round = take(size);
    this.#pruning =
      object.growth && new GrowthPruning({ history, line, growth: object.growth, steps });
  }

  /**
   * Returns true if a linearization was found (see `here`), and false if there is none or the
   * budget is exhausted.
   */
  run(): boolean {
    if (this.#enter(-1, -1)) return true;
    while (this.#depth > 0 && this.#budget.exhausted === undefined) {
      const frame = this.#depth - 1;
      this.#at.undo(this.#marks[frame]!);
      if (this.#choices.length > this.#bases[frame]!) {
        if (this.#take()) return true;
      } else if (this.#isExpanded[frame] === 1) {
        this.#noteDeadEnd(this.#at.stop);
        this.#depth--;
      } else {
        this.#isExpanded[frame] = 1;
        this.#expandOthers(this.#unused[frame]!);
      }
    }
    return false;
  }

  /** A stop at which all paths had the same single configuration, or -1. */
  lastCommonStop(): number {
    let stop = this.furthest - contextStops;
    while (stop >= 0 && this.#met[stop] !== 1) stop--;
    return Math.max(stop, -1);
  }

  /** Searches again, for the dead ends at one stop and the configuration at another. */
  collect(stop: number, checkpointAt: number, deadEndsMax: number): void {
    this.#collectAt = stop;
    this.#checkpointAt = checkpointAt;
    this.#deadEndsMax = deadEndsMax;
    this.run();
  }

  #take(): boolean {
    const state = this.#choices.pop()!;
    const operation = this.#choices.pop()!;
    const { state: before, stop } = this.#at;
    if (state < 0) this.#at.drop();
    else this.#at.place(operation, state);
    const unused = state >= 0 && this.#isDispensable(operation) ? before : -1;
    return this.#enter(unused, stop);
  }

  #isDispensable(operation: number): boolean {
    return this.#line.unknown[operation] === 1 || this.#line.optional[operation] === 1;
  }

  /**
   * Advances to the next stop that cannot be passed, and pushes a frame unless the configuration
   * was visited. Returns true at the end of the history. `from` is the stop whose frame led here.
   */
  #enter(unused: number, from: number): boolean {
    const at = this.#at;
    let reads = 0;
    for (let seen = 0; !at.finished; ) {
      at.openCalls();
      reads += this.#placeReads(seen);
      seen = at.called;
      if (at.isPlaced[at.stopped] === 0) break;
      if (at.stop !== from) this.#met[at.stop] = 2;
      at.pass();
    }
    if (at.finished) return true;
    const reach = this.#pruning?.reach(at, this.#rank) ?? at.stop;
    if (reach > this.furthest) this.furthest = reach;
    if (!this.#visited.add(at.stop, at.state, at.open, at.unknowns.used)) return false;
    this.#met[at.stop] = Math.min(2, this.#met[at.stop]! + 1);
    if (at.stop === this.#checkpointAt) this.checkpoint = this.here();
    if (reach > at.stop) {
      this.#noteDeadEnd(reach);
      return false;
    }
    const frame = this.#depth++;
    this.#marks[frame] = at.mark();
    this.#bases[frame] = this.#choices.length;
    this.#isExpanded[frame] = 0;
    this.#unused[frame] = reads === 0 ? unused : -1;
    this.#pushChoices(at.stopped, this.#unused[frame]!);
    if (this.#line.optional[at.stopped] === 1) this.#choices.push(at.stopped, -1);
    return false;
  }

  /**
   * Places all open reads that fit the state, looking only at those invoked as number `from` or
   * later.
   */
  #placeReads(from: number): number {
    const at = this.#at;
    let count = 0;
    for (let op = at.previous[at.end]!; op !== at.end && op >= from; ) {
      const before = at.previous[op]!;
      if (this.#steps.isRead[op] === 1 && this.#steps.reads(op, at.state)) {
        at.place(op, at.state);
        count++;
      }
      op = before;
    }
    return count;
  }

  // `unused` is the state before an optional operation that led here. A choice that gives the same
  // result from that state is skipped: the configuration without the optional operation is reached
  // elsewhere, and subsumes this one.
  #pushChoices(operation: number, unused: number): void {
    const move = this.#steps.move(operation, this.#at.state);
    if (move === nowhere) return;
    const without = unused < 0 ? nowhere : this.#steps.move(operation, unused);
    if (move > nowhere) this.#pushChoice(operation, move, without);
    else for (const state of this.#steps.several(move)) this.#pushChoice(operation, state, without);
  }

  #pushChoice(operation: number, state: number, without: number): void {
    if (this.#isDispensable(operation) && state === this.#at.state) return;
    if (without === state) return;
    if (without < nowhere && this.#steps.several(without).includes(state)) return;
    this.#choices.push(operation, state);
  }

  /**
   * Pushes all ways to place another operation before the stopped one. Those after which it fits
   * are tried first.
   */
  #expandOthers(unused: number): void {
    const start = this.#choices.length;
    const unknown = this.#at.unknowns.candidates(this.#at.called);
    for (const operation of unknown) this.#pushChoices(operation, unused);
    this.#pushOpen(unused);
    const { stopped, state } = this.#at;
    if (this.#steps.move(stopped, state) !== nowhere) return;
    const pushed = this.#choices.splice(start);
    const enabling: number[] = [];
    for (let index = 0; index < pushed.length; index += 2) {
      const enables = this.#steps.move(stopped, pushed[index + 1]!) !== nowhere;
      (enables ? enabling : this.#choices).push(pushed[index]!, pushed[index + 1]!);
    }
    for (const element of enabling) this.#choices.push(element);
  }

  /**
   * Pushes the first to return of each kind of open operation. Reads are skipped: those that fit
   * are already placed.
   */
  #pushOpen(unused: number): void {
    const at = this.#at;
    const round = ++this.#rounds;
    this.#noteFirst(at.stopped, round);
    for (let op = at.next[at.end]!; op !== at.end; op = at.next[op]!)
      if (this.#steps.isRead[op] === 0) this.#noteFirst(op, round);
    for (let op = at.next[at.end]!; op !== at.end; op = at.next[op]!) {
      if (this.#steps.isRead[op] === 1 || op === at.stopped) continue;
      if (this.#first[this.#steps.kind(op)] === op) this.#pushChoices(op, unused);
    }
  }

  #noteFirst(operation: number, round: number): void {
    const kind = this.#steps.kind(operation);
    const isLater =
      this.#round[kind] === round && this.#rank[this.#first[kind]!]! <= this.#rank[operation]!;
    if (isLater) return;
    this.#round[kind] = round;
    this.#first[kind] = operation;
  }

  #noteDeadEnd(stop: number): void {
    if (stop !== this.#collectAt || this.deadEnds.length >= this.#deadEndsMax) return;
    this.deadEnds.push(this.here());
  }

  here(): DeadEnd {
    const order = this.#at.order().map((operation) => this.#line.source[operation]!);
    return { order, state: this.#steps.stateOf(this.#at.state) };
  }
}
