/**
 * What a verdict rests on: how the operations of each type ended, and whether an `ok` could have
 * failed.
 */
import type { OutcomeType, VacuityCheck } from '../../harness/consistency/api.ts';
import { count, plain, table } from '../command/output.ts';
import type { HistoryReport } from './history-report.ts';

export type Outcomes = ReadonlyMap<string, Readonly<Record<OutcomeType, number>>>;

export interface AccountedReport extends HistoryReport {
  /** By the type of operation. */
  readonly outcomes: Outcomes;
}

interface Ended {
  /** Absent for a transaction. */
  readonly input?: unknown;
  readonly outcome: OutcomeType;
}

/** A user's object may have any number of types. Further ones are counted together. */
const typesMax = 20;

/**
 * Adds the counts of outcomes to a report, and turns an `ok` that could not have failed into
 * `vacuous`. `vacuity` is called only for an `ok`.
 */
export function withAccounts(
  report: HistoryReport,
  operations: readonly Ended[],
  vacuity: () => Pick<VacuityCheck, 'result'>,
): AccountedReport {
  const outcomes = outcomesOf(operations);
  const data = (): object => ({ ...report.data(), outcomes: Object.fromEntries(outcomes) });
  const vacuityResult = report.verdict === 'ok' ? vacuity().result : undefined;
  if (vacuityResult?.verdict !== 'vacuous') return { ...report, outcomes, data };
  const reason = `The check could not have failed: ${vacuityResult.reason}.`;
  return {
    ...report,
    verdict: 'vacuous',
    outcomes,
    data: () => ({ ...data(), strongest: null, reason }),
    explanation: () => [reason],
  };
}

/**
 * The table of outcomes. A type that never succeeded is named, since Jepsen's `stats` fails for it.
 */
export function accountLines({ outcomes, verdict }: AccountedReport): readonly string[] {
  if (outcomes.size === 0) return [];
  const columns = (['ok', 'fail', 'info'] as const).map((title) => ({
    title,
    align: 'right' as const,
  }));
  const rows = [...outcomes].map(([type, counts]) => [
    plain(type),
    ...columns.map(({ title }) => count(counts[title])),
  ]);
  const untested = [...outcomes].flatMap(([type, { ok }]) => (ok === 0 ? [plain(type)] : []));
  const remarks =
    verdict === 'ok' && untested.length > 0 ? [`No ${untested.join(' and no ')} succeeded.`] : [];
  return [table([{ title: 'operation' }, ...columns], rows), ...remarks, ''];
}

function outcomesOf(operations: readonly Ended[]): Outcomes {
  const outcomes = new Map<string, Record<OutcomeType, number>>();
  for (const { input, outcome } of operations) {
    const actualType = typeOf(input);
    const type = outcomes.size < typesMax || outcomes.has(actualType) ? actualType : '(others)';
    const counts = outcomes.get(type);
    if (counts !== undefined) counts[outcome]++;
    else outcomes.set(type, { ok: 0, fail: 0, info: 0, [outcome]: 1 });
  }
  return outcomes;
}

function typeOf(input: unknown): string {
  if (input === undefined) return 'transaction';
  const type = (input as { readonly type?: unknown } | null)?.type;
  return typeof type === 'string' ? type : '(no type)';
}
