/**
 * Reports a check in TLC's `-tool` format while it runs. An editor shows a run as successful if it
 * contains the success message, so that message is written only for exit code 0. Every other
 * result gets an error message, or after Ctrl-C no final message.
 */

import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import {
  type CheckObserver,
  type Diagnostic,
  type OutcomeJson,
  type SearchProgress,
  type SearchResult,
  type Specification,
  tlcLocation,
} from '../../harness/tla/api.ts';
import { commandErrorOf } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { EngineRun } from '../engine/engine.ts';
import { version } from '../repository.ts';
import type { CheckOptions } from './check-options.ts';
import type { TlcCoverage } from './tlc-coverage.ts';
import { printMessage, printText, timestamp } from './tool-format.ts';
import {
  type Counts,
  printInitialStates,
  printProgress,
  printSimulated,
  printTotals,
} from './tool-search.ts';
import { printViolations } from './tool-violation.ts';

/** Each progress message adds a row to the editor's table, so the interval doubles up to this. */
const intervalMaxSeconds = 60;

export class ToolReport implements CheckObserver {
  /** Where Print and PrintT write to. */
  readonly print = printText;
  private readonly file: string;
  private readonly options: CheckOptions;
  private readonly isExhaustive: boolean;
  private readonly startMilliseconds = performance.now();
  private spec: Specification | undefined;
  private hasParsed = false;
  private hasInitialStates = false;
  private dueSeconds = 1;
  private counts: Counts | undefined;

  /** Writes the first messages. `file`: the root module. */
  constructor(file: string, options: CheckOptions) {
    this.file = file;
    this.options = options;
    this.isExhaustive = options.simulate !== true;
    const search = `${options.dfs === true ? 'depth' : 'breadth'}-first search Model-Checking`;
    const mode = options.simulate === true ? 'Random Simulation' : search;
    printMessage('version', `Lockstep ${version()}`);
    printMessage(
      options.simulate === true ? 'simulationMode' : 'mode',
      `Running ${mode} with Lockstep ${version()}.`,
    );
    printMessage('sanyStart', 'Starting SANY...');
  }

  onStart(spec: Specification): void {
    this.spec = spec;
    // The library modules that are built in as text have no file.
    this.endParsing([...spec.texts.keys()].filter((file) => existsSync(file)));
    if (spec.init !== undefined) printMessage('computingInitial', 'Computing initial states...');
  }

  onProgress(progress: SearchProgress): void {
    this.counts = progress;
    if (this.isExhaustive) this.endInitialStates(progress.distinct);
    if (progress.seconds < this.dueSeconds) return;
    this.dueSeconds = progress.seconds + Math.min(progress.seconds, intervalMaxSeconds);
    if (this.options.simulate === true) printSimulated(progress.generated, progress.diameter ?? 0);
    else printProgress(progress);
  }

  onSearched(found: SearchResult): void {
    const spec = this.spec as Specification;
    const { distinct, generated, depth, initialStates, violation, limit } = found;
    const isComplete = violation === undefined && limit === undefined;
    if (this.isExhaustive && initialStates === 0 && violation !== undefined) return;
    this.counts = { distinct, generated, depth, queue: found.tlcQueue ?? found.queue };
    if (initialStates === 0 && !isComplete) return;
    this.endInitialStates(initialStates);
    if (!isComplete || spec.liveness.length === 0) return;
    printProgress(this.counts);
    const space = `the complete state space with ${distinct} total distinct states`;
    printMessage(
      'checkingTemporal',
      `Checking temporal properties for ${space} at (${timestamp()})`,
    );
  }

