/**
 * Formats the events of a run as a text table. Long cells are truncated so that the columns line up
 * in a terminal. With `isWhole`, their full text is appended to the line. The brief table continues
 * a row below it, to fit the width of the screen.
 */

import { printable } from '../../printable.ts';
import type { Applied } from '../../simulation/apply.ts';
import { alignColumns, describeEvent, describeStep, timeCell } from '../../simulation/describe.ts';
import { cut, screenColumns } from '../lib/text.ts';
import { isInterrupted, type NamedAction } from '../mapping/dictionary.ts';
import type { Explained } from '../mapping/explained.ts';
import { showSequence } from '../mapping/finding.ts';
import type { Session } from '../mapping/session.ts';
import { hasSpecification } from '../model/no-specification.ts';
import type { Run } from '../run/run.ts';
import type { FunctionOf } from './function-of-action.ts';
import { actionsWithoutCrash } from './interrupted-steps.ts';
import { briefNotesOf, changesOf, hanging, repeatedSteps, tellingSteps } from './step-notes.ts';

/** The cells of a row between the event and its effects. */
interface Middle {
  readonly cells: readonly string[];
  /** The action in full. */
  readonly action: string;
}

/** Every event with its action and its function. */
export function eventLines(
  session: Session,
  run: Run,
  { functionOf, isWhole }: { readonly functionOf: FunctionOf; readonly isWhole: boolean },
): readonly string[] {
  if (run.steps.length === 0) return [];
  const middles = run.steps.map((step, index) =>
    middleOf(run.explained[index], {
      cut: actionsWithoutCrash(session, step),
      functionOf: (action) => functionOf(action, step.node),
    }),
  );
  const actions = hasSpecification(session.scope)
    ? { head: ['spec action', 'function'], middles }
    : {};
  return stepLines(run.steps, { isWhole, settlesAt: run.chosen, ...actions });
}

interface Table {
  readonly isWhole: boolean;
  /** The number of steps before settling. */
  readonly settlesAt: number;
  readonly head?: readonly string[];
  readonly middles?: readonly Middle[];
}

/** The steps of settling that are always shown at its start, and at its end. */
const settlingMax = 4;

/** A header and one row for each step. Settling is folded, unless `isWhole`. */
export function stepLines(
  steps: readonly Applied[],
  { isWhole, settlesAt, head = [], middles = [] }: Table,
): readonly string[] {
  if (steps.length === 0) return [];
  const rows = steps.map((step, index) => {
    const { cells, action } = middles[index] ?? { cells: [], action: '' };
    const notes = [describeStep(step), changesOf(step, isWhole)].filter((text) => text !== '');
    const long = [describeEvent(step.event), action].filter((text) => text.length > cellMax);
    return [
      ...firstCells(step, cellMax),
      ...cells,
      (isWhole ? [...notes, ...long] : notes.map((text) => cut(text, 2 * cellMax))).join('  '),
    ];
  });
  const [title = '', ...lines] = alignColumns([
    [...firstTitles(steps), ...head, ''],
    ...rows,
  ]).split('\n');
  if (lines.length <= settlesAt) return [title, ...lines];
  const telling = tellingSteps(steps, settlesAt, rowsMax);
  const isKept = (index: number): boolean =>
    isWhole ||
    index < settlesAt + settlingMax ||
    index >= lines.length - settlingMax ||
    telling.includes(index);
  const kept = [...lines.keys()].slice(settlesAt).filter(isKept);
  const settling = kept.flatMap((index, at) => {
    const gap = lines.slice((kept[at - 1] ?? index) + 1, index);
    return [...(gap.length > 1 ? [`  (${gap.length} more events)`] : gap), lines[index] as string];
  });
  return [title, ...lines.slice(0, settlesAt), '  the faults stop:', ...settling];
}

function firstTitles([first]: readonly Applied[]): readonly string[] {
  return ['#', ...(first?.after.clock === undefined ? [] : ['time']), 'node', 'event'];
}

