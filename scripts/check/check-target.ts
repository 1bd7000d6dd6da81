/** Checks one configuration of a protocol or a suite, and compares it with its expected result. */
import { basename } from 'node:path';
import {
  type CheckResult,
  checkResult,
  unexpectedResults,
  withExpectation,
} from '../../harness/conformance/api.ts';
import { conclusionOf } from '../../harness/tla/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { exitCodeOfCheck } from '../command/verdict-codes.ts';
import { type EngineOptions, inputOfFiles, runFile } from '../engine/engine.ts';
import { filesWith } from '../engine/spec-files.ts';
import type { Target } from '../engine/target.ts';
import { engineOptions } from './check-input.ts';
import type { CheckOptions } from './check-options.ts';
import { pluscalOf } from './pluscal-remarks.ts';
import { translateCommand } from './translate-command.ts';

/** Plain data, so that a worker process can take it. */
export interface TargetJob {
  readonly target: Target;
  readonly options: CheckOptions;
}

export interface CheckedTarget {
  readonly result: CheckResult;
  readonly remarks: readonly string[];
}

export async function checkTarget(
  { target, options }: TargetJob,
  more: EngineOptions = {},
): Promise<CheckedTarget> {
  const { spec, config, expected, name = basename(config) } = target;
  const { deadlock, keepTranslation: keepsTranslation } = options;
  const input = { ...inputOfFiles(spec, config, deadlock), keepsTranslation };
  const run = await runFile(input, {
    ...engineOptions(options),
    host: filesWith(options),
    ...more,
  });
  const found = checkResult(run, name, basename(spec, '.tla'));
  if (!('outcome' in run))
    return { result: withExpectation(found, expected), remarks: pluscalOf(run, input, options) };
  const { verdict, exitCode, remarks } = conclusionOf(run.specification, run.outcome, {
    isKept: options.keepTranslation,
    translateCommand,
  });
  const result: CheckResult = verdict === 'vacuous' ? { ...found, verdict, exitCode } : found;
  return { result: withExpectation(result, expected), remarks };
}

/** The exit code of the most telling configuration with an unexpected result. */
export function exitCodeOfAll(results: readonly CheckResult[]): number {
  if (results.at(-1)?.exitCode === exitCodes.interrupted) return exitCodes.interrupted;
  const [unexpected] = unexpectedResults(results);
  return unexpected === undefined ? exitCodes.ok : exitCodeOfCheck(unexpected);
}
