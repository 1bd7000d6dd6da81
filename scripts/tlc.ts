/**
 * `lockstep tlc`: runs the official TLC and then the engine on the same files, and compares the
 * results. Without Java or the jar it fails, because a comparison that did not run is not an
 * agreement.
 */

import { availableParallelism } from 'node:os';
import { dirname } from 'node:path';
import {
  isAsExpected,
  reasonOfChecks,
  withCountsAsRemarks,
  withExpectation,
} from '../harness/conformance/api.ts';
import { refuseOutputsOfTlc } from './check/check-flags.ts';
import { remarksOnExpected } from './check/expect-remark.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { command, plain, print, printJson, printReason } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOfCheck, reported, verdictOf } from './command/verdict-codes.ts';
import { inputOfFiles } from './engine/engine.ts';
import { defaultTargets, findTargets, splitByEffort, type Target } from './engine/target.ts';
import { shortPath } from './repository.ts';
import { caveatsOn } from './tlc/caveats.ts';
import { isLasso, withViolated } from './tlc/compare.ts';
import { type Comparison, printComparison, printSummary } from './tlc/comparison-report.ts';
import { type DistributedCommandOptions, distributed } from './tlc/distributed-command.ts';
import { dryRunFolder, javaIn, preparation } from './tlc/dry-run.ts';
import { compareWithEngine } from './tlc/engine-comparison.ts';
import { type ForwardedFlags, forwardedFlags, librariesOf } from './tlc/forwarded-flags.ts';
import { interruption } from './tlc/interruption.ts';
import { downloadFile, findJar, type Jar } from './tlc/jar.ts';
import { findJava } from './tlc/java.ts';
import { describeKept } from './tlc/kept-states.ts';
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

/** What all runs have in common. */
interface Common {
  readonly java: string;
  readonly jar: Jar;
  readonly typed: ForwardedFlags;
  readonly modules: ReturnType<typeof librariesOf>;
}

/** Without an argument, runs the default configuration of every model. Returns the exit code. */
export async function tlc(
  argument: string | undefined,
  options: TlcCommandOptions,
): Promise<number> {
  const { flags = [] } = options;
  const named = flags.find(({ name }) => name === '-config')?.value ?? options.config;
  if (argument === undefined && named !== undefined)
    throw new CommandError(exitCodes.usage, `name the .tla file, folder or protocol of ${named}`);
  const wanted = { ...options, config: named };
  const all = await (argument === undefined
    ? defaultTargets(wanted)
    : findTargets(argument, wanted));
  const { targets, skipped } = splitByEffort(all, wanted);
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
  for (const [i, target] of targets.entries()) {
    const position = targets.length > 1 ? `${i + 1}/${targets.length} ` : '';
    const comparison = await compareOne(target, { ...common, position }, options);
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
    printJson({
      verdict,
      reasonCode,
      exitCode,
      jar,
      results: comparisons.map(toJson),
      ...(skipped.length > 0 && { skipped: skipped.map(({ name }) => name) }),
    });
    return exitCode;
  }
  printSummary(comparisons, skipped);
  printReason(reasonCode);
  if (exitCode !== exitCodes.ok) print(reproduce(comparisons, common.repeated));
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

/** Up to this size, most of TLC's time is the start of Java. */
const smallStates = 20_000;

async function compareOne(
  target: Target,
  common: Common & { readonly position: string },
  options: TlcCommandOptions,
): Promise<Comparison> {
  const { modules, typed } = common;
  const { spec, config, expected } = target;
  const label = shortPath(config);
  const line = progressUnless(options.json, `tlc ${common.position}${label}`);
  line.update({ done: 0, unit: 'states' });
  const { signal, done } = interruption();
  const kept: string[] = [];
  const onKept = (folder: string): void => {
    const flags = options.flags?.filter(({ name }) => name !== '-recover') ?? [];
    const words = [shortPath(spec), '--config', label, ...repeatedFlags({ ...options, flags })];
    kept.push(describeKept(folder, words));
  };
  const small =
    expected !== undefined && 'distinct' in expected && expected.distinct <= smallStates;
  const run = { ...runOf(target, common), small, onProgress: line.update, onKept, signal };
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
  const result = {
    ...withViolated(found, compared.engine, input.config.text),
    ...(verdict !== undefined && { verdict, exitCode: exitCodes[verdict] }),
    config: target.name ?? found.config,
  };
  const isSingle = target.name === undefined && expected === undefined && !typed.incomparable;
  const unmet = isSingle ? remarksOnExpected(input.config.text, result) : [];
  const remarks = [...new Set(caveats.map(({ remark }) => remark)), ...unmet, ...kept];
  // A checkpoint of TLC does not have the number of generated states.
  const isResumed = typed.words.includes('-recover') && expected && 'generated' in expected;
  const counted = isResumed ? { ...expected, generated: result.generated } : expected;
  const wanted =
    isLasso(found) && counted && 'violation' in counted
      ? { violation: counted.violation }
      : counted;
  const strict = withExpectation(result, wanted);
  const tlc = { ...result, ...(target.bundled ? withCountsAsRemarks(strict) : strict) };
  return { target, tlc, ...compared, remarks };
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

function reproduce(comparisons: readonly Comparison[], only: readonly string[]): string {
  const bad =
    comparisons.find(({ differences }) => differences.length > 0) ??
    comparisons.find(({ tlc: result }) => !isAsExpected(result));
  const { spec, config } = (bad as Comparison).target;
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
