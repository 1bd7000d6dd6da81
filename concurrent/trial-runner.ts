/**
 * Makes the single runs of a search, and judges each of them. A run together with its finding is
 * called a trial. search-loop.ts decides which runs are made.
 */
import type { Accounts } from './accounts.ts';
import type { Control } from './control/control.ts';
import type { Finding } from './finding.ts';
import type { Test } from './options.ts';
import { checkLastingRefusal } from './oracles/lasting-refusal.ts';
import type { Oracles } from './oracles/oracles.ts';
import { checkSerial } from './oracles/refusals.ts';
import { Serial } from './oracles/serial.ts';
import { defaultChooser, type Program } from './run/events.ts';
import type { Recording } from './run/recording.ts';
import { confirmLasting } from './run/recovery.ts';
import { type RunSetting, runOnce } from './run/run.ts';
import { planChooser } from './search/choosers.ts';
import type { Inference } from './search/inference.ts';
import { withoutKnown } from './search/known-failures.ts';
import { toToken } from './search/token.ts';
import type { Attempt, Trial } from './search/trial.ts';
import { table } from './table.ts';

/** What all runs of one search have in common. */
export interface SearchSetting {
  readonly test: Test;
  readonly control: Control;
  readonly oracles: Oracles;
  /** Whether the virtual clock starts at the real date, instead of in 2030. */
  readonly startsToday: boolean;
}

export class TrialRunner {
  /** Whether some run has used a host or a database. */
  hasServices = false;
  hasDatabase = false;
  /** Whether some run without a variation was a violation, even if it did not repeat. */
  hasSeenViolation = false;
  readonly #search: SearchSetting;
  readonly #runSetting: RunSetting;
  readonly #inference: Inference;
  readonly #serial: Serial | undefined;
  #isFirstRun = true;

  constructor(search: SearchSetting, accounts: Accounts, inference: Inference) {
    const { test, control, oracles } = search;
    this.#search = search;
    this.#inference = inference;
    this.#runSetting = {
      test,
      control,
      mayWait: oracles.mayWait,
      needsWaiting: () => accounts.needsWaiting,
      describe: describeRun,
    };
    this.#serial = test.object === 'serial' ? this.#createSerialOracle() : undefined;
  }

  /** Makes one run, and checks it with the oracles that need only its recording. */
  readonly play: Attempt = async (undatedProgram, chooser, isDetailed) => {
    const { control, oracles } = this.#search;
    const program = this.#withStartDate(undatedProgram);
    const importsBefore = control.imports.count;
    const recording = await runOnce(this.#runSetting, program, chooser, isDetailed);
    const hasLoadedModules = control.imports.count > importsBefore;
    recording.isCold ||= hasLoadedModules || (this.#isFirstRun && recording.hasServices);
    this.#isFirstRun = false;
    this.hasServices ||= recording.hasServices;
    this.hasDatabase ||= recording.hasDatabase;
    const { atEnd, ...test } = this.#search.test;
    if (atEnd !== undefined)
      await confirmLasting(recording, () =>
        runOnce({ ...this.#runSetting, test }, program, planChooser(recording.steps)),
      );
    const finding = oracles.check(recording, program);
    this.#inference.add(recording);
    return { program, recording, finding };
  };

  /** Checks a run with the oracles that make further runs, and compare it with those. */
  readonly compare = async (trial: Trial): Promise<Finding | undefined> =>
    (this.#serial && (await checkSerial(this.#serial, trial.recording))) ??
    checkLastingRefusal(trial, (...run) => runOnce(this.#runSetting, ...run));

  /** Makes one run, checks it with all oracles, and skips the test's `knownFailures`. */
  readonly attempt: Attempt = async (...run) => {
    const trial = await this.play(...run);
    const { program, recording } = trial;
    const finding = trial.finding ?? (await this.compare(trial));
    this.hasSeenViolation ||= finding?.verdict === 'violation' && !program.variation;
    return withoutKnown({ program, recording, finding }, this.#search.test.knownFailures);
  };

  #createSerialOracle(): Serial {
    // The final calls are already in the history, and so in each serial order of that history.
    const { finalCalls: _, ...testWithoutFinalCalls } = this.#search.test;
    const setting: RunSetting = { ...this.#runSetting, test: testWithoutFinalCalls };
    return new Serial((program) => runOnce(setting, this.#withStartDate(program), defaultChooser));
  }

  #withStartDate(program: Program): Program {
    return this.#search.startsToday ? { ...program, startsToday: true } : program;
  }
}

function describeRun(program: Program, recording: Recording): string {
  return `${table(recording.rows)}\n\nreplay: '${toToken(program, recording)}'`;
}
