/**
 * Settings: parameters of the replay scope that are drawn for each history, such as node counts,
 * quorums and limits. `defineSettings` defines them. fast-check is passed in, because a model must
 * load without it.
 */
import type fastCheck from 'fast-check';
import type { Arbitrary } from 'fast-check';
import type { NodeId } from '../../../impl/protocol.ts';

/** The fast-check module, as `draw` receives it. */
export type FastCheck = typeof fastCheck;

/**
 * What distinguishes a run from those of the fixed replay scope. It is stored with the run's
 * events.
 */
export interface Variation {
  /** The drawn setting. */
  readonly setting?: unknown;
  /**
   * The setting whose options a node has after a crash. All nodes then restart before the run ends.
   */
  readonly restartSetting?: unknown;
  /** The nodes that stay down while the run settles. */
  readonly down?: readonly NodeId[];
}

/**
 * A world's options carry its setting under this key. The symbol is global, because mutants reload
 * modules.
 */
export const settingKey = Symbol.for('lockstep.setting');

/**
 * An arbitrary of distinct names that are nearly alike: one is a prefix or a suffix of another, or
 * they differ in case, in a separator, or in numbers whose order as text is not their order as
 * numbers.
 *
 * @param fc The argument of `draw`.
 * @param count The number of names, at most 10.
 * @param options `stem` (default `key`) is the name that the others resemble. `separators` defaults
 * to `./-:`.
 * @example
 * draw: (fc) => fc.record({ keys: similarNames(fc, 3) })
 * // ['key', 'key9', 'key10'], ['key', 'key.a', 'akey'], ...
 */
export function similarNames(
  fc: FastCheck,
  count: number,
  {
    stem = 'key',
    separators = './-:',
  }: { readonly stem?: string; readonly separators?: string } = {},
): Arbitrary<string[]> {
  if (!Number.isInteger(count) || count < 1 || count > 10)
    throw new RangeError(`similarNames gives 1 to 10 names, not ${count}`);
  const pairs = [
    [stem, `${stem}a`],
    [stem, `a${stem}`],
    [`${stem}b`, `${stem}B`],
    [`${stem}9`, `${stem}10`],
    [`${stem}1`, `${stem}10`],
    [`${stem}1`, `${stem}01`],
    [stem, stem.toUpperCase(), `${stem}aa`],
    ...[...separators].flatMap((separator) => [
      [stem, `${stem}${separator}a`, `${stem}a`],
      [stem, `a${separator}${stem}`, `a${stem}`],
    ]),
  ];
  // Each group is confusable in one way, so whole groups are taken, starting with the drawn ones.
  return fc
    .array(fc.constantFrom(...pairs), { minLength: count, maxLength: count })
    .map((groups) => [...new Set([...groups.flat(), ...pairs.flat()])].slice(0, count));
}

/**
 * Every largest minority of these nodes, for `replay.survives`.
 *
 * @example
 * survives: minoritiesOf(['s1', 's2', 's3']) // [['s1'], ['s2'], ['s3']]
 */
export function minoritiesOf(nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
  const size = Math.ceil(nodes.length / 2) - 1;
  return size < 1 ? [] : subsets(nodes, size);
}

function subsets(nodes: readonly NodeId[], size: number): readonly (readonly NodeId[])[] {
  if (size === 0) return [[]];
  return nodes.flatMap((node, index) =>
    subsets(nodes.slice(index + 1), size - 1).map((others) => [node, ...others]),
  );
}
