/**
 * Writes the statistics of a search in TLC's `-tool` format: initial states, progress and coverage.
 */
import {
  type Definition,
  definitionLevel,
  IncompleteError,
  type SearchProgress,
  type SearchResult,
  type Span,
  type Specification,
  tlcLocation,
} from '../../harness/tla/api.ts';
import { count } from '../command/output.ts';
import { identifier, printMessage, timestamp } from './tool-format.ts';

export type Counts = Pick<SearchProgress, 'distinct' | 'generated' | 'depth' | 'queue'>;

export function printInitialStates(distinct: number): void {
  const states = `${distinct} distinct ${distinct === 1 ? 'state' : 'states'}`;
  const text = `Finished computing initial states: ${states} generated at ${timestamp()}.`;
  printMessage('initialComputed', text);
}

export function printProgress({ distinct, generated, depth, queue }: Counts): void {
  const states = `${count(generated)} states generated, ${count(distinct)} distinct states found`;
  const text = `Progress(${depth}) at ${timestamp()}: ${states}, ${count(queue)} states left on queue.`;
  printMessage('progress', text);
}

/** A simulation stores no states, so only their number is known. */
export function printSimulated(generated: number, traces: number): void {
  const states = `${generated} states generated, -1 distinct states found, -1 states left on queue`;
  printMessage('simulationProgress', `Progress(${traces}) at ${timestamp()}: ${states}.`);
}

export function printTotals(counts: Counts, hasDepth: boolean): void {
  const { distinct, generated, depth, queue } = counts;
  printProgress(counts);
  const states = `${generated} states generated, ${distinct} distinct states found`;
  printMessage('stats', `${states}, ${queue} states left on queue.`);
  if (hasDepth)
    printMessage('searchDepth', `The depth of the complete state graph search is ${depth}.`);
}

/** A row of the coverage table: the distinct and all states that a formula generated. */
export interface CoverageRow {
  readonly name: string;
  readonly span: Span;
  readonly distinct: number;
  readonly generated: number;
}

/** The row of the initial predicate, followed by those of the actions. */
export function coverageRows(
  { init, next }: Specification,
  { generated, initialStates, taken, fresh, violations }: SearchResult,
  labels: readonly Definition[],
): readonly CoverageRow[] {
  if (init === undefined || next === undefined) return [];
  const steps = (i: number) => ({ distinct: fresh[i] ?? 0, generated: taken[i] ?? 0 });
  const isAction = (label: Definition): boolean => definitionLevel(label) >= 2;
  const [initial, ...further] = labels.filter((label) => !isAction(label));
  // A successor with an unassigned variable counts as generated, but for no action.
  const last = violations.at(-1)?.violation;
  const incomplete = last?.kind === 'evaluation' && last.error instanceof IncompleteError ? 1 : 0;
  const unnamed = steps(labels.length);
  return [
    {
      ...(initial && further.length === 0 ? nameOf(initial) : { name: 'Init', span: init.span }),
      distinct: initialStates,
      generated: taken.reduce((rest, each) => rest - each, generated - incomplete),
    },
    ...labels.flatMap((label, i) => (isAction(label) ? [{ ...nameOf(label), ...steps(i) }] : [])),
    ...(unnamed.generated === 0 ? [] : [{ name: 'Next', span: next.span, ...unnamed }]),
  ];
}

/** A coverage row points at the name and the parameters of a definition, not at its body. */
function nameOf({
  name,
  span,
  parameters,
  leading,
}: Definition): Pick<CoverageRow, 'name' | 'span'> {
  const last = parameters.slice(leading).at(-1)?.span;
  const endColumn = last === undefined ? span.column + name.length - 1 : last.endColumn + 1;
  return { name, span: { ...span, endLine: last?.endLine ?? span.line, endColumn } };
}

export function printCoverage(rows: readonly CoverageRow[]): void {
  if (rows.length === 0) return;
  printMessage('coverageStart', `The coverage statistics at ${timestamp()}`);
  for (const [i, { name, span, distinct, generated }] of rows.entries()) {
    const text = `<${identifier(name)} ${tlcLocation(span)}>: ${distinct}:${generated}`;
    printMessage(i === 0 ? 'initialCoverage' : 'actionCoverage', text);
  }
  printMessage('coverageEnd', 'End of statistics.');
}
