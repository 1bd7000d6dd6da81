/** The text report of a soak. */
import type { SoakBoundResult, SoakResult } from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { colors, count, duration, inLines, plain, plural } from '../command/output.ts';

/** `margin`: the indentation that the caller adds. */
export function soakLines(result: SoakResult, margin: number): readonly string[] {
  const { runs, ticks, events, successes, operations, seed, seconds, bounds } = result;
  const totals = [
    plural(runs, 'run'),
    `${count(ticks)} ticks`,
    `${count(events)} events`,
    `${count(operations)} calls`,
    `${count(successes)} successes`,
    `seed ${seed}`,
    duration(seconds),
  ];
  const listed = (title: string, items: readonly string[]): readonly string[] =>
    items.length === 0 ? [] : inLines([`${title}:`, ...items.map(printable)], margin);
  const faults = Object.entries(result.faults).map(([name, times]) => `${name} ${count(times)}`);
  const width = Math.max(0, ...bounds.map(({ name }) => name.length));
  return [
    ...inLines(totals, margin),
    ...listed('faults', faults),
    ...bounds.map((bound) => boundLine(bound, width)),
    ...growthLines(result),
    ...listed('checked', result.checked),
    ...result.notChecked.map((text) => `not checked: ${printable(text)}`),
    ...result.shortfalls.map((text) => colors.magenta(printable(text))),
    ...result.failures.flatMap(({ report }) => ['', ...report.split('\n').map(plain)]),
  ];
}

/** One line for each size, with the factor on each cost. */
function growthLines({ growth = [] }: SoakResult): readonly string[] {
  return [...new Set(growth.map(({ size }) => size))].map((size) => {
    const factors = growth
      .filter((row) => row.size === size)
      .map(({ cost, factor, limit }) => {
        const text = `${cost} ${Number(factor.toPrecision(2))}`;
        return factor > limit ? colors.red(text) : text;
      });
    return `8 x ${size.padEnd(15)} ${factors.join(', ')}`;
  });
}

function boundLine(bound: SoakBoundResult, width: number): string {
  const { name, status, measured = '-', limit, reason = '' } = bound;
  const remarks = {
    met: `at most ${limit}`,
    violated: colors.red(`violates the bound of ${limit}`),
    waived: `waived: ${printable(reason)}`,
    'not stated': colors.magenta('not stated'),
    'not measured': `at most ${limit}, not measured`,
  };
  return `${printable(name).padEnd(width)} ${String(measured).padStart(7)}  ${remarks[status]}`;
}
