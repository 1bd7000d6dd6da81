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

/** The total that Jepsen's bank test uses unless `:total-amount` says otherwise. */
const jepsenTotal = 100;

/**
 * The bank for `--level jepsen --negative-balances`. Only its conditions on single reads change.
 */
export function withNegativeBalances(bank: AnyObject, { initial }: LevelOptions): AnyObject {
  const given = (parsedInitial(initial) ?? undefined) as number | Balances | undefined;
  // `--initial` has either the opening balances or just their total.
  const opening = typeof given === 'object' ? given : undefined;
  const total = typeof given === 'object' ? totalOf(given) : given;
  return {
    ...bank,
    impossible: (part) => wrongRead(part, total, { opening, allowsNegative: true }),
  };
}

interface Subject {
  readonly history: History;
  readonly object: AnyObject;
}

/** States the parameter that the verdict rests on, if the user did not give it. */
export function withParameters(
  report: AccountedReport,
  subject: Subject,
  options: LevelOptions,
): AccountedReport {
  if (report.verdict === 'violation' && options.negativeBalances !== true)
    return withRemarks(report, overdraftAdvice(subject, options));
  const isTotalGiven = (parsedInitial(options.initial) ?? null) !== null;
  if (report.verdict !== 'ok' || isTotalGiven) return report;
  return withInferredTotal(report, subject);
}

/** Suggests `--negative-balances` if the reads are wrong only because a balance is negative. */
function overdraftAdvice({ history, object }: Subject, options: LevelOptions): readonly string[] {
  const hasWrongRead = (bank: AnyObject): boolean => checkQuickly(history, bank) !== undefined;
  if (!hasWrongRead(object) || hasWrongRead(withNegativeBalances(object, options))) return [];
  return [
    'Every total is right. If the test allows overdrafts, check --level jepsen --negative-balances.',
  ];
}

/**
 * Without `--initial` the total comes from the first read. A faulty transfer before that read would
 * change the total of all reads alike, and no check could notice it. So an `ok` with an unusual
 * total that no opening read confirms becomes `unknown`.
 */
function withInferredTotal(report: AccountedReport, { history, object }: Subject): AccountedReport {
  const totals = partitions(history, object)
    .flatMap(([, operations]) => inferredTotal(operations.map((index) => history[index]!)) ?? [])
    .flatMap(({ total, hasOpeningRead }) => (hasOpeningRead ? [] : [total]));
  const total = totals.find((each) => each !== jepsenTotal);
  if (total === undefined) return report;
  const guess = `The total ${total} is taken from the first read; give it with --initial.`;
  return undecided(
    report,
    `${guess}\nA transfer before that read may have changed it, and Jepsen's default is ${jepsenTotal}.`,
  );
}

/**
 * The total of one bank whose reads agree, if it has a read. An opening read is a read that
 * returned before any transfer began.
 */
function inferredTotal(history: History): { total: number; hasOpeningRead: boolean } | undefined {
  const [firstRead] = readsIn(history);
  if (firstRead === undefined) return undefined;
  const hasOpeningRead = openingReads(history).length > 0;
  return { total: totalOf(history[firstRead]!.output), hasOpeningRead };
}
