/**
 * The linearizability checker (Herlihy and Wing 1990). It looks for a total order of operations
 * that the object allows and that respects real time. Each partition is checked separately
 * (locality). Registers, queues, stacks, priority queues and sets in which every value is written
 * once take log-linear time (special-kinds.ts); other histories need a search (search.ts). The
 * verdict is `ok` only if a linearization was found, never because a budget ran out.
 */
import { Budget, type BudgetOptions } from '../budget.ts';
import type { History, Impossible } from '../history.ts';
import { type Problem, problemText, type ValidateOptions, validateHistory } from '../validate.ts';
import { searchByReads } from './read-to-read.ts';
import { search } from './search.ts';
import { judgeFast } from './special-kinds.ts';
import type { AnyObject } from './steps.ts';

export interface CheckOptions extends BudgetOptions, ValidateOptions {
  /** `search` disables the specialised algorithms and quick checks. Default: `auto`. */
  readonly algorithm?: 'auto' | 'search';
}

export interface Ok {
  readonly verdict: 'ok';
  /**
   * A linearization of each partition, as indices into the history. It includes indeterminate
   * operations that took effect.
   */
  readonly linearizations: ReadonlyMap<string, readonly number[]>;
  readonly steps: number;
}

export interface Violation {
  readonly verdict: 'violation';
  readonly partition: string;
  /** All operations of the partition, as indices into the history. */
  readonly operations: readonly number[];
  /** The operation that no partial linearization gets past. */
  readonly stuck: number;
  /**
   * A few operations that contradict each other, if the algorithm found them. Otherwise shrink.ts
   * computes them.
   */
  readonly core?: readonly number[];
  /** Set if one operation is wrong in every order: which one, and why. */
  readonly impossible?: Impossible;
  readonly steps: number;
}

export interface Unknown {
  readonly verdict: 'unknown';
  readonly reason: string;
  /** Set if the reason is a malformed history. */
  readonly problems?: readonly Problem[];
  readonly steps: number;
}

export type Verdict = Ok | Violation | Unknown;

/**
 * Checks whether a history is linearizable. The history is not modified.
 *
 * @param history The operations that clients observed.
 * @param object The sequential specification, such as `register()` or `kv`.
 * @param options Limits (`stepsMax`, `millisMax`) and the choice of algorithm.
 * @returns `ok` with a linearization, `violation`, or `unknown` if the history is malformed or a
 * limit was reached first.
 * @throws Whatever the object's methods throw, and TypeError if the object contradicts its own
 * `isRead`.
 * @example
 * const history: History = [
 *   { process: 'a', input: { type: 'write', value: 1 },
 *     invoke: 0, return: 1, outcome: 'ok', output: null },
 *   { process: 'b', input: { type: 'read' }, invoke: 2, return: 3, outcome: 'ok', output: null },
 * ];
 * checkLinearizable(history, register()).verdict; // 'violation': a stale read
 */
export function checkLinearizable(
  history: History,
  object: AnyObject,
  options: CheckOptions = {},
): Verdict {
  const problems = validateHistory(history, options);
  if (problems.length > 0)
    return { verdict: 'unknown', reason: problemText(problems), problems, steps: 0 };
  const budget = new Budget(options, history.length);
  const linearizations = new Map<string, readonly number[]>();
  let unknown: string | undefined;
  const setting = { object, budget, options };
  // Run the checks that need no search on all partitions first.
  const parts = partitions(history, object).map(
    ([name, operations]) =>
      [name, operations, checkWithoutSearch(history, operations, setting)] as const,
  );
  parts.sort(([, , a], [, , b]) => rank(a) - rank(b));
  for (const [partition, operations, known] of parts) {
    const found = known ?? checkBySearch(history, operations, setting);
    const result = diagnosed(history, operations, found, setting) ?? found;
    if (result.verdict === 'violation') return { ...result, partition, steps: budget.steps };
    if (result.verdict === 'ok') linearizations.set(partition, result.order);
    else if (object.partition === undefined) unknown = result.reason;
    else unknown ??= `partition ${JSON.stringify(partition)}: ${result.reason}`;
  }
  const { steps } = budget;
  if (unknown !== undefined) return { verdict: 'unknown', reason: unknown, steps };
  return { verdict: 'ok', linearizations, steps };
}

