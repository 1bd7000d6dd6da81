/**
 * Breadth-first search in TLC's order. States are expanded in order of discovery, and every
 * successor is counted. Invariants are checked when a state is first generated, even outside the
 * constraints; action properties are checked on every step. The first violation ends the search, so
 * its trace is a shortest one.
 */
import type { Profile } from '../compile/profile.ts';
import type { Program } from '../compile/program.ts';
import { evaluationFailure, IncompleteError } from '../diagnostic.ts';
import type { Position } from '../disk/storage.ts';
import type { FoundSteps } from './found-steps.ts';
import { type Limits, limitBehind, limitsOf, OverLimit, overLimit } from './limits.ts';
import { type Parents, traceTo } from './parents.ts';
import type {
  FoundViolation,
  Phase,
  SearchProgress,
  SearchResult,
  SearchViolation,
} from './search-result.ts';
import { IntList, type StateTable } from './state-table.ts';
import { completed, type Stepwise } from './stepwise.ts';

/** The indices of a program's entries. State predicates read the next-state registers. */
export interface SearchPlan {
  readonly program: Program;
  readonly initial: number;
  readonly next: number;
  readonly invariants: readonly NamedEntry[];
  readonly constraints: readonly NamedEntry[];
  readonly actionConstraints: readonly NamedEntry[];
  /**
   * State predicates that every initial state must satisfy (the Init of a refined specification).
   */
  readonly initialProperties: readonly NamedEntry[];
  /** Predicates over two states that every step must satisfy: `[A]_v`. */
  readonly actionProperties: readonly NamedEntry[];
  readonly checkDeadlock: boolean;
  readonly profile?: Profile | undefined;
}

/** The single-use resources and callbacks of one search. */
export interface SearchResources {
  /** An empty state table. It decides when two states are equal (VIEW, SYMMETRY). */
  readonly table: StateTable;
  /** Milliseconds from any origin. */
  readonly clock: () => number;
  /** Records all steps, if the state graph is needed. */
  readonly steps?: FoundSteps | undefined;
  /** Receives a function that returns the search's progress, for TLCGet. */
  readonly watch?: (progress: () => SearchProgress) => void;
  /** Called when a state has all its successors. */
  readonly onExpanded?: ((row: number) => void) | undefined;
  /** Polled before each state, because the specification may end the search. */
  readonly isOver?: () => boolean;
  readonly pauses?: Pauses | undefined;
  readonly keeper?: SearchKeeper | undefined;
}

/** Keeps a search in files (disk/search-store.ts). */
export interface SearchKeeper {
  /** Called first. Returns true if it has restored the search from a checkpoint. */
  attach(search: BreadthFirstSearch): boolean;
  /** Called from time to time, between two states. */
  mark(position: Position): void;
  /** Called before the limit on memory is checked. It may replace `table` and `parents`. */
  makeRoom(): void;
}

/** Pauses of a search, each after a number of expanded states. */
export interface Pauses {
  /** The first pause that is not before this number. */
  readonly from: (expanded: number) => number;
  /** Throws OverLimit to end the search. */
  readonly reach: (
    found: Pick<SearchResult, 'table' | 'initialStates' | 'bytes'>,
    expanded: number,
  ) => void;
}

/** A search only adds to its steps, so a depth-first search can collect them in its own way. */
type Resources = Omit<SearchResources, 'steps'> & {
  readonly steps?: Pick<FoundSteps, 'begin' | 'add' | 'bytes'> | undefined;
};

export interface NamedEntry {
  readonly name: string;
  readonly entry: number;
}

export interface SearchOptions extends Limits {
  /** Continue after a violation and collect them all. An evaluation error still ends the search. */
  readonly keepGoing?: boolean;
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
}

/** The number of states expanded between two reads of the clock. */
const stride = 1024;
/** The number of states in one step of a sequential search. */
const stepSize = 256;

class Stop {
  readonly violation: SearchViolation;
  /** Whether the step's target is in the program's `next`. It is not for a deadlock. */
  readonly withTarget: boolean;
  constructor(violation: SearchViolation, withTarget: boolean) {
    this.violation = violation;
    this.withTarget = withTarget;
  }
}

