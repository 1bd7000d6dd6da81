/** The last replay check of an automatic mutant: histories that are generated from the mutant's own behaviour. */
import type { Model } from '../../model.ts';
import { neverAccepted, untakenActions } from '../../replay/evidence.ts';
import { defaultSeed, replay } from '../../replay/replay.ts';
import type { Failure, ReplayResult } from '../../result.ts';
import type { Baseline, Protocols } from './baseline.ts';
import { createTranscript, type Transcript } from './transcript.ts';

export interface NewHistoriesOptions {
  readonly seed?: number | undefined;
  /** The number of new histories. */
  readonly histories: number;
  /**
   * The unmutated code, loaded as a mutant is. It confirms each kill, so that a check which fails for any reloaded code
   * kills nothing. Default: the model's own programs.
   */
  readonly control?: Protocols | undefined;
}

export interface NewHistories {
  /** A failure, or the description of something that happens with the unmutated code and never with the mutant. */
  check(mutated: Model, protocols: Protocols): Failure | string | undefined;
  /** The result of the unmutated code, computed once. */
  unmutated(): ReplayResult;
  /** Whether the histories pass with the unmutated code, and would be exactly the same with the mutant. */
  areAlikeFor(protocols: Protocols): boolean;
}

export function createNewHistories(
  { model, specs, caches, install }: Baseline,
  { histories, seed = defaultSeed, control }: NewHistoriesOptions,
): NewHistories {
  const options = { buildsReport: false, cache: caches.replay, histories, seed, shrinkTriesMax: 0 };
  let transcript: Transcript | undefined;
  let known: ReplayResult | undefined;
  const unmutated = (): ReplayResult => {
    if (known !== undefined) return known;
    transcript = control && createTranscript(control);
    install(transcript?.recording);
    known = replay(model, specs.replay, options);
    return known;
  };
  const missedIn = ({ offers, actions }: ReplayResult) => [
    ...neverAccepted(offers).map((text) => text.replace(/\d+/, 'many')),
    ...untakenActions(model, actions),
  ];
  return {
    unmutated,
    areAlikeFor: (protocols) =>
      unmutated().failure === undefined && transcript?.matches(protocols) === true,
    check(mutated, protocols) {
      install(protocols);
      const result = replay(mutated, specs.replay, options);
      if (result.failure !== undefined) return result.failure;
      const missed = missedIn(result);
      if (missed.length === 0) return undefined;
      // With so few histories, the unmutated code also misses some rare actions.
      const alike = missedIn(unmutated());
      if (missed.every((text) => alike.includes(text))) return undefined;
      // A harmless mutant may only have changed these few histories, so the model's own number decides.
      install(protocols);
      const all = replay(mutated, specs.replay, { ...options, histories: model.replay.histories });
      return all.failure ?? missedIn(all).find((text) => !alike.includes(text));
    },
  };
}
