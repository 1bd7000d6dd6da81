/**
 * A campaign is a short search with a corpus of its own. It draws a few fields and a small scope,
 * and covers the joint states of those fields (projection.ts) by rounds (rounds.ts). The main
 * search has too many abstract states to continue each one. A campaign has so few that it can.
 */
import type { Random } from '../run/random.ts';
import { Corpus, costOf } from './corpus.ts';
import { type Explorer, isStart, type Outcome } from './explorer.ts';
import { odds } from './odds.ts';
import { Projection } from './projection.ts';
import { drawPlan, type RoundPlan, Rounds } from './rounds.ts';
import type { Place } from './walk.ts';

/** The shares of the fields that a campaign may draw. */
const fieldShares = [0.2, 0.3, 0.45];
/** A campaign ends after this many events, or sooner if so many have brought no new state. */
const eventsMax = 20_000;
const stalledEventsMax = 2_000;
const roundsMax = 2;

export class Campaign {
  readonly #explorer: Explorer;
  readonly #random: Random;
  readonly #projection: Projection;
  readonly #plan: RoundPlan;
  readonly #corpus = new Corpus();
  /** The events so far, and when the last new state came. Each walk counts as one more event. */
  #events = 0;
  #newAt = 0;

  /** It starts from the worlds of the `earlier` campaign too, which must have the same explorer. */
  constructor(explorer: Explorer, random: Random, earlier?: Campaign) {
    const { nodes } = explorer.initial;
    this.#explorer = explorer;
    this.#random = random;
    const salt = random.below(2 ** 30);
    this.#projection = new Projection([...nodes.keys()], salt, random.pick(fieldShares));
    this.#plan = drawPlan(random);
    this.#add(explorer.start);
    if (earlier === undefined) return;
    // Many of those worlds have one state here. Counted as visits, they would make it seem common.
    for (const place of earlier.#corpus.rarest(Infinity)) this.#add(place, 0);
  }

  get isOver(): boolean {
    return this.#events >= Math.min(eventsMax, this.#newAt + stalledEventsMax);
  }

  /** Makes one walk. */
  explore(): Outcome {
    const begun = this.#explorer.events;
    const known = this.#corpus.size;
    const outcome = this.#walk();
    this.#events += 1 + this.#explorer.events - begun;
    if (this.#corpus.size > known) this.#newAt = this.#events;
    return outcome;
  }

  #walk(): Outcome {
    const explorer = this.#explorer;
    const random = this.#random;
    const known = this.#corpus.size;
    const walk = explorer.walkFrom(this.#corpus.choose('projection', random) as Place, false);
    const rounds = new Rounds(walk, random, this.#plan);
    for (let left = 1 + random.below(roundsMax); left > 0 && !walk.isSuspect; left--) {
      rounds.next();
      if (isStart(walk)) this.#add(walk.place());
    }
    const end = walk.place();
    const isNew = this.#corpus.size > known;
    const readOdds = isNew ? odds.readAfterNewProjection : odds.readAfterKnownProjection;
    if (random.chance(readOdds)) rounds.read();
    if (explorer.isSuspect(walk)) return { kind: 'suspect', trail: walk.place().trail };
    return explorer.finish(end, isNew ? 'new' : 'known', odds.recoverInCampaign);
  }

  #add(place: Place, visits = 1): void {
    const state = this.#projection.stateOf(place.world);
    this.#corpus.add('projection', state, place, costOf(place), visits);
  }
}
