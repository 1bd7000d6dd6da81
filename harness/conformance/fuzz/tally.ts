/** Adds up the rounds of a search. */

import type { Model } from '../model/model.ts';
import { hasSpecification } from '../model/no-specification.ts';
import type { Feature } from '../replay/features.ts';
import {
  type Account,
  type Accounted,
  accountShortfalls,
  shortfallText,
  sumAccounts,
} from '../result/accounts.ts';
import { type FuzzCounts, type FuzzResult, noCounts } from '../result/fuzz-result.ts';
import type { Failure } from '../result/result.ts';
import { verdictOf } from '../result/result.ts';
import { canExplore } from './explorer.ts';
import type { StoredCorpus } from './stored-corpus.ts';

/** Collects rounds as they end, so that a long search does not keep them. */
export class FuzzTally {
  readonly counts = noCounts();
  /** When each abstract state was first reached, in the seconds and events of one process. */
  readonly states = new Map<Feature, readonly [seconds: number, events: number]>();
  /** The shortest one so far. */
  failure: Failure | undefined;
  #accounts: readonly Account[] = [];
  #seconds = 0;
  #events = 0;

  /**
   * `begun` is the second of the search at which the round began, after `eventsBefore` events of
   * its process.
   */
  add(round: FuzzRound, begun: number, eventsBefore = 0): void {
    const { counts, seconds, states, failure } = round;
    this.#accounts = sumAccounts(this.#accounts, round.accounts);
    for (const name of Object.keys(this.counts) as (keyof FuzzCounts)[])
      this.counts[name] += counts[name];
    for (const [state, second, event] of states) {
      const [firstSecond, firstEvent] = this.states.get(state) ?? [Infinity, Infinity];
      this.states.set(state, [
        Math.min(begun + second, firstSecond),
        Math.min(eventsBefore + event, firstEvent),
      ]);
    }
    this.#events = Math.max(this.#events, eventsBefore + (round.eventsMax ?? counts.events));
    this.#seconds = Math.max(this.#seconds, begun + seconds);
    if (failure !== undefined && failure.events.length < (this.failure?.events.length ?? Infinity))
      this.failure = failure;
  }

  /** All rounds as one, which another tally can add. */
  asRound(): FuzzRound {
    const { counts, failure } = this;
    return {
      counts,
      accounts: this.#accounts,
      seconds: this.#seconds,
      eventsMax: this.#events,
      states: [...this.states].map(([state, [second, event]]) => [
        state,
        Math.round(second * 10) / 10,
        event,
      ]),
      ...(failure && { failure }),
    };
  }

  result(model: Model, seed: number): FuzzResult {
    const { counts, failure, states } = this;
    const checksClients = (model.object ?? model.condition) !== undefined;
    const expectsAnswers = checksClients && model.evidence.operations > 0;
    const reasons = [
      ...(counts.unjudged > 0 ? [`${counts.unjudged} runs could not be checked`] : []),
      ...(counts.events === 0 ? ['no events occurred'] : []),
      ...(expectsAnswers && counts.operations === 0 ? ['no operation completed'] : []),
      ...(counts.events === 0 ? [] : accountShortfalls(this.#accounts).map(shortfallText)),
    ];
    const shortfalls = [...new Set(reasons)];
    return {
      verdict: verdictOf(failure, counts.unjudged, shortfalls),
      seed,
      seconds: this.#seconds,
      specification: hasSpecification(model.replay),
      guided: canExplore(model),
      ...counts,
      accounts: this.#accounts,
      states: states.size,
      lastNewStateAt: [...states.values()].reduce((last, [second]) => Math.max(last, second), 0),
      lateStates: [...states.values()].filter(([, event]) => event > this.#events / 2).length,
      ...(failure === undefined ? { shortfalls } : { shortfalls: [], failure }),
    };
  }
}

export interface FuzzRound extends Accounted {
  readonly counts: FuzzCounts;
  /** The time of the search, without shrinking. */
  readonly seconds: number;
  /** For the rounds of several processes: the most events of one. */
  readonly eventsMax?: number;
  /** Each abstract state that was reached, with the second and the event at which it first was. */
  readonly states: readonly (readonly [state: Feature, seconds: number, events: number])[];
  /** Absent if the search ended before it had restored the given corpora. */
  readonly corpus?: StoredCorpus;
  readonly failure?: Failure;
}
