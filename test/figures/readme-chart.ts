/** Compares a chart of a model's lesson with its text form in the protocol's README. */
import { readFileSync } from 'node:fs';
import type { Chart } from '../../harness/conformance/model/lesson.ts';
import { bars, columns } from './chart.ts';

type Series = ReturnType<Chart['compute']>;

/** The series with every slider at its initial value. */
export function initialSeries({ parameters, compute }: Chart): Series {
  const values = Object.entries(parameters).map(([name, { initial }]) => [name, initial]);
  return compute(Object.fromEntries(values));
}

export function chartText({ column }: Chart, series: Series): string {
  if (column !== undefined) return columns(series);
  return bars(Object.fromEntries(Object.entries(series).map(([name, [one = 0]]) => [name, one])));
}

/** The code block below `<!-- chart: name -->`. */
export function chartInReadme(protocol: string, { name }: Chart): string {
  const lines = readFileSync(`specs/${protocol}/README.md`, 'utf8').split('\n');
  const marker = lines.indexOf(`<!-- chart: ${name} -->`);
  if (marker < 0) throw new Error(`the README of ${protocol} has no chart "${name}"`);
  return lines.slice(marker + 2, lines.indexOf('```', marker + 2)).join('\n');
}
