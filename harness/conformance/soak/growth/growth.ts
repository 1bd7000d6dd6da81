/**
 * The growth check: runs a soak at a size n and at 8n, and compares the factor on each cost with
 * the exponent that the model allows. See docs/soak.md.
 */
import { ProgramError } from '../../../simulation/program-error.ts';
import { sameData } from '../../../simulation/same.ts';
import {
  type GrowthCost,
  type GrowthRule,
  type GrowthSize,
  growthCosts,
  growthSizes,
} from '../../model/growth-scope.ts';
import type { SoakFailure, SoakGrowth } from '../../result/soak-result.ts';
import { grownParts, rounded } from '../explain.ts';
import { isWaiver, lastingFaultsOf, limitOf, type Plan } from '../plan.ts';
import { experiments } from './experiments.ts';
import {
  type Enlarged,
  largeFactor,
  NoSuchSize,
  withClients,
  withLargeOperations,
  withMoreKeys,
  withServers,
  withSetting,
} from './sizes.ts';
import { type Measurement, Trial } from './trial.ts';

/**
 * The default exponents. A step may loop over all nodes. A cost that is left out is not compared.
 */
const defaults: Readonly<Record<GrowthSize, GrowthRule>> = {
  clients: { ticks: 0, steps: 0, bytes: 0, reads: 1, state: 1, recovery: 1, unanswered: 0 },
  servers: {
    ticks: 0,
    steps: 1,
    bytes: 1,
    reads: 1,
    state: 2,
    recovery: 1,
    silence: 0,
    unanswered: 0,
  },
  'operation size': { ticks: 1, steps: 1, bytes: 1, reads: 0, state: 1 },
  'stored data': { ticks: 0, steps: 0, bytes: 0, reads: 0, state: 1, recovery: 1, loss: 0 },
  'past outages': { ticks: 0, steps: 0, bytes: 0, reads: 0, state: 0, recovery: 0, timeout: 0 },
  'outage length': { state: 0 },
};

/** A protocol that is silent at rest does not watch idle servers. */
function defaultsOf(plan: Plan, size: GrowthSize): GrowthRule {
  const { silence: _, ...others } = defaults[size];
  return limitOf(plan, 'messagesPerTickAtRest') === 0 ? others : defaults[size];
}

const enlargers: Partial<Record<GrowthSize, (plan: Plan, factor: number) => Enlarged>> = {
  clients: withClients,
  servers: withServers,
  'operation size': withLargeOperations,
  'stored data': withMoreKeys,
};

/** The sizes n that no setting gives. */
const storingSuccesses = 60;
const outages = 3;
/** Smaller costs count as these, since a factor on next to nothing is no growth. */
const floors: Partial<Record<GrowthCost, number>> = {
  bytes: 20,
  reads: 5,
  state: 200,
  silence: 1,
  unanswered: 0.1,
};

const overBudget = 'a run used up its budget of events';

function growthFactor(cost: GrowthCost, before: number, after: number): number {
  return rounded(after / Math.max(before, floors[cost] ?? 0.01));
}

/** The costs of the two runs, made comparable, and the parts of the state that grew. */
function paired(
  small: Measurement,
  large: Measurement,
): Record<'small' | 'large', Measurement['costs']> & { grown: readonly string[] } {
  // The states vary with the requests in flight.
  const [before, after] = [small, large].map(
    ({ samples }) => samples.toSorted((a, b) => a.bytes - b.bytes)[samples.length >> 1],
  );
  // A timer that only the large run has set belongs to a rarer phase, and has not grown.
  const longest = ({ timers }: Measurement): number | undefined =>
    timers && Math.max(0, ...[...(small.timers?.keys() ?? [])].map((one) => timers.get(one) ?? 0));
  return {
    small: { ...small.costs, state: before?.bytes, timeout: longest(small) },
    large: { ...large.costs, state: after?.bytes, timeout: longest(large) },
    grown: before && after ? grownParts(before, after) : [],
  };
}

/** What the runs of a growth check have found, and what they have cost. */
export class GrowthCheck {
  readonly rows: SoakGrowth[] = [];
  readonly failures: SoakFailure[] = [];
  readonly shortfalls: string[] = [];
  readonly notChecked: string[] = [];
  readonly counts = { runs: 0, events: 0, ticks: 0, operations: 0, successes: 0 };
  readonly #plan: Plan;
  #trials: Trial[] = [];

  constructor(plan: Plan, onSize?: (done: number) => void) {
    this.#plan = plan;
    for (const [done, size] of growthSizes.entries()) {
      onSize?.(done);
      const rule = plan.model.soak.growth?.[size] ?? {};
      if (isWaiver(rule)) this.notChecked.push(`growth with ${size}: ${rule.waived}`);
      else this.#check(size, { ...defaultsOf(plan, size), ...rule });
    }
  }