export function searchBreadthFirst(
  plan: SearchPlan,
  resources: SearchResources,
  options: SearchOptions,
): SearchResult {
  return completed(searchStepwise(plan, resources, options));
}

export function searchStepwise(
  plan: SearchPlan,
  resources: SearchResources,
  options: SearchOptions,
): Stepwise<SearchResult> {
  const search = new BreadthFirstSearch(plan, resources, options);
  return search.run(function* () {
    while (!search.isDone()) yield search.expand(search.parent + stepSize);
  });
}

/**
 * The state of one search. A parallel search takes the same steps, with successors that other
 * threads computed, and a depth-first search takes them in another order.
 */
export class BreadthFirstSearch {
  readonly taken: number[];
  readonly violations: FoundViolation[] = [];
  /**
   * It is replaced when the workers of a parallel search start, and when the states move to disk.
   */
  table: StateTable;
  parents: Parents = new IntList();
  generated = 0;
  /** The row that is being expanded. Between two states, the next one. */
  parent = -1;
  depth = 0;
  /** The first row of the next level. */
  levelEnd = Number.POSITIVE_INFINITY;
  /** The row before which the search pauses next, or -1. */
  pause: number;
  protected readonly options: SearchOptions;
  protected failing: ReturnType<typeof predicatesOf>['failing'];
  protected phase: Phase = 'initial';
  protected dequeued = 0;
  private readonly plan: SearchPlan;
  private readonly resources: Resources;
  private readonly fresh: number[];
  private readonly checkLimits: ReturnType<typeof limitsOf>;
  private readonly milliseconds: () => number;
  private initialStates = 0;
  /** How many initial states were generated, with repetitions. */
  private initialGenerated = 0;
  /** The value of `generated` when the newest row was found. */
  private newestAt = 0;

  constructor(plan: SearchPlan, resources: Resources, options: SearchOptions) {
    this.plan = plan;
    this.resources = resources;
    this.table = resources.table;
    this.options = options;
    this.pause = resources.pauses?.from(0) ?? -1;
    this.taken = new Array<number>(plan.program.labels.length + 1).fill(0);
    this.fresh = [...this.taken];
    this.failing = predicatesOf(plan.program).failing;
    const start = resources.clock();
    this.milliseconds = () => resources.clock() - start;
    this.checkLimits = limitsOf(options, () => this.bytesToKeep(), this.milliseconds);
    resources.watch?.(() => this.progress());
  }

  /**
   * Generates the initial states, calls `expandAll` for the rest, and turns what either throws into
   * the result.
   */
  *run(expandAll: () => Stepwise<void>): Stepwise<SearchResult> {
    try {
      if (this.resources.keeper?.attach(this) !== true) this.generateInitial();
      this.phase = 'step';
      this.mark();
      yield* expandAll();
      if (this.resources.isOver?.() !== true) this.mark();
      return this.finish(undefined);
    } catch (error) {
      if (error instanceof Stop)
        return this.finish(undefined, this.found(error.violation, error.withTarget));
      const reached = limitBehind(error);
      return this.finish(reached, reached === undefined ? this.failure(error) : undefined);
    }
  }

  /** Continues a search whose states and parents have been restored. */
  resumeAt(position: Position): void {
    this.generated = position.generated;
    this.depth = position.depth;
    this.levelEnd = position.levelEnd;
    this.initialStates = position.initialStates;
    this.initialGenerated = position.initialStates;
    Object.assign(this.taken, position.taken);
    Object.assign(this.fresh, position.fresh);
    Object.assign(this.plan.program.counters, position.guards);
    this.plan.profile?.resume(position.profile);
    this.pause = this.resources.pauses?.from(position.expanded) ?? -1;
    this.skipTo(position.expanded);
  }

  isDone(): boolean {
    return this.parent >= this.table.size || this.resources.isOver?.() === true;
  }

  /** Expands the rows before `end`, including those that it adds. */
  expand(end: number): void {
    for (; this.parent < end && !this.isDone(); this.parent++) {
      this.beforeState();
      if (this.parent % stride === 0) this.poll();
      this.dequeued = this.parent + 1;
      this.expandParent(true);
    }
  }

