/**
 * Adds up the runs of a soak: the figures, the status of each bound, and what is too little
 * evidence.
 */

import {
  extendedRuns,
  type StressRun,
  stressClaims,
  stressConditions,
} from '../model/stress-scope.ts';
import { zeroText } from '../result/accounts.ts';
import type { SoakBoundResult, SoakResult } from '../result/soak-result.ts';
import { Ledger } from '../run/ledger.ts';
import { rounded } from './explain.ts';
import type { Run } from './phases.ts';
import {
  type BoundName,
  boundNames,
  isWaiver,
  lastingFaultsOf,
  limitOf,
  type SoakedModel,
  transientFaultsOf,
} from './plan.ts';
import type { Figure } from './session.ts';
import { whyLeftOut } from './stress/stress-plan.ts';

type Totals = Pick<
  SoakResult,
  | 'runs'
  | 'events'
  | 'ticks'
  | 'operations'
  | 'successes'
  | 'faults'
  | 'bounds'
  | 'accounts'
  | 'checked'
  | 'notChecked'
>;

export class Summary {
  readonly #model: SoakedModel;
  readonly #ledger: Ledger;
  /** The types in `stress.servesWithout` that no run has sent. */
  readonly #unsent: Set<string>;
  readonly #counts = { runs: 0, events: 0, ticks: 0, operations: 0, successes: 0 };
  readonly #faults = new Map<string, number>();
  /** For each bound, the figure that came closest to its limit, or else the largest. */
  readonly #worst = new Map<BoundName, Figure>();
  readonly #limits = new Map<BoundName, number>();
  readonly #waivers = new Map<BoundName, string>();
  readonly #checked = new Set<string>();
  readonly #unapplied = new Set<string>();
  /** The stress conditions that had a run without a violation. */
  readonly #stressed = new Set<StressRun>();
  readonly #skipped = new Set<string>();
  /** For each property of histories, the reasons of the runs in which it could not be decided. */
  readonly #undecided = new Map<string, string[]>();
  readonly #shortfalls: string[] = [];
  readonly #exhausted: string[] = [];

