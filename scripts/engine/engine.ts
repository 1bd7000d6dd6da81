/**
 * The interface between the command line and the engine: files in, a plain result out. Errors in
 * the input are returned as results, with TLC's exit code and a location. Nothing here prints.
 */
import { dirname, join } from 'node:path';
import type { OnProgress } from '../../harness/conformance/api.ts';
import { fileResolver, grammarFiles, locateConfig } from '../../harness/files.ts';
import {
  type CheckOptions,
  type CheckOutcome,
  check,
  checkInductive,
  type Diagnostic,
  DiagnosticError,
  describeDiagnostics,
  exitCodeOfDiagnostics,
  type FileResolver,
  type Host,
  type Induction,
  type LoadedSpec,
  limitAllowance,
  loadGrammar,
  loadSpec,
  loadSpecification,
  type SearchProgress,
  type Spec,
  type Specification,
  type SpecificationFiles,
} from '../../harness/tla/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { count, leaveBrokenStream } from '../command/output.ts';
import { library, rootModule, shortPath } from '../repository.ts';
import { withModule, withoutDeadlock } from './adjusted-config.ts';
import { readConfig } from './config-section.ts';
import { before, interrupted, tooLate, untilInterrupted } from './deadline.ts';
import { type CheckpointFlags, type Ending, searchLong } from './long-search.ts';
import { memory } from './memory.ts';
import { withThreads } from './search-threads.ts';
import { specFiles } from './spec-files.ts';

export interface EngineOptions extends Omit<CheckOptions, 'onProgress' | 'threads'> {
  /** The number of threads that search. Default: 1. */
  readonly workers?: number | undefined;
  /** Replaces the search of the reachable states. It needs one worker. */
  readonly induction?: Induction;
  readonly onProgress?: OnProgress;
  /** Folders with modules, besides the specification's own. */
  readonly libraries?: readonly string[];
  /** Ctrl-C stops the search rather than the process, so the counts so far can be reported. */
  readonly interruptible?: boolean;
}

/**
 * One specification with one configuration; the configuration as text, as it may come from the
 * command line.
 */
export interface EngineInput {
  readonly specPath: string;
  readonly config: { readonly text: string; readonly file: string };
  /**
   * Where modules are looked for besides the specification's folder: the one of the configuration.
   */
  readonly folders?: readonly string[];
  /** A module that extends the specification and is checked in its place; it has no file. */
  readonly module?: { readonly name: string; readonly text: string };
  readonly keepsTranslation?: boolean | undefined;
}

/** The result of a run: an outcome, or the diagnostics of invalid input. */
export type EngineRun =
  | {
      readonly specification: Specification;
      readonly outcome: CheckOutcome;
      /**
       * The run was terminated during an evaluation, so the specification must not be used again.
       */
      readonly isStopped?: true;
      /** The folder of a checkpoint from which the search can continue. */
      readonly checkpoint?: string | undefined;
    }
  | {
      readonly diagnostics: readonly Diagnostic[];
      readonly error: string;
      readonly exitCode: number;
    };

/** `deadlock`: false acts like TLC's -deadlock, whatever the configuration says. */
export function inputOfFiles(specPath: string, configPath: string, deadlock = true): EngineInput {
  const read = readConfig(configPath);
  const config = { text: deadlock ? read : withoutDeadlock(read), file: shortPath(configPath) };
  return { specPath, config, folders: [dirname(configPath)] };
}

/**
 * Model-checks one specification with one configuration. Errors in the texts are results, not
 * exceptions.
 */
export async function runFile(input: EngineInput, options: EngineOptions = {}): Promise<EngineRun> {
  await loadGrammar(grammarFiles);
  return runTexts(filesOfInput(input, options.libraries ?? []), options);
}

/** The loaded specification, or its diagnostics. */
export async function loadFile(
  input: EngineInput,
): Promise<Specification | Extract<EngineRun, { error: string }>> {
  await loadGrammar(grammarFiles);
  const files = filesOfInput(input, []);
  try {
    return loadSpecification(files);
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return unreadable(error, files.resolver);
  }
}

/** Like `runFile`, with any file resolver. The grammar must be loaded. */
export function runTexts(files: SpecificationFiles, options: EngineOptions): EngineRun {
  try {
    const { specification, all, seconds, runOf } = prepared(files, options);
    const { induction } = options;
    const guarded = options.interruptible === true ? untilInterrupted : before;
    return runOf(
      guarded(seconds, () =>
        induction ? checkInductive(specification, induction, all) : check(specification, all),
      ),
    );
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return unreadable(error, files.resolver);
  }
}

/**
 * Like `runFile`, for a breadth-first search with checkpoints and states on disk. SIGINT and
 * SIGTERM stop it. Throws CommandError.
 */
