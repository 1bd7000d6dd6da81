/**
 * Shrinks a violation to a minimal core. Deleting a write would invalidate later reads of its value
 * and create a false violation. So operations are made optional ("excused") instead: each either
 * happened as observed or not at all. Every linearization of the original history is also one of
 * the relaxed history, so a violation of the relaxed history is real. The remaining operations
 * contradict each other whatever the others did.
 */
import { Budget } from '../budget.ts';
import { checkCollection } from '../collections/check-collection.ts';
import type { History, Impossible } from '../history.ts';
import { contentKey } from '../plain.ts';
import { type Enabler, findEnablers } from './enablers.ts';
import type { Finding } from './finding.ts';
import type { Violation } from './linearizability.ts';
import { longestOrders } from './longest-orders.ts';
import { checkRegister } from './register-zones.ts';
import { type DeadEnd, search } from './search.ts';
import { type AnyObject, startingFrom } from './steps.ts';

export interface Contradiction {
  /**
   * The operations that contradict each other, in invocation order. All indices here refer to the
   * history.
   */
  readonly core: readonly number[];
  /** A few other operations that the explanation refers to. */
  readonly helpers: readonly number[];
  /** The number of other operations in the partition, excluding failed ones. */
  readonly others: number;
  /**
   * The operation that must come next after every longest partial linearization, but is not
   * allowed.
   */
  readonly stuck: number;
  readonly deadEnds: readonly DeadEnd[];
  /** Operations that would have made the stuck one valid, had they come at another time. */
  readonly enablers: readonly Enabler[];
  /** Set if the explanation starts at a checkpoint instead of the start of the history. */
  readonly since?: DeadEnd;
  /** Set if the object named the anomaly; see `Impossible`. */
  readonly why?: string;
  readonly anomaly?: string | undefined;
  readonly extent?: string | undefined;
  /** False when the budget ran out before everything was tried. */
  readonly minimal: boolean;
}

export interface ShrinkOptions {
  /** Steps of the object over all attempts; default 1 million. */
  readonly stepsMax?: number;
  /** No limit by default. */
  readonly millisMax?: number;
}

interface Limits {
  readonly stepsMax: number;
  readonly millisLeft: () => number;
}

/**
 * The core is locally minimal: no single operation can be made optional. A smaller core may exist.
 */
export function shrinkViolation(
  history: History,
  object: AnyObject,
  violation: Violation,
  { stepsMax = 1_000_000, millisMax = Infinity }: ShrinkOptions = {},
): Contradiction {
  if (violation.impossible !== undefined) return alone(history, violation, violation.impossible);
  const deadline = performance.now() + millisMax;
  const limits = { stepsMax, millisLeft: () => deadline - performance.now() };
  const direct = shrinkFrom(history, object, violation, limits);
  if (direct.core.length <= coreMax) return direct;
  const { checkpoint } = longestOrders(history, object, violation, {
    millisMax: limits.millisLeft(),
  });
  if (checkpoint === undefined) return direct;
  // Optional operations make long searches explode, so start from the checkpoint that all paths
  // pass.
  const placed = new Set(checkpoint.order);
  const operations = violation.operations.filter((index) => !placed.has(index));
  const later = startingFrom(object, checkpoint.state);
  return {
    ...shrinkFrom(history, later, { ...violation, operations }, limits),
    since: checkpoint,
  };
}

/**
 * An operation that is wrong in every order needs no search, and only the operations that its
 * reason mentions.
 */
function alone(
  history: History,
  { operations }: Violation,
  { operation, together = [], why, anomaly, extent, others: context = [] }: Impossible,
): Contradiction {
  const happened = operations.filter((index) => history[index]!.outcome !== 'fail');
  const core = [...together, operation];
  const helpers = [...new Set(context)].filter((index) => !core.includes(index));
  const others = happened.length - core.length - helpers.length;
  const nothing = { deadEnds: [], enablers: [], minimal: true };
  return { core, helpers, others, stuck: operation, why, anomaly, extent, ...nothing };
}

function shrinkFrom(
  history: History,
  object: AnyObject,
  violation: Violation,
  limits: Limits,
): Contradiction {
  const attempts = new Attempts(history, object, violation, limits);
  const known = violation.operations.filter((index) => history[index]!.outcome === 'ok');
  let core: readonly number[] = known.filter(
    (index) => history[index]!.invoke <= history[violation.stuck]!.return,
  );
  const given = violation.core?.filter((index) => history[index]!.outcome === 'ok');
  if (given !== undefined && attempts.contradicts(given)) core = given;
  // One pass per size suffices: an operation that is required now stays required when more are
  // optional.
  for (let size = core.length >> 1; size >= 1; size >>= 1) core = attempts.without(core, size);
  return attempts.describe(core, violation);
}

/** The step limit of the final search for dead ends, before it falls back to the core alone. */
const contextStepsMax = 200_000;
const aloneStepsMax = 5_000_000;

/** How many of the shortest dead end's other operations are shown, counted from its end. */
const usedShown = 3;

/** Larger histories are left to the specialised algorithms, if those give a result. */
const searchedMax = 300;

/** A larger core is useless as an explanation, so a checkpoint is tried. */
const coreMax = 12;

class Attempts {
  readonly #history: History;
  readonly #object: AnyObject;
  readonly #operations: readonly number[];
  readonly #millisLeft: () => number;
  #stepsLeft: number;