  /** Generates the successors of `parent`. `isFirst` is false if that has been done before. */
  protected expandParent(isFirst: boolean): void {
    const { program, next, checkDeadlock } = this.plan;
    const { steps, onExpanded } = this.resources;
    program.sink = this.onStep;
    program.load(this.table.chunkOf(this.parent), this.table.offsetOf(this.parent));
    steps?.begin();
    const before = this.generated;
    (program.entries[next] as () => void)();
    if (!isFirst) return;
    onExpanded?.(this.parent);
    if (this.generated === before && checkDeadlock) this.report({ kind: 'deadlock' }, false);
  }

  /**
   * Starts a new level if the next row is in one. Throws OverLimit at the limits on depth and
   * states.
   */
  beforeState(): void {
    const { depthMax, statesMax } = this.options;
    if (this.parent === this.pause) {
      const found = { table: this.table, initialStates: this.initialStates, bytes: this.bytes() };
      this.resources.pauses?.reach(found, this.parent);
      this.pause = this.resources.pauses?.from(this.parent + 1) ?? -1;
    }
    if (this.parent === this.levelEnd) {
      if (depthMax !== undefined && this.depth >= depthMax)
        this.stopAt(`the depth limit of ${depthMax} was reached`);
      this.levelEnd = this.table.size;
      this.depth++;
    }
    if (statesMax !== undefined && this.table.size > statesMax)
      this.stopAt(`the limit of ${statesMax} states was reached`);
  }

  /** Reports the progress. Throws OverLimit at the limits on time and memory. */
  poll(): void {
    const reached = overLimit(this.bytesToKeep(), this.options, this.milliseconds());
    if (reached !== undefined) throw new OverLimit(reached);
    this.mark();
    this.options.onProgress?.(this.progress());
  }

  /**
   * Records how the table's newest row was reached. `slot` is the index of the step's label in
   * `taken`.
   */
  discover(parent: number, slot: number): void {
    this.parents.push(parent);
    this.newestAt = this.generated;
    this.plan.profile?.add(this.plan.profile.current?.distinct);
    if (slot >= 0) this.fresh[slot] = (this.fresh[slot] as number) + 1;
  }

  /** Records that the rows before `end` were expanded elsewhere. */
  skipTo(end: number): void {
    this.parent = end;
    this.dequeued = end;
  }

  private generateInitial(): void {
    const { program, initial } = this.plan;
    program.sink = () => {
      this.initialGenerated++;
      this.accept(-1);
    };
    (program.entries[initial] as () => void)();
    this.levelEnd = this.table.size;
    this.initialStates = this.table.size;
    this.depth = this.table.size > 0 ? 1 : 0;
    this.parent = 0;
  }

  private mark(): void {
    this.resources.keeper?.mark({
      distinct: this.table.size,
      generated: this.generated,
      expanded: this.parent,
      depth: this.depth,
      levelEnd: this.levelEnd,
      initialStates: this.initialStates,
      taken: this.taken.slice(),
      fresh: this.fresh.slice(),
      guards: this.plan.program.counters.slice(),
      ...(this.plan.profile?.isWhole && { profile: this.plan.profile.counts.slice() }),
    });
  }

  private stopAt(limit: string): never {
    this.mark();
    throw new OverLimit(limit);
  }

  private readonly onStep = (label: number): void => {
    const slot = label < 0 ? this.taken.length - 1 : label;
    this.taken[slot] = (this.taken[slot] as number) + 1;
    this.accept(slot);
  };

