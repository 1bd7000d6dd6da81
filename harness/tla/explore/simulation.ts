/**
 * Random simulation. Each behaviour starts in a random initial state and takes random successors
 * until it reaches the depth limit, or a state without a successor within the constraints. Each
 * chosen state is checked. No states are stored, so a run without a violation proves nothing, and
 * its verdict is `unknown`. A behaviour depends only on the seed and its number, so workers can try
 * different ones.
 */

import { seededRandom } from '../../lib/random.ts';
import { evaluationFailure } from '../diagnostic.ts';
import {
  predicatesOf,
  type SearchOptions,
  type SearchPlan,
  type SearchResources,
} from './breadth-first.ts';
import { limitBehind, limitsOf, OverLimit, overLimit } from './limits.ts';
import type {
  FoundViolation,
  Phase,
  SearchProgress,
  SearchResult,
  SearchViolation,
} from './search-result.ts';

export interface SimulationOptions {
  /** The number of behaviours. Default: 1000. */
  readonly traces?: number;
  /** The maximum number of states per behaviour. Default: 100. */
  readonly depth?: number;
}

export const simulationDefaults = { traces: 1000, depth: 100 } as const;

/** The first states of a behaviour. */
export interface Walked {
  readonly length: number;
  readonly stateAt: (index: number) => Int32Array;
  /** The index of the state among the successors of the one before. */
  readonly choiceAt: (index: number) => number;
}

export interface SimulationStatistics {
  readonly seed: number;
  readonly traces: number;
  /** States chosen, over all behaviours. */
  readonly states: number;
  readonly statesPerSecond: number;
  readonly meanLength: number;
  readonly longest: number;
}

export interface SimulationSettings extends SearchOptions, SimulationOptions {
  readonly seed: number;
  /** Receives a function that returns the behaviour up to the state that a formula reads. */
  readonly watchBehaviour?: (walked: (isNext: boolean) => Walked | undefined) => void;
  /** Called with each completed behaviour. */
  readonly onTrace?: ((walked: Walked) => void) | undefined;
  /** Called with each behaviour that violates nothing. */
  readonly onSafeTrace?: ((rows: readonly Int32Array[]) => void) | undefined;
}

export interface Simulated {
  readonly found: SearchResult;
  readonly statistics: SimulationStatistics;
}

/**
 * The counts of some behaviours. `taken` is indexed by label, and its last entry counts steps
 * without a name.
 */
export interface Tally {
  generated: number;
  states: number;
  longest: number;
  readonly taken: number[];
}

export function simulate(
  plan: SearchPlan,
  resources: SearchResources,
  options: SimulationSettings,
): Simulated {
  const simulation = new Simulation(plan, resources, options);
  return simulation.run(() => simulation.tryUntil(simulation.tracesMax));
}

export class Simulation {
  readonly tally: Tally;
  readonly initial: Choices;
  readonly tracesMax: number;
  /** The number of behaviours begun. */
  traces = 0;
  /** The number of states in the current behaviour. */
  length = 0;
  private readonly plan: SearchPlan;
  private readonly resources: SearchResources;
  private readonly options: SimulationSettings;
  private readonly violations: FoundViolation[] = [];
  private readonly failing: ReturnType<typeof predicatesOf>['failing'];
  private readonly checkLimits: ReturnType<typeof limitsOf>;
  private readonly milliseconds: () => number;
  /** The successors of the current state. The buffer is reused. */
  private readonly successors: Choices;
  /** The behaviour so far, row after row. */
  private readonly rows: Int32Array;
  private random: () => number = () => 0;
  private phase: Phase = 'initial';
  /** For each state of the behaviour, its index among the choices. */
  private readonly choices: Int32Array;
  /** Whether a formula about the last step is being evaluated, which starts in the state before. */
  private isInStep = false;

  /** `initial`: the initial states, if another simulation of the same program collects them. */
  constructor(
    plan: SearchPlan,
    resources: SearchResources,
    options: SimulationSettings,
    initial = new Choices(plan.program.next.length),
  ) {
    this.plan = plan;
    this.resources = resources;
    this.options = options;
    this.tracesMax = options.traces ?? simulationDefaults.traces;
    const taken = new Array<number>(plan.program.labels.length + 1).fill(0);
    this.tally = { generated: 0, states: 0, longest: 0, taken };
    this.failing = predicatesOf(plan.program).failing;
    const width = plan.program.next.length;
    this.initial = initial;
    this.successors = new Choices(width);
    this.rows = new Int32Array(this.depthMax * width);
    this.choices = new Int32Array(this.depthMax);
    const start = resources.clock();
    this.milliseconds = () => resources.clock() - start;
    const bytes = (): number => this.initial.bytes + this.successors.bytes;
    this.checkLimits = limitsOf(options, bytes, this.milliseconds);
    resources.watch?.(() => this.progress());
    options.watchBehaviour?.((isNext) => this.walked(this.level(isNext)));
  }

