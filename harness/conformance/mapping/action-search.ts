/**
 * A best-first search for the actions that make up one step of the code. The caller takes the
 * states one by one, recognises its goal, and says which states to expand.
 *
 * Most specifications have an action that can be repeated for ever, such as a timeout that raises a
 * term. So a path is set aside when it has taken a number or a collection beyond its final value
 * twice. It is taken up again as soon as any action is seen to bring that place back. Any other
 * search that does not end by itself is cut, and then proves nothing.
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
  /** The places whose overshoot has grown more than once on this path. */
  readonly runaways: readonly string[];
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
  readonly #returning = new Set<string>();
  readonly #probed = new Set<string>();
  #setAside: Reached<Step>[] = [];

  constructor(problem: SearchProblem<Step>, starts: readonly State[], expansionsMax: number) {
    this.#problem = problem;
    this.#expansionsMax = expansionsMax;
    for (const state of starts) {
      const distance = problem.distance(state);
      if (this.#isNew(state))
        this.#enqueue({ state, depth: 0, distance, overshoot: new Map(), runaways: [] });
    }
  }

  /** The most promising state that has not been returned yet. */
  next(): Reached<Step> | undefined {
    const take = (): Reached<Step> | undefined =>
      this.#open.find((level) => level?.length > 0)?.shift();
    const reached = take();
    if (reached !== undefined || this.isCut) return reached;
    for (const aside of this.#setAside) this.#probe(aside);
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

  #after(previous: Reached<Step>, by: Step): Reached<Step> {
    const { state } = by;
    const overshoot = this.#problem.overshoot(state);
    const runaways = [...previous.runaways];
    for (const [place, earlier] of previous.overshoot) {
      const now = overshoot.get(place) ?? 0;
      if (now < earlier) this.#noteReturn(place);
      else if (now > earlier && !runaways.includes(place)) runaways.push(place);
    }
    const distance = this.#problem.distance(state);
    return { state, previous, by, depth: previous.depth + 1, distance, overshoot, runaways };
  }

  #enqueue(reached: Reached<Step>): void {
    if (reached.runaways.some((place) => !this.#returning.has(place))) {
      this.#setAside.push(reached);
      return;
    }
    const priority = reached.distance * distanceWeight + reached.depth;
    this.#open[priority] ??= [];
    this.#open[priority].push(reached);
  }

  #noteReturn(place: string): void {
    if (this.#returning.has(place)) return;
    this.#returning.add(place);
    for (const reached of this.#setAside.splice(0)) this.#enqueue(reached);
  }

  /** Lets each runaway place of the state grow further, once for each place. */
  #probe(aside: Reached<Step>): void {
    for (const place of aside.runaways.filter((each) => !this.#probed.has(each))) {
      this.#probed.add(place);
      let at: Reached<Step> | undefined = aside;
      for (let count = 0; at && count < probeMax && !this.#returning.has(place); count++) {
        const from: Reached<Step> = at;
        const excess = from.overshoot.get(place) ?? 0;
        at = this.#problem
          .successors(from)
          .map((step) => this.#after(from, step))
          .find(({ overshoot }) => (overshoot.get(place) ?? 0) > excess);
      }
    }
  }
}

/** The states of the path to this state, from its start. */
export function pathTo<Step extends Successor>(end: Reached<Step>): readonly Reached<Step>[] {
  const path: Reached<Step>[] = [];
  for (let at: Reached<Step> | undefined = end; at !== undefined; at = at.previous) path.push(at);
  return path.reverse();
}
