/**
 * `lockstep replay`: checks random histories of a protocol against its specification, or replays
 * one event list.
 */

import { mermaid, type Scene, sceneOfEvents, spaceTime } from '../harness/conformance/api.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { refuseIgnored } from './command/ignored-flags.ts';
import { command, plain, plural, print, printJson } from './command/output.ts';
import { diagramFile, recordedTrace } from './command/output-kinds.ts';
import { refuseForeign, writeOwned } from './command/owned-path.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { locateModel } from './models/located-model.ts';
import { parseRun, type StoredRun } from './replay/failure-file.ts';
import { checkList, judgeList, printListJson, printListResult } from './replay/list-result.ts';
import { olderListLines, openList, saveUpgraded } from './replay/older-list.ts';
import { readText, refuseMissingFolders } from './repository.ts';
import type { ShownRun } from './study.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { recordTrace, withSpec } from './verify/parts.ts';
import { printPart } from './verify/protocol-report.ts';
import { lockstep, reproduceFailure } from './verify/reproduce.ts';

export interface ReplayCommandOptions extends FailureFlags {
  readonly histories?: number;
  readonly twice?: boolean;
  readonly seed?: number;
  readonly file?: string;
  readonly token?: string;
  readonly upgrade?: boolean;
  readonly record?: string;
  readonly hide?: string;
  readonly diagram?: string;
  readonly mermaid?: boolean;
  readonly coverage?: boolean;
  /** Also step through the run in a browser. */
  readonly open?: boolean;
}

/** Returns the exit code. */
export async function replay(name: string, options: ReplayCommandOptions): Promise<number> {
  const { histories, seed, twice, json, coverage, shrink } = options;
  // `shrink` is true unless `--no-shrink` is given.
  refuseIgnored(
    { ...options, shrink: shrink === false ? false : undefined },
    readBy(options),
    'here',
  );
  if (json === true && options.mermaid === true)
    throw new CommandError(exitCodes.usage, '--json and --mermaid cannot be combined');
  refuseMissingFolders(options.record, options.diagram);
  if (options.diagram !== undefined && !/\.(svg|mmd|mermaid)$/.test(options.diagram))
    throw new CommandError(exitCodes.usage, `${options.diagram} is neither .svg nor .mmd`);
  if (options.record !== undefined) refuseForeign(options.record, recordedTrace);
  if (options.diagram !== undefined) refuseForeign(options.diagram, diagramFile);
  const stored = storedRunOf(options);
  if (options.record !== undefined) return record(name, options.record, stored, options);
  if (stored !== undefined) return replayList(name, stored, options);
  const line = progressUnless(json, `replay ${name}`);
  const result = await runAlone(
    'replay',
    name,
    { histories, seed, twice, coverage },
    line,
    options,
  );
  const scene = result.failure?.scene ?? result.sample;
  if (options.diagram !== undefined && scene !== undefined) draw(scene, options.diagram);
  if (options.mermaid === true && scene !== undefined) printMermaid(scene);
  else printPart('replay', name, result, options);
  if (options.open === true) await stepThrough(name, result.failure);
  return exitCodeOf(result.verdict);
}

/** The study site's code is loaded only on demand. */
async function stepThrough(name: string, run: ShownRun | undefined): Promise<void> {
  const { openRun } = await import('./study.ts');
  await openRun(name, run);
}

/** Prints only the diagram, so that it can be piped. The exit code gives the verdict. */
function printMermaid(scene: Scene): void {
  print(mermaid(scene).trimEnd());
}

/** The options that apply. A given event list needs no seed, and a trace records a single run. */
function readBy({ record, file, token }: ReplayCommandOptions): readonly string[] {
  const given = token !== undefined ? ['token'] : file !== undefined ? ['file'] : ['seed'];
  if (record !== undefined) return ['record', 'hide', 'json', ...given];
  const random = given[0] === 'seed' ? ['histories', 'twice', 'coverage'] : [];
  const upgrade = given[0] === 'file' ? ['upgrade'] : [];
  const report = ['details', 'shrink', 'shrinkSeconds'];
  return ['diagram', 'mermaid', 'open', 'json', ...report, ...given, ...random, ...upgrade];
}

function storedRunOf({ file, token }: ReplayCommandOptions): StoredRun | undefined {
  if (token !== undefined) return parseRun(token, 'the token');
  return file === undefined ? undefined : parseRun(readText(file), file);
}

async function replayList(
  name: string,
  stored: StoredRun,
  { json, file, token, diagram, ...options }: ReplayCommandOptions,
): Promise<number> {
  const list = await openList(await locateModel(name), stored);
  const { model, run, older } = list;
  const checked = await checkList(list, options);
  const { failure } = checked;
  if (diagram !== undefined || options.mermaid === true) {
    const scene =
      failure?.scene ??
      (await withSpec(model, (spec, report) => sceneOfEvents(model, spec, run.events, report)));
    if (diagram !== undefined) draw(scene, diagram);
    if (options.mermaid === true) printMermaid(scene);
  }
  const result = judgeList(list, checked);
  const isOutdated = older !== undefined || list.migratedFrom !== undefined;
  const backup = options.upgrade && isOutdated && file ? saveUpgraded(file, run, older) : undefined;
  if (json === true) printListJson(list, result, backup);
  else if (options.mermaid !== true) {
    printListResult(list, result, { backup, details: options.details === true });
    if (failure !== undefined) {
      const isShrunk = options.shrinkSeconds !== undefined;
      print(
        isShrunk ? reproduceFailure(name, failure) : lockstep(['replay', name], { file, token }),
      );
    }
  }
  if (options.open === true) await stepThrough(name, failure ?? run);
  return exitCodeOf(result.verdict);
}

/** Writes SVG or Mermaid, depending on the file extension. */
function draw(scene: Scene, file: string): void {
  writeOwned(file, file.endsWith('.svg') ? spaceTime(scene).text : mermaid(scene), diagramFile);
}

/** A trace of these events, or of the first random history of the seed. */
async function record(
  name: string,
  file: string,
  stored: StoredRun | undefined,
  { seed, hide, json }: ReplayCommandOptions,
): Promise<number> {
  if (stored?.setting !== undefined) {
    const message =
      'a trace names a configuration, so a run with a drawn setting cannot be recorded';
    throw new CommandError(exitCodes.usage, message);
  }
  const located = await locateModel(name);
  const list = stored && (await openList(located, stored));
  const { model = located, run, older } = list ?? {};
  const hidden = hide === undefined ? [] : hide.split(',').map((variable) => variable.trim());
  const text = await recordTrace(model, { events: run?.events, seed, hidden });
  writeOwned(file, text, recordedTrace);
  const lines = text.trimEnd().split('\n').length - 1;
  if (json === true)
    printJson({ verdict: 'ok', exitCode: exitCodes.ok, file, events: lines, older });
  else {
    for (const line of olderListLines(list ?? {})) print(plain(line));
    print(`${plural(lines, 'event')} in ${file}`);
    print(command('npx', 'lockstep', 'validate', name, file));
  }
  return exitCodes.ok;
}
