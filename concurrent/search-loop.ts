/**
 * One search for a failing run, and its verdict. The test decides which runs are made: the one run
 * of a `replay` token, all schedules of a `scenario`, or random runs of its `calls`.
 */

import { seededRandom } from '../harness/lib/random.ts';
import { printable, printableLines } from '../harness/printable.ts';
import { Accounts, type Gap } from './accounts.ts';
import { confirm } from './confirm.ts';
import { type Doubt, unknown } from './finding.ts';
import type { Test } from './options.ts';
import { redacted } from './redaction.ts';
import { type Result, reportUnknown, reportVacuous } from './result.ts';
import type { Chooser, Program } from './run/events.ts';
import { Budget } from './search/budget.ts';
import { type Campaign, campaignKey } from './search/campaign.ts';
import { AllSchedules, newestEvent, planChooser, randomChooser } from './search/choosers.ts';
import { Inference, withoutInference } from './search/inference.ts';
import { odds } from './search/odds.ts';
import { scenarioProgram } from './search/programs.ts';
import { repeat, repeatAll } from './search/repeat.ts';
import { Sampler } from './search/sampler.ts';
import { fromToken } from './search/token.ts';
import { notRepeatable, type Trial } from './search/trial.ts';
import { Variations, variedChooser } from './search/variations.ts';
import { type SearchSetting, TrialRunner } from './trial-runner.ts';

/** How many of the first passing runs are repeated later, to detect state that survives runs. */
const passingTrialsMax = 5;
/**
 * With hosts or databases, the passing runs are also repeated after this many runs. A library's
 * warm-up then shows before the budget is spent.
 */
const earlyRepetitionRuns = 30;

/**
 * An enumeration varies the first steps last, and may never get to them. So one random schedule
 * follows each group of this many enumerated schedules. The random runs are not counted.
 */
const schedulesPerSample = 8;

/** The number of runs with a variation that follow an enumeration. */
const variedRuns = 60;
/** The same number for a test with hosts or databases, whose runs are slower. */
const variedServiceRuns = 20;

/** If hosts run files and a run takes longer than this, a failure is announced at once. */
const slowRunMillis = 1000;

const endlessSchedules = unknown(
  'limit',
  'scenario-incomplete',
  'The scenario is not complete: some schedules go on for long without a call starting or returning, and were cut short. ' +
    'If the code polls or retries without end, use calls instead of scenario. Otherwise raise stepsMax.',
);

export class SearchLoop {
  readonly runner: TrialRunner;
  readonly #test: Test;
  /** The settings that `lockstep fuzz` adds to a test. Empty in an ordinary check. */
  readonly #campaign: Campaign;
  readonly #variations: Variations;
  readonly #accounts: Accounts;
  readonly #budget: Budget;
  readonly #inference: Inference;
  readonly #passingTrials: Trial[] = [];
  readonly #counts: { runs: number; steps: number; isComplete?: boolean } = { runs: 0, steps: 0 };
  readonly #startMillis = performance.now();
  #longestRunSteps = 0;
  /** The first reason why the runs that passed prove too little. */
  #doubt: Doubt | undefined;

