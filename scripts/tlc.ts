/**
 * `lockstep tlc`: runs the official TLC and then the engine on the same files, and compares the
 * results. Without Java or the jar it fails, because a comparison that did not run is not an
 * agreement.
 */

import { availableParallelism } from 'node:os';
import { dirname } from 'node:path';
import {
  type CheckResult,
  checkResult,
  isAsExpected,
  reasonOfChecks,
  withCountsAsRemarks,
  withExpectation,
} from '../harness/conformance/api.ts';
import { refuseOutputsOfTlc } from './check/check-flags.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import {
  colors,
  command,
  count,
  duration,
  plain,
  print,
  printJson,
  printReason,
  table,
} from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { searchLine } from './command/search-line.ts';
import { exitCodeOfCheck, reported, verdictOf } from './command/verdict-codes.ts';
import { type EngineInput, inputOfFiles, runFile } from './engine/engine.ts';
import { findTargets, type Target } from './engine/target.ts';
import { shortPath } from './repository.ts';
import { type Caveat, caveatsOn, javaObstacle } from './tlc/caveats.ts';
import { disagreements } from './tlc/compare.ts';
import { type DistributedCommandOptions, distributed } from './tlc/distributed-command.ts';
import { dryRunFolder, javaIn, preparation } from './tlc/dry-run.ts';
import {
  type ForwardedFlags,
  forwardedFlags,
  librariesOf,
  missingModule,
} from './tlc/forwarded-flags.ts';
import { interruption } from './tlc/interruption.ts';
import { downloadFile, findJar, type Jar } from './tlc/jar.ts';
import { findJava } from './tlc/java.ts';
import { describeKept } from './tlc/kept-states.ts';
import type { TlcResult } from './tlc/outcome.ts';
import { runTlc, type TlcOptions, tlcArguments } from './tlc/run.ts';
import { isForJava, type TypedFlag, wordsOf } from './tlc/tlc-flags.ts';

export interface TlcCommandOptions extends DistributedCommandOptions {
  readonly distributed?: boolean;
  readonly config?: string;
  readonly thorough?: boolean;
  readonly jar?: string;
  readonly java?: string;
  readonly library?: readonly string[];
  /** TLC's own flags. */
  readonly flags?: readonly TypedFlag[];
  readonly compare: boolean;
}

/** TLC's result for one configuration, and the engine's. */
interface Comparison {
  readonly target: Target;
  readonly tlc: TlcResult;
  readonly engine?: CheckResult;
  readonly differences: readonly string[];
  /** Why the results were not compared, what TLC lacks, and why its verdict was withdrawn. */
  readonly remarks: readonly string[];
}

/** What all runs have in common. */
interface Common {
  readonly java: string;
  readonly jar: Jar;
  readonly typed: ForwardedFlags;
  readonly modules: ReturnType<typeof librariesOf>;
}

/** Returns the exit code. */
export async function tlc(argument: string, options: TlcCommandOptions): Promise<number> {
  const { flags = [] } = options;
  const named = flags.find(({ name }) => name === '-config')?.value ?? options.config;
  const targets = await findTargets(argument, { ...options, config: named });
  for (const target of targets) refuseToolboxModel(target);
  if (options.dryRun !== true)
    for (const { spec } of targets) refuseOutputsOfTlc(flags, dirname(spec));
  const modules = librariesOf(options.library);
  const java = findJava(options);
  const jar = await findJar({ jar: options.jar, download: downloadFile });
  if (jar.warning !== undefined) process.stderr.write(`warning: ${plain(jar.warning)}\n`);
  const common = {
    java,
    jar,
    modules,
    typed: forwardedFlags(flags, jar),
    repeated: repeatedFlags(options),
  };
  if (options.distributed === true)
    return distributed(targets, common, { ...options, ...distributedFlags(flags) });
  if (options.dryRun === true) return dryRun(targets, common);
  const comparisons: Comparison[] = [];
  for (const target of targets) {
    const comparison = await compareOne(target, common, options);
    comparisons.push(comparison);
    if (options.json !== true) printComparison(comparison, targets.length === 1);
  }
  const exitCode = exitCodeOfAll(comparisons);
  const verdict = verdictOf(exitCode);
  const reasonCode = reasonOfChecks(
    verdict,
    comparisons.map((one) => one.tlc),
  );
  if (options.json === true) {
    printJson({ verdict, reasonCode, exitCode, jar, results: comparisons.map(toJson) });
    return exitCode;
  }
  printSummary(comparisons);
  printReason(reasonCode);
  if (exitCode !== exitCodes.ok) print(reproduce(comparisons, argument, common.repeated));
  return exitCode;
}

