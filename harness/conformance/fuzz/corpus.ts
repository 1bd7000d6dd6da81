/**
 * The corpus: for each abstract state, a world that is in it. Walks start from the worlds of rare
 * states, so a bug that needs several unlikely steps is reached one step at a time.
 */
import { crashCount } from '../../simulation/enabled.ts';
import type { Feature } from '../replay/features.ts';
import type { Random } from '../run/random.ts';
import { type View, views } from './abstract-states.ts';
import { odds } from './odds.ts';
import type { Trail } from './trail.ts';
import type { Place } from './walk.ts';

interface Entry {
  /** The cheapest world. */
  place: Place;
  cost: number;
  /**
   * The latest world that cost little more. The cheapest one has nothing that the state does not
   * need, such as a write to lose.
   */
  latest: Place;
  /** How often the state has been reached, or chosen as a start. */
  visits: number;
}

/** The runs that have reached one predicate of the model's `sometimes` have a view of their own. */
export type PredicateView = `sometimes ${string}`;

interface States {
  readonly byState: Map<Feature, Entry>;
  readonly entries: Entry[];
}

/** A view with this many states takes no more, which bounds the memory. */
const statesMax = 20_000;

/** A choice compares a state with this many others, and counts as this many visits. */
const rivals = 5;
const visitsOfStart = 4;

/** The cost by which the latest world of a state may exceed the cheapest. */
const slack = 50;

/**
 * Lower is better. Without the cost, long and chaotic runs would win, because their states are all
 * rare.
 */
const scoreOf = ({ visits, cost }: Entry): number => visits * (cost + 10);

/** A world that has used less of the scope's budgets has more futures. */
export function costOf({ world }: Pick<Place, 'world'>): number {
  return world.time + 20 * crashCount(world) + 5 * world.history.length;
}

export class Corpus {
  readonly #views = new Map<View | PredicateView, States>();
  readonly #onState: ((state: Feature) => void) | undefined;
  readonly #kept: (Trail | undefined)[] = [];
  size = 0;

  /** `onState` is called with each new state. */
  constructor(onState?: (state: Feature) => void) {
    this.#onState = onState;
  }

  /** Records a visit. Returns the number of visits. `cost` is `costOf(place)`. */
  add(view: View | PredicateView, state: Feature, place: Place, cost: number): number {
    if (!this.#views.has(view)) this.#views.set(view, { byState: new Map(), entries: [] });
    const { byState, entries } = this.#views.get(view) as States;
    const known = byState.get(state);
    if (known !== undefined) {
      known.visits += 1;
      if (cost < known.cost + slack) known.latest = place;
      if (cost < known.cost) {
        known.place = place;
        known.cost = cost;
        this.#kept.push(place.trail);
      }
    } else if (entries.length < statesMax) {
      const entry = { place, cost, latest: place, visits: 1 };
      byState.set(state, entry);
      entries.push(entry);
      this.#kept.push(place.trail);
      this.size += 1;
      this.#onState?.(state);
    }
    return byState.get(state)?.visits ?? Infinity;
  }

  /** The trails that have become the cheapest of a state since the last call. */
  takeKept(): readonly (Trail | undefined)[] {
    return this.#kept.splice(0);
  }

  /** The views that have a state. */
  get views(): readonly View[] {
    return views.filter((view) => this.#views.has(view));
  }

  /** The world of the best among a few states of one view. Undefined if that view has none. */
  choose(view: View | PredicateView, { chance, pick }: Random): Place | undefined {
    const entries = this.#views.get(view)?.entries ?? [];
    let best = pick(entries);
    if (best === undefined) return undefined;
    for (let round = rivals; round > 0; round--) {
      const other = pick(entries);
      if (scoreOf(other) < scoreOf(best)) best = other;
    }
    best.visits += visitsOfStart;
    return chance(odds.cheapestStart) ? best.place : best.latest;
  }

  /**
   * Up to `limit` worlds: one for each view, so that no predicate is lost, and then those of the
   * rarest states.
   */
  rarest(limit: number): readonly Place[] {
    const all = [...this.#views.values()].map(({ entries }) => entries);
    const byRarity = all.flat().sort((a, b) => a.visits - b.visits);
    const firsts = all.flatMap((entries) => entries.slice(0, 1));
    const places = [...firsts, ...byRarity].map(({ place }) => place);
    return [...new Set(places)].slice(0, limit);
  }
}
