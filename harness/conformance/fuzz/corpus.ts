/**
 * The corpus: for each abstract state, a world that is in it. Walks start from the worlds of rare states, so a bug that
 * needs several unlikely steps is reached one step at a time.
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
  /** The latest world that cost little more. The cheapest one has nothing that the state does not need, such as a write to lose. */
  latest: Place;
  /** How often the state has been reached, or chosen as a start. */
  visits: number;
}

/** A view with this many states takes no more, which bounds the memory. */
const statesMax = 20_000;

/** A choice compares a state with this many others, and counts as this many visits. */
const [rivals, visitsOfStart] = [5, 4];

/** The cost by which the latest world of a state may exceed the cheapest. */
const slack = 50;

/** Lower is better. Without the cost, long and chaotic runs would win, because their states are all rare. */
const scoreOf = ({ visits, cost }: Entry): number => visits * (cost + 10);

/** A world that has used less of the scope's budgets has more futures. */
export function costOf({ world }: Pick<Place, 'world'>): number {
  return world.time + 20 * crashCount(world) + 5 * world.history.length;
}

export class Corpus {
  readonly #views = Object.fromEntries(
    views.map((view) => [view, { byState: new Map(), entries: [] as Entry[] }]),
  ) as Record<View, { readonly byState: Map<Feature, Entry>; readonly entries: Entry[] }>;
  readonly #onState: ((state: Feature) => void) | undefined;
  readonly #kept: (Trail | undefined)[] = [];
  size = 0;

  /** `onState` is called with each new state. */
  constructor(onState?: (state: Feature) => void) {
    this.#onState = onState;
  }

  /** Records a visit. Returns the number of visits. `cost` is `costOf(place)`. */
  add(view: View, state: Feature, place: Place, cost: number): number {
    const { byState, entries } = this.#views[view];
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
    return views.filter((view) => this.#views[view].entries.length > 0);
  }

  /** The world of the best among a few states of one view. Undefined if that view has none. */
  choose(view: View, { chance, pick }: Random): Place | undefined {
    const { entries } = this.#views[view];
    let best = pick(entries);
    if (best === undefined) return undefined;
    for (let round = rivals; round > 0; round--) {
      const other = pick(entries);
      if (scoreOf(other) < scoreOf(best)) best = other;
    }
    best.visits += visitsOfStart;
    return chance(odds.cheapestStart) ? best.place : best.latest;
  }

  /** Up to `limit` worlds, those of the rarest states first. */
  rarest(limit: number): readonly Place[] {
    const entries = views.flatMap((view) => this.#views[view].entries);
    const places = entries.sort((a, b) => a.visits - b.visits).map(({ place }) => place);
    return [...new Set(places)].slice(0, limit);
  }
}
