/**
 * What a report says about steps beyond their events: the fields that they changed, and the final
 * states.
 */
import type { Applied } from '../../simulation/apply.ts';
import { showValue } from '../../simulation/describe.ts';
import type { World } from '../../simulation/world.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import { cut, screenColumns, wrap } from '../lib/text.ts';
import { kindOf } from '../replay/features.ts';
import { abridgedChanges, abridgedState, abridgedStep } from './abridged.ts';

/** A list of up to this many characters is shown whole, and not item by item. */
const listMax = 30;
/** Longer values are cut, so that they do not push out the other fields. */
const valueMax = 60;
const stateLinesMax = 5;

/**
 * `[total: 0 -> 1, busy: true -> false]`. Empty if the state is unchanged, or the node is down
 * before or after the step.
 */
export function changesOf({ node, before, after }: Applied, isWhole = false): string {
  const was = before.nodes.get(node);
  const is = after.nodes.get(node);
  if (was?.up !== true || is?.up !== true) return '';
  const isShort = (value: unknown): boolean =>
    Array.isArray(value) && showValue(value).length <= listMax;
  const show = (value: unknown): string =>
    value === undefined ? 'absent' : cut(showValue(value), isWhole ? Infinity : valueMax);
  return unlessCyclic(() => {
    const changes = [...dataDifferences(was.state, is.state, '', isShort)].map(
      ({ path, values }) =>
        `${path.replace(/^\./, '') || 'state'}: ${values.map(show).join(' -> ')}`,
    );
    return changes.length === 0 ? '' : `[${changes.join(', ')}]`;
  });
}

/** The failure may be just that a state is not plain data. */
function unlessCyclic(describe: () => string): string {
  try {
    return describe();
  } catch (error) {
    if (error instanceof RangeError) return '(the state is cyclic)';
    throw error;
  }
}

/** The effects of a step and its changes, for the brief report. */
export function briefNotesOf(step: Applied): readonly [effects: string, changes: string] {
  const was = step.before.nodes.get(step.node);
  const is = step.after.nodes.get(step.node);
  const isUp = was?.up === true && is?.up === true;
  return [abridgedStep(step), isUp ? unlessCyclic(() => abridgedChanges(was.state, is.state)) : ''];
}

/** Steps are of one kind if they differ only in their nodes and values. */
function kindOfStep(step: Applied): string {
  const fields = [...changesOf(step).matchAll(/(?:^\[|, )(\w+)[^ ]*: /g)].map(([, name]) => name);
  return [kindOf(step.event), step.ignored, ...new Set(fields)].join();
}

/**
 * The steps of a cycle are told apart by their nodes too, since one node may be the one that is
 * stuck.
 */
export function repeatedSteps(
  steps: readonly Applied[],
  from: number,
  most: number,
): readonly number[] {
  const seen = new Set<string>();
  return [...steps.keys()].slice(from).filter((index) => {
    const step = steps[index] as Applied;
    return seen.size < most && seen.size < seen.add(`${step.node} ${kindOfStep(step)}`).size;
  });
}

/**
 * The indexes of at most `most` steps of settling, which starts at `from`. If there are more, they
 * are the first of each kind, and steps that changed a state are preferred.
 */
export function tellingSteps(
  steps: readonly Applied[],
  from: number,
  most: number,
): readonly number[] {
  if (steps.length - from <= most) return [...steps.keys()].slice(from);
  const seen = new Set<string>();
  const [changing, others]: [number[], number[]] = [[], []];
  for (let index = Math.max(0, from); index < steps.length && changing.length < most; index++) {
    const step = steps[index] as Applied;
    if (seen.size < seen.add(kindOfStep(step)).size)
      (changesOf(step) === '' ? others : changing).push(index);
  }
  return [...changing, ...others].slice(0, most).sort((a, b) => a - b);
}

/**
 * The state of each node. With `initial`, a long one has only the fields that have changed since.
 */
export function finalStateLines({ nodes }: World, initial?: World): readonly string[] {
  const states = [...nodes].flatMap(([name, { up, state }]) => {
    const whole = `${name}: ${up ? unlessCyclic(() => showValue(state)) : 'down'}`;
    if (initial === undefined || whole.length + 2 <= screenColumns)
      return hanging(whole, 2, Infinity);
    const changed = unlessCyclic(() => abridgedState(initial.nodes.get(name)?.state, state));
    return hanging(`${name}: ${changed}`, 2, stateLinesMax);
  });
  return ['The final states:', ...states];
}

/** Wraps a text at this margin, and indents its further lines. */
export function hanging(text: string, margin: number, linesMax: number): readonly string[] {
  const isShort = margin + text.length <= screenColumns;
  return wrap(text, linesMax, screenColumns - margin - (isShort ? 0 : 2))
    .filter((line) => line !== '')
    .map((line, index) => `${' '.repeat(index === 0 ? margin : margin + 2)}${line}`);
}
