/**
 * One run of a growth check. It checks no property: it counts events, bytes and reads on the
 * simulated clock.
 */
import type { Effect, Program, Step } from '../../../../impl/protocol.ts';
import type { GrowthCost } from '../../model/growth-scope.ts';
import { frequentMessages } from '../explain.ts';
import { beginLastingFault } from '../lasting-fault.ts';
import { sizesIn } from '../measures.ts';
import { limitOf, type Plan, type PlannedFault } from '../plan.ts';
import { Session } from '../session.ts';
import type { Sizes } from '../sizes.ts';
import { isRecord } from '../stress/options.ts';
import { withoutChecks } from '../stress/stress-plan.ts';

export interface Measurement {
  readonly costs: Partial<Record<GrowthCost, number | undefined>>;
  readonly successes: number;
  /** The states at each tick. */
  readonly samples: readonly Sizes[];
  /** The longest setting of each timer, by the first word of its name, without digits. */
  readonly timers?: ReadonlyMap<string, number>;
  /** The most frequent messages, in lines of a report. */
  readonly traffic: readonly string[];
}

/** A wait ends after so many events, or phases, whatever it waits for. */
const eventsMax = 20_000;
const phasesMax = 10;
/** A measurement needs these successes, and lasts for a phase unless it has these events sooner. */
const successesMin = 16;
const eventsEnough = 3000;
/** The time for which the target of a lasting fault first receives nothing, so that it lags. */
const lagTicks = 5;

export class Trial {
  readonly session: Session;
  /** Sees the effects of each timer. */
  onTimeout: ((effects: readonly Effect[]) => void) | undefined;
  /** Undefined outside a measurement. */
  #reads: number | undefined;
  #timers: Map<string, number> | undefined;

  constructor(plan: Plan) {
    this.session = new Session(withoutChecks(plan), {});
    this.session.endChecks();
    for (const machine of this.session.driver.machines.values())
      machine.program = this.#counting(machine.program);
    this.session.start();
  }

  /** Runs until there have been so many further successes. Returns whether there were. */
  serve(successes: number): boolean {
    const phase = this.session.meter.begin('calm');
    this.until(() => phase.successes >= successes, Math.max(1, successes / successesMin));
    return phase.successes >= successes;
  }

  measure(): Measurement {
    const { session } = this;
    const { driver, meter, plan } = session;
    const phase = meter.begin('calm');
    const first = driver.events;
    this.#reads = 0;
    const timers = new Map<string, number>();
    this.#timers = timers;
    const isLong = (): boolean =>
      session.now - phase.from >= plan.ticks || driver.events - first >= eventsEnough;
    const samples = this.sampleUntil(() => phase.successes >= successesMin && isLong());
    const each = (total: number): number => total / Math.max(1, phase.successes);
    const costs = {
      ticks: each((session.now - phase.from) * plan.protocol.clients.length),
      steps: each(driver.events - first),
      bytes: each(phase.bytes),
      reads: this.#reads / Math.max(1, driver.events - first),
    };
    this.#reads = this.#timers = undefined;
    const traffic = frequentMessages([phase], 'bytes');
    return { costs, successes: phase.successes, samples, timers, traffic };
  }

  /** Cuts every link for so long. Returns the time from then to the first success, or its bound. */
  outage(ticks: number): number {
    const { session } = this;
    const { driver, meter, plan } = session;
    meter.begin('lasting fault');
    driver.network.partition(plan.protocol.nodes, plan.protocol.nodes);
    session.advance(ticks);
    driver.network.heal();
    const phase = meter.begin('recovery');
    this.until(() => phase.successes > 0);
    return Math.max(session.now - phase.from, limitOf(plan, 'recoveryTicks') ?? plan.ticks);
  }

  /** Begins a fault that never ends, at another node than the busiest. */
  strike(lasting: PlannedFault): void {
    const { session } = this;
    const { driver, plan, view } = session;
    const { network } = driver;
    const busy = (node: string): number => driver.machine(node).steps;
    session.meter.begin('lasting fault');
    const planned = { ...plan, lasting, strikesBusiest: false };
    session.faulty = beginLastingFault(driver, planned, { view, busy }).targets;
    const { faults } = network;
    network.faults = { blocks: ({ dest }) => session.faulty.includes(dest) };
    session.advance(lagTicks);
    network.faults = faults;
    network.release();
  }

  /** Waits for the condition, within a budget of events and of time. */
  until(isDone: () => boolean, patience = 1): void {
    const { session } = this;
    const limit = session.driver.events + Math.min(patience, 3) * eventsMax;
    const ticks = patience * phasesMax * session.plan.ticks;
    session.advanceUntil(() => isDone() || session.driver.events > limit, ticks);
  }

  /** Waits like `until`, and returns the size of the states at each tick. */
  sampleUntil(isDone: () => boolean): readonly Sizes[] {
    const samples: Sizes[] = [];
    this.until(() => {
      samples.push(sizesIn(this.session, 'stateGrowth'));
      return isDone();
    });
    return samples;
  }

  #noteTimers(effects: readonly Effect[]): void {
    if (this.#timers === undefined) return;
    for (const effect of effects) {
      if (effect.kind !== 'setTimer') continue;
      const name = effect.timer.replace(/ .*|\d+/gs, '');
      this.#timers.set(name, Math.max(effect.ticks, this.#timers.get(name) ?? 0));
    }
  }

  /**
   * During a measurement, the handlers get a proxy of the state, which counts reads of its fields.
   */
  #counting(program: Program<unknown>): Program<unknown> {
    const get = (state: object, field: string | symbol): unknown => {
      if (this.#reads !== undefined) this.#reads += 1;
      return Reflect.get(state, field);
    };
    const counted = (name: 'receive' | 'timeout' | 'call' | 'input' | 'synced') => {
      const handler = program[name]?.bind(program) as Handler | undefined;
      const wrapped: Handler = (state, ...rest) => {
        const isCounted = this.#reads !== undefined && isRecord(state);
        const given = isCounted ? new Proxy(state, { get }) : state;
        const step = handler?.(given, ...rest);
        this.#noteTimers(step?.effects ?? []);
        if (name === 'timeout') this.onTimeout?.(step?.effects ?? []);
        return step && isCounted && step.state === given ? { ...step, state } : step;
      };
      return [name, { value: wrapped }] as const;
    };
    const names = ['receive', 'timeout', 'call', 'input', 'synced'] as const;
    return Object.create(program, Object.fromEntries(names.map(counted)));
  }
}

type Handler = (state: unknown, ...rest: unknown[]) => Step<unknown> | undefined;
