/**
 * `--level jepsen` for sets and queues: what Jepsen's `set`, `set-full` and `total-queue` check.
 */
import {
  type AnyObject,
  checkQueueLosses,
  checkSetLosses,
  type Recording,
  VacuityCheck,
} from '../../harness/consistency/api.ts';
import { count } from '../command/output.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import type { HistoryReport } from './history-report.ts';
import { parsedInitial } from './initial-objects.ts';
import { reportOf } from './judge-findings.ts';
import type { LevelOptions } from './level-options.ts';

/** By the value of `--object`. */
export const lossChecks: ReadonlyMap<string, typeof checkSetLosses> = new Map([
  ['set', checkSetLosses],
  ['snapshot-set', checkSetLosses],
  ['queue', checkQueueLosses],
]);

export function judgeLosses(
  name: string,
  { history, object, faults }: Recording & { readonly object: AnyObject },
  options: LevelOptions,
): AccountedReport {
  const begin = performance.now();
  const check = lossChecks.get(name)!;
  const initial = (parsedInitial(options.initial) ?? []) as readonly unknown[];
  const found = check(history, { initial, faults });
  const plain = reportOf(found, { name, level: 'jepsen', history, begin }, options);
  const parts = Object.entries(found.counts).map(
    ([fate, elements]) => `${count(elements)} ${fate === 'neverRead' ? 'never read' : fate}`,
  );
  const report: HistoryReport = {
    ...plain,
    data: () => ({ ...plain.data(), elements: found.counts }),
    explanation: () => [
      ...plain.explanation(),
      ...(parts.length === 0 ? [] : [`Elements: ${parts.join(', ')}.`]),
    ],
  };
  return withAccounts(report, history, () =>
    new VacuityCheck().add(history, { object, check: (spoiled) => check(spoiled, { initial }) }),
  );
}
