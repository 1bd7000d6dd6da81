/**
 * `lockstep validate`: checks that a trace, or the logs of a service, is a behaviour of a
 * specification.
 */

import type { OnProgress } from '../harness/conformance/api.ts';
import { ScratchFile } from '../harness/files.ts';
import { codeFor, type ReasonCode } from '../harness/reasons.ts';
import {
  emitTrace,
  type OpenedTrace,
  TraceError,
  type ValidateResult,
  validate as validateTrace,
} from '../harness/validation/api.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { needsMemoryGuard, runWithMemoryGuard } from './command/memory-guard.ts';
import {
  bracket,
  colors,
  command,
  count,
  duration,
  plain,
  plural,
  print,
  printJson,
  printReason,
} from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { memory } from './engine/memory.ts';
import { estimatedBytes } from './judge/history-source.ts';
import { shortPath } from './repository.ts';
import { writeEmitted } from './validate/emitted-files.ts';
import { type AsRecorded, inItsRevision } from './validate/older-trace.ts';
import { againstSkews } from './validate/skew.ts';
import { findSpec } from './validate/spec-source.ts';
import {
  type LogOptions,
  logFlags,
  openTrace,
  type StartOptions,
} from './validate/trace-source.ts';

export interface ValidateCommandOptions extends LogOptions, StartOptions {
  readonly config?: string;
  readonly frontier?: number;
  readonly seconds?: number;
  /** The folder for Trace<Module>.tla. */
  readonly emit?: string;
  readonly json?: boolean;
}

/**
 * The search is watched from within, which needs a heap that has room for as much input as this.
 */
const searchBytes = 16 * 2 ** 20;

/** Returns the exit code. */
export async function validate(
  name: string,
  files: readonly string[],
  options: ValidateCommandOptions,
): Promise<number> {
  const { json, seconds = Infinity } = options;
  const typed = flagsOf(options);
  if (needsMemoryGuard(estimatedBytes(files) + searchBytes))
    return runWithMemoryGuard([
      'validate',
      ...typed,
      ...outputFlags(options),
      '--',
      name,
      ...files,
    ]);
  const deadline = performance.now() + seconds * 1000;
  const secondsLeft = (): number => (deadline - performance.now()) / 1000;
  const scratch = new ScratchFile();
  const source = await findSpec(name, options.config);
  const line = progressUnless(json, `validate ${name}`);
  const again = command('npx', 'lockstep', 'validate', name, ...files.map(shortPath), ...typed);
  const job = { source, options, again, secondsLeft, onProgress: watchingMemory(line.update) };
  const work = async (): Promise<Validated> => {
    const opened = openTrace(files, options, { scratch, isLate: () => secondsLeft() <= 0 });
    const model = await source.modelOf(opened.header);
    return inItsRevision(model, opened.header, (asRecorded) => checkTrace(opened, asRecorded, job));
  };
  const result = await source
    .blamed(work)
    .catch(asUsage)
    .finally(() => {
      line.clear();
      scratch.close();
    });
  const exitCode = exitCodeOf(result.verdict);
  if (json === true) printJson({ ...result, reasonCode: reasonOf(result), exitCode });
  else printResult(result, again);
  return exitCode;
}

interface Job {
  readonly source: Awaited<ReturnType<typeof findSpec>>;
  readonly options: ValidateCommandOptions;
  /** The command that repeats this validation. */
  readonly again: string;
  readonly secondsLeft: () => number;
  readonly onProgress: OnProgress;
}