function firstCells(step: Applied, eventMax: number): readonly string[] {
  const { before, node, event } = step;
  return [String(before.time), ...timeCell(step), node || '*', cut(describeEvent(event), eventMax)];
}

/**
 * The widths of the event and of the action in a brief table. Without a specification, the event
 * has both.
 */
const briefEventMax = 44;
const briefActionMax = 26;
/** A run of up to this many events is shown whole. */
const rowsMax = 60;
/** The rows of settling before its cycle, and those of the cycle. */
const settlingRowsMax = 12;
const cycleRowsMax = 10;
/** The lines that the effects of a step may take, and likewise its changes; and those at fault. */
const noteLinesMax = 3;
const lastNoteLinesMax = 6;

/** A table that fits the width of the screen. */
export function briefEventLines(session: Session, run: Run): readonly string[] {
  const { steps, chosen, found } = run;
  if (steps.length === 0) return [];
  // If a step of settling is the failure, settling is a part of the run.
  const isLastWrong = ['step', 'invariant', 'property', 'exception'].includes(found?.kind ?? '');
  const listed = isLastWrong ? steps : steps.slice(0, chosen);
  const first = selection(listed, rowsMax);
  const cycleAt = Math.max(listed.length, steps.length - cycleLengthOf(run));
  const later = tellingSteps(steps.slice(0, cycleAt), listed.length, settlingRowsMax);
  const repeated = repeatedSteps(steps, cycleAt, cycleRowsMax);
  const shown = [...first, ...later, ...repeated];
  const hasActions = hasSpecification(session.scope);
  const eventMax = briefEventMax + (hasActions ? 0 : briefActionMax);
  const rows = shown.map((index) => {
    const step = steps[index] as Applied;
    const about = { cut: actionsWithoutCrash(session, step), functionOf: () => undefined };
    const [action = ''] = middleOf(run.explained[index], about, briefActionMax).cells;
    return [...firstCells(step, eventMax), hasActions ? action : ''];
  });
  const [title = '', ...lines] = alignColumns([
    [...firstTitles(steps), hasActions ? 'spec action' : ''],
    ...rows,
  ]).split('\n');
  const width = Math.max(...[title, ...lines].map(({ length }) => length)) + 2;
  const margin = title.indexOf('#') + 5;
  const table = lines.map((line, row) => {
    const index = shown[row] as number;
    const isAtFault = isLastWrong && index === steps.length - 1;
    return rowLines(line.padEnd(width), steps[index] as Applied, { margin, isAtFault });
  });
  const settling = cycleAt - listed.length;
  const then = settling === later.length ? 'Then:' : `Then ${counted(settling, later)}`;
  const cycle = `a cycle of ${counted(steps.length - cycleAt, repeated)}`;
  return [
    ...(first.length === listed.length ? [] : [counted(listed.length, first)]),
    cut(title),
    ...table.splice(0, first.length).flat(),
    ...(settling === 0 ? [] : [`The faults stop. ${then}`]),
    ...table.splice(0, later.length).flat(),
    ...(repeated.length === 0 ? [] : [`${settling === 0 ? 'The faults stop. ' : ''}Then ${cycle}`]),
    ...table.flat(),
  ];
}

/** `30 events, of which 12 are not shown:` */
function counted(all: number, shown: readonly number[]): string {
  const events = all === 1 ? '1 event' : `${all} events`;
  const hidden = all - shown.length;
  if (hidden === 0) return `${events}:`;
  return `${events}, of which ${hidden} ${hidden === 1 ? 'is' : 'are'} not shown:`;
}

/** The number of events at the end of settling that repeat for ever. */
function cycleLengthOf({ rest, world }: Run): number {
  return rest?.cycle === undefined || rest.world !== world ? 0 : rest.steps.length - rest.cycle;
}

