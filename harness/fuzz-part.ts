/**
 * The part `fuzz` of a verification: the search of `lockstep fuzz --jobs 1`, for a fixed number of
 * events.
 */

import { fuzz, seedOfProcess } from './conformance/checks/fuzz.ts';
import { FuzzTally } from './conformance/fuzz/tally.ts';
import type { Model } from './conformance/model/model.ts';
import type { FuzzResult } from './conformance/result/fuzz-result.ts';
import { defaultSeed } from './conformance/run/rounds.ts';
import type { RandomOptions } from './parts.ts';
import { loadFor, type ProjectPaths } from './project-paths.ts';
import { reportOptionsOf } from './report-options.ts';
import { withStatedConfigs } from './stated-configs.ts';

export const fuzzEvents = 10_000;

interface FuzzModelOptions extends Pick<RandomOptions, 'seed' | 'onProgress' | 'investigation'> {
  readonly events?: number;
}

/** Throws what `replayModel` throws. */
export async function fuzzModel(
  given: Model,
  project: ProjectPaths,
  { seed = defaultSeed, events = fuzzEvents, onProgress, investigation }: FuzzModelOptions = {},
): Promise<FuzzResult> {
  const model = withStatedConfigs(given, project);
  const round = await fuzz(model, await loadFor(project, model.replay.config), {
    ...reportOptionsOf(project),
    seed: seedOfProcess(seed, 0),
    events,
    isSample: true,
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
