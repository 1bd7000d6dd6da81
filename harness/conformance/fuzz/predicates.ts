/**
 * Steers a search by the model's `sometimes`. The runs that have reached a predicate get a view of
 * their own in the corpus, in which every situation is new again, and a share of the walks.
 */
import type { Model } from '../model/model.ts';
import { type Feature, mix } from '../replay/features.ts';
import type { Random } from '../run/random.ts';
import { reachedIn } from '../run/sometimes.ts';
import type { View } from './abstract-states.ts';
import { type Corpus, costOf } from './corpus.ts';
import { odds } from './odds.ts';
import type { Place, Walk } from './walk.ts';

/** The views that tell apart the worlds after a predicate. They have few states for each world. */
const wholeViews: readonly View[] = ['cluster', 'entries', 'restarts'];

export class Predicates {
  readonly #model: Model;
  readonly #corpus: Corpus;
  readonly #names: readonly string[];
  /** How often a run has come to each predicate, of those that have a world in the corpus. */
  readonly #arrivals = new Map<string, number>();
  readonly #ofRun = new Set<string>();

  constructor(model: Model, corpus: Corpus) {
    this.#model = model;
    this.#corpus = corpus;
    this.#names = Object.keys(model.sometimes ?? {});
  }

  /**
   * A predicate may hold for one step only, so a world is kept as soon as its run has reached one.
   */
  afterStep(walk: Walk, isRecorded: boolean): void {
    if (this.#names.length === 0 || walk.isSuspect) return;
    for (const name of reachedIn(this.#model, [walk.world])) {
      this.#ofRun.add(name);
      if (!isRecorded || walk.reached.includes(name)) continue;
      walk.reached = [...walk.reached, name];
      this.#arrivals.set(name, (this.#arrivals.get(name) ?? 0) + 1);
      const state = this.#featureOf(walk.reached);
      this.#corpus.add(`sometimes ${name}`, state, walk.place(), costOf(walk));
    }
  }

  /**
   * Adds abstract states of this world to its run's predicates. Undefined if it has reached none.
   */
  adder(place: Place): ((view: View, state: Feature) => void) | undefined {
    if (place.reached.length === 0) return undefined;
    const holding = this.#featureOf(reachedIn(this.#model, [place.world]));
    const reached = mix(this.#featureOf(place.reached), holding);
    const cost = costOf(place);
    return (view, state) => {
      if (!wholeViews.includes(view)) return;
      for (const name of place.reached)
        this.#corpus.add(`sometimes ${name}`, mix(reached, state), place, cost);
    };
  }

  /** For a share of the walks, a world to start from. Of two predicates, the rarer one is taken. */
  choose(random: Random): Place | undefined {
    if (this.#arrivals.size === 0 || !random.chance(odds.fromPredicate)) return undefined;
    const all = [...this.#arrivals];
    const one = random.pick(all);
    const other = random.pick(all);
    const [name] = one[1] <= other[1] ? one : other;
    return this.#corpus.choose(`sometimes ${name}`, random);
  }

  /** The predicates that have held since the last call. */
  endRun(): readonly string[] {
    const names = [...this.#ofRun];
    this.#ofRun.clear();
    return names;
  }

  #featureOf(names: readonly string[]): Feature {
    return this.#names.reduce((all, name) => mix(all, Number(names.includes(name))), 1);
  }
}
