/**
 * `lockstep tlc --distributed`: runs TLC's distributed mode on a model that is too large for one
 * machine. That mode silently ignores assumptions, temporal properties and CHECK_DEADLOCK. So the
 * engine checks the assumptions, temporal properties are rejected, and CHECK_DEADLOCK becomes a
 * flag.
 */

import { basename, dirname } from 'node:path';
import {
  type CheckResult,
  checkResult,
  differencesFrom,
  type Expected,
  isAsExpected,
  reasonOfChecks,
} from '../../harness/conformance/api.ts';
import { check, loadSpec, type Specification } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import {
  bracket,
  command,
  count,
  duration,
  plain,
  print,
  printJson,
  printReason,
} from '../command/output.ts';
import { progressUnless } from '../command/progress.ts';
import { exitCodeOfCheck, reported, verdictOf } from '../command/verdict-codes.ts';
import { type EngineRun, engineHost, filesOfInput, loadFile } from '../engine/engine.ts';
import type { Target } from '../engine/target.ts';
import { readSpecText, shortPath } from '../repository.ts';
import {
  configCopy,
  type DistributedOptions,
  defaultPort,
  runDistributed,
  serverArguments,
  workerArguments,
} from './distributed.ts';
import { withCause } from './distributed-outcome.ts';
import { dryRunFolder, javaIn, preparation } from './dry-run.ts';
import { interruption } from './interruption.ts';
import type { Jar } from './jar.ts';
import { hasCompiler } from './java.ts';