async function checkTrace(
  opened: OpenedTrace,
  asRecorded: AsRecorded,
  { source, options, again, secondsLeft, onProgress }: Job,
): Promise<Validated> {
  const { json, frontier } = options;
  const { spec, config } = await source.load(opened.header);
  const { trace, remarks, skipped, reading, merge } = opened.read(asRecorded(spec));
  const emit = (folder: string): string =>
    writeEmitted(emitTrace(spec.specification, trace, config), folder);
  const emitted = options.emit === undefined ? {} : { emitted: emit(options.emit) };
  const limits = { onProgress, ...(frontier === undefined ? {} : { frontierMax: frontier }) };
  const checked = validateTrace(spec, trace, {
    ...limits,
    seconds: secondsLeft(),
    ...(json === true ? { reproduce: again } : {}),
  });
  const result =
    merge && checked.verdict === 'violation'
      ? againstSkews(checked, {
          ...merge,
          verdictWith: (skew, seconds) =>
            validateTrace(spec, merge.traceWith(skew), { ...limits, seconds }).verdict,
          secondsLeft,
        })
      : checked;
  return {
    ...result,
    skipped,
    ...(reading && { reading }),
    remarks: [...remarks, ...(result.remarks ?? [])],
    ...emitted,
  };
}

interface Validated extends ValidateResult {
  readonly skipped: number;
  /** How logs were read, with one line for each topic. */
  readonly reading?: readonly string[];
  /** The path of the module for TLC. */
  readonly emitted?: string;
}

/** The options that bear on the verdict, as they were typed. */
function flagsOf(options: ValidateCommandOptions): readonly string[] {
  const valued = (...names: readonly ('config' | 'init' | 'frontier' | 'seconds')[]): string[] =>
    names.flatMap((name) =>
      options[name] === undefined ? [] : [`--${name}`, String(options[name])],
    );
  const midRun = options.midRun === true ? ['--mid-run'] : [];
  return [
    ...valued('config'),
    ...logFlags(options),
    ...midRun,
    ...valued('init', 'frontier', 'seconds'),
  ];
}

function outputFlags({ json, emit }: ValidateCommandOptions): readonly string[] {
  return [...(json === true ? ['--json'] : []), ...(emit === undefined ? [] : ['--emit', emit])];
}

/** Ends the search before a full heap ends the process. */
function watchingMemory(onProgress: OnProgress): OnProgress {
  return (progress) => {
    const full = memory.isFull();
    if (full !== undefined) throw new CommandError(exitCodes.system, `out of memory: ${full}`);
    onProgress(progress);
  };
}

function reasonOf({
  verdict,
  reasonCode = 'doubtful-trace',
}: ValidateResult): ReasonCode | undefined {
  return codeFor(verdict, { unknown: reasonCode, vacuous: 'empty-trace' });
}

function asUsage(error: unknown): never {
  throw error instanceof TraceError ? new CommandError(exitCodes.usage, error.message) : error;
}

function printResult(result: Validated, again: string): void {
  const { explained, events, states, widest, surviving, unlogged, seconds, failure, error } =
    result;
  const parts = [
    `events explained ${count(explained)}/${count(events)}`,
    `${plural(states, 'state')} explored, largest frontier ${count(widest)}`,
    ...(surviving > 0 ? [`${count(surviving)} on matching paths checked`] : []),
    ...(unlogged > 0 ? [plural(unlogged, 'unlogged step')] : []),
    ...(result.skipped > 0 ? [`${plural(result.skipped, 'line')} skipped`] : []),
    duration(seconds),
  ];
  print(parts.join('  '));
  for (const line of result.reading ?? []) print(`  ${plain(line)}`);
  for (const remark of result.remarks ?? []) print(colors.yellow(`  ${plain(remark)}`));
  const report = (failure ?? result.suspect)?.story;
  if (report !== undefined) print(plain(report));
  if (error !== undefined) print(colors.yellow(plain(error)));
  const unchecked = result.verdict === 'ok' ? result.unchecked.join(', ') : '';
  print(`${bracket(result.verdict)}${unchecked && ` not checked: ${plain(unchecked)}`}`);
  printReason(reasonOf(result));
  if (result.verdict !== 'ok') print(again);
  if (result.emitted === undefined) return;
  print(command('npx', 'lockstep', 'check', result.emitted));
  print(command('npx', 'lockstep', 'tlc', result.emitted));
}