  /** `TLCGet("level")`. */
  level(isNext: boolean): number {
    if (isNext) return this.length + (this.phase === 'step' ? 1 : 0);
    return this.length - (this.isInStep ? 1 : 0);
  }

  private walked(length: number): Walked | undefined {
    if (length === 0 || length > this.length) return undefined;
    const width = this.plan.program.next.length;
    const stateAt = (i: number): Int32Array => this.rows.subarray(i * width, (i + 1) * width);
    return { length, stateAt, choiceAt: (i) => this.choices[i] as number };
  }

  private get depthMax(): number {
    return this.options.depth ?? simulationDefaults.depth;
  }

  /**
   * Collects the initial states, calls `tryAll` for the behaviours, and turns what either throws
   * into the result.
   */
  run(tryAll: () => void): Simulated {
    let limit: string | undefined;
    try {
      this.collectInitial();
      tryAll();
    } catch (error) {
      limit = limitBehind(error);
      if (limit === undefined) this.fail(error);
    }
    const seconds = this.milliseconds() / 1000;
    const { states, longest } = this.tally;
    const statistics = {
      seed: this.options.seed,
      traces: this.traces,
      states,
      statesPerSecond: seconds > 0 ? Math.round(states / seconds) : 0,
      meanLength: this.traces === 0 ? 0 : states / this.traces,
      longest,
    };
    return { found: this.result(limit), statistics };
  }

  collectInitial(): void {
    this.collect(this.plan.initial, this.initial);
  }

  isDone(): boolean {
    if (this.violations.length > 0 && this.options.keepGoing !== true) return true;
    if (this.initial.size === 0 || this.traces >= this.tracesMax) return true;
    return this.resources.isOver?.() === true;
  }

  /** Tries the behaviours before number `end`. */
  tryUntil(end: number): void {
    while (this.traces < end && !this.isDone()) {
      const isClean = this.behaviour(this.traces++);
      if (this.length > 0) this.options.onTrace?.(this.walked(this.length) as Walked);
      if (isClean) this.options.onSafeTrace?.(this.trace());
      this.poll(this.traces % 16 === 0);
    }
  }

  /** Throws OverLimit at the limits on time and memory. */
  poll(reportsProgress: boolean): void {
    if (reportsProgress) this.options.onProgress?.(this.progress());
    const reached = overLimit(0, this.options, this.milliseconds());
    if (reached !== undefined) throw new OverLimit(reached);
  }

  private progress(): SearchProgress {
    return {
      distinct: 0,
      generated: this.tally.generated,
      depth: this.level(false),
      nextDepth: this.level(true),
      // In a simulation TLC's diameter is the number of behaviours so far.
      diameter: this.traces,
      queue: 0,
      seconds: this.milliseconds() / 1000,
    };
  }

  private fail(error: unknown): void {
    const violation: SearchViolation = {
      kind: 'evaluation',
      error: evaluationFailure(error),
      phase: this.phase,
      atStart: this.length === 0,
      target: this.plan.program.next.slice(),
    };
    this.violations.push({ violation, trace: this.trace() });
  }

  private result(limit: string | undefined): SearchResult {
    return {
      distinct: 0,
      generated: this.tally.generated,
      depth: this.tally.longest,
      limit: limit ?? `${this.traces} random behaviours were tried`,
      violation: this.violations[0]?.violation,
      trace: this.violations[0]?.trace ?? [],
      violations: this.violations,
      queue: 0,
      table: this.resources.table,
      initialStates: 0,
      taken: this.tally.taken,
      fresh: [],
      bytes: 0,
    };
  }

  /** Tries the behaviour with this number, from 0. Returns false if it ended in a violation. */
  behaviour(number: number): boolean {
    this.random = seededRandom(this.options.seed, number * this.depthMax);
    const isClean = this.walk();
    this.tally.longest = Math.max(this.tally.longest, this.length);
    return isClean;
  }

