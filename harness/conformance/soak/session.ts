/**
 * One run in progress: the driver with its load, its operator, and the properties that are checked
 * all the time. It collects figures and violations. phases.ts decides what happens when.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { failureOf } from '../model/check-results.ts';
import type { SoakCheck, SoakView } from '../model/soak-scope.ts';
import type { TimedStep } from '../model/timed/timed-property.ts';
import { createRandom, seedOf } from '../run/random.ts';
import { Driver } from './driver.ts';
import { commonestStep, lastSteps, rounded, timeline } from './explain.ts';
import { Load } from './load.ts';
import { Meter } from './meter.ts';
import { type BoundName, limitOf, type Plan, resolved } from './plan.ts';
import { bytesOf } from './sizes.ts';
import { StepChecks } from './step-checks.ts';

export type InputEvent = Extract<Event, { type: 'input' }>;

export interface Violation {
  readonly name: string;
  readonly summary: string;
  readonly events: number;
  readonly details: readonly string[];
}

export interface Figure {
  readonly measured: number;
  readonly limit: number | undefined;
}

/** A measured figure in words, and the sections that explain it. Computed only for a violation. */
type Explanation = () => { readonly text: string; readonly details?: readonly string[] };

export interface RunOptions {
  /** Selects the violations that end the run. Default: none does. */
  readonly stopsAt?: (name: string) => boolean;
  readonly onEvent?: (event: Event, at: number) => void;
}

/** Thrown to end a run early. */
export class RunStopped extends Error {}

/** The budget of one run at scale 1. It ends a run whose messages or timers multiply. */
const eventsMax = 400_000;
const recentStepsMax = 200;

export class Session {
  readonly plan: Plan;
  readonly driver: Driver;
  readonly meter: Meter;
  readonly load: Load;
  readonly stepChecks: StepChecks;
  readonly violations = new Map<string, Violation>();
  readonly figures: (Figure & { readonly name: BoundName })[] = [];
  /** The names of the model's `checks` that were made. */
  readonly checked = new Set<string>();
  faulty: readonly NodeId[] = [];
  isExhausted = false;
  /**
   * The inputs of the operator that a node has accepted, each with the number of events up to it.
   */
  readonly inputs: { readonly event: InputEvent; readonly position: number }[] = [];
  /** The number of events up to the last restart of each node. */
  readonly restarts = new Map<NodeId, number>();
  /** The events of the further clusters that this run has tried. */
  trialEvents = 0;
  #isChecking = true;
  #recent: TimedStep[] = [];
  /** Since when each check with `withinTicks` has been false. */
  readonly #falseSince = new Map<SoakCheck, number>();
  readonly #options: RunOptions;
  readonly #view: SoakView;

  constructor(plan: Plan, options: RunOptions) {
    const { model, setting, protocol, seed, run } = plan;
    const { soak } = model;
    const { delayTicks = [0.5, 1] as const, syncTicks = [0.5, 1] as const } = soak;
    const random = createRandom(seedOf(seed, run, 'network'));
    this.plan = plan;
    this.#options = options;
    const worldOptions = { ...model.replay.options, ...resolved(soak.options, setting) };
    this.driver = new Driver(protocol, worldOptions, {
      delayTicks: (message) =>
        random.ticks(typeof delayTicks === 'function' ? delayTicks(message, setting) : delayTicks),
      syncTicks: () => random.ticks(syncTicks),
      onEvent: (event) => options.onEvent?.(event, this.now),
      onStep: (step) => this.#onStep(step),
      onSend: (message) => this.meter.sent(message),
      onCall: (client) => this.load.onCall(client),
      onReturn: (call, outcome) => this.load.onReturn(call, outcome),
    });
    const { driver } = this;
    this.meter = new Meter(driver.agenda, protocol.clients, soak.isProgress !== undefined);
    this.load = new Load(plan, { driver, meter: this.meter, view: this.view });
    this.stepChecks = new StepChecks(plan, driver, (name, problem, node) =>
      this.#violateNow(name, problem, node),
    );
    this.#view = viewOf(this);
  }

  get now(): number {
    return this.driver.agenda.now;
  }

  readonly view = (): SoakView => this.#view;

  start(): void {
    this.driver.start();
    this.stepChecks.start();
    this.#tick();
    this.load.begin();
  }