  constructor(history: History, object: AnyObject, violation: Violation, limits: Limits) {
    this.#history = history;
    this.#object = object;
    this.#operations = violation.operations.filter((index) => history[index]!.outcome !== 'fail');
    this.#stepsLeft = limits.stepsMax;
    this.#millisLeft = limits.millisLeft;
  }

  get #isExhausted(): boolean {
    return this.#stepsLeft <= 0 || this.#millisLeft() <= 0;
  }

  /** Makes successive runs of `size` operations optional, wherever the violation remains. */
  without(core: readonly number[], size: number): readonly number[] {
    let required = core;
    for (let end = core.length; end > 0 && !this.#isExhausted; end -= size) {
      const run = new Set(core.slice(Math.max(0, end - size), end));
      const rest = required.filter((index) => !run.has(index));
      if (rest.length < required.length && rest.length > 0 && this.contradicts(rest))
        required = rest;
    }
    return required;
  }

  contradicts(core: readonly number[]): boolean {
    if (this.#isExhausted) return false;
    const budget = new Budget(
      { stepsMax: this.#stepsLeft / 8, millisMax: this.#millisLeft() },
      this.#operations.length,
    );
    const fast = this.#zones(core, budget) ?? this.#collection(core, budget);
    const outcome = fast ?? this.#search(core, this.#operations, { budget, deadEndsMax: 0 });
    // An attempt scans every operation, so it has a cost even if it takes no step.
    this.#stepsLeft -= budget.steps + this.#operations.length;
    return outcome.type === 'none';
  }

  // For a register with distinct writes: optional reads did not happen, and an optional write did
  // if its value was read.
  #zones(core: readonly number[], budget: Budget) {
    const required = new Set(core);
    const part = this.#operations.map((index) => this.#history[index]!);
    const accesses = part.map(({ input, output }) => this.#object.asRegister?.(input, output));
    const isRequired = part.map(
      (op, at) => required.has(this.#operations[at]!) || op.outcome === 'info',
    );
    const read = new Set(
      accesses.flatMap((one, at) =>
        isRequired[at] && one?.type === 'read' ? [contentKey(one.value)] : [],
      ),
    );
    const happened = part.filter((_, at) => {
      const access = accesses[at];
      return (
        isRequired[at] ||
        access === undefined ||
        (access.type === 'write' && read.has(contentKey(access.value)))
      );
    });
    return checkRegister(happened, this.#object, budget);
  }

  // The collection algorithm lets optional removals happen slightly later, so in short histories
  // the search decides.
  #collection(core: readonly number[], budget: Budget): Finding | undefined {
    const required = new Set(core);
    const part = this.#operations.map((index) => this.#history[index]!);
    const isOptional = (at: number) =>
      !required.has(this.#operations[at]!) && part[at]!.outcome === 'ok';
    const found = checkCollection(part, this.#object, budget, isOptional);
    return found?.type === 'order' && part.length <= searchedMax ? undefined : found;
  }

  /**
   * Finds the core's dead ends among all operations if that is feasible, or else among those that
   * the checker named.
   */
  describe(core: readonly number[], violation: Violation): Contradiction {
    const minimal = !this.#isExhausted;
    const required = new Set(core);
    const named = new Set(violation.core);
    const alone = this.#operations.filter((index) => required.has(index) || named.has(index));
    // The state of a snapshot set holds every element ever added, which is too large to search for
    // an explanation.
    const isLarge = this.#object.collection?.kind === 'snapshot-set';
    const found = (isLarge && this.#operations.length > searchedMax
      ? undefined
      : this.#deadEnds(core, this.#operations, contextStepsMax)) ??
      this.#deadEnds(core, alone, aloneStepsMax) ?? {
        stuck: required.has(violation.stuck) ? violation.stuck : core.at(-1)!,
        deadEnds: [],
      };
    const enablers = findEnablers(this.#history, this.#object, this.#operations, found);
    const shortest = found.deadEnds.toSorted((a, b) => a.order.length - b.order.length)[0];
    const used = (shortest?.order ?? []).filter((index) => !required.has(index)).slice(-usedShown);
    const shown = new Set([...used, ...enablers.flatMap((one) => [one.operation, one.against])]);
    const helpers = [...shown].filter((index) => !required.has(index));
    const others = this.#operations.length - core.length - helpers.length;
    const cores = { core: this.#byInvocation(core), helpers: this.#byInvocation(helpers) };
    return { ...cores, others, minimal, enablers, ...found };
  }

  #deadEnds(core: readonly number[], operations: readonly number[], stepsMax: number) {
    const budget = new Budget({ stepsMax, millisMax: this.#millisLeft() }, operations.length);
    const outcome = this.#search(core, operations, { budget, deadEndsMax: 8 });
    if (outcome.type !== 'none') return undefined;
    const inHistory = (indices: readonly number[]) => indices.map((index) => operations[index]!);
    const deadEnds = outcome.deadEnds.map((end) => ({ ...end, order: inHistory(end.order) }));
    return { stuck: operations[outcome.stuck]!, deadEnds };
  }

  #search(
    core: readonly number[],
    operations: readonly number[],
    { budget, deadEndsMax }: { budget: Budget; deadEndsMax: number },
  ) {
    const required = new Set(core);
    const part = operations.map((index) => this.#history[index]!);
    const isOptional = (at: number) => !required.has(operations[at]!) && part[at]!.outcome === 'ok';
    return search(part, this.#object, budget, { deadEndsMax, isOptional });
  }

  #byInvocation(indices: readonly number[]): number[] {
    return [...indices].sort((a, b) => this.#history[a]!.invoke - this.#history[b]!.invoke);
  }
}
