/**
 * A best-first search for the actions that make up one step of the code. The caller takes the
 * states one by one, recognises its goal, and says which states to expand.
 *
 * Most specifications have an action that can be repeated for ever, such as a timeout that raises a
 * term. It takes a place (a number or a collection) ever further beyond its final value. Such a
 * path can only reach the goal if the place comes back. So a path is set aside when it moves a
 * place further out from a point from which no place of that name has been seen to come back. The
 * path is taken up again as soon as that is seen. Any other search that does not end by itself is
 * cut, and then proves nothing.
 */
import type { State, Successor } from '../../tla/spec.ts';
import type { Overshoot } from './distance.ts';

/** A state of the search, with the path that led to it. */
export interface Reached<Step extends Successor = Successor> {
  readonly state: State;
  readonly previous?: Reached<Step>;
  readonly by?: Step;
  readonly depth: number;
  readonly distance: number;
  readonly overshoot: Overshoot;
  /** For each place that overshoots, how it has moved on this path. */
  readonly excursions: ReadonlyMap<string, Excursion>;
}

interface Excursion {
  /** The greatest overshoot. */
  readonly peak: number;
  /** The overshoot before the action that took the place to its peak. */
  readonly base: number;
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

/** How many actions are spent on finding out whether a runaway place comes back, as by wrapping. */
const probeMax = 64;
/** One place that is nearer to the goal outweighs this many actions. */
const distanceWeight = 4;

export class ActionSearch<Step extends Successor = Successor> {
  /** Whether the limit has left a state unexpanded. */
  isCut = false;
  expansions = 0;
  readonly #problem: SearchProblem<Step>;
  readonly #expansionsMax: number;
  /** The open states by their priority. The lowest comes first. */
  readonly #open: Reached<Step>[][] = [];
  readonly #seen = new Set<unknown>();
  /** For each place, the greatest overshoot from which it has been seen to come back. */
  readonly #recoveries = new Map<string, number>();
  readonly #probed = new Set<string>();
  #setAside: Reached<Step>[] = [];

  constructor(problem: SearchProblem<Step>, starts: readonly State[], expansionsMax: number) {
    this.#problem = problem;
    this.#expansionsMax = expansionsMax;
    for (const state of starts) {
      const distance = problem.distance(state);
      if (this.#isNew(state))
        this.#enqueue({ state, depth: 0, distance, overshoot: new Map(), excursions: new Map() });
    }
  }

  /** The most promising state that has not been returned yet. */
  next(): Reached<Step> | undefined {
    const take = (): Reached<Step> | undefined =>
      this.#open.find((level) => level?.length > 0)?.shift();
    const reached = take();
    if (reached !== undefined || this.isCut) return reached;
    for (const aside of [...this.#setAside]) this.#probe(aside);
    return take();
  }

  expand(reached: Reached<Step>): void {
    if (this.expansions === this.#expansionsMax) {
      this.isCut = true;
      return;
    }
    this.expansions += 1;
    for (const step of this.#problem.successors(reached)) {
      const next = this.#after(reached, step);
      if (this.#isNew(step.state, step)) this.#enqueue(next);
    }
  }

  #isNew(state: State, by?: Step): boolean {
    const { size } = this.#seen;
    return this.#seen.add(this.#problem.keyOf(state, by)).size > size;
  }

  /** The state that this step reaches. It also records each place that has moved back. */
  #after(previous: Reached<Step>, by: Step): Reached<Step> {
    const { state } = by;
    const overshoot = this.#problem.overshoot(state);
    const excursions = new Map<string, Excursion>();
    for (const [place, earlier] of previous.overshoot) {
      const now = overshoot.get(place) ?? 0;
      if (now >= earlier) continue;
      // One action that undoes half of the overshoot, as wrapping does, counts as a whole return.
      const ofAction = 2 * now <= earlier ? earlier : 0;
      const { peak } = previous.excursions.get(place) as Excursion;
      this.#noteRecovery(place, Math.max(peak - now, ofAction));
    }
    for (const [place, now] of overshoot) {
      const excursion = previous.excursions.get(place);
      const base = previous.overshoot.get(place) ?? 0;
      const isBelowPeak = excursion !== undefined && now <= excursion.peak;
      excursions.set(place, isBelowPeak ? excursion : { peak: now, base });
    }
    const distance = this.#problem.distance(state);
    return { state, previous, by, depth: previous.depth + 1, distance, overshoot, excursions };
  }

  #enqueue(reached: Reached<Step>): void {
    if (this.#runaways(reached).length > 0) {
      this.#setAside.push(reached);
      return;
    }
    const priority = reached.distance * distanceWeight + reached.depth;
    this.#open[priority] ??= [];
    this.#open[priority].push(reached);
  }

  /** The places that have gone further out than they are known to come back from. */
  #runaways({ excursions }: Reached<Step>): readonly string[] {
    const places: string[] = [];
    for (const [place, { base }] of excursions)
      if (base > this.#recoveryOf(place)) places.push(place);
    return places;
  }

  #recoveryOf(place: string): number {
    return this.#recoveries.get(place) ?? 0;
  }

  #noteRecovery(place: string, amount: number): void {
    if (amount <= this.#recoveryOf(place)) return;
    this.#recoveries.set(place, amount);
    for (const reached of this.#setAside.splice(0)) this.#enqueue(reached);
  }

  /** Lets each runaway place of the state grow further, until it is seen to come back. */
  #probe(aside: Reached<Step>): void {
    for (const place of this.#runaways(aside)) {
      const recovery = this.#recoveryOf(place);
      if (this.#probed.has(`${place} ${recovery}`)) continue;
      this.#probed.add(`${place} ${recovery}`);
      let at: Reached<Step> | undefined = aside;
      for (let count = 0; at && count < probeMax && this.#recoveryOf(place) === recovery; count++) {
        const moves = this.#movesOf(at, place);
        this.#bringBack(moves.inward, place);
        at = moves.outward;
      }
    }
  }

  /** Follows the actions that reduce the overshoot. Each of them notes how far it has come back. */
  #bringBack(from: Reached<Step> | undefined, place: string): void {
    let at = from;
    for (let count = 0; at?.overshoot.has(place) && count < probeMax; count++)
      at = this.#movesOf(at, place).inward;
  }

  /** One successor in which the place overshoots more, and one in which it overshoots less. */
  #movesOf(
    from: Reached<Step>,
    place: string,
  ): Record<'outward' | 'inward', Reached<Step> | undefined> {
    const excessOf = ({ overshoot }: Reached<Step>): number => overshoot.get(place) ?? 0;
    const successors = this.#problem.successors(from).map((step) => this.#after(from, step));
    return {
      outward: successors.find((next) => excessOf(next) > excessOf(from)),
      inward: successors.find((next) => excessOf(next) < excessOf(from)),
    };
  }
}

/** The states of the path to this state, from its start. */
export function pathTo<Step extends Successor>(end: Reached<Step>): readonly Reached<Step>[] {
  const path: Reached<Step>[] = [];
  for (let at: Reached<Step> | undefined = end; at !== undefined; at = at.previous) path.push(at);
  return path.reverse();
}
