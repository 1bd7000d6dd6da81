/**
 * `lockstep check <folder>`: checks the configurations of a suite in a pool of processes, prints
 * one table, and writes out/check/junit.xml.
 */

import { mkdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import {
  caseOfConfig,
  checkResult,
  isAsExpected,
  junitOf,
  reasonOfChecks,
  unexpectedResults,
  withExpectation,
} from '../../harness/conformance/api.ts';
import { commandErrorOf } from '../command/command-error.ts';
import { fileStarting } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { colors, duration, plain, print, printJson, printReason } from '../command/output.ts';
import { writeOwned } from '../command/owned-path.ts';
import { progressUnless } from '../command/progress.ts';
import { searchLine } from '../command/search-line.ts';
import { reported, verdictOf } from '../command/verdict-codes.ts';
import { defaultBytesMax } from '../engine/long-search.ts';
import { splitByEffort, type Target } from '../engine/target.ts';
import { outFolder } from '../repository.ts';
import { untilInterrupted } from '../verify/interruption.ts';
import { partPool } from '../verify/part-pool.ts';
import { reproduce, workerCount } from './check-input.ts';
import type { CheckOptions } from './check-options.ts';
import { type CheckedTarget, exitCodeOfAll } from './check-target.ts';
import { resultTable } from './result-table.ts';

/** The options that apply to every configuration of a suite. */
export const suiteOptions = [
  'config',
  'thorough',
  'json',
  'library',
  'deadlock',
  'states',
  'seconds',
  'memory',
  'unsound',
  'keepTranslation',
  'allowRead',
  'allowWrite',
];

/** `name`: the folder, as it was typed. Returns the exit code. */
export async function checkSuite(
  name: string,
  all: readonly Target[],
  options: CheckOptions,
): Promise<number> {
  const { targets, skipped } = splitByEffort(all, options);
  const checked = await checkAll(targets, options);
  const results = checked.map(({ result }) => result);
  const exitCode = exitCodeOfAll(results);
  const verdict = verdictOf(exitCode);
  const reasonCode = reasonOfChecks(verdict, results);
  writeJunit(name, checked, skipped);
  if (options.json === true) {
    printJson({
      verdict,
      reasonCode,
      exitCode,
      results: checked.map(({ result, remarks }) => ({
        ...reported(result),
        ...(remarks.length > 0 && { remarks }),
      })),
      ...(skipped.length > 0 && { skipped: skipped.map((target) => target.name) }),
    });
    return exitCode;
  }
  for (const each of checked) printDetails(each);
  const rows = results.map((result) => ({ result, cells: [duration(result.seconds)] }));
  print(resultTable([{ title: 'time', align: 'right' }], rows, skipped));
  printReason(reasonCode);
  const [unexpected] = unexpectedResults(results);
  const failed = unexpected && targets[results.indexOf(unexpected)];
  if (failed !== undefined) print(reproduce(failed.spec, { ...options, config: failed.config }));
  return exitCode;
}

async function checkAll(
  targets: readonly Target[],
  options: CheckOptions,
): Promise<readonly CheckedTarget[]> {
  const cores =
    options.workers === undefined ? availableParallelism() : workerCount(options.workers);
  // With fewer configurations than cores, each search gets several threads.
  const workers = String(Math.max(1, Math.floor(cores / targets.length)));
  // The searches that run at the same time share the default limit of one search.
  const searches = Math.max(1, Math.min(cores, targets.length));
  const { memory = Math.floor(defaultBytesMax() / searches / 2 ** 20) } = options;
  const pool = partPool(Math.max(1, cores));
  const line = progressUnless(options.json, 'check');
  let done = 0;
  const show = (detail: string): void =>
    line.update({ done, total: targets.length, unit: 'configurations', detail });
  const checkOne = async (target: Target): Promise<CheckedTarget> => {
    const { name = '' } = target;
    const config = { target, options: { ...options, workers, memory } };
    const checked = await pool
      .run({ protocol: name, part: 'check', options: {}, config }, (_, { detail }) =>
        show(`${name}, ${detail}`),
      )
      .catch((error: unknown) => withoutResult(target, error));
    done++;
    show(name);
    return checked as CheckedTarget;
  };
  try {
    return await untilInterrupted(
      Promise.all(targets.map(checkOne)),
      () => `after ${done} of ${targets.length} configurations`,
    );
  } finally {
    line.clear();
    pool.close();
  }
}

/** A process that fails, or that the system kills for its memory, costs only its configuration. */
function withoutResult({ spec, name = '', expected }: Target, error: unknown): CheckedTarget {
  const { message } = error as Error;
  const isKilled = message.startsWith('the process for ');
  const exitCode =
    commandErrorOf(error)?.exitCode ?? (isKilled ? exitCodes.system : exitCodes.internal);
  const result = checkResult({ error: message, exitCode }, name, basename(spec, '.tla'));
  return { result: withExpectation(result, expected), remarks: [] };
}

/** Of an expected result, only the remarks are printed. */
function printDetails({ result, remarks }: CheckedTarget): void {
  const isExpected = isAsExpected(result);
  if (isExpected && remarks.length === 0) return;
  const finding =
    isExpected && result.violated ? `${result.violated}, as expected` : result.violated;
  print(
    result.verdict === 'ok' && !isExpected
      ? `${colors.red('FAILED')} ${plain(result.config)}`
      : searchLine(result.config, finding, reported(result)),
  );
  for (const difference of result.differences ?? []) print(`  ${colors.red(plain(difference))}`);
  for (const remark of remarks) print(`  ${plain(remark)}`);
  for (const text of isExpected ? [] : [result.error, result.story])
    if (text !== undefined) print(plain(text));
  print();
}

const ownFile = fileStarting('a report of `check`', /<testsuites name="lockstep check"/);

/** A file that cannot be written is a warning, and does not change the verdict. */
function writeJunit(
  name: string,
  checked: readonly CheckedTarget[],
  skipped: readonly Target[],
): void {
  const cases = [
    ...checked.map(({ result }) => caseOfConfig(result)),
    ...skipped.map((target) => ({
      name: `check ${target.name}`,
      seconds: 0,
      skipped: 'checked only with --thorough',
      problems: [],
    })),
  ];
  try {
    mkdirSync(outFolder('check'), { recursive: true });
    writeOwned(join(outFolder('check'), 'junit.xml'), junitOf('check', [{ name, cases }]), ownFile);
  } catch (error) {
    process.stderr.write(`warning: ${plain((error as Error).message)}\n`);
  }
}
