/**
 * What `npm test` checks of each protocol's code: all scenarios, a share of the histories, the start of refine and a
 * part of the soak. Its limits are counts, so every machine checks the same. It stops at the first failure.
 */

import type { Spec } from '../../tla/spec.ts';
import { createSessionCache } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import { type Accounted, sumAccounts } from '../result/accounts.ts';
import type { RefineResult, ReplayResult } from '../result/result.ts';
import type { SoakResult } from '../result/soak-result.ts';
import { defaultRuns } from '../soak/plan.ts';
import { refine } from './refine.ts';
import { replay } from './replay.ts';
import { soakModel } from './soak.ts';

/** The share of the model's histories, in the fixed scope and with settings. */
export const historiesShare = 1 / 10;
const historiesMin = 2;
const worldsMax = 300;
/** No run of the soak starts after this many events. */
const soakEventsMax = 10_000;

export interface QuickResult extends Accounted {
  readonly failure?: {
    readonly stage: 'scenarios' | 'histories' | 'refine' | 'soak';
    readonly report: string;
  };
  /** The figures of the histories, if they ran. */
  readonly replayed?: ReplayResult;
  /** Likewise for the start of refine. */
  readonly refined?: RefineResult;
}

/** Without `explains`, a failure is neither shrunk nor explained. Throws MappingError and ProgramError, as `replay` does. */
export function quickCheck(
  model: Model,
  specs: { readonly replay: Spec; readonly refine: Spec },
  { explains }: { readonly explains: boolean },
): QuickResult {
  const report = explains ? {} : { buildsReport: false, shrinkTriesMax: 0 };
  const options = { ...report, cache: createSessionCache() };
  const scripted = replay(model, specs.replay, { ...options, only: 0 });
  if (hasFailed(scripted)) return { failure: { stage: 'scenarios', report: reportOf(scripted) } };
  const histories = Math.max(historiesMin, Math.ceil(model.replay.histories * historiesShare));
  const replayed = replay({ ...model, scenarios: [] }, specs.replay, { ...options, histories });
  if (hasFailed(replayed))
    return { replayed, failure: { stage: 'histories', report: reportOf(replayed) } };
  const refined = refine(model, specs.refine, { ...report, worldsMax, failFast: true });
  if (refined.failure !== undefined)
    return { replayed, refined, failure: { stage: 'refine', report: refined.failure.story } };
  const soaked = soakRuns(model);
  const failed = soaked.find(hasFailed);
  if (failed !== undefined)
    return { replayed, refined, failure: { stage: 'soak', report: reportOf(failed) } };
  const all = [scripted, replayed, refined, ...soaked];
  return { replayed, refined, accounts: sumAccounts(...all.map(({ accounts }) => accounts)) };
}

/** A sample may be `vacuous`. Its accounts say what it has left out. */
function hasFailed({ verdict }: ReplayResult | SoakResult): boolean {
  return verdict === 'violation' || verdict === 'unknown';
}

function reportOf(result: ReplayResult | SoakResult): string {
  const report = 'failures' in result ? result.failures[0]?.report : result.failure?.story;
  return report ?? result.shortfalls.join('\n');
}

/** Run 0 has no faults, and every other run has its calm phases, so this starts with run 1. */
function soakRuns(model: Model): readonly SoakResult[] {
  const runs = model.soak === undefined ? 0 : defaultRuns(model.soak);
  const results: SoakResult[] = [];
  for (let done = 0, events = 0; done < runs && events < soakEventsMax; done++) {
    const result = soakModel(model, { run: (done + 1) % runs, failFast: true });
    results.push(result);
    if (hasFailed(result)) break;
    events += result.events;
  }
  return results;
}
