/**
 * Steers a search by the test's `sometimes`. A share of the runs repeat one that has reached a
 * predicate, up to that step, and go on with other choices.
 */
import { among } from './programs.ts';
import type { Recipe } from './recipe.ts';

/** A run, and the number of its steps until a predicate held. */
export interface Arrival {
  readonly recipe: Recipe;
  readonly steps: number;
  /** The phases that a guided run had begun by then. */
  readonly phases: number;
}

const arrivalsMax = 50;

export class Continuations {
  readonly #random: () => number;
  readonly #predicates = new Map<string, { count: number; readonly arrivals: Arrival[] }>();

  constructor(random: () => number) {
    this.#random = random;
  }

  /** Each predicate keeps a uniform sample of its arrivals. */
  add(name: string, arrival: Arrival): void {
    const known = this.#predicates.get(name) ?? { count: 0, arrivals: [] };
    this.#predicates.set(name, known);
    const at = known.count < arrivalsMax ? known.count : Math.floor(this.#random() * known.count);
    known.count++;
    if (at < arrivalsMax) known.arrivals[at] = arrival;
  }

  /** Of two predicates, the rarer one is taken. */
  choose(): Arrival | undefined {
    const all = [...this.#predicates.values()];
    if (all.length === 0) return undefined;
    const one = among(this.#random, all);
    const other = among(this.#random, all);
    return among(this.#random, (one.count <= other.count ? one : other).arrivals);
  }
}