/** TLC would read the XML of a .launch file as a .cfg. Throws CommandError. */
function refuseToolboxModel({ spec, config }: Target): void {
  if (!config.endsWith('.launch')) return;
  const check = command('npx', 'lockstep', 'check', shortPath(spec), '--config', shortPath(config));
  throw new CommandError(
    exitCodes.usage,
    `${shortPath(config)} is a Toolbox model, which TLC cannot read`,
    `Give TLC the MC.tla that the Toolbox generates in the model's folder, or run: ${check}`,
  );
}

/** Of TLC's flags, those that its distributed mode has too. Throws CommandError for others. */
function distributedFlags(flags: readonly TypedFlag[]): Partial<DistributedCommandOptions> {
  const other = flags.find(
    (flag) => !isForJava(flag) && !['-config', '-deadlock', '-workers'].includes(flag.name),
  );
  if (other !== undefined) {
    throw new CommandError(
      exitCodes.usage,
      `${other.name} would have no effect with --distributed`,
    );
  }
  const workers = flags.find(({ name }) => name === '-workers')?.value;
  return {
    ...(flags.some(({ name }) => name === '-deadlock') ? { deadlock: false } : {}),
    ...(workers === undefined
      ? {}
      : { workers: /^auto$/i.test(workers) ? availableParallelism() : Number(workers) }),
  };
}

async function compareOne(
  target: Target,
  common: Common,
  options: TlcCommandOptions,
): Promise<Comparison> {
  const { modules, typed } = common;
  const { spec, config, expected } = target;
  const label = shortPath(config);
  const line = progressUnless(options.json, `tlc ${label}`);
  const { signal, done } = interruption();
  const kept: string[] = [];
  const onKept = (folder: string): void => {
    const flags = options.flags?.filter(({ name }) => name !== '-recover') ?? [];
    const words = [shortPath(spec), '--config', label, ...repeatedFlags({ ...options, flags })];
    kept.push(describeKept(folder, words));
  };
  const run = { ...runOf(target, common), onProgress: line.update, onKept, signal };
  const found = await runTlc(run)
    .catch((error) => {
      throw error === signal.reason
        ? new CommandError(error.exitCode, error.message, kept[0])
        : error;
    })
    .finally(() => {
      done();
      line.clear();
    });
  const input = {
    ...inputOfFiles(spec, config, typed.isDeadlockChecked),
    keepsTranslation: options.keepTranslation,
  };
  const { caveats: ofEngine, ...compared } = await compareWithEngine(found, input, common, options);
  const caveats = [...(await caveatsOn(found, input, modules.libraries)), ...ofEngine];
  const verdict =
    found.verdict === 'ok' ? caveats.find((each) => each.verdict)?.verdict : undefined;
  const result =
    verdict === undefined ? found : { ...found, verdict, exitCode: exitCodes[verdict] };
  const remarks = [...new Set(caveats.map(({ remark }) => remark)), ...kept];
  // A checkpoint of TLC does not have the number of generated states.
  const isResumed = typed.words.includes('-recover') && expected && 'generated' in expected;
  const wanted = isResumed ? { ...expected, generated: result.generated } : expected;
  const strict = withExpectation(result, wanted);
  const tlc = { ...result, ...(target.bundled ? withCountsAsRemarks(strict) : strict) };
  return { target, tlc, ...compared, remarks };
}

async function compareWithEngine(
  result: TlcResult,
  input: EngineInput,
  { modules, typed }: Common,
  options: TlcCommandOptions,
): Promise<Pick<Comparison, 'engine' | 'differences'> & { readonly caveats: readonly Caveat[] }> {
  const missing = missingModule(result.verdict === 'unknown' ? result.error : undefined);
  const other =
    result.exitCode === exitCodes.system
      ? 'TLC did not finish'
      : (typed.incomparable ?? (await javaObstacle(input, modules.libraries)));
  if (!options.compare || missing !== undefined || other !== undefined) {
    const remarks = [
      ...(missing === undefined ? [] : [missing]),
      ...(other === undefined || !options.compare
        ? []
        : [`not compared with the engine: ${other}`]),
      ...(other === '-recover' && result.verdict === 'ok'
        ? ['TLC does not check the recovered states again, so the files must not have changed']
        : []),
      ...(other === '-simulate' && result.exitCode === exitCodes.unknown
        ? ['a simulation that finds no violation is not a proof']
        : []),
    ];
    return { differences: [], caveats: remarks.map((remark) => ({ remark })) };
  }
  const line = progressUnless(options.json, `engine ${input.config.file}`);
  // The engine must read the same text as TLC.
  const run = await runFile(
    { ...input, keepsTranslation: true },
    { onProgress: line.update, libraries: modules.libraries },
  );
  line.clear();
  const engine = checkResult(run, result.config, result.module);
  const { overBudget, remarks = [] } = 'outcome' in run ? run.outcome : {};
  if (engine.exitCode === exitCodes.unknown) {
    const remark = `not compared with the engine: ${engine.error}`;
    return { differences: [], caveats: [{ remark, verdict: overBudget ? undefined : 'unknown' }] };
  }
  // TLC has no verdict `vacuous`.
  const isVacuous = engine.verdict === 'vacuous';
  const asTlc: CheckResult = isVacuous
    ? { ...engine, verdict: 'ok', exitCode: exitCodes.ok }
    : engine;
  const caveats = isVacuous
    ? remarks.map((remark): Caveat => ({ remark, verdict: 'vacuous' }))
    : [];
  return { engine, differences: disagreements(result, asTlc, typed.workers), caveats };
}

