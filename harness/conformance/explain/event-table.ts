/**
 * Formats the events of a run as a text table. Long cells are truncated so that the columns line up in a terminal. With
 * `isWhole`, their full text is appended to the line.
 */
import type { Applied } from '../../simulation/apply.ts';
import { alignColumns, describeEvent, describeStep, timeCell } from '../../simulation/describe.ts';
import type { NamedAction } from '../mapping/dictionary.ts';
import type { Explained, Session } from '../mapping/session.ts';
import { hasSpecification } from '../no-specification.ts';
import type { Run } from '../replay/run.ts';
import { showSequence } from './finding.ts';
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
  const actions = { head: ['spec action', 'function'], middles };
  const lines = stepLines(
    run.steps,
    isWhole,
    hasSpecification(session.scope) ? actions : undefined,
  );
  const settling = run.steps.length > run.chosen && run.found?.kind === 'settled';
  if (!settling) return lines;
  return [...lines.slice(0, run.chosen + 1), '  the faults stop:', ...lines.slice(run.chosen + 1)];
}

/** A header and one row for each step. */
export function stepLines(
  steps: readonly Applied[],
  isWhole: boolean,
  { head, middles }: { readonly head: readonly string[]; readonly middles: readonly Middle[] } = {
    head: [],
    middles: [],
  },
): readonly string[] {
  if (steps.length === 0) return [];
  const rows = steps.map((step, index) => {
    const { cells, action } = middles[index] ?? { cells: [], action: '' };
    const event = describeEvent(step.event);
    const effect = describeStep(step);
    const long = [event, action].filter((text) => text.length > cellMax);
    return [
      String(step.before.time),
      ...timeCell(step),
      step.node || '*',
      cut(event, cellMax),
      ...cells,
      isWhole ? [effect, ...long].join('  ') : cut(effect, 2 * cellMax),
    ];
  });
  const time = steps[0]?.after.clock === undefined ? [] : ['time'];
  return alignColumns([['#', ...time, 'node', 'event', ...head, ''], ...rows]).split('\n');
}

/** `cut` holds the actions of the complete step, if a crash interrupted it. */
function middleOf(
  answer: Explained | undefined,
  { cut: whole, functionOf }: { cut: readonly NamedAction[]; functionOf: FunctionOf },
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
  return { cells: [`${cut(action, cellMax)}${mark}`, functions.join(', ') || '-'], action };
}

const cellMax = 48;

function cut(text: string, max: number): string {
  return text.length <= max ? text : `${text.slice(0, max - 3)}...`;
}
