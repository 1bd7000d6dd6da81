/** Prints TLC's results, and how they compare with the engine's. */
import { type CheckResult, isAsExpected } from '../../harness/conformance/api.ts';
import { resultTable } from '../check/result-table.ts';
import { colors, duration, plain, print } from '../command/output.ts';
import { searchLine } from '../command/search-line.ts';
import { reported } from '../command/verdict-codes.ts';
import type { Target } from '../engine/target.ts';
import type { TlcResult } from './outcome.ts';

/** TLC's result for one configuration, and the engine's. */
export interface Comparison {
  readonly target: Target;
  readonly tlc: TlcResult;
  readonly engine?: CheckResult;
  readonly differences: readonly string[];
  /** Why the results were not compared, what TLC lacks, and why its verdict was withdrawn. */
  readonly remarks: readonly string[];
}

export function printComparison(comparison: Comparison, alone: boolean): void {
  const { tlc: result, engine, differences, remarks } = comparison;
  const isExpected = isAsExpected(result);
  const finding =
    isExpected && result.verdict !== 'ok'
      ? `${result.violated ?? result.verdict}, as expected`
      : result.violated;
  print(searchLine(result.config, finding, reported(result)));
  for (const warning of result.warnings) print(indent(plain(`TLC warns: ${warning}`)));
  if (result.error !== undefined && !isExpected) print(indent(plain(result.error)));
  if (alone && result.story !== undefined && !isExpected) print(indent(plain(result.story)));
  for (const difference of result.differences ?? []) print(`  ${colors.red(plain(difference))}`);
  for (const difference of differences) print(`  ${colors.red(plain(difference))}`);
  for (const remark of [...(result.changedCounts ?? []), ...remarks]) print(`  ${plain(remark)}`);
  if (engine !== undefined && differences.length === 0) {
    print(colors.dim(`  the engine agrees, in ${duration(engine.seconds)}`));
  }
}

export function printSummary(comparisons: readonly Comparison[], skipped: readonly Target[]): void {
  if (comparisons.length + skipped.length < 2) return;
  const rows = comparisons.map(({ tlc: result, engine, differences }) => ({
    result,
    cells: [
      duration(result.seconds),
      engine === undefined ? '' : duration(engine.seconds),
      engine === undefined ? '' : differences.length === 0 ? 'agree' : colors.red('differ'),
    ],
  }));
  const columns = [
    { title: 'TLC', align: 'right' },
    { title: 'engine', align: 'right' },
    { title: '' },
  ] as const;
  print();
  print(resultTable(columns, rows, skipped));
  const compared = comparisons.filter(({ engine }) => engine !== undefined);
  const agreed = compared.filter(({ differences }) => differences.length === 0);
  if (compared.length > 0)
    print(`The engine agrees on ${agreed.length} of the ${compared.length} that were compared`);
}

function indent(text: string): string {
  return text.replaceAll(/^(?=.)/gm, '  ');
}
