/**
 * Decides for which random runs the steps of `spec.observe` are inferred. With hidden variables,
 * inferring the steps of a run can take hundreds of times as long as making the run. An invariant
 * of observed variables needs no inference. So if the specification has such an invariant, every
 * run is checked against it, and inference gets only a share of the time.
 */
import type { Accounts } from '../accounts.ts';
import type { Test } from '../options.ts';
import type { Program } from '../run/events.ts';
import { observedInvariantsAccount, type Recording } from '../run/recording.ts';
import { campaignKey } from './campaign.ts';
import type { Trial } from './trial.ts';

/** The share of `millisMax` that inference may take. */
const inferenceShare = 0.75;
/** Inference is slowest in the first runs, so it may run ahead of its share by this much. */
const headStartMillis = 1000;
/** The time for inference in a test that sets neither `runs` nor `millisMax`, and in shrinking. */
const defaultMillis = 30_000;

type Counts = Readonly<Record<string, number>>;

export const withoutInference = (trial: Trial): Trial => ({
  ...trial,
  program: { ...trial.program, skipsInference: true },
});

export class Inference {
  readonly #test: Test;
  readonly #start = performance.now();
  #spentMillis = 0;
  #invariants: readonly string[] = [];
  #hasSkipped = false;
  /** The first run whose inference reached a limit. */
  #undecided: Trial | undefined;

  constructor(test: Test) {
    this.#test = test;
  }

  /**
   * The time that inference has taken beyond its share. It does not count towards `millisMax`, so
   * that one slow inference cannot use up the time of the invariants.
   */
  get excessMillis(): number {
    const { millisMax = Infinity } = this.#test;
    if (this.#invariants.length === 0) return 0;
    return Math.max(0, this.#spentMillis - inferenceShare * millisMax);
  }

  /** Called for every run, including those of shrinking. */
  add({ inferenceMillis, observedInvariants }: Recording): void {
    this.#spentMillis += inferenceMillis;
    if (observedInvariants.length > 0) this.#invariants = observedInvariants;
  }

  /** The program of the next run, which skips inference if there is no time for it. */
  planned(program: Program, accounts: Accounts): Program {
    if (this.#invariants.length === 0) return program;
    // Until the steps of one run have been checked, the verdict would be `vacuous`.
    const isDue = this.#hasTime || accounts.counts.spec === 0;
    if (isDue && this.#undecided === undefined) return program;
    this.#hasSkipped = true;
    return { ...program, skipsInference: true };
  }

  get #hasTime(): boolean {
    const { runs, millisMax } = this.#test;
    if (millisMax === undefined) return runs !== undefined || this.#spentMillis < defaultMillis;
    // A given number of runs may fit into the time, so inference takes its share first.
    if (runs !== undefined && runs < Number.MAX_SAFE_INTEGER)
      return this.#spentMillis < inferenceShare * millisMax;
    const elapsed = performance.now() - this.#start;
    return this.#spentMillis < inferenceShare * elapsed + Math.min(headStartMillis, millisMax / 10);
  }

  /**
   * A run whose inference has reached a limit is set aside, because a later run may have a false
   * invariant, which is a definite result. Returns the trial as it counts for now.
   */
  judged(trial: Trial): Trial {
    const { finding } = trial;
    if (this.#invariants.length === 0 || finding?.verdict !== 'unknown') return trial;
    if (!['trace-limit', 'unlogged-steps'].includes(finding.reasonCode)) return trial;
    this.#undecided ??= trial;
    return { ...withoutInference(trial), finding: undefined };
  }

  /** The run that was set aside, if any. It may have a wrong step, so the verdict is `unknown`. */
  undecided(counts: Counts): Trial | undefined {
    const trial = this.#undecided;
    if (trial?.finding === undefined) return undefined;
    const { finding } = trial;
    const explain = (): string => `${finding.explain()}\n\n${this.#describe(counts)}`;
    return { ...trial, finding: { ...finding, explain } };
  }

  remarks(counts: Counts): readonly string[] {
    if (!this.#hasSkipped) return [];
    const limit = Reflect.has(this.#test, campaignKey)
      ? 'pass --events without --seconds'
      : 'set runs without millisMax';
    return [
      `${this.#describe(counts)} There was no time for more, so Next, the properties and any other invariant were checked only on those runs. To infer the steps of every run, ${limit}.`,
    ];
  }

  #describe({ spec: inferred = 0, [observedInvariantsAccount]: checked = 0 }: Counts): string {
    const runs = `${checked.toLocaleString('en')} ${checked === 1 ? 'run' : 'runs'}`;
    return `The invariants of observed variables (${this.#invariants.join(', ')}) held on ${runs}, and the steps of ${inferred.toLocaleString('en')} of them were inferred.`;
  }

  /** Returns a function that says whether inference has left time for further shrinking. */
  shrinkingLimit(): () => boolean {
    const end = this.#spentMillis + defaultMillis;
    return () => this.#spentMillis < end;
  }
}
