/**
 * The contract of `Program.compacted`: a node starts from compacted records, also with further
 * records appended, exactly as it starts from all records. The check needs no specification and no
 * world.
 */
import type {
  Bytes,
  Effect,
  FileName,
  NodeId,
  Program,
  Step,
  Time,
} from '../../../impl/protocol.ts';
import { isStop } from '../../lib/supervised.ts';
import { keyOf } from '../../simulation/key.ts';
import { callProgram, type ProgramError } from '../../simulation/program-error.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import { synchronous } from './check-results.ts';

/** Allows the states after a start to differ in representation. */
export interface CompactionRule {
  /**
   * Removes from a node's state what may differ. It receives the states of all nodes that have
   * `compacted`.
   */
  // biome-ignore lint/suspicious/noExplicitAny: nodes have different states.
  readonly normalise: (state: any, node: NodeId) => unknown;
  /** The same for each effect of `start`. Default: the effects must be equal. */
  readonly normaliseEffect?: (effect: Effect) => unknown;
  /** Why the states may differ in what `normalise` removes. */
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
 * Compacts the first record, half of them, all but one, and all, and compares each start (state and
 * effects) with the start from all records. Compacting a second time must change nothing for
 * `start`, and add no record.
 *
 * @returns The lines that describe the first difference, of which the first is a summary; undefined
 * if there is none.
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
  const expected = attempt(node, () => program.start(node, records, files, now));
  // A start that fails without compaction is reported when the node restarts.
  if (typeof expected === 'string') return undefined;
  const compare = (what: string, stored: () => readonly unknown[]) => {
    const actual = attempt(node, () => program.start(node, stored(), files, now));
    if (typeof actual === 'string') return [`node ${node} throws after ${what}`, actual];
    const comparable = ({ state, effects }: Step<unknown>) => ({
      state: rule === undefined ? state : synchronous(rule.normalise(state, node), 'compaction'),
      effects: effects.map(
        (effect) => synchronous(rule?.normaliseEffect?.(effect), 'compaction') ?? effect,
      ),
    });
    const lines = difference(comparable(expected), comparable(actual));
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

/** The text of an exception is returned. A call that had to be stopped throws ProgramError. */
function attempt<T extends object>(node: NodeId, compute: () => T): T | string {
  try {
    return callProgram(node, compute);
  } catch (error) {
    if (isStop(error)) throw error;
    return String((error as ProgramError).cause);
  }
}

const shownMax = 300;

/** The path of the first difference, and both values there. */
function difference(all: unknown, compacted: unknown): readonly string[] | undefined {
  const [found] = dataDifferences(all, compacted);
  if (found === undefined) return undefined;
  const [left, right] = found.values.map((value) => keyOf(value).slice(0, shownMax));
  return [found.path.slice(1), `  from all records     ${left}`, `  after compaction     ${right}`];
}
