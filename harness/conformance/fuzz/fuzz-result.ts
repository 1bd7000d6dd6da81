/** The result of `lockstep fuzz`, as `--json` prints it: the rounds of all processes together. */
import type { Model } from '../model.ts';
import { hasSpecification } from '../no-specification.ts';
import { verdictOf } from '../replay/replay.ts';
import type { Failure, Verdict } from '../result.ts';
import { canExplore } from './explorer.ts';
import type { FuzzRound } from './fuzz.ts';
import { type FuzzCounts, noCounts } from './fuzzer.ts';

export interface FuzzResult extends Readonly<FuzzCounts> {
  readonly verdict: Verdict;
  readonly seed: number;
  /** The time of the longest search, without loading and shrinking. */
  readonly seconds: number;
  readonly specification: boolean;
  /** False if the fixed scope allows only the random histories of replay. */
  readonly guided: boolean;
  /** The number of distinct abstract states, and the second at which the last of them was first reached. */
  readonly states: number;
  readonly lastNewStateAt: number;
  /** The reasons for the verdict `vacuous` or `unknown`. */
  readonly shortfalls: readonly string[];
  readonly failure?: Failure;
}

/** Collects rounds as they end, so that a long search does not keep them. */
export class FuzzTally {
  readonly counts = noCounts();
  readonly states = new Map<number, number>();
  /** The shortest one so far. */
  failure: Failure | undefined;
  #seconds = 0;

  /** `begun` is the second of the search at which the round began. */
  add({ counts, seconds, states, failure }: FuzzRound, begun: number): void {
    for (const name of Object.keys(this.counts) as (keyof FuzzCounts)[])
      this.counts[name] += counts[name];
    for (const [state, at] of states)
      this.states.set(state, Math.min(begun + at, this.states.get(state) ?? Infinity));
    this.#seconds = Math.max(this.#seconds, begun + seconds);
    if (failure !== undefined && failure.events.length < (this.failure?.events.length ?? Infinity))
      this.failure = failure;
  }

  result(model: Model, seed: number): FuzzResult {
    const { counts, failure, states } = this;
    const checksClients = (model.object ?? model.condition) !== undefined;
    const expectsAnswers = checksClients && model.evidence.operations > 0;
    const shortfalls = [
      ...(counts.unjudged > 0 ? [`${counts.unjudged} runs could not be checked`] : []),
      ...(counts.events === 0 ? ['no events occurred'] : []),
      ...(expectsAnswers && counts.operations === 0 ? ['no operation completed'] : []),
    ];
    return {
      verdict: verdictOf(failure, counts.unjudged, shortfalls),
      seed,
      seconds: this.#seconds,
      specification: hasSpecification(model.replay),
      guided: canExplore(model),
      ...counts,
      states: states.size,
      lastNewStateAt: [...states.values()].reduce((a, b) => Math.max(a, b), 0),
      ...(failure === undefined ? { shortfalls } : { shortfalls: [], failure }),
    };
  }
}
