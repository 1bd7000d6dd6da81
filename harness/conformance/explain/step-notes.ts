/** What a report says about steps beyond their events: the fields that they changed, and the final states. */
import type { Applied } from '../../simulation/apply.ts';
import { describeEvent, describeStep, showValue } from '../../simulation/describe.ts';
import type { World } from '../../simulation/world.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import { cut, screenColumns, wrap } from '../lib/text.ts';

/** A list of up to this many characters is shown whole, and not item by item. */
const listMax = 30;
/** Longer values are cut, so that they do not push out the other fields. */
const valueMax = 60;

/** `[total: 0 -> 1, busy: true -> false]`. Empty if the state is unchanged, or the node is down before or after the step. */
export function changesOf({ node, before, after }: Applied, isWhole = false): string {
  const [was, is] = [before.nodes.get(node), after.nodes.get(node)];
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

/**
 * The indexes of at most `most` steps of settling, which starts at `from`. Repetitions are left out, and steps that changed
 * a state are preferred.
 */
export function tellingSteps(
  steps: readonly Applied[],
  from: number,
  most: number,
): readonly number[] {
  const seen = new Set<string>();
  const [changing, others]: [number[], number[]] = [[], []];
  for (let index = Math.max(0, from); index < steps.length && changing.length < most; index++) {
    const step = steps[index] as Applied;
    const changes = changesOf(step);
    const key = [step.node, describeEvent(step.event), describeStep(step), changes].join();
    if (!seen.has(key)) (changes === '' ? others : changing).push(index);
    seen.add(key);
  }
  return [...changing, ...others].slice(0, most).sort((a, b) => a - b);
}

/** The state of each node, in at most `linesMax` lines each. */
export function finalStateLines({ nodes }: World, linesMax = Infinity): readonly string[] {
  const states = [...nodes].flatMap(([name, { up, state }]) =>
    hanging(`${name}: ${up ? unlessCyclic(() => showValue(state)) : 'down'}`, 2, linesMax),
  );
  return ['The final states:', ...states];
}

/** Wraps a text at this margin, and indents its further lines. */
export function hanging(text: string, margin: number, linesMax: number): readonly string[] {
  const isShort = margin + text.length <= screenColumns;
  return wrap(text, linesMax, screenColumns - margin - (isShort ? 0 : 2))
    .filter((line) => line !== '')
    .map((line, index) => `${' '.repeat(index === 0 ? margin : margin + 2)}${line}`);
}