  constructor(setting: SearchSetting) {
    const { test } = setting;
    this.#test = test;
    this.#campaign = Reflect.get(test, campaignKey) ?? {};
    this.#accounts = new Accounts(test);
    this.#variations = new Variations(test);
    this.#budget = new Budget(test);
    this.#inference = new Inference(test);
    this.runner = new TrialRunner(setting, this.#accounts, this.#inference);
  }

  /** Searches, and returns the verdict. A violating run is appended to `failures`, unshrunk. */
  async run(failures: Trial[]): Promise<Result> {
    const failure = await this.#findFailure();
    if (failure?.finding?.verdict === 'violation') {
      failures.push(failure);
      return this.#confirm(failure);
    }
    if (failure?.finding?.verdict === 'unknown') return this.#undecided(failure.finding, failure);
    if (this.#doubt !== undefined) return this.#undecided(this.#doubt);
    if (this.#test.replay !== undefined) return this.#okOrVacuous([]);
    const difference = await repeatAll(this.runner.attempt, this.#passingTrials);
    if (difference !== undefined) return this.#undecided(difference);
    if (this.#counts.isComplete === false) return this.#undecided(this.#tooManySchedules());
    const fewRuns = this.#budget.doubtAfter(this.#counts.runs);
    if (fewRuns !== undefined) return this.#undecided(fewRuns);
    return this.#okOrVacuous(this.#accounts.gaps());
  }

  /** Whether one of the first runs, which passed, fails now. */
  async hasRegressed(): Promise<boolean> {
    for (const trial of this.#passingTrials) {
      const repetition = await repeat(this.runner.attempt, trial);
      if (repetition.finding?.verdict === 'violation') return true;
    }
    return false;
  }

  #findFailure(): Promise<Trial | undefined> {
    const { replay, scenario } = this.#test;
    if (replay !== undefined) return this.#replay(replay);
    return scenario ? this.#enumerate() : this.#sample();
  }

  /** Adds a run to the counts and the accounts of the search. */
  #record(trial: Trial): void {
    const { program, recording, finding } = trial;
    this.#counts.runs++;
    this.#counts.steps += recording.steps.length;
    this.#longestRunSteps = Math.max(this.#longestRunSteps, recording.steps.length);
    this.#doubt ??= recording.doubt;
    this.#accounts.add(recording);
    this.#variations.add(recording);
    // A real server chooses among the waiters for a lock, so a run that has blocked need not
    // repeat.
    const mustRepeat = program.variation === undefined && !recording.hasBlocked;
    if (finding === undefined && mustRepeat && this.#passingTrials.length < passingTrialsMax)
      this.#passingTrials.push(trial);
  }

  /** The first run is made however small the budget is. */
  #isBudgetSpent(): boolean {
    const { runs } = this.#counts;
    const { hasDatabase } = this.runner;
    const uncountedMillis = this.#inference.excessMillis;
    return runs > 0 && !this.#budget.allowsMore({ runs, hasDatabase, uncountedMillis });
  }

  // The option `replay`.

  async #replay(token: string): Promise<Trial> {
    const { attempt } = this.runner;
    const { program, plan, allowsServices } = fromToken(this.#test, token);
    const first = await attempt(program, planChooser(plan));
    if (first.recording.hasServices && !allowsServices)
      throw new TypeError(
        'replay is not a token of this test: it has version 1, which cannot describe a run with hosts or databases. Remove replay, and search again.',
      );
    // A cold run may take other steps than the token expects. See `#replaceIfCold`.
    const trial = first.recording.isCold ? await attempt(program, planChooser(plan)) : first;
    this.#record(trial);
    // The report of a failure prints the logs itself.
    if (trial.finding === undefined) trial.recording.printLogs();
    return trial;
  }

  // The option `calls`.

  /** Makes random runs until one fails or the budget is spent. */
  async #sample(): Promise<Trial | undefined> {
    const { attempt } = this.runner;
    const { corpus, stepsMax = Infinity } = this.#campaign;
    const sampler = new Sampler(this.#test, this.#accounts, this.#variations, corpus);
    do {
      // A stored run that once failed is checked in full, however little time there is.
      const { hasFailedRuns } = sampler;
      const sample = sampler.next();
      const program = hasFailedRuns
        ? sample.program
        : this.#inference.planned(sample.program, this.#accounts);
      const warmTrial = await this.#replaceIfCold(await attempt(program, sample.chooser));
      // A failure that needs a variation may be worth only a remark, and is then withdrawn.
      const judgedTrial = await this.#variations.judged(warmTrial, attempt);
      corpus?.add(sample.recipe(), judgedTrial);
      const trial = this.#inference.judged(judgedTrial);
      this.#record(trial);
      if (trial.finding !== undefined) return trial;
      if (this.runner.hasServices && this.#counts.runs === earlyRepetitionRuns) {
        const difference = await repeatAll(attempt, this.#passingTrials);
        if (difference !== undefined) return { ...trial, finding: difference };
      }
      sampler.add(sample, trial);
      if (this.#campaign.isStopped?.(this.#counts) === true) break;
    } while (sampler.hasFailedRuns || (this.#counts.steps < stepsMax && !this.#isBudgetSpent()));
    return this.#inference.undecided(this.#accounts.counts);
  }

  /**
   * A cold run has loaded modules or filled a driver's caches, so it may have steps that no later
   * run has. Its repetition replaces it, unless that would change the verdict.
   */
  async #replaceIfCold(trial: Trial): Promise<Trial> {
    if (!trial.recording.isCold || trial.finding?.verdict === 'unknown') return trial;
    const repetition = await repeat(this.runner.attempt, trial);
    if (repetition.recording.isOverruled) return repetition;
    return repetition.finding?.verdict === trial.finding?.verdict ? repetition : trial;
  }

  // The option `scenario`.

  /**
   * Runs all schedules of the scenario. Code that polls has endlessly many, because an event can
   * wait for any number of polls. So there are three parts:
   *
   * 1. The *brief* pass skips the schedules in which an event waits long. If it skips none, it has
   *    run them all.
   * 2. Otherwise a *probe* takes the most unfair schedule, in which the newest event always goes
   *    first. If the code polls, fairness cuts that run short.
   * 3. The *full* pass runs all schedules. It stops as soon as any run has been cut short, because
   *    it could then never be complete.
   */
  async #enumerate(): Promise<Trial | undefined> {
    const { attempt } = this.runner;
    const program = scenarioProgram(this.#test);
    const random = seededRandom(program.seed);
    this.#counts.isComplete = false;
    let hasRuledOutChoice = false;
    for (const isBrief of [true, false]) {
      const schedules = new AllSchedules(this.#test, isBrief);
      let hasMore = true;
      while (hasMore && (isBrief || !hasRuledOutChoice)) {
        if (this.#isBudgetSpent()) return undefined;
        const trial = await attempt(program, schedules.chooser());
        this.#record(trial);
        if (trial.finding !== undefined) return trial;
        hasMore = schedules.advance();
        // The same choices have led to other events than before, so the code is not deterministic.
        if (schedules.hasDiverged) return { ...trial, finding: notRepeatable };
        hasRuledOutChoice ||= trial.recording.hasRuledOutChoice;
        const randomFailure = await this.#tryRandomScheduleIfDue(program, random);
        if (randomFailure !== undefined) return randomFailure;
      }
      if (schedules.skipped === undefined) break;
      const probe = await attempt(program, planChooser(schedules.skipped, newestEvent));
      this.#record(probe);
      if (probe.finding !== undefined) return probe;
      hasRuledOutChoice ||= probe.recording.hasRuledOutChoice;
    }
    this.#counts.isComplete = !hasRuledOutChoice;
    if (hasRuledOutChoice) this.#doubt ??= endlessSchedules;
    return this.#tryVariations(program, random);
  }

  /** Returns the random run if it fails. */
  async #tryRandomScheduleIfDue(
    scenario: Program,
    random: () => number,
  ): Promise<Trial | undefined> {
    if (this.#counts.runs % schedulesPerSample > 0) return undefined;
    const program = {
      ...scenario,
      hasTicks: random() < odds.ticks,
      ...(this.runner.hasServices && { seed: Math.floor(random() * 1e6) }),
    };
    const wholeTurns = { ...this.#test, microtasks: false, faultsMax: this.#test.faultsMax ?? 1 };
    const chooser = randomChooser(random, wholeTurns, this.#longestRunSteps);
    const trial = await this.runner.attempt(program, chooser);
    if (trial.finding !== undefined) return trial;
    this.#doubt ??= trial.recording.doubt;
    return undefined;
  }

  /**
   * Makes the runs that an enumeration of whole turns lacks, without counting them. Round 0 starts
   * all clients in one turn, and each later round has a random schedule with one variation.
   */
  async #tryVariations(program: Program, random: () => number): Promise<Trial | undefined> {
    const { attempt, hasServices } = this.runner;
    const test = { ...this.#test, faultsMax: this.#test.faultsMax ?? 1 };
    const rounds = hasServices ? variedServiceRuns : variedRuns;
    const firstRound = test.microtasks === false ? 1 : 0;
    for (let round = firstRound; round < rounds; round++) {
      const variation = round === 0 ? 'turns' : this.#variations.next();
      if (variation === undefined) break;
      const lengths = [this.#longestRunSteps, this.#variations.longest] as const;
      const chooser =
        round === 0 ? startInOneTurn(program) : variedChooser(variation, random, test, lengths);
      const variedTrial = await attempt({ ...program, variation }, chooser);
      const trial = await this.#variations.judged(variedTrial, attempt);
      if (trial.finding !== undefined) return trial;
      this.#doubt ??= trial.recording.doubt;
    }
    return undefined;
  }

  // The verdicts.

  async #confirm(failure: Trial): Promise<Result> {
    this.#announceIfSlow(failure);
    const hasTime = this.#inference.shrinkingLimit();
    const confirmation = {
      test: this.#test,
      mayShrink: () => this.#campaign.mayShrink?.() !== false && hasTime(),
      passingTrials: this.#passingTrials,
      attempt: this.runner.attempt,
      play: this.runner.play,
    };
    // A false invariant of observed variables is shrunk without the cost of inference.
    const trial = failure.recording.hasFalseInvariant ? withoutInference(failure) : failure;
    return { ...(await confirm(confirmation, trial)), ...this.#counts };
  }

  /** Confirming and shrinking slow runs takes long, so the user hears of the failure first. */
  #announceIfSlow({ recording, finding }: Trial): void {
    const { runs } = this.#counts;
    const isSlow = performance.now() - this.#startMillis > slowRunMillis * runs;
    if (isSlow && recording.hasOnlyFileHosts && this.#test.replay === undefined)
      console.error(
        printableLines(
          `Run ${runs} fails, and is being confirmed:\n${redacted(finding!.explain())}`,
        ),
      );
  }

  async #okOrVacuous([firstGap, ...furtherGaps]: readonly Gap[]): Promise<Result> {
    const counts = { ...this.#counts, accounts: this.#accounts.counts };
    if (firstGap !== undefined) return { ...reportVacuous([firstGap, ...furtherGaps]), ...counts };
    const remarks = [
      ...this.#inference.remarks(counts.accounts),
      ...(await this.#variations.remarks(this.runner.attempt)),
      ...this.#accounts.remarks(),
    ];
    return {
      verdict: 'ok',
      ...counts,
      ...(remarks.length > 0 && { remarks: remarks.map(redacted).map(printable) }),
    };
  }

  #tooManySchedules(): Doubt {
    const { defaultSeconds } = this.#budget;
    const stop = defaultSeconds ? `, and the search stopped after ${defaultSeconds} s` : '';
    const text = `The scenario has more than ${this.#counts.runs} schedules${stop}. Raise runs or millisMax, or remove a call.`;
    return unknown('limit', 'scenario-incomplete', text);
  }

  #undecided(reason: Doubt, trial?: Trial): Result {
    return { ...reportUnknown(reason, trial), ...this.#counts };
  }
}

/** Starts the first call of every client in the same turn, as `Promise.all` does. */
function startInOneTurn({ clients }: Program): Chooser {
  const firstCalls = clients.flatMap((calls) => calls.slice(0, 1));
  return planChooser(
    firstCalls.map(({ id }, index) => ({ label: `s${id}`, gap: index === 0 ? undefined : 0 })),
  );
}