function runOf({ spec, config }: Target, { java, jar, typed, modules }: Common): TlcOptions {
  return {
    java,
    jar: jar.path,
    spec,
    config,
    flags: typed.words,
    javaFlags: typed.javaWords,
    ...modules,
  };
}

function printComparison(comparison: Comparison, alone: boolean): void {
  const { tlc: result, engine, differences, remarks } = comparison;
  print(searchLine(result.config, result.violated, reported(result)));
  for (const warning of result.warnings) print(indent(plain(`TLC warns: ${warning}`)));
  if (result.error !== undefined && !isAsExpected(result)) print(indent(plain(result.error)));
  if (alone && result.story !== undefined && !isAsExpected(result))
    print(indent(plain(result.story)));
  for (const difference of result.differences ?? []) print(`  ${colors.red(plain(difference))}`);
  for (const difference of differences) print(`  ${colors.red(plain(difference))}`);
  for (const remark of [...(result.changedCounts ?? []), ...remarks]) print(`  ${plain(remark)}`);
  if (engine !== undefined && differences.length === 0) {
    print(colors.dim(`  the engine agrees, in ${duration(engine.seconds)}`));
  }
}

function printSummary(comparisons: readonly Comparison[]): void {
  if (comparisons.length < 2) return;
  print();
  print(
    table(
      [
        { title: 'configuration' },
        { title: 'verdict' },
        { title: 'distinct', align: 'right' },
        { title: 'generated', align: 'right' },
        { title: 'depth', align: 'right' },
        { title: 'TLC', align: 'right' },
        { title: 'engine', align: 'right' },
        { title: '' },
      ],
      comparisons.map(({ tlc: result, engine, differences }) => [
        plain(result.config),
        reported(result).verdict,
        count(result.distinct),
        count(result.generated),
        count(result.depth),
        duration(result.seconds),
        engine === undefined ? '' : duration(engine.seconds),
        engine === undefined ? '' : differences.length === 0 ? 'agree' : colors.red('differ'),
      ]),
    ),
  );
}

// A disagreement takes precedence, since it casts doubt on every verdict. Otherwise the first
// unexpected result decides.
function exitCodeOfAll(comparisons: readonly Comparison[]): number {
  if (comparisons.some(({ differences }) => differences.length > 0)) return exitCodes.disagreement;
  const bad = comparisons.find(({ tlc: result }) => !isAsExpected(result));
  return bad === undefined ? exitCodes.ok : exitCodeOfCheck(bad.tlc);
}

function toJson({ tlc: result, engine, differences, remarks }: Comparison): object {
  return {
    tlc: reported(result),
    ...(engine === undefined ? {} : { engine: reported(engine) }),
    differences,
    ...(remarks.length === 0 ? {} : { remarks }),
  };
}

function repeatedFlags(options: TlcCommandOptions): readonly string[] {
  const { compare, jar, java, keepTranslation, library = [], flags = [] } = options;
  return [
    ...(compare ? [] : ['--no-compare']),
    ...(jar === undefined ? [] : ['--jar', jar]),
    ...(java === undefined ? [] : ['--java', java]),
    ...(keepTranslation === true ? ['--keep-translation'] : []),
    ...library.flatMap((each) => ['--library', each]),
    ...flags.filter(({ name }) => name !== '-config').flatMap(wordsOf),
  ];
}

function reproduce(
  comparisons: readonly Comparison[],
  argument: string,
  only: readonly string[],
): string {
  const bad = comparisons.find(
    ({ tlc: result, differences }) => differences.length > 0 || !isAsExpected(result),
  );
  if (bad === undefined) return command('npx', 'lockstep', 'tlc', argument, ...only);
  const { spec, config } = bad.target;
  return command('npx', 'lockstep', 'tlc', shortPath(spec), '--config', shortPath(config), ...only);
}

function dryRun(targets: readonly Target[], common: Common): number {
  print(preparation());
  for (const target of targets) {
    const words = tlcArguments(runOf(target, common), dryRunFolder).filter(
      (word) => word !== '-tool',
    );
    print(javaIn(dirname(target.spec), common.java, words));
  }
  return exitCodes.ok;
}

function indent(text: string): string {
  return text.replaceAll(/^(?=.)/gm, '  ');
}
