/** Explains a violated isolation level from the result of the checker. */
import type { Fault } from '../faults.ts';
import type { LevelName } from '../levels.ts';
import { explainFailedSearch, explainWitness } from './explain.ts';
import type { Judgement } from './judge.ts';
import type { TransactionalHistory } from './transactions.ts';

/**
 * The explanation that `lockstep judge` prints for a level: the anomaly, its transactions and their
 * dependency cycle.
 *
 * @returns `undefined` unless the level is violated.
 * @example
 * console.log(explainLevel(history, judgeTransactions(history), 'serializable'));
 */
export function explainLevel(
  history: TransactionalHistory,
  { levels, compiled }: Judgement,
  level: LevelName,
  faults: readonly Fault[] = [],
): string | undefined {
  const own = levels[level];
  const verdict = own.verdict === 'violation' && own.by !== undefined ? levels[own.by] : own;
  if (verdict.verdict !== 'violation' || compiled === undefined) return undefined;
  if (verdict.witness === undefined)
    return explainFailedSearch(compiled.transactions, verdict.involved ?? [], faults);
  return explainWitness(history, compiled, verdict.witness, faults);
}
