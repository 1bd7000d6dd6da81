/**
 * A best-first search for the actions that make up one step of the code. The caller takes the
 * states one by one with `next`, recognises its goal, and passes the other states to `expand`.
 *
 * The difficulty is to end a search that fails. Most specifications have an action that can be
 * repeated for ever, such as a timeout that raises a term. The search avoids such endless paths,
 * using these terms:
 *
 * - A *place* is a number or a collection within a state, such as `term[n1]`.
 * - A place *overshoots* if it lies beyond both of its values before and after the step. A path
 *   with such a place can reach the goal only if the place comes back.
 * - The *recovery* of a place is the greatest overshoot that the search has seen undone. It starts
 *   at 0.
 * - A place is a *runaway* if an action has moved it further out, although its overshoot already
 *   exceeded its recovery. A path with a runaway is set aside until the recovery grows.
 *
 * For example, a step raises `term` from 1 to 2. The state with `term = 3` overshoots by 1, and is
 * still expanded, because the next action might undo that. The state with `term = 4` is set aside.
 * When no other state is left, a *probe* raises the term a little further, to see whether it wraps
 * round or can be lowered. If it cannot, the search ends.
 *
 * A search that goes on for any other reason is cut at a limit, and then proves nothing.
 */
import type { State, Successor } from '../../tla/spec.ts';
import type { Overshoot } from './distance.ts';

/** A state of the search, with the path that led to it. */
export interface Reached<Step extends Successor = Successor> {
  readonly state: State;
  /** The state before this one on the path. A start has none. */
  readonly previous?: Reached<Step>;
  /** The action that led from `previous` to this state. */
  readonly by?: Step;
  /** The number of actions on the path. */
  readonly depth: number;
  readonly distance: number;
  readonly overshoot: Overshoot;
  /** For each place that overshoots in this state, how far it has gone on this path. */
  readonly excursions: ReadonlyMap<string, Excursion>;
}

interface Excursion {
  /** The greatest overshoot since the place began to overshoot. */
  readonly peak: number;
  /** The overshoot before the action that took the place to its peak. */
  readonly beforePeak: number;
}

export interface SearchProblem<Step extends Successor> {
  /** The successors that the step of the code could include. */
  successors(from: Reached<Step>): readonly Step[];
  /** An estimate of how far the state is from the goal. */
  distance(state: State): number;
  overshoot(state: State): Overshoot;
  /** Only the first state with each key is visited. */
  keyOf(state: State, by?: Step): unknown;
}

/** The most actions by which a probe moves a place outward, or follows it back inward. */
const probeActionsMax = 64;
/** One unit of distance from the goal lowers a state's priority as much as this many actions do. */
const distanceWeight = 4;

export class ActionSearch<Step extends Successor = Successor> {
  /** Whether the limit has left a state unexpanded. */
  isCut = false;
  expansions = 0;
  readonly #problem: SearchProblem<Step>;
  readonly #expansionsMax: number;
  /**
   * A queue of waiting states for each cost. Costs are small integers, and the lowest goes first.
   */
  readonly #queuesByCost: Reached<Step>[][] = [];
  readonly #seenKeys = new Set<unknown>();
  readonly #recoveries = new Map<string, number>();
  /** The probes so far, each as a place and its recovery at that time. */
  readonly #probesMade = new Set<string>();
  /** The states that have a runaway. */
  readonly #setAside: Reached<Step>[] = [];

  constructor(problem: SearchProblem<Step>, starts: readonly State[], expansionsMax: number) {
    this.#problem = problem;
    this.#expansionsMax = expansionsMax;
    for (const state of starts) {
      const distance = problem.distance(state);
      if (this.#markSeen(state))
        this.#enqueue({ state, depth: 0, distance, overshoot: new Map(), excursions: new Map() });
    }
  }

  /**
   * The most promising state that has not been returned yet, or undefined if the search is over.
   */
  next(): Reached<Step> | undefined {
    const cheapest = this.#dequeue();
    if (cheapest !== undefined || this.isCut) return cheapest;
    // Only runaways are left. A probe that raises a recovery moves states back into the queues, so
    // the loop runs over a copy of the list.
    for (const reached of [...this.#setAside])
      for (const place of this.#runawaysOf(reached)) this.#probe(reached, place);
    return this.#dequeue();
  }

  /** Adds the successors of this state to the search, unless the limit is reached. */
  expand(reached: Reached<Step>): void {
    if (this.expansions === this.#expansionsMax) {
      this.isCut = true;
      return;
    }
    this.expansions += 1;
    for (const step of this.#problem.successors(reached)) {
      // A step to a known state is taken too, because it may show that a place comes back.
      const next = this.#take(reached, step);
      if (this.#markSeen(step.state, step)) this.#enqueue(next);
    }
  }

  /** Returns whether the state is new. */
  #markSeen(state: State, by?: Step): boolean {
    const sizeBefore = this.#seenKeys.size;
    this.#seenKeys.add(this.#problem.keyOf(state, by));
    return this.#seenKeys.size > sizeBefore;
  }

  #enqueue(reached: Reached<Step>): void {
    if (this.#runawaysOf(reached).length > 0) {
      this.#setAside.push(reached);
      return;
    }
    const cost = reached.distance * distanceWeight + reached.depth;
    this.#queuesByCost[cost] ??= [];
    this.#queuesByCost[cost].push(reached);
  }

  #dequeue(): Reached<Step> | undefined {
    // The array has holes, for the costs that no state has had.
    return this.#queuesByCost.find((queue) => queue?.length > 0)?.shift();
  }

  /** Extends a path by one action, and learns from each place that the action brings back. */
  #take(previous: Reached<Step>, by: Step): Reached<Step> {
    const { state } = by;
    const overshoot = this.#problem.overshoot(state);
    this.#learnRecoveries(previous, overshoot);
    const excursions = excursionsAfter(previous, overshoot);
    const distance = this.#problem.distance(state);
    return { state, previous, by, depth: previous.depth + 1, distance, overshoot, excursions };
  }

  // Runaways and their recovery.

  #runawaysOf({ excursions }: Reached<Step>): readonly string[] {
    const places: string[] = [];
    for (const [place, { beforePeak }] of excursions)
      if (beforePeak > this.#recoveryOf(place)) places.push(place);
    return places;
  }

  #recoveryOf(place: string): number {
    return this.#recoveries.get(place) ?? 0;
  }

