/** The table with which `check` and `tlc` end, if they have checked several configurations. */
import { type CheckResult, describeFinding, isAsExpected } from '../../harness/conformance/api.ts';
import { type Column, colors, count, plain, plural, table } from '../command/output.ts';
import { reported } from '../command/verdict-codes.ts';
import type { Target } from '../engine/target.ts';

export interface ResultRow {
  readonly result: CheckResult;
  /** The cells of the command's own columns. */
  readonly cells: readonly string[];
}

/** The table, and a line that sums it up. `skipped`: the targets that need `--thorough`. */
export function resultTable(
  columns: readonly Column[],
  rows: readonly ResultRow[],
  skipped: readonly Target[],
): string {
  const drawn = table(
    [
      { title: 'configuration' },
      { title: 'result' },
      { title: 'distinct', align: 'right' },
      ...columns,
    ],
    rows.map(({ result, cells }) => [
      plain(result.config),
      resultCell(result),
      count(result.distinct),
      ...cells,
    ]),
  );
  const good = rows.filter(({ result }) => isAsExpected(result)).length;
  const total = `${count(good)} of ${plural(rows.length, 'configuration')} as expected`;
  const names = plain(skipped.map(({ name }) => name).join(', '));
  return `${drawn}\n\n${total}${names === '' ? '' : `\nNot checked without --thorough: ${names}`}`;
}

function resultCell(result: CheckResult): string {
  const { verdict } = reported(result);
  const text = verdict === 'violation' ? plain(describeFinding(result)) : verdict;
  if (isAsExpected(result)) return verdict === 'ok' ? text : `${text}, as expected`;
  const isViolationExpected = result.expected !== undefined && 'violation' in result.expected;
  const unmet = isViolationExpected ? 'no violation' : 'other counts';
  return colors.red(`FAILED: ${verdict === 'ok' ? unmet : text}`);
}