  /** Handles the state in the program's `next`. `slot` is -1 for an initial state. */
  private accept(slot: number): void {
    this.checkLimits(++this.generated);
    const { plan, table, failing } = this;
    const { invariants, constraints, actionConstraints, actionProperties } = plan;
    const isStep = slot >= 0;
    const outerPhase = this.phase;
    this.phase = 'constraint';
    const inModel =
      (constraints.length === 0 || failing(constraints) === undefined) &&
      (!isStep || actionConstraints.length === 0 || failing(actionConstraints) === undefined);
    const isNew = !inModel || table.add(plan.program.next);
    if (isStep && inModel) this.resources.steps?.add(table.row);
    if (inModel && isNew) this.discover(this.parent, slot);
    if (isNew && invariants.length > 0) {
      this.phase = inModel ? 'invariant' : 'outside';
      const broken = failing(invariants);
      if (broken !== undefined) this.report({ kind: 'invariant', name: broken.name }, true);
    }
    if (!isStep) {
      this.phase = 'property';
      const broken = failing(plan.initialProperties);
      if (broken !== undefined) this.report({ kind: 'initialProperty', name: broken.name }, true);
    } else if (actionProperties.length > 0) {
      this.phase = 'property';
      const broken = failing(actionProperties);
      if (broken !== undefined) this.report({ kind: 'actionProperty', name: broken.name }, true);
    }
    this.phase = outerPhase;
  }

  private report(violation: SearchViolation, withTarget: boolean): void {
    if (this.options.keepGoing !== true) throw new Stop(violation, withTarget);
    if (this.violations.length < violationsMax)
      this.violations.push(this.found(violation, withTarget));
  }

  private found(violation: SearchViolation, withTarget: boolean): FoundViolation {
    const target = withTarget ? this.plan.program.next.slice() : undefined;
    return { violation, trace: traceTo(this.table, this.parents, this.parent, target) };
  }

  private failure(thrown: unknown): FoundViolation {
    const error = evaluationFailure(thrown);
    const { phase } = this;
    const atStart = this.parent < 0;
    // TLC counts the state before it notices that a variable is unassigned.
    if (error instanceof IncompleteError && !atStart) this.generated++;
    const target = this.plan.program.next.slice();
    const withTarget = !['initial', 'step', 'constraint'].includes(phase);
    return this.found({ kind: 'evaluation', error, phase, atStart, target }, withTarget);
  }

  protected bytes(): number {
    return this.table.bytes + this.parents.bytes + (this.resources.steps?.bytes ?? 0);
  }

  private bytesToKeep(): number {
    this.resources.keeper?.makeRoom();
    return this.bytes();
  }

  protected progress(): SearchProgress {
    const { table, generated, depth, phase } = this;
    // The state being expanded has left the queue. A successor joins it once it has been checked.
    const isChecked = phase === 'invariant' || phase === 'property';
    const waiting = isChecked && this.parent >= 0 && this.newestAt === generated ? 1 : 0;
    return {
      distinct: table.size,
      generated,
      depth,
      diameter: Math.max(table.size > this.levelEnd ? depth + 1 : depth, 1),
      initial: this.initialGenerated,
      queue: table.size - this.dequeued - waiting,
      seconds: this.milliseconds() / 1000,
    };
  }

  private finish(limit: string | undefined, last?: FoundViolation): SearchResult {
    const { table, violations, depth } = this;
    if (last !== undefined) violations.push(last);
    const isCut = last !== undefined || this.resources.isOver?.() === true;
    return {
      distinct: table.size,
      generated: this.generated,
      // TLC reports the level of the last state found.
      depth: Math.max(isCut && table.size > this.levelEnd ? depth + 1 : depth, 1),
      limit,
      violation: violations[0]?.violation,
      trace: violations[0]?.trace ?? [],
      violations,
      queue: Math.max(0, table.size - Math.max(this.parent, 0)),
      tlcQueue: this.progress().queue,
      table,
      parents: this.parents,
      initialStates: this.initialStates,
      taken: this.taken,
      fresh: this.fresh,
      bytes: this.bytes(),
    };
  }
}

/** The maximum number of violations collected with `keepGoing`. */
const violationsMax = 1000;

/** Evaluates a program's predicates on the state in its registers. */
export function predicatesOf(program: Program): {
  failing: (entries: readonly NamedEntry[]) => NamedEntry | undefined;
} {
  return {
    failing: (entries) => {
      for (const entry of entries)
        if (!(program.entries[entry.entry] as () => boolean)()) return entry;
      return undefined;
    },
  };
}