  /** `overshoot` is that of the state which follows `previous`. */
  #learnRecoveries(previous: Reached<Step>, overshoot: Overshoot): void {
    for (const [place, before] of previous.overshoot) {
      const after = overshoot.get(place) ?? 0;
      if (after >= before) continue;
      const { peak } = previous.excursions.get(place) as Excursion;
      const undoneSincePeak = peak - after;
      // A counter that wraps round may land a little beyond the other end of the step's range. So
      // one action that undoes at least half of an overshoot counts as undoing all of it.
      const isLikeWrapping = 2 * after <= before;
      this.#raiseRecovery(place, Math.max(undoneSincePeak, isLikeWrapping ? before : 0));
    }
  }

  #raiseRecovery(place: string, recovery: number): void {
    if (recovery <= this.#recoveryOf(place)) return;
    this.#recoveries.set(place, recovery);
    // A state that still has a runaway is set aside again.
    for (const reached of this.#setAside.splice(0)) this.#enqueue(reached);
  }

  /**
   * Moves a runaway place further out, one action at a time, and tries to bring it back from each
   * position. The probe ends as soon as `#take` has raised the recovery of the place.
   */
  #probe(start: Reached<Step>, place: string): void {
    const recoveryBefore = this.#recoveryOf(place);
    const probeKey = `${place} ${recoveryBefore}`;
    if (this.#probesMade.has(probeKey)) return;
    this.#probesMade.add(probeKey);
    let current: Reached<Step> | undefined = start;
    for (let actions = 0; current !== undefined && actions < probeActionsMax; actions++) {
      const moves = this.#movesOf(current, place);
      this.#followInward(moves.inward, place);
      if (this.#recoveryOf(place) > recoveryBefore) return;
      current = moves.outward;
    }
  }

  /** Takes actions that reduce the overshoot, only so that `#take` learns how far they get. */
  #followInward(start: Reached<Step> | undefined, place: string): void {
    let current = start;
    for (let actions = 0; current?.overshoot.has(place) && actions < probeActionsMax; actions++)
      current = this.#movesOf(current, place).inward;
  }

  /** One successor in which the place overshoots more, and one in which it overshoots less. */
  #movesOf(
    from: Reached<Step>,
    place: string,
  ): Record<'outward' | 'inward', Reached<Step> | undefined> {
    const overshootIn = ({ overshoot }: Reached<Step>): number => overshoot.get(place) ?? 0;
    const successors = this.#problem.successors(from).map((step) => this.#take(from, step));
    return {
      outward: successors.find((next) => overshootIn(next) > overshootIn(from)),
      inward: successors.find((next) => overshootIn(next) < overshootIn(from)),
    };
  }
}

/** The excursions of the state that follows `previous`, and has this overshoot. */
function excursionsAfter(previous: Reached, overshoot: Overshoot): ReadonlyMap<string, Excursion> {
  const excursions = new Map<string, Excursion>();
  for (const [place, amount] of overshoot) {
    const earlier = previous.excursions.get(place);
    const isNewPeak = earlier === undefined || amount > earlier.peak;
    const beforePeak = previous.overshoot.get(place) ?? 0;
    excursions.set(place, isNewPeak ? { peak: amount, beforePeak } : earlier);
  }
  return excursions;
}

/** The states of the path to this state, from its start. */
export function pathTo<Step extends Successor>(end: Reached<Step>): readonly Reached<Step>[] {
  const path: Reached<Step>[] = [];
  for (let at: Reached<Step> | undefined = end; at !== undefined; at = at.previous) path.push(at);
  return path.reverse();
}