/** Only the object's quick check, `impossible`, on each partition. */
export function checkQuickly(history: History, object: AnyObject): Violation | undefined {
  for (const [partition, operations] of partitions(history, object)) {
    const found = object.impossible?.(
      operations.map((index) => history[index]!),
      object.initial,
    );
    if (found !== undefined) return { ...violationBy(found, operations), partition, steps: 0 };
  }
  return undefined;
}

/**
 * Sorts small partitions first, so that their violations are found even if a large partition
 * exhausts the budget.
 */
export function partitions(history: History, object: AnyObject): [string, readonly number[]][] {
  if (object.partition === undefined && history.length > 0)
    return [['', history.map((_, index) => index)]];
  const groups = new Map<string, number[]>();
  history.forEach(({ input }, index) => {
    const name = object.partition!(input);
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [index]);
    else group.push(index);
  });
  return [...groups].sort(([, a], [, b]) => a.length - b.length);
}

interface Setting {
  readonly object: AnyObject;
  readonly budget: Budget;
  readonly options: CheckOptions;
}

type PartitionVerdict =
  | { readonly verdict: 'ok'; readonly order: readonly number[] }
  | Omit<Violation, 'partition' | 'steps'>
  | { readonly verdict: 'unknown'; readonly reason: string };

const rank = (known: PartitionVerdict | undefined) => (known?.verdict === 'violation' ? 0 : 1);

/**
 * Tries the specialised algorithms and the object's quick check. Returns `undefined` if a search is
 * needed.
 */
function checkWithoutSearch(
  history: History,
  operations: readonly number[],
  { object, budget, options }: Setting,
): PartitionVerdict | undefined {
  const part = operations.map((index) => history[index]!);
  const inHistory = (indices: readonly number[]) => indices.map((index) => operations[index]!);
  const usesShortcuts = options.algorithm !== 'search';
  const fast = usesShortcuts ? judgeFast(part, object, budget) : undefined;
  if (fast?.type === 'order') return { verdict: 'ok', order: inHistory(fast.order) };
  const found = usesShortcuts ? object.impossible?.(part, object.initial) : undefined;
  if (found !== undefined) return violationBy(found, operations);
  if (fast === undefined) return undefined;
  return {
    verdict: 'violation',
    operations,
    stuck: operations[fast.stuck]!,
    core: inHistory(fast.core),
  };
}

/**
 * If no linearization was found, asks the object to name the anomaly. That also decides a search
 * that ran out of budget.
 */
function diagnosed(
  history: History,
  operations: readonly number[],
  prior: PartitionVerdict,
  { object, options }: Setting,
): PartitionVerdict | undefined {
  if (prior.verdict === 'ok' || options.algorithm === 'search') return undefined;
  if (prior.verdict === 'violation' && prior.impossible !== undefined) return undefined;
  const stuck = prior.verdict === 'violation' ? operations.indexOf(prior.stuck) : undefined;
  const found = object.diagnose?.(
    operations.map((index) => history[index]!),
    object.initial,
    stuck,
  );
  return found && violationBy(found, operations);
}

/** `found` has indices into `operations`. */
function violationBy(
  found: Impossible,
  operations: readonly number[],
): Omit<Violation, 'partition' | 'steps'> {
  const inHistory = (indices: readonly number[] = []) => indices.map((index) => operations[index]!);
  const stuck = operations[found.operation]!;
  const together = inHistory(found.together);
  const others = inHistory(found.others);
  const impossible = { ...found, operation: stuck, together, others };
  return { verdict: 'violation', operations, stuck, core: [...together, stuck], impossible };
}

/** Up to this many operations, the general search alone is faster. */
const shortLength = 100;

function checkBySearch(
  history: History,
  operations: readonly number[],
  { object, budget, options }: Setting,
): PartitionVerdict {
  const part = operations.map((index) => history[index]!);
  const inHistory = (indices: readonly number[]) => indices.map((index) => operations[index]!);
  const isLong = options.algorithm !== 'search' && part.length > shortLength;
  const order = isLong ? searchByReads(part, object, budget) : undefined;
  if (order !== undefined) return { verdict: 'ok', order: inHistory(order) };
  const outcome = search(part, object, budget, { deadEndsMax: 0 });
  if (outcome.type === 'order') return { verdict: 'ok', order: inHistory(outcome.order) };
  if (outcome.type === 'unknown') return { verdict: 'unknown', reason: outcome.reason };
  return { verdict: 'violation', operations, stuck: operations[outcome.stuck]! };
}