  #check(size: GrowthSize, rule: GrowthRule): void {
    try {
      if (size === 'outage length') this.#duringFaults(rule);
      else {
        const small = this.#at(size, rule);
        this.#compare(size, rule, small, this.#at(size, rule, small));
      }
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      if (error instanceof ProgramError) this.#fail(size, reason, []);
      else if (error instanceof NoSuchSize) this.notChecked.push(`growth with ${size}: ${reason}`);
      // The model's own functions may not be written for this size.
      else this.notChecked.push(`growth with ${size}: a run throws "${reason}"`);
    }
    for (const { session } of this.#trials.splice(0)) {
      this.counts.runs += 1;
      this.counts.events += session.driver.events;
      this.counts.ticks += Math.round(session.now);
      this.counts.operations += session.driver.history.length;
      for (const { successes } of session.meter.phases) this.counts.successes += successes;
    }
  }

  #start(size: GrowthSize, { setting }: GrowthRule, factor: number): Enlarged & { trial: Trial } {
    const at = (one: number): unknown => setting?.(this.#plan.setting, one);
    const plan = setting ? withSetting(this.#plan, at(factor)) : this.#plan;
    const enlarge = sameData(at(1), at(largeFactor)) ? enlargers[size] : undefined;
    const enlarged = enlarge?.(plan, factor) ?? { plan };
    const trial = new Trial(enlarged.plan);
    this.#trials.push(trial);
    trial.serve(2 * enlarged.plan.protocol.clients.length);
    return { ...enlarged, trial };
  }

  /** Measures the small run, or with its result the same costs of the large one. */
  #at(size: GrowthSize, rule: GrowthRule, small?: Measurement): Measurement {
    const factor = small === undefined ? 1 : largeFactor;
    const { trial, plan, problem } = this.#start(size, rule, factor);
    if (size === 'stored data' && !trial.serve(storingSuccesses * factor))
      throw new NoSuchSize('too few calls succeed');
    for (let done = 0; size === 'past outages' && done < outages * factor; done++) {
      trial.outage(plan.ticks);
      trial.session.advance(Math.ceil(plan.ticks / (done + 1 < outages * factor ? 8 : 1)));
    }
    const measured = trial.measure();
    const lack = problem?.() ?? (factor === 1 && measured.successes === 0 && 'no call succeeds');
    if (lack) throw new NoSuchSize(lack);
    const costs = { ...measured.costs };
    for (const [cost, experiment] of experiments)
      if ((small?.costs ?? rule)[cost] !== undefined) costs[cost] = experiment(trial, this.#plan);
    if (trial.session.isExhausted) {
      if (factor > 1) this.#exhausted(size);
      throw new NoSuchSize(overBudget);
    }
    return { ...measured, costs };
  }

  /** Keeps each survived fault for two phases, and compares their first eighth with their last. */
  #duringFaults(rule: GrowthRule): void {
    const faults = lastingFaultsOf(this.#plan.model.soak).filter(({ isSurvived }) => isSurvived);
    if (faults.length === 0) throw new NoSuchSize('the soak survives no fault');
    const pairs = faults.map((fault) => {
      const { trial, plan } = this.#start('outage length', rule, 1);
      trial.session.advance(Math.ceil(plan.ticks / 2));
      trial.strike(fault);
      const ticks = Math.ceil(plan.ticks / 4);
      const after = (skipped: number): Measurement => {
        trial.session.advance(skipped * ticks);
        const end = trial.session.now + ticks;
        const samples = trial.sampleUntil(() => trial.session.now >= end);
        const traffic = ['', `During "${fault.name}" (${trial.session.faulty.join(' ')})`];
        return { costs: {}, successes: 0, samples, traffic };
      };
      const pair = [after(0), after(largeFactor - 2)] as const;
      if (!trial.session.isExhausted) return pair;
      this.#exhausted('outage length');
      throw new NoSuchSize(overBudget);
    });
    const factorOf = (pair: (typeof pairs)[number]): number => {
      const { small, large } = paired(...pair);
      return growthFactor('state', small.state ?? 0, large.state ?? 0);
    };
    const worst = pairs.reduce((one, other) => (factorOf(other) > factorOf(one) ? other : one));
    this.#compare('outage length', rule, ...worst);
  }

  /** A factor passes up to half way to that of the next exponent, on a logarithmic scale. */
  #compare(size: GrowthSize, rule: GrowthRule, small: Measurement, large: Measurement): void {
    const costs = paired(small, large);
    for (const cost of growthCosts) {
      const exponent = rule[cost];
      const before = costs.small[cost];
      const after = costs.large[cost];
      if (exponent === undefined || before === undefined || after === undefined) continue;
      if (cost === 'state' && isWaiver(this.#plan.bounds.get('stateGrowth'))) continue;
      const factor = growthFactor(cost, before, after);
      const limit = rounded(largeFactor ** (exponent + 0.5));
      this.rows.push({ size, cost, small: rounded(before), large: rounded(after), factor, limit });
      if (factor <= limit) continue;
      const text = `${cost} went from ${rounded(before)} to ${rounded(after)}, a factor of ${factor}; the exponent ${exponent} allows ${limit}`;
      this.#fail(size, text, [...large.traffic, ...(cost === 'state' ? costs.grown : [])]);
    }
  }

  /** The steepest growth ends a run before it is measured, and must not pass for that. */
  #exhausted(size: GrowthSize): void {
    this.shortfalls.push(`at ${largeFactor} times the ${size}, ${overBudget}`);
  }

  #fail(size: GrowthSize, text: string, details: readonly string[]): void {
    const last = this.#trials.at(-1)?.session;
    const { run, seed, setting } = last?.plan ?? this.#plan;
    const summary = `growth: at ${largeFactor} times the ${size}, ${text}`;
    const drawn = setting === undefined ? {} : { setting };
    const origin = `Run ${run} of seed ${seed}${setting === undefined ? '' : `, setting ${JSON.stringify(setting)}`}`;
    const report = [summary, origin, ...details].join('\n');
    const events = last?.driver.events ?? 0;
    this.failures.push({ name: 'growth', summary, run, ...drawn, events, report });
  }
}