export interface DistributedCommandOptions {
  readonly workers?: number;
  /** False: as with TLC's -deadlock. */
  readonly deadlock?: boolean;
  readonly host: string;
  readonly port?: number;
  readonly keepTranslation?: boolean;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

interface Tools {
  /** The options that a command needs to repeat the run. */
  readonly repeated: readonly string[];
  readonly java: string;
  readonly jar: Jar;
  readonly typed: { readonly javaWords: readonly string[] };
  readonly modules: { readonly libraries: readonly string[]; readonly jars: readonly string[] };
}

/** Returns the exit code of the first unexpected result. */
export async function distributed(
  targets: readonly Target[],
  tools: Tools,
  options: DistributedCommandOptions,
): Promise<number> {
  if (options.dryRun !== true && !hasCompiler(tools.java))
    throw new CommandError(
      exitCodes.unavailable,
      `--distributed needs a JDK, and ${tools.java} has no compiler, so TLC was not run`,
      'Without one, TLC would listen on all interfaces instead of --host. Name a JDK with --java or JAVA_HOME.',
    );
  const results: CheckResult[] = [];
  for (const target of targets) {
    const found = await runOne(target, tools, options);
    if (found === undefined) continue;
    const result = expectedOf(found, target.expected);
    results.push(result);
    if (options.json !== true) report(result);
  }
  const bad = results.find((result) => !isAsExpected(result));
  const exitCode = bad === undefined ? exitCodes.ok : exitCodeOfCheck(bad);
  const verdict = bad?.exitCode === exitCode ? shown(bad).verdict : verdictOf(exitCode);
  const reasonCode = reasonOfChecks(verdict, results);
  if (options.json === true)
    printJson({ verdict, reasonCode, exitCode, jar: tools.jar, results: results.map(shown) });
  else if (bad !== undefined) {
    printReason(reasonCode);
    print(reproduce(targets[results.indexOf(bad)] as Target, tools));
  }
  return exitCode;
}

/** Undefined with --dry-run. */
async function runOne(
  target: Target,
  { java, jar, modules, typed }: Tools,
  options: DistributedCommandOptions,
): Promise<CheckResult | undefined> {
  const { spec, config } = target;
  const text = readSpecText(config);
  const input = {
    specPath: spec,
    config: { text, file: shortPath(config) },
    folders: [dirname(config), dirname(spec), ...modules.libraries],
    keepsTranslation: options.keepTranslation,
  };
  const loaded = await loadFile(input);
  const refused = 'diagnostics' in loaded ? loaded : refusal(loaded);
  if (refused !== undefined) return checkResult(refused, basename(config), basename(spec, '.tla'));
  const { host, port = defaultPort, workers = 2 } = options;
  const checks = options.deadlock !== false && ('diagnostics' in loaded || loaded.checkDeadlock);
  const flags = checks ? [] : ['-deadlock'];
  const words = { flags, javaFlags: typed.javaWords };
  const run = {
    java,
    jar: jar.path,
    spec,
    config,
    host,
    port,
    workers,
    ...words,
    ...modules,
  };
  if (options.dryRun === true) {
    print(preparation([config, configCopy(dryRunFolder)]));
    print(javaIn(dirname(spec), java, serverArguments(run, dryRunFolder)));
    print(elsewhere(run));
    return undefined;
  }
  if (options.json !== true) print(`start a remote worker with:  ${elsewhere(run)}`);
  const line = progressUnless(options.json, `tlc ${shortPath(config)}`);
  const { signal, done } = interruption();
  const result = await runDistributed({ ...run, onProgress: line.update, signal }).finally(done);
  line.clear();
  if (result.verdict !== 'violation') return result;
  return withCause(result, loadSpec(filesOfInput(input, [])), checks);
}

/**
 * A result for a false assumption, a stale translation, or a property that TLC would skip.
 * Undefined if TLC can run.
 */
function refusal(specification: Specification): EngineRun | undefined {
  const { liveness, postconditions, possible } = specification;
  const [postcondition] = [...postconditions, ...possible];
  const still = {
    ...specification,
    init: undefined,
    next: undefined,
    invariants: [],
    liveness: [],
    stale: [],
  };
  const outcome = check(still, { host: engineHost });
  if (outcome.verdict !== 'ok') return { specification, outcome };
  const ignored = liveness[0] ?? postcondition;
  const stale = specification.stale.find(({ isOnlyFairness }) => !isOnlyFairness);
  const limit = stale
    ? `${stale.message}: translate again, or pass --keep-translation`
    : ignored &&
      `TLC's distributed mode does not check ${ignored.name}, a ${postcondition === ignored ? 'POSTCONDITION' : 'temporal property'}: leave it out of this configuration, and check it on a smaller model`;
  if (limit === undefined) return undefined;
  const { unknown } = exitCodes;
  return { specification, outcome: { ...outcome, verdict: 'unknown', exitCode: unknown, limit } };
}

/** The generated states and the depth depend on the timing of workers, so they are not compared. */
function expectedOf(result: CheckResult, expected: Expected | undefined): CheckResult {
  if (expected === undefined) return result;
  const { generated, depth } = result;
  const what =
    'violation' in expected ? { violation: expected.violation } : { ...expected, generated, depth };
  return { ...result, expected, differences: differencesFrom(what, result) };
}

function report(result: CheckResult): void {
  const finding = result.violated === undefined ? '' : ` ${plain(result.violated)}`;
  print(
    `${bracket(shown(result).verdict)} ${plain(result.config)}${finding}  ${count(result.distinct)} distinct  ${count(result.generated)} generated  ${duration(result.seconds)}`,
  );
  for (const difference of result.differences ?? []) print(`  ${plain(difference)}`);
  if (isAsExpected(result)) return;
  for (const text of [result.error, result.story])
    if (text !== undefined) print(plain(text).replaceAll(/^(?=.)/gm, '  '));
}

function elsewhere(run: Pick<DistributedOptions, 'port' | 'host'>): string {
  const words = workerArguments(
    { ...run, jar: 'tla2tools.jar' },
    { address: '<its address>', threads: '<cores>', isRemote: true },
  );
  return ['java', ...words].join(' ');
}

function reproduce({ spec, config }: Target, { repeated }: Tools): string {
  const words = [shortPath(spec), '--config', shortPath(config), '--distributed', ...repeated];
  return command('npx', 'lockstep', 'tlc', ...words);
}

/** A distributed run has the general error code for an unnamed violation too, and for a crash. */
function shown(result: CheckResult): ReturnType<typeof reported<CheckResult>> {
  return result.exitCode === exitCodes.tlcError ? result : reported(result);
}