/**
 * A row with the effects and the changes of its step. What does not fit beside it goes below it.
 * Only the step at fault has its messages and records in full.
 */
function rowLines(
  row: string,
  step: Applied,
  { margin, isAtFault }: { readonly margin: number; readonly isAtFault: boolean },
): readonly string[] {
  const event = printable(describeEvent(step.event));
  const [effects, changes] = isAtFault ? [describeStep(step), changesOf(step)] : briefNotesOf(step);
  const notes = [
    row.includes(event) ? '' : event,
    ...effects.split(/(?<=,) (?=not done: )/),
    changes,
  ];
  const lines = [row];
  for (const note of notes.filter((text) => text !== '')) {
    const last = lines.at(-1) as string;
    const longer = `${last}${last === row ? '' : '  '}${note}`;
    if (longer.length <= screenColumns && note !== event) lines[lines.length - 1] = longer;
    else lines.push(...hanging(note, margin, isAtFault ? lastNoteLinesMax : noteLinesMax));
  }
  return lines.map((line) => cut(line.trimEnd()));
}

/** The last steps that are always shown. */
const lastSteps = 4;
const ordinary: readonly string[] = [
  'deliver',
  'drop',
  'duplicate',
  'timer',
  'sync',
  'elapse',
  'startClock',
];

/**
 * The indexes of the most telling steps: the last ones, then calls and faults of nodes, then those
 * of the last step's node.
 */
function selection(steps: readonly Applied[], most: number): readonly number[] {
  const rank = ({ event, node }: Applied, index: number): number => {
    if (index >= steps.length - lastSteps) return 3;
    if (!ordinary.includes(event.type) || isInterrupted(event)) return 2;
    return node === steps.at(-1)?.node ? 1 : 0;
  };
  return steps
    .map((step, index) => ({ index, rank: rank(step, index) }))
    .sort((a, b) => b.rank - a.rank || b.index - a.index)
    .slice(0, most)
    .map(({ index }) => index)
    .sort((a, b) => a - b);
}

/** `cut` holds the actions of the complete step, if a crash interrupted it. */
function middleOf(
  answer: Explained | undefined,
  { cut: whole, functionOf }: { cut: readonly NamedAction[]; functionOf: FunctionOf },
  actionMax = cellMax,
): Middle {
  const actions = answer === undefined || answer.kind === 'stutter' ? [] : answer.actions;
  const lost = whole.filter(({ name }) => actions.every((action) => action.name !== name));
  const functions = [...lost, ...actions].flatMap(({ name }) => functionOf(name)?.name ?? []);
  const textOf = (shown: string): string =>
    [lost.length === 0 ? '' : `${showSequence(lost)} interrupted`, shown]
      .filter(Boolean)
      .join(', then ') || '-';
  const action = textOf(showSequence(actions));
  const failing = answer?.kind === 'forbidden' ? answer.failing : undefined;
  const forms = [
    action,
    ...shorterForms(actions, failing).flatMap((form) => [
      textOf(form),
      ...(failing === undefined ? [] : [form]),
    ]),
  ];
  const shown = forms.find((form) => form.length <= actionMax) ?? forms.at(-1);
  const mark = failing === undefined ? '' : '  NOT ALLOWED';
  return {
    cells: [`${cut(shown as string, actionMax)}${mark}`, functions.join(', ') || '-'],
    action,
  };
}

/**
 * Ever shorter texts for a sequence. The arguments go first, and then the names of all actions but
 * the refused one, or else the last one.
 */
function shorterForms(actions: readonly NamedAction[], failing?: number): readonly string[] {
  const kept = failing ?? actions.length - 1;
  const names = actions.map(({ name }) => name);
  const name = names[kept];
  if (name === undefined) return [];
  const alone = [kept > 0 ? '...' : [], name, kept < names.length - 1 ? '...' : []].flat();
  return [names.join(', then '), names.join(', '), alone.join(', ')];
}

const cellMax = 48;