  constructor(model: SoakedModel) {
    this.#model = model;
    this.#unsent = new Set(model.soak.stress?.servesWithout);
    this.#ledger = new Ledger(model, 'sample');
    for (const [claim, condition] of stressClaims) {
      const why = model.soak.stress?.[claim] && whyLeftOut(model, condition);
      if (why && extendedRuns.some((run) => run === condition))
        this.#shortfalls.push(
          `stress.${claim} needs the condition "${condition}", which is left out: ${why}`,
        );
    }
  }

  add(run: Run): void {
    const { plan, driver, meter, figures, checked, stepChecks, isExhausted, now } = run.session;
    const successes = meter.phases.reduce((sum, phase) => sum + phase.successes, 0);
    const counts = this.#counts;
    counts.runs += 1;
    counts.events += driver.events + run.session.trialEvents;
    counts.ticks += Math.round(now);
    counts.operations += driver.history.length;
    counts.successes += successes;
    for (const [name, count] of run.faults)
      this.#faults.set(name, (this.#faults.get(name) ?? 0) + count);
    for (const [name, bound] of plan.bounds) {
      if (isWaiver(bound)) this.#waivers.set(name, bound.waived);
      else this.#limits.set(name, limitOf(plan, name) as number);
    }
    for (const { name, ...figure } of figures) {
      const known = this.#worst.get(name);
      if (known === undefined || isWorse(figure, known)) this.#worst.set(name, figure);
    }
    for (const name of checked) this.#checked.add(name);
    for (const [name, hasApplied] of stepChecks.coverage())
      (hasApplied ? this.#checked : this.#unapplied).add(name);
    if (plan.stress !== undefined && run.session.violations.size === 0 && !isExhausted)
      this.#stressed.add(plan.stress);
    this.#addHistory(run);
    this.#account(run);
    const { successesMin = 20 } = this.#model.soak;
    if (isExhausted)
      this.#exhausted.push(
        `run ${plan.run} used up its budget of events at tick ${rounded(now)}, in the phase "${meter.phase.kind}": ${run.session.commonestStep()}`,
      );
    else if (successes < successesMin && plan.stress === undefined)
      this.#shortfalls.push(
        `run ${plan.run} had ${successes} successes, at least ${successesMin} required`,
      );
    else this.#shortfalls.push(...run.shortfalls.slice(0, 1));
  }

  #addHistory({ history }: Run): void {
    for (const { name, verdict, text } of history) {
      if (verdict === 'skipped') this.#skipped.add(`${name}: ${text?.()}`);
      else if (verdict !== 'unknown') this.#checked.add(name);
      else this.#undecided.set(name, [...(this.#undecided.get(name) ?? []), text?.() ?? '']);
    }
  }

  /** A requirement counts once for each run that evaluated it. */
  #account({ session, history, faults }: Run): void {
    const ledger = this.#ledger;
    for (const [name, count] of faults) ledger.add('faults', name, count);
    for (const [claim, condition] of stressClaims)
      ledger.add('soak.stress', claim, faults.has(condition));
    for (const name of session.checked) ledger.add('soak.checks', name);
    for (const { name, limit } of session.figures)
      ledger.add('soak.bounds', name, limit !== undefined);
    for (const type of this.#unsent) if (session.view().sent(type) > 0) this.#unsent.delete(type);
    for (const [name, hasApplied] of session.stepChecks.coverage()) {
      if (name === 'compaction') ledger.add(name);
      for (const kind of ['invariants', 'stepProperties', 'timed'] as const)
        ledger.add(kind, name, hasApplied);
    }
    const isAnswered = session.driver.history.some(({ outcome }) => outcome?.type === 'ok');
    for (const { name } of history.filter(({ verdict }) => verdict === 'ok')) {
      if (name === 'linearizability') ledger.add('object', '', isAnswered);
      ledger.add('condition', name);
    }
  }

  totals(): Totals {
    const injected = transientFaultsOf(this.#model);
    const omitted = this.#model.replay.faults.filter((kind) => !injected.includes(kind));
    return {
      ...this.#counts,
      faults: Object.fromEntries(this.#faults),
      bounds: boundNames.flatMap((name) => this.#boundOf(name) ?? []),
      accounts: this.#ledger.total(),
      checked: [...this.#checked],
      notChecked: [
        ...this.#skipped,
        ...this.#neverApplied().map((name) => `${name}: it never applied`),
        ...this.#undecidedIn(1),
        ...omitted.map((kind) => `${kind}: a fault of replay that the soak does not inject`),
        ...this.#withoutStress(),
      ],
    };
  }

  #withoutStress(): readonly string[] {
    const { stress } = this.#model.soak;
    if (stress === undefined) return [];
    const idle = [...this.#stressed].filter((name) => !this.#faults.has(name));
    return [
      ...idle.map((name) => [name, 'its runs had nothing to apply it to']),
      ...stressConditions.map((name) => [name, whyLeftOut(this.#model, name)]),
      ...Object.entries(stress.keptOptions ?? {}).map(([name, why]) => [`another ${name}`, why]),
      ...Object.entries(stress.uncheckedOptions ?? {}).map(([name, why]) => [
        `an extreme ${name}`,
        why,
      ]),
      ...Object.entries(stress.exactInputs ?? {}).map(([type, why]) => [
        `a repeated or late ${type}`,
        why,
      ]),
    ].flatMap(([name, why]) => (why === undefined ? [] : [`${name}: ${why}`]));
  }

  /** Why nothing can be said. */
  unknowns(): readonly string[] {
    return [...this.#exhausted, ...this.#undecidedIn(Math.floor(this.#counts.runs / 2) + 1)];
  }

  /**
   * Why the soak is too little evidence. One run alone need not meet every fault and every bound.
   */
  shortfalls(isSingleRun: boolean): readonly string[] {
    return isSingleRun ? this.#shortfalls : [...this.#shortfalls, ...this.#unreached()];
  }

  /** Whether all that is missing could come from further runs. */
  needsMoreRuns(): boolean {
    return this.#shortfalls.length + this.unknowns().length === 0 && this.#unreached().length > 0;
  }

  #unreached(): readonly string[] {
    const lasting = lastingFaultsOf(this.#model.soak).map(({ name }) => name);
    const idle = [...transientFaultsOf(this.#model), ...lasting].filter(
      (name) => !this.#faults.has(name),
    );
    const unmeasured = [...this.#limits.keys()].filter((name) => !this.#worst.has(name));
    return [
      ...idle.map((name) => `the fault "${name}" never took effect under load`),
      ...[...this.#unsent].map((type) => `servesWithout names ${type}, which was never sent`),
      ...unmeasured.map((name) => zeroText({ kind: 'soak.bounds', name })),
      ...this.#ledger
        .total()
        .filter(({ kind, count }) => kind === 'soak.checks' && count === 0)
        .map(zeroText),
      ...this.#uncheckedAnywhere().map(
        (name) => `only the soak checks "${name}", and it never applied or was never decided`,
      ),
    ];
  }

  #neverApplied(): readonly string[] {
    return [...this.#unapplied].filter((name) => !this.#checked.has(name));
  }

  /**
   * Replay answers for the model's own properties, but for the timed ones only if it has a clock.
   */
  #uncheckedAnywhere(): readonly string[] {
    const { invariants = [], stepProperties = [], timed = [], replay } = this.#model;
    const [clocked, leftToSoak] = replay.clock === undefined ? [[], timed] : [timed, []];
    const replayed = [...invariants, ...stepProperties, ...clocked].map(({ name }) => name);
    const names = new Set([...this.#neverApplied(), ...leftToSoak.map(({ name }) => name)]);
    return [...names].filter((name) => !this.#checked.has(name) && !replayed.includes(name));
  }

  #undecidedIn(runsMin: number): readonly string[] {
    return [...this.#undecided]
      .filter(([, reasons]) => reasons.length >= runsMin)
      .map(
        ([name, reasons]) =>
          `${name}: undecided in ${reasons.length} of ${this.#counts.runs} runs: ${reasons[0]}`,
      );
  }

  /** Undefined for a bound that is not stated and does not apply. */
  #boundOf(name: BoundName): SoakBoundResult | undefined {
    const figure = this.#worst.get(name);
    const measured = figure === undefined ? {} : { measured: rounded(figure.measured) };
    if (figure?.limit !== undefined) {
      const status = figure.measured > figure.limit ? 'violated' : 'met';
      return { name, status, limit: figure.limit, ...measured };
    }
    const reason = this.#waivers.get(name);
    const limit = this.#limits.get(name);
    if (reason !== undefined) return { name, status: 'waived', reason, ...measured };
    if (limit !== undefined) return { name, status: 'not measured', limit };
    return figure === undefined ? undefined : { name, status: 'not stated', ...measured };
  }
}

function isWorse(a: Figure, b: Figure): boolean {
  if (a.limit === b.limit) return a.measured > b.measured;
  if (a.limit === undefined || b.limit === undefined) return b.limit === undefined;
  return a.measured * b.limit > b.measured * a.limit;
}
