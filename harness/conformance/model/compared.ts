/**
 * Lets a report print both values of a comparison that a property made. A property returns only
 * `false`, or a sentence, so the `sameData` that models import remembers its last arguments.
 */
import { showValue } from '../../simulation/describe.ts';
import { sameData as isSame } from '../../simulation/same.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import { columns, indent } from '../lib/text.ts';

let unequal: readonly [unknown, unknown] | undefined;

/**
 * Whether two pieces of plain data have the same content. It agrees with comparing their `keyOf`,
 * and is faster. If it is the last comparison of a property that fails, the report prints both
 * values.
 *
 * @param a Plain data, as for `keyOf`.
 * @param b Plain data, as for `keyOf`.
 * @throws TypeError if it has to compare something that is not plain data.
 */
export function sameData(a: unknown, b: unknown): boolean {
  const result = isSame(a, b);
  unequal = result ? undefined : [a, b];
  return result;
}

/** Call it before a property is evaluated. */
export function forgetComparison(): void {
  unequal = undefined;
}

/** Longer values are shown only where they differ. */
const valueMax = 80;

/** The values of the last comparison, if it was false. */
export function comparisonLines(): readonly string[] {
  if (unequal === undefined) return [];
  const isShort = unequal.every((value) => showValue(value).length <= valueMax);
  const [{ path, values } = { path: '', values: unequal }] = isShort
    ? []
    : dataDifferences(...unequal);
  const rows = values.map((value, i) => [i === 0 ? 'left' : 'right', showValue(value)]);
  return [
    `Its last comparison failed${path === '' ? '' : ` at ${path}`}:`,
    ...indent(columns(rows)),
  ];
}
