/**
 * What `npm test` checks of the code of an unchanged protocol: all scenarios, a few histories and
 * the start of refine. Its limits are counts, so every machine checks the same. It stops at the
 * first failure.
 */

import type { Spec } from '../../tla/spec.ts';
import { createSessionCache } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import { type Accounted, sumAccounts } from '../result/accounts.ts';
import type { RefineResult, ReplayResult } from '../result/result.ts';
import { defaultSeed } from '../run/rounds.ts';
import { canRefine, refine } from './refine.ts';
import { replay } from './replay.ts';

const histories = 3;
const worldsMax = 100;

export interface QuickOptions {
  /** Without it, a failure is neither shrunk nor explained. */
  readonly explains: boolean;
  /** The seed of the histories. Default: that of `replay`. */
  readonly seed?: number | undefined;
}

export interface QuickResult extends Accounted {
  readonly failure?: {
    readonly stage: 'scenarios' | 'histories' | 'refine';
    readonly report: string;
  };
  /** The figures of the histories, if they ran. */
  readonly replayed?: ReplayResult;
  /** Likewise for the start of refine. */
  readonly refined?: RefineResult;
}

/** Throws MappingError and ProgramError, as `replay` does. */
export function quickCheck(
  model: Model,
  specs: { readonly replay: Spec; readonly refine: Spec },
  { explains, seed = defaultSeed }: QuickOptions,
): QuickResult {
  const report = explains ? {} : { buildsReport: false, shrinkTriesMax: 0 };
  const options = { ...report, cache: createSessionCache() };
  const scripted = replay(model, specs.replay, { ...options, only: 0 });
  if (hasFailed(scripted)) return { failure: { stage: 'scenarios', report: reportOf(scripted) } };
  // A drawn setting has constants of its own, for which the specification is compiled again.
  const { settings, survives, ...fixedScope } = model.replay;
  const fixed = { ...model, scenarios: [], replay: fixedScope };
  const replayed = replay(fixed, specs.replay, { ...options, histories, seed });
  if (hasFailed(replayed))
    return { replayed, failure: { stage: 'histories', report: reportOf(replayed) } };
  if (!canRefine(model))
    return { replayed, accounts: sumAccounts(scripted.accounts, replayed.accounts) };
  const refined = refine(model, specs.refine, { ...report, worldsMax, failFast: true });
  if (refined.failure !== undefined)
    return { replayed, refined, failure: { stage: 'refine', report: refined.failure.story } };
  const all = [scripted, replayed, refined];
  return { replayed, refined, accounts: sumAccounts(...all.map(({ accounts }) => accounts)) };
}

/** A sample may be `vacuous`. Its accounts say what it has left out. */
function hasFailed({ verdict }: ReplayResult): boolean {
  return verdict === 'violation' || verdict === 'unknown';
}

function reportOf({ failure, shortfalls }: ReplayResult): string {
  return failure?.story ?? shortfalls.join('\n');
}
