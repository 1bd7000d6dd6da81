/**
 * Formats the events of a run as a text table. Long cells are truncated so that the columns line up in a terminal. With
 * `isWhole`, their full text is appended to the line. The brief table has only the events that fit the screen.
 */
import type { Applied } from '../../simulation/apply.ts';
import { alignColumns, describeEvent, describeStep, timeCell } from '../../simulation/describe.ts';
import { cut, screenColumns } from '../lib/text.ts';
import { isInterrupted, type NamedAction } from '../mapping/dictionary.ts';
import { showSequence } from '../mapping/finding.ts';
import type { Explained, Session } from '../mapping/session.ts';
import { hasSpecification } from '../model/no-specification.ts';
import type { Run } from '../run/run.ts';
import type { FunctionOf } from './function-of-action.ts';
import { actionsWithoutCrash } from './interrupted-steps.ts';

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

/** The steps of settling that are shown at its start, and at its end. */
const settlingMax = 4;

/** A header and one row for each step. Settling is folded, unless `isWhole`. */
export function stepLines(
  steps: readonly Applied[],
  { isWhole, settlesAt, head = [], middles = [] }: Table,
): readonly string[] {
  if (steps.length === 0) return [];
  const rows = steps.map((step, index) => {
    const { cells, action } = middles[index] ?? { cells: [], action: '' };
    const effect = describeStep(step);
    const long = [describeEvent(step.event), action].filter((text) => text.length > cellMax);
    return [
      ...firstCells(step, cellMax),
      ...cells,
      isWhole ? [effect, ...long].join('  ') : cut(effect, 2 * cellMax),
    ];
  });
  const [title = '', ...lines] = alignColumns([
    [...firstTitles(steps), ...head, ''],
    ...rows,
  ]).split('\n');
  const settling = lines.slice(settlesAt);
  if (settling.length === 0) return [title, ...lines];
  const folded = settling.length - 2 * settlingMax;
  if (!isWhole && folded > 1) settling.splice(settlingMax, folded, `  (${folded} more events)`);
  return [title, ...lines.slice(0, settlesAt), '  the faults stop:', ...settling];
}

function firstTitles([first]: readonly Applied[]): readonly string[] {
  return ['#', ...(first?.after.clock === undefined ? [] : ['time']), 'node', 'event'];
}

function firstCells(step: Applied, eventMax: number): readonly string[] {
  const { before, node, event } = step;
  return [String(before.time), ...timeCell(step), node || '*', cut(describeEvent(event), eventMax)];
}

/** The widths of the event and of the action in a brief table. Effects are shown if `effectMin` columns are left. */
const briefEventMax = 44;
const briefActionMax = 26;
const effectMin = 24;

/** A table that fits the screen, in at most `linesMax` lines. */
export function briefEventLines(session: Session, run: Run, linesMax: number): readonly string[] {
  const { steps, chosen, found } = run;
  if (steps.length === 0) return [];
  // Settling is listed only if one of its steps is the failure.
  const isLastWrong = ['step', 'invariant', 'property', 'exception'].includes(found?.kind ?? '');
  const listed = isLastWrong ? steps : steps.slice(0, chosen);
  const settling = steps.slice(listed.length);
  const after = settling.length === 0 ? [] : [cut(settlingLine(settling))];
  const rowsMax = linesMax - 1 - after.length;
  const shown = selection(listed, listed.length > rowsMax ? rowsMax - 1 : rowsMax);
  const hasActions = hasSpecification(session.scope);
  const rows = shown.map((index) => {
    const step = steps[index] as Applied;
    const about = { cut: actionsWithoutCrash(session, step), functionOf: () => undefined };
    const [action = ''] = middleOf(run.explained[index], about, briefActionMax).cells;
    return [...firstCells(step, briefEventMax), hasActions ? action : ''];
  });
  const lines = alignColumns([
    [...firstTitles(steps), hasActions ? 'spec action' : ''],
    ...rows,
  ]).split('\n');
  const width = Math.max(...lines.map(({ length }) => length)) + 2;
  const table = lines.map((line, row) => {
    const step = steps[shown[row - 1] ?? -1];
    const fits = step !== undefined && screenColumns - width >= effectMin;
    return cut(fits ? `${line.padEnd(width)}${describeStep(step)}`.trimEnd() : line);
  });
  const left = listed.length - shown.length;
  const before = left === 0 ? [] : [`${listed.length} events, of which ${left} are not shown:`];
  return [...before, ...(shown.length === 0 ? [] : table), ...after];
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

/** The indexes of the most telling steps: the last ones, then calls and faults of nodes, then those of the last step's node. */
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

/** Settling in one line. Its most frequent events show what a livelock repeats. */
function settlingLine(steps: readonly Applied[]): string {
  const counts = new Map<string, number>();
  for (const { event } of steps) {
    const kind = 'message' in event ? event.message.type : describeEvent(event);
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const kinds = [...counts].sort(([, a], [, b]) => b - a).map(([kind, n]) => `${kind} (${n})`);
  return `The faults stop. Then: ${kinds.join(', ')}`;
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
  const words = [
    ...(lost.length === 0 ? [] : [`${showSequence(lost)} interrupted`]),
    ...(actions.length === 0 ? [] : [showSequence(actions)]),
  ];
  const action = words.join(', then ') || '-';
  const mark = answer?.kind === 'forbidden' ? '  NOT ALLOWED' : '';
  return { cells: [`${cut(action, actionMax)}${mark}`, functions.join(', ') || '-'], action };
}

const cellMax = 48;