  /** Writes the result and the last messages. Returns the exit code. */
  finish(run: EngineRun, result: OutcomeJson, coverage?: TlcCoverage): number {
    const { exitCode, remarks = [] } = result;
    if ('diagnostics' in run) this.printDiagnostics(run);
    for (const remark of remarks) printMessage('general', remark, 'warning');
    if (!('diagnostics' in run)) {
      const { specification: spec, outcome } = run;
      if (outcome.violation === undefined) printVerdict(result);
      else printViolations({ spec, outcome });
      coverage?.print(true);
      if (this.counts !== undefined && this.options.simulate === true)
        printSimulated(this.counts.generated, outcome.simulation?.traces ?? 0);
      else if (this.counts !== undefined) printTotals(this.counts, outcome.verdict !== 'unknown');
    }
    // Without the final message, an editor shows the run as stopped.
    if (exitCode !== exitCodes.interrupted) this.printFinished();
    return exitCode;
  }

  /** Reports an exception, such as a missing file. An editor does not show standard error. */
  fail(error: unknown): void {
    const known = commandErrorOf(error);
    const lines = known === undefined ? [`internal error: ${error}`] : [known.message, known.hint];
    this.endParsing([]);
    printMessage('general', lines.join('\n').trimEnd(), 'error');
    this.printFinished();
  }

  private printDiagnostics(run: Extract<EngineRun, { error: string }>): void {
    const { diagnostics, error, exitCode } = run;
    const inModules = diagnostics.filter(
      ({ code, span }) => code.startsWith('TLA') && existsSync(span.file),
    );
    const isForParser = exitCode === exitCodes.parse && !this.hasParsed;
    this.endParsing(
      inModules.map(({ span }) => span.file),
      isForParser ? inModules : [],
    );
    if (isForParser && inModules.length === diagnostics.length)
      printMessage('parsingFailed', 'Parsing or semantic analysis failed.', 'error');
    else printMessage('general', error, 'error');
  }

  /** Lists the files, by which an editor resolves module names, and the errors in them. */
  private endParsing(files: readonly string[], errors: readonly Diagnostic[] = []): void {
    if (this.hasParsed) return;
    this.hasParsed = true;
    const paths = new Set([this.file, ...files].map((file) => resolve(file)));
    for (const path of paths) printText(`Parsing file ${path}`);
    for (const path of paths) {
      printText(`Semantic processing of module ${basename(path, '.tla')}`);
      const own = errors.filter(({ span }) => resolve(span.file) === path);
      if (own.length > 0) printText(`Semantic errors:\n\n*** Errors: ${own.length}\n`);
      for (const { span, message, hint } of own)
        printText(`${tlcLocation(span)}\n\n${message}\n${hint === undefined ? '' : `${hint}\n`}`);
    }
    printMessage('sanyEnd', 'SANY finished.');
    printMessage('starting', `Starting... (${timestamp()})`);
  }

  private endInitialStates(distinct: number): void {
    if (!this.hasInitialStates) printInitialStates(distinct);
    this.hasInitialStates = true;
  }

  private printFinished(): void {
    const milliseconds = Math.round(performance.now() - this.startMilliseconds);
    printMessage('finished', `Finished in ${milliseconds}ms at (${timestamp()})`);
  }
}

/** The message for a run without a violation. */
function printVerdict({ verdict, exitCode, limit, coverage }: OutcomeJson): void {
  if (exitCode === exitCodes.ok) {
    printMessage('success', 'Model checking completed. No error has been found.');
  } else if (verdict === 'unknown') {
    const severity = exitCode === exitCodes.interrupted ? 'warning' : 'error';
    printMessage('general', `The check is incomplete, and has no verdict: ${limit}`, severity);
  } else if (verdict === 'vacuous') {
    const lines = [
      'The check is vacuous: there was nothing to check, or the checks held trivially.',
      ...(coverage?.neverTaken ?? []).map((name) => `never taken: ${name}`),
      ...(coverage?.neverTested ?? []).map(({ invariant }) => `never tested: ${invariant}`),
    ];
    printMessage('general', lines.join('\n'), 'error');
  } else {
    printMessage(
      'general',
      'No error has been found, but an output file was not written.',
      'error',
    );
  }
}