  /** Lets time pass, unless the budget of events ends first. */
  advance(ticks: number): void {
    const { driver } = this;
    const end = this.now + ticks;
    const budget = eventsMax * Math.max(1, this.plan.scale);
    while (!this.isExhausted && driver.agenda.runNext(end))
      this.isExhausted = driver.events > budget;
    if (this.#isChecking) this.stepChecks.advance();
  }

  /** Lets time pass tick by tick, until the condition holds or `ticksMax` have passed. */
  advanceUntil(isDone: () => boolean, ticksMax: number): void {
    for (let ticks = 0; ticks < ticksMax && !this.isExhausted && !isDone(); ticks++)
      this.advance(1);
  }

  /** Records a figure, and a violation if it is above the limit. */
  measure(
    name: BoundName,
    measured: number,
    explain: Explanation,
    limit = limitOf(this.plan, name),
  ): void {
    this.figures.push({ name, measured, limit });
    if (limit === undefined || measured <= limit) return;
    this.violate(name, () => {
      const { text, details = [] } = explain();
      const record = this.plan.recordedCosts.get(name);
      if (record === undefined)
        return { text: `${rounded(measured)} is above the bound of ${limit}: ${text}`, details };
      return {
        text: `${rounded(measured)} is above ${limit}, the tolerance around the recorded cost of ${record}: ${text}. The model states no bound for it. If the new cost is intended, record it with soak --update`,
        details,
      };
    });
  }

  /** Only the first violation of each name is kept. */
  violate(name: string, explain: Explanation): void {
    if (this.violations.has(name)) return;
    const { text, details = [] } = explain();
    this.violations.set(name, {
      name,
      summary: `${name}: ${text}`,
      events: this.driver.events,
      details: [...timeline(this.meter.phases, this.plan.protocol.clients), ...details],
    });
    if (this.#options.stopsAt?.(name) === true) throw new RunStopped();
  }

  lastSteps(node?: NodeId): readonly string[] {
    return lastSteps(this.#recent, node);
  }

  commonestStep(): string {
    return commonestStep(this.#recent.slice(-recentStepsMax));
  }

  /** Ends the checks of nodes and steps, which describe the options of the setting. */
  endChecks(): void {
    this.#isChecking = false;
  }

  /** Runs the model's checks for this moment. */
  checkAt(moment: Extract<SoakCheck, { at: string }>['at']): void {
    for (const check of this.plan.model.soak.checks ?? []) {
      if (!('at' in check) || check.at !== moment) continue;
      this.checked.add(check.name);
      const problem = failureOf(check.holds(this.view()), check.name);
      if (problem !== undefined) this.#violateNow(check.name, problem);
    }
  }

  #violateNow(name: string, problem: string, node?: NodeId): void {
    if (this.violations.has(name)) return;
    const [first, ...more] = problem.split('\n');
    this.violate(name, () => ({
      text: `${first} (${node === undefined ? '' : `${node}, `}tick ${rounded(this.now)})`,
      details: [...(more.length === 0 ? [] : ['', ...more]), ...this.lastSteps(node)],
    }));
  }

  #tick(): void {
    const { operator, operatorTicks = 5 } = this.plan.model.soak;
    this.driver.agenda.after(operatorTicks, () => this.#tick());
    for (const event of operator?.(this.view()) ?? [])
      if (this.driver.apply(event) && event.type === 'input')
        this.inputs.push({ event, position: this.driver.events });
    if (!this.#isChecking) return;
    this.checkAt('always');
    if (this.plan.stress === undefined) this.#checkDeadlines();
  }

  #checkDeadlines(): void {
    const { kind } = this.meter.phase;
    const hasFault = kind === 'transient faults' || kind === 'lasting fault';
    for (const check of this.plan.model.soak.checks ?? []) {
      if (!('withinTicks' in check)) continue;
      const result = hasFault || check.holds(this.view());
      if (failureOf(result, check.name) === undefined) {
        if (!hasFault) this.checked.add(check.name);
        this.#falseSince.delete(check);
        continue;
      }
      const since = this.#falseSince.get(check) ?? this.now;
      this.#falseSince.set(check, since);
      const limit = resolved(check.withinTicks, this.plan.setting);
      if (this.now - since <= limit) continue;
      const problem = `false for more than ${limit} ticks without a fault`;
      this.#violateNow(check.name, result === false ? problem : `${problem}: ${result}`);
    }
  }

  #onStep(step: TimedStep): void {
    if (this.#recent.push(step) > 2 * recentStepsMax)
      this.#recent = this.#recent.slice(recentStepsMax);
    if (step.event.type === 'restart') this.restarts.set(step.node, this.driver.events);
    if (this.plan.model.soak.isProgress?.(step) === true) this.meter.progressed(step.node);
    if (this.#isChecking) this.stepChecks.step(step);
  }
}

/** One object serves the whole run, because the load asks for a view at every call. */
function viewOf(session: Session): SoakView {
  const { plan, driver, meter, load } = session;
  const { model, setting, protocol, seed, run } = plan;
  return {
    setting,
    protocol,
    stress: plan.stress,
    memory: model.soak.memory?.(setting),
    random: createRandom(seedOf(seed, run, 'model')),
    state: (node) => driver.machine(node).state as never,
    stateBytes: (node) => bytesOf(driver.machine(node).state),
    sent: (type) =>
      meter.phases.reduce((sum, { traffic }) => sum + (traffic.get(type)?.messages ?? 0), 0),
    get now() {
      return Math.floor(session.now);
    },
    get phase() {
      return meter.phase.kind;
    },
    get isLoaded() {
      return load.isActive;
    },
    get faulty() {
      return session.faulty;
    },
    get world() {
      return driver.world();
    },
  };
}