  private walk(): boolean {
    const { plan, depthMax, successors } = this;
    this.length = 0;
    this.take(this.initial, this.randomChoice(this.initial.size));
    let goesOn = this.visit();
    while (goesOn === 'on' && this.length < depthMax) {
      plan.program.load(this.rows, this.offset);
      this.phase = 'step';
      this.collect(plan.next, successors);
      if (successors.size === 0) {
        if (!plan.checkDeadlock) return true;
        this.violations.push({ violation: { kind: 'deadlock' }, trace: this.trace() });
        return false;
      }
      goesOn = this.step();
    }
    return goesOn !== 'violation';
  }

  /** Takes a random step. As in TLC, one that the constraints exclude is replaced by another. */
  private step(): 'on' | 'end' | 'violation' {
    const { successors } = this;
    const { taken } = this.tally;
    let choice = this.randomChoice(successors.size);
    let others: number[] | undefined;
    for (;;) {
      const label = this.take(successors, choice);
      const slot = label < 0 ? taken.length - 1 : label;
      taken[slot] = (taken[slot] as number) + 1;
      const goesOn = this.visit();
      if (goesOn !== 'end') return goesOn;
      others ??= Array.from({ length: successors.size }, (_, i) => i).toSpliced(choice, 1);
      if (others.length === 0) return 'end';
      choice = others.splice(this.randomChoice(others.length), 1)[0] as number;
    }
  }

  private randomChoice(count: number): number {
    return Math.floor(this.random() * count);
  }

  /** Where the last state of the behaviour begins. */
  private get offset(): number {
    return (this.length - 1) * this.plan.program.next.length;
  }

  /** Moves to one of the choices, and returns the step's label. */
  private take(choices: Choices, choice: number): number {
    this.choices[this.length++] = choice;
    choices.copy(choice, this.rows, this.offset);
    return choices.labelOf(choice);
  }

  private trace(): Int32Array[] {
    const width = this.plan.program.next.length;
    return Array.from({ length: this.length }, (_, i) =>
      this.rows.slice(i * width, (i + 1) * width),
    );
  }

  private collect(entry: number, into: Choices): void {
    const { program } = this.plan;
    into.size = 0;
    program.sink = (label) => {
      this.checkLimits(++this.tally.generated);
      into.push(program.next, label);
    };
    (program.entries[entry] as () => void)();
  }

  /** Checks the last state and its step, and takes them back if the constraints exclude them. */
  private visit(): 'on' | 'end' | 'violation' {
    const { plan, failing } = this;
    const isFirst = this.length === 1;
    this.tally.states++;
    this.isInStep = false;
    plan.program.loadNext(this.rows, this.offset);
    this.phase = 'invariant';
    const broken = failing(plan.invariants);
    if (broken !== undefined) return this.report({ kind: 'invariant', name: broken.name });
    this.phase = 'property';
    this.isInStep = !isFirst;
    const property = failing(isFirst ? plan.initialProperties : plan.actionProperties);
    if (property !== undefined)
      return this.report({
        kind: isFirst ? 'initialProperty' : 'actionProperty',
        name: property.name,
      });
    this.phase = 'constraint';
    this.isInStep = false;
    let outside = failing(plan.constraints);
    this.isInStep = !isFirst;
    if (!isFirst) outside ??= failing(plan.actionConstraints);
    this.isInStep = false;
    if (outside === undefined) return 'on';
    this.tally.states--;
    this.length--;
    return 'end';
  }

  private report(violation: SearchViolation): 'violation' {
    this.violations.push({ violation, trace: this.trace() });
    return 'violation';
  }
}

/** States to choose from, each with the label of the step that leads to it. */
class Choices {
  size = 0;
  private readonly width: number;
  private rows: Int32Array<ArrayBufferLike>;
  private labels = new Int32Array(16);

  constructor(width: number) {
    this.width = width;
    this.rows = new Int32Array(16 * width);
  }

  push(codes: Int32Array, label: number): void {
    if (this.size === this.labels.length) {
      this.rows = grown(this.rows);
      this.labels = grown(this.labels);
    }
    this.rows.set(codes, this.size * this.width);
    this.labels[this.size++] = label;
  }

  get bytes(): number {
    return this.rows.byteLength + this.labels.byteLength;
  }

  labelOf(choice: number): number {
    return this.labels[choice] as number;
  }

  copy(choice: number, to: Int32Array, at: number): void {
    const from = choice * this.width;
    for (let i = 0; i < this.width; i++) to[at + i] = this.rows[from + i] as number;
  }
}

function grown(items: Int32Array): Int32Array<ArrayBuffer> {
  const result = new Int32Array(items.length * 2);
  result.set(items);
  return result;
}
