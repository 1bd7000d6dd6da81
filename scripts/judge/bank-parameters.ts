/**
 * The parameters of Jepsen's bank test that a history does not record: the total, and whether
 * balances may be negative.
 */
import {
  type AnyObject,
  type Balances,
  checkQuickly,
  type History,
  openingReads,
  partitions,
  readsIn,
  totalOf,
  wrongRead,
} from '../../harness/consistency/api.ts';
import type { AccountedReport } from './accounts.ts';
import { undecided, withRemarks } from './history-report.ts';
import { parsedInitial } from './initial-objects.ts';
import type { LevelOptions } from './level-options.ts';

/** The default of `:total-amount`. */
const jepsenTotal = 100;

/**
 * The bank for `--level jepsen --negative-balances`. Only its conditions on single reads change.
 */
export function withNegativeBalances(bank: AnyObject, { initial }: LevelOptions): AnyObject {
  const given = (parsedInitial(initial) ?? undefined) as number | Balances | undefined;
  const [total, opening] = typeof given === 'object' ? [totalOf(given), given] : [given];
  return {
    ...bank,
    impossible: (part) => wrongRead(part, total, { opening, allowsNegative: true }),
  };
}

/** States the parameter that the verdict rests on, if the user did not give it. */
export function withParameters(
  report: AccountedReport,
  { history, object }: { readonly history: History; readonly object: AnyObject },
  options: LevelOptions,
): AccountedReport {
  if (report.verdict === 'violation' && options.negativeBalances !== true) {
    const isOnlyNegative =
      checkQuickly(history, object) &&
      !checkQuickly(history, withNegativeBalances(object, options));
    const advice =
      'Every total is right. If the test allows overdrafts, check --level jepsen --negative-balances.';
    return withRemarks(report, isOnlyNegative ? [advice] : []);
  }
  if (report.verdict !== 'ok' || (parsedInitial(options.initial) ?? null) !== null) return report;
  const totals = partitions(history, object).flatMap(([, part]) =>
    inferredTotal(part.map((index) => history[index]!)),
  );
  const doubtful = totals.find(({ total, isOpening }) => !isOpening && total !== jepsenTotal);
  const shown = doubtful ?? totals[0];
  if (shown === undefined) return report;
  const guess = `The total ${shown.total} is taken from the first read; give it with --initial.`;
  if (doubtful === undefined || options.level !== 'jepsen') return withRemarks(report, [guess]);
  return undecided(
    report,
    `${guess}\nA transfer before that read may have changed it, and Jepsen's default is ${jepsenTotal}.`,
  );
}

/** Of one bank whose reads agree. `isOpening`: a read returned before any transfer began. */
function inferredTotal(history: History): { total: number; isOpening: boolean }[] {
  const isOpening = openingReads(history).length > 0;
  return readsIn(history)
    .slice(0, 1)
    .map((index) => ({ total: totalOf(history[index]!.output), isOpening }));
}
