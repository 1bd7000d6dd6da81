/**
 * The contract of `Program.compacted`: a node starts from compacted records, also with further records appended, exactly
 * as it starts from all records. The check needs no specification and no world.
 */
import type { Bytes, Effect, FileName, NodeId, Program, Step, Time } from '../../impl/protocol.ts';
import { keyOf } from '../simulation/key.ts';
import { sameData } from '../simulation/same.ts';

/** Allows the states after a start to differ in representation. */
export interface CompactionRule {
  /** Removes from a node's state what may differ. It receives the states of all nodes that have `compacted`. */
  // biome-ignore lint/suspicious/noExplicitAny: nodes have different states.
  readonly normalise: (state: any, node: NodeId) => unknown;
  /** The same for each effect of `start`. Default: the effects must be equal. */
  readonly normaliseEffect?: (effect: Effect) => unknown;
  readonly why: string;
}

/** The durable data of a node. */
export interface Stored {
  readonly records: readonly unknown[];
  readonly files: ReadonlyMap<FileName, Bytes>;
  /** The time of every start. Default: zero. */
  readonly now?: Time;
}

/**
 * Compacts the first record, half of them, all but one, and all, and compares each start (state and effects) with the
 * start from all records. Compacting a second time must change nothing for `start`, and add no record.
 *
 * @returns The lines that describe the first difference, of which the first is a summary; undefined if there is none.
 */
export function compactionProblem(
  program: Pick<Program<unknown>, 'start' | 'compacted'>,
  node: NodeId,
  { records, files, now = { monotonic: 0, wall: 0 } }: Stored,
  rule?: CompactionRule,
): readonly string[] | undefined {
  const total = records.length;
  if (program.compacted === undefined || total === 0) return undefined;
  const compact = (some: readonly unknown[]) => program.compacted?.(node, some) ?? some;
  const expected = attempt(() => program.start(node, records, files, now));
  // A start that fails without compaction is reported when the node restarts.
  if (typeof expected === 'string') return undefined;
  const compare = (what: string, stored: () => readonly unknown[]) => {
    const actual = attempt(() => program.start(node, stored(), files, now));
    if (typeof actual === 'string') return [`node ${node} throws after ${what}`, actual];
    const comparable = ({ state, effects }: Step<unknown>) => ({
      state: rule === undefined ? state : rule.normalise(state, node),
      effects: effects.map((effect) => rule?.normaliseEffect?.(effect) ?? effect),
    });
    const lines = difference(comparable(expected), comparable(actual), '');
    return lines && [`node ${node} starts differently after ${what}`, ...lines];
  };
  for (const split of new Set([total, total - 1, total >> 1, 1])) {
    if (split === 0) continue;
    const problem = compare(`compacting ${split} of its ${total} records`, () => [
      ...compact(records.slice(0, split)),
      ...records.slice(split),
    ]);
    if (problem !== undefined) return problem;
  }
  const once = compact(records);
  const twice = compare('compacting its records twice', () => compact(once));
  if (twice !== undefined || compact(once).length <= once.length) return twice;
  return [`compacting the ${once.length} compacted records of ${node} again adds records`];
}

function attempt<T extends object>(compute: () => T): T | string {
  try {
    return compute();
  } catch (error) {
    return String(error);
  }
}

const shownMax = 300;

/** The path of the first difference, and both values there. */
function difference(all: unknown, compacted: unknown, path: string): readonly string[] | undefined {
  if (sameData(all, compacted)) return undefined;
  const [left, right] = [partsOf(all), partsOf(compacted)];
  if (left === undefined || right === undefined || all?.constructor !== compacted?.constructor) {
    const shown = (value: unknown) => keyOf(value).slice(0, shownMax);
    return [
      path.slice(1),
      `  from all records     ${shown(all)}`,
      `  after compaction     ${shown(compacted)}`,
    ];
  }
  for (const key of new Set([...left.keys(), ...right.keys()])) {
    const lines = difference(left.get(key), right.get(key), `${path}${key}`);
    if (lines !== undefined) return lines;
  }
  return undefined;
}

/** An empty map under a numeric key is an empty bucket of a hashed map, and equals an absent one. */
function partsOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (value instanceof Map) {
    const entries = [...value].filter(
      ([key, item]) => !(typeof key === 'number' && item instanceof Map && item.size === 0),
    );
    return new Map(entries.map(([key, item]) => [`[${keyOf(key)}]`, item]));
  }
  if (Array.isArray(value))
    return new Map([
      ...value.map((item, i) => [`[${i}]`, item] as const),
      ['.length', value.length],
    ]);
  if (value?.constructor !== Object) return undefined;
  return new Map(Object.entries(value as object).map(([name, item]) => [`.${name}`, item]));
}