export async function runLong(
  input: EngineInput,
  options: EngineOptions,
  flags: CheckpointFlags,
): Promise<EngineRun> {
  await loadGrammar(grammarFiles);
  const files = filesOfInput(input, options.libraries ?? []);
  try {
    const { specification, all, seconds, runOf } = prepared(files, options);
    const defaultFolder = join(dirname(input.specPath), 'states');
    const settings = { ...flags, defaultFolder, config: input.config.text, seconds };
    const { ending, remarks, checkpoint } = await searchLong(specification, all, settings);
    const run = runOf(ending);
    const { outcome } = run;
    const more = remarks.length > 0 && { remarks: [...(outcome.remarks ?? []), ...remarks] };
    return { ...run, outcome: { ...outcome, ...more }, checkpoint };
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return unreadable(error, files.resolver);
  }
}

/** Loads the specification. `seconds`: when V8 terminates the check. Throws DiagnosticError. */
function prepared(files: SpecificationFiles, options: EngineOptions) {
  const reached = { distinct: 0, generated: 0, depth: 0 };
  const start = performance.now();
  const host = { ...engineHost, ...options.host };
  const { workers = 1, secondsMax } = options;
  const parallel = workers > 1 ? withThreads(files, { workers }) : undefined;
  const threads = parallel && { threads: parallel.threads };
  const specification = loadSpecification(parallel?.files ?? files);
  const onProgress = ({ distinct, generated, depth, queue }: SearchProgress): void => {
    Object.assign(reached, { distinct, generated, depth });
    const detail = `${count(distinct)} distinct, depth ${depth}, ${count(queue)} queued`;
    options.onProgress?.({ done: generated, unit: 'states', detail });
  };
  const runOf = (ending: Ending): Extract<EngineRun, { outcome: CheckOutcome }> => {
    if (ending !== tooLate && ending !== interrupted) return { specification, outcome: ending };
    leaveBrokenStream();
    const seconds = (performance.now() - start) / 1000;
    const how =
      ending === interrupted
        ? {
            exitCode: exitCodes.interrupted,
            limit: 'interrupted: the counts show how far the search got',
          }
        : {
            limit: `the limit of ${secondsMax} seconds was reached, in the middle of one evaluation`,
            overBudget: true as const,
          };
    const outcome = { ...unfinished(specification), ...reached, seconds, ...how };
    return { specification, outcome, isStopped: true };
  };
  const all: CheckOptions = {
    memory,
    strict: options.induction === undefined,
    ...options,
    ...threads,
    host,
    onProgress,
  };
  const allowance = specification.liveness.length > 0 ? limitAllowance : 1;
  const seconds = secondsMax === undefined ? undefined : secondsMax * allowance + graceSeconds;
  return { specification, all, seconds, runOf };
}

/**
 * The search polls the clock between states. It gets this much extra time to stop before V8
 * terminates it.
 */
const graceSeconds = 1;

function unfinished(specification: Specification) {
  const { properties } = specification;
  return {
    verdict: 'unknown',
    distinct: 0,
    generated: 0,
    depth: 0,
    exitCode: 2,
    properties,
    trace: [],
    taken: new Map(),
  } as const;
}

/** What a specification may access: the environment, and files within the default permissions. */
export const engineHost: Partial<Host> = { environment, ...specFiles };

function environment(): Readonly<Record<string, string>> {
  const set = Object.entries(process.env).filter(
    (pair): pair is [string, string] => pair[1] !== undefined,
  );
  return Object.fromEntries(set);
}

/** What `loadSpecification` needs for an input. */
export function filesOfInput(
  { specPath, config, folders = [], module, keepsTranslation }: EngineInput,
  libraries: readonly string[],
) {
  const here = fileResolver([...folders, ...libraries, library]);
  if (module === undefined)
    return { resolver: here, specPath: shortPath(specPath), config, keepsTranslation };
  const path = shortPath(join(dirname(specPath), `${module.name}.tla`));
  return {
    resolver: withModule(here, path, module.text),
    specPath: path,
    config,
    keepsTranslation,
  };
}

/** Loads a specification for the conformance harness. Throws DiagnosticError. */
export async function loadSpecFile(specPath: string, configPath: string): Promise<Spec> {
  await loadGrammar(grammarFiles);
  return loadSpec(filesOfConfig(specPath, configPath));
}

/** A model's further mappings load the other configurations of the same folder. */
function filesOfConfig(specPath: string, configPath: string): SpecificationFiles {
  const config = { text: readConfig(configPath), file: shortPath(configPath) };
  const ofConfig = (other: string): SpecificationFiles => {
    const path = locateConfig(join(dirname(configPath), other));
    return filesOfConfig(rootModule(path), path);
  };
  return { ...filesOfInput({ specPath, config, folders: [dirname(configPath)] }, []), ofConfig };
}

/**
 * Like `loadSpecFile`, with the configuration as text and the folder that it belongs to. Throws
 * DiagnosticError.
 */
export async function loadSpecText(
  specPath: string,
  config: { readonly text: string; readonly file: string },
  folder: string,
): Promise<LoadedSpec> {
  await loadGrammar(grammarFiles);
  return loadSpec(filesOfInput({ specPath, config, folders: [folder] }, []));
}

function unreadable(
  { diagnostics }: DiagnosticError,
  files: FileResolver,
): Extract<EngineRun, { error: string }> {
  const error = describeDiagnostics(diagnostics, (path) => files.read(path));
  return { diagnostics, exitCode: exitCodeOfDiagnostics(diagnostics), error };
}
