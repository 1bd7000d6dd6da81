/** Model-checks a mutant of a module, in those configurations of `verify` that must hold. */
import { join } from 'node:path';
import type { ModelConfig } from '../../../../harness/conformance/model/model.ts';
import { statesMaxOf } from '../../../../harness/conformance/result/edited-spec.ts';
import { specSideOf } from '../../../../harness/mutant-files.ts';
import { configsOf } from '../../../../harness/parts.ts';
import type { LocatedModel } from '../../../models/located-model.ts';
import { root, shortPath } from '../../../repository.ts';
import type { GuardMutant } from './mutants.ts';
import {
  firstDetection,
  isUndetected,
  type Outcome,
  outcomeOfSearch,
  survived,
} from './outcome.ts';

/** The module of a mutant, by the path under which the project finds it. */
export function textsOf({ file, text }: GuardMutant): ReadonlyMap<string, string> {
  return new Map([[shortPath(join(root, file)), text]]);
}

function recordedOf({ expect }: ModelConfig): number | undefined {
  return 'distinct' in expect ? expect.distinct : undefined;
}

/** The returned function throws if a configuration fails without the mutant too. */
export function createSearches(model: LocatedModel): (mutant: GuardMutant) => Promise<Outcome> {
  const side = specSideOf(model.project);
  const configs = configsOf(model)
    .filter(({ expect, thoroughOnly }) => 'verdict' in expect && thoroughOnly !== true)
    .sort((one, other) => (recordedOf(one) ?? 0) - (recordedOf(other) ?? 0));
  const holding = new Set<string>();
  const search = async (config: ModelConfig, mutant: GuardMutant, statesMax: number) => {
    const { file } = config;
    if (!side.usedBy(file).names.has(mutant.within)) return survived;
    const result = await side.check(file, textsOf(mutant), statesMax);
    const outcome = outcomeOfSearch(result, recordedOf(config));
    if (isUndetected(outcome) || holding.has(file)) return outcome;
    if ((await side.check(file, new Map(), limitOf(config))).verdict !== 'ok')
      throw new Error(`${file} fails without a mutant`);
    holding.add(file);
    return outcome;
  };
  return async (mutant) => {
    // A mutant may make a search unbounded, so each gets a short one before any gets a long one.
    const cut: ModelConfig[] = [];
    const outcome = await firstDetection(configs, async (config) => {
      const short = await search(config, mutant, (recordedOf(config) ?? 0) + extraStates);
      if (short.status === 'cut') cut.push(config);
      return short;
    });
    if (outcome.status !== 'cut') return outcome;
    // After a search that reaches its limit, `verify` also shortens the others.
    for (const config of configsOf(model).filter((each) => cut.includes(each))) {
      const long = await search(config, mutant, limitOf(config));
      if (long.status !== 'survived') return long;
    }
    return { ...survived, detail: 'state counts change' };
  };
}

const extraStates = 2_000;

function limitOf({ file, expect }: ModelConfig): number {
  return statesMaxOf(file, expect, []) ?? Number.POSITIVE_INFINITY;
}
