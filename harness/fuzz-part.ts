/** The part `fuzz` of a verification: the search of `lockstep fuzz --jobs 1`, for a fixed number of events. */
import { defineModel } from './conformance/define-model.ts';
import { fuzz, seedOfProcess } from './conformance/fuzz/fuzz.ts';
import type { FuzzResult } from './conformance/fuzz/fuzz-result.ts';
import { FuzzTally } from './conformance/fuzz/tally.ts';
import type { Model } from './conformance/model.ts';
import { defaultSeed } from './conformance/replay/replay.ts';
import { type Home, loadFor, reportOptionsOf } from './home.ts';
import type { RandomOptions } from './parts.ts';

export const fuzzEvents = 10_000;

interface FuzzModelOptions extends Pick<RandomOptions, 'seed' | 'onProgress' | 'investigation'> {
  readonly events?: number;
}

/** Throws what `replayModel` throws. */
export async function fuzzModel(
  given: Model,
  home: Home,
  { seed = defaultSeed, events = fuzzEvents, onProgress, investigation }: FuzzModelOptions = {},
): Promise<FuzzResult> {
  const model = defineModel(given);
  const round = await fuzz(model, await loadFor(home, model.replay.config), {
    ...reportOptionsOf(home),
    seed: seedOfProcess(seed, 0),
    events,
    investigation,
    mayContinue({ counts }) {
      onProgress?.({ done: counts.events, total: events, unit: 'events' });
      return true;
    },
  });
  const tally = new FuzzTally();
  tally.add(round, 0);
  return tally.result(model, seed);
}
