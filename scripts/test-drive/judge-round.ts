/**
 * Checks the client history of a real cluster as a simulated one is checked: against the model's
 * object or its condition.
 */

import { conditionVerdict, toHistory, type Verdict } from '../../harness/conformance/api.ts';
import { checkLinearizable, explainViolation } from '../../harness/consistency/api.ts';
import type { World } from '../../harness/simulation/api.ts';
import type { TimedOperation } from '../cluster/cluster.ts';
import type { LocatedModel } from '../models/located-model.ts';

export interface Judgement {
  readonly verdict: Verdict;
  /** Why the verdict is not ok. */
  readonly words?: string;
}

const judgingMillis = 60_000;

/**
 * `world`: the final state, with the nodes' records. `keepsJournal`: a condition that needs steps
 * is checked by judge-steps.ts instead.
 */
export function judgeRound(
  { object, condition }: LocatedModel,
  world: World,
  keepsJournal = false,
): Judgement {
  const history = toHistory(world.history);
  if (!history.some(({ outcome }) => outcome === 'ok'))
    return { verdict: 'vacuous', words: 'no operation succeeded' };
  if (object !== undefined) {
    const verdict = checkLinearizable(history, object, { millisMax: judgingMillis });
    if (verdict.verdict === 'ok') return { verdict: 'ok' };
    if (verdict.verdict === 'unknown') return { verdict: 'unknown', words: verdict.reason };
    return { verdict: 'violation', words: explainViolation(history, object, verdict) };
  }
  if (condition === undefined)
    return {
      verdict: 'vacuous',
      words: 'the model has no `object` or `condition` to check the client history',
    };
  if (condition.needsSteps === true && keepsJournal) return { verdict: 'ok' };
  if (condition.needsSteps === true)
    return {
      verdict: 'unknown',
      words: `${condition.name} needs the steps of the nodes: add --steps`,
    };
  const verdict = conditionVerdict(condition, { world, steps: [] });
  if (verdict.verdict === 'ok') return verdict;
  const words = verdict.verdict === 'unknown' ? verdict.reason : verdict.words;
  return { verdict: verdict.verdict, words };
}

/**
 * A round is vacuous if every operation completed after the faults ended. `faultsEnd` is a
 * `performance.now` time.
 */
export function underFaults(
  judgement: Judgement,
  history: readonly TimedOperation[],
  faultsEnd: number,
): Judgement {
  const wasAnswered = history.some(
    ({ outcome, ended = faultsEnd }) => outcome?.type === 'ok' && ended < faultsEnd,
  );
  if (judgement.verdict !== 'ok' || wasAnswered) return judgement;
  return {
    verdict: 'vacuous',
    words: 'no operation succeeded while faults were injected: increase --seconds',
  };
}
