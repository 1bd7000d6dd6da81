/**
 * Explains a linearizability violation: the anomaly, then the few operations that show it, each
 * with its line, time and active faults. If the object cannot name the anomaly, the text gives the
 * output that a linearization would have needed.
 */

import { printable } from '../../printable.ts';
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { drawLanes } from '../pictures/lanes.ts';
import { columnsMax, listOperations, shortened, wrapped } from '../report-text.ts';
import { faultsBetween, lineText } from '../whereabouts.ts';
import type { Violation } from './linearizability.ts';
import { type Contradiction, type ShrinkOptions, shrinkViolation } from './shrink.ts';
import type { AnyObject } from './steps.ts';

/** For a core that could not be shrunk to this size, only the last operations are shown. */
const operationsShown = 10;
const answersShown = 3;

export interface ExplainOptions extends ShrinkOptions {
  readonly faults?: readonly Fault[];
}

/**
 * Shrinks a linearizability violation to a few operations and explains it.
 *
 * @param history The history that was checked.
 * @param object The sequential specification that it was checked against.
 * @param violation The result of `checkLinearizable`, with verdict `violation`.
 * @param options `stepsMax` and `millisMax` limit the shrinking; `faults` are shown beside the
 * operations.
 * @returns Several lines of text, without a final newline.
 * @throws Whatever the object's methods throw.
 */
export function explainViolation(
  history: History,
  object: AnyObject,
  violation: Violation,
  options: ExplainOptions = {},
): string {
  const contradiction = shrinkViolation(history, object, violation, options);
  return explainContradiction(history, object, contradiction, violation.partition, options.faults);
}

export function explainContradiction(
  history: History,
  object: AnyObject,
  contradiction: Contradiction,
  partition = '',
  faults: readonly Fault[] = [],
): string {
  const { core, helpers, extent } = contradiction;
  const subject = { history, object, contradiction };
  const shown = [...new Set([...core.slice(-operationsShown), ...helpers])].sort(
    (a, b) => history[a]!.invoke - history[b]!.invoke,
  );
  const operations = shown.map((index) => history[index]!);
  const where =
    partition === '' ? object.name : `${object.name}, partition ${shortened(partition)}`;
  const paragraphs = [
    wrapped(`${where}: ${headline(subject)}`),
    listOperations(operations, (one) => describe(object, one), faults),
    lanes(subject, shown),
    [...reasons(subject), extent ?? '', meanwhile(operations, faults)].flatMap((one) =>
      wrapped(one),
    ),
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(printable).join('\n'))
    .join('\n\n');
}

interface Subject {
  readonly history: History;
  readonly object: AnyObject;
  readonly contradiction: Contradiction;
}

const describe = (object: AnyObject, { input, output, outcome }: Operation) =>
  shortened(object.describe(input, output, outcome));

/** `get x -> 1 (c, line 6)`. */
function named({ history, object }: Subject, index: number): string {
  const { process, line } = history[index]!;
  const place = line === undefined ? '' : `, ${lineText(history[index]!)}`;
  return `${describe(object, history[index]!)} (${process}${place})`;
}

function headline(subject: Subject): string {
  const { core, helpers, others, minimal, stuck, why, anomaly } = subject.contradiction;
  if (why !== undefined) return `${named(subject, stuck)} is ${anomaly ?? 'impossible'}: ${why}.`;
  const these = core.length === 1 ? 'this operation' : `these ${core.length} operations`;
  const rest = others + helpers.length;
  return [
    `no order explains ${these}`,
    rest === 0 ? '.' : `, whatever the other ${rest} did.`,
    minimal ? '' : ' The set may not be minimal: shrinking reached its limit.',
    core.length > operationsShown ? ` The last ${operationsShown} are shown.` : '',
    helpers.length === 0 ? '' : ` The list adds ${helpers.length} of the others for context.`,
  ].join('');
}

/** Lanes show which operations overlap. Without an overlap the list already gives the order. */
function lanes({ history, object }: Subject, shown: readonly number[]): string[] {
  const overlaps = shown.some(
    (index, at) => at > 0 && history[shown[at - 1]!]!.return >= history[index]!.invoke,
  );
  if (!overlaps) return [];
  const fits = (lines: string[]) => lines.every(({ length }) => length <= columnsMax);
  const draw = (label?: (index: number) => string) =>
    drawLanes(history, object, shown, label)
      .split('\n')
      .map((line) => `  ${line}`.trimEnd());
  const numbered = [
    '  Numbered by their rows above:',
    ...draw((index) => `${shown.indexOf(index) + 1}`),
  ];
  return [draw(), numbered].find(fits) ?? [];
}

/**
 * For an unnamed anomaly: the outputs that the object allows, and why the observed one was
 * unreachable.
 */
function reasons(subject: Subject): string[] {
  const { history, object, contradiction } = subject;
  const { deadEnds, enablers, since, stuck } = contradiction;
  const { input } = history[stuck]!;
  const answers = new Set(
    deadEnds
      .flatMap(({ state }) => object.apply(state, input))
      .map(({ output }) => shortened(object.describe(input, output, 'ok'))),
  );
  const sentences: string[] = [];
  if (since !== undefined)
    sentences.push(`They follow ${since.order.length} operations that are linearizable.`);
  if (deadEnds.length > 0) {
    const listed = [...answers].slice(0, answersShown).join(' or ');
    const expected = listed === '' ? 'does not allow it' : `could return ${listed}`;
    sentences.push(`${named(subject, stuck)} does not fit: at that point the object ${expected}.`);
  }
  for (const { operation, against, why } of enablers) {
    const first = named(subject, operation);
    const second = named(subject, against);
    const obstacle =
      why === 'returned before'
        ? `had returned before ${second} began`
        : `began only after ${second} had returned`;
    sentences.push(`It would fit after ${first}, but that ${obstacle}.`);
  }
  return sentences;
}

/**
 * The faults from the first of the operations to the last, including those that fell between them.
 */
function meanwhile(operations: readonly Operation[], faults: readonly Fault[]): string {
  const positions = operations.flatMap((one) => [one.invoke, one.return]).filter(Number.isFinite);
  const active = faultsBetween(faults, Math.min(...positions), Math.max(...positions));
  return active === '' ? '' : `Meanwhile: ${active}.`;
}
