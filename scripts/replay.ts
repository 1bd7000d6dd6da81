/**
 * `lockstep replay`: checks random histories of a protocol against its specification, or replays
 * one event list.
 */

import {
  accountsOfEvents,
  type LeftOut,
  lacksClock,
  leftOut,
  mermaid,
  replayEvents,
  type Scene,
  sceneOfEvents,
  spaceTime,
  startClock,
  type Verdict,
  variationLines,
} from '../harness/conformance/api.ts';
import { printable } from '../harness/printable.ts';
import { codeFor } from '../harness/reasons.ts';
import type { Event } from '../harness/simulation/api.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { refuseIgnored } from './command/ignored-flags.ts';
import {
  bracket,
  command,
  count,
  plain,
  plural,
  print,
  printJson,
  printReason,
} from './command/output.ts';
import { diagramFile, recordedTrace } from './command/output-kinds.ts';
import { refuseForeign, writeOwned } from './command/owned-path.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { locateModel } from './models/located-model.ts';
import { parseRun, type StoredRun } from './replay/failure-file.ts';
import { olderListLines, openList, saveUpgraded } from './replay/older-list.ts';
import { readText, refuseMissingFolders } from './repository.ts';
import type { ShownRun } from './site.ts';
import {
  briefLines,
  detailsHint,
  type FailureFlags,
  investigationOf,
  notCheckedNote,
  shrinkSecondsOf,
} from './verify/failure-output.ts';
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
  const { openRun } = await import('./site.ts');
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
  const { model, failureOfWholeList, run, older } = await openList(await locateModel(name), stored);
  const { events } = run;
  const investigation = investigationOf(shrinkSecondsOf(options));
  const replayed = (how: { readonly buildsReport: boolean; readonly shrinks?: true }) =>
    withSpec(model, (spec, report) =>
      replayEvents(model, spec, events, { ...report, investigation, ...how }),
    );
  const shrinks = options.shrinkSeconds !== undefined;
  const asSaved = await replayed({ buildsReport: !shrinks });
  const failure =
    (asSaved && shrinks && (await replayed({ buildsReport: true, shrinks }))) || asSaved;
  if (diagram !== undefined || options.mermaid === true) {
    const scene =
      failure?.scene ??
      (await withSpec(model, (spec, report) => sceneOfEvents(model, spec, events, report)));
    if (diagram !== undefined) draw(scene, diagram);
    if (options.mermaid === true) printMermaid(scene);
  }
  // A run that failed ended with the last of its events.
  const left = leftOut(model.replay, events, asSaved && asSaved.events.length - 1);
  const lostCall = older?.migrated && left.some(({ event }) => events[event - 1]?.type === 'call');
  const passed = lostCall ? 'vacuous' : verdictWithout(left, events.length);
  const { accounts = [], unjudged } = failure
    ? {}
    : await withSpec(model, (spec) => accountsOfEvents(model, spec, events));
  const verdict = failure ? 'violation' : unjudged === undefined ? passed : 'unknown';
  const reasonCode = codeFor(verdict, { unknown: 'undecided-history', vacuous: 'events-skipped' });
  const exitCode = exitCodeOf(verdict);
  const backup = options.upgrade && older && file ? saveUpgraded(file, run, older) : undefined;
  if (json === true) {
    const found = failure === undefined ? { failureOfWholeList, accounts, unjudged } : { failure };
    const counts = { events: events.length, ignored: left.length, leftOut: left };
    printJson({ verdict, reasonCode, exitCode, ...counts, older, backup, ...found });
  } else if (options.mermaid !== true) {
    for (const line of older ? olderListLines(older, backup) : []) print(plain(line));
    for (const line of leftOutLines(left, events.length)) print(line);
    if (failure === undefined && failureOfWholeList !== undefined)
      print(`With the calls that are not offered, a check fails: ${printable(failureOfWholeList)}`);
    const isBrief = failure !== undefined && options.details !== true;
    const whole = failure ? [failure.whole ?? failure.story] : variationLines(run);
    for (const text of isBrief ? briefLines(failure) : whole.map(plain)) print(text);
    const note =
      unjudged === undefined ? notCheckedNote({ verdict, accounts }) : `  ${printable(unjudged)}`;
    const { clock } = model.replay;
    if (failure !== undefined && lacksClock(clock, events)) print(missingClock(startClock(clock)));
    const happened = `for ${count(events.length - left.length)} of ${plural(events.length, 'event')}`;
    const isPart = verdict === 'ok' && left.length > 0;
    print(
      `${bracket(verdict)}${isPart ? ` ${happened}` : ''}${isBrief ? `  ${detailsHint}` : note}`,
    );
    printReason(reasonCode);
    if (failure !== undefined)
      print(
        shrinks ? reproduceFailure(name, failure) : lockstep(['replay', name], { file, token }),
      );
  }
  if (options.open === true) await stepThrough(name, failure ?? run);
  return exitCode;
}

/**
 * The verdict of a run without a failure. Events that the code no longer reaches are only a remark,
 * because that happens to every failing list once its bug is fixed. If the model excludes an event
 * that the code could take, the run is vacuous.
 */
function verdictWithout(left: readonly LeftOut[], total: number): Verdict {
  return left.length === total || left.some(({ possible }) => possible) ? 'vacuous' : 'ok';
}

function missingClock(start: Event): string {
  return (
    'This list runs without a clock, but all histories of the model have one, so correct code may fail it. ' +
    `To run it on a clock, start it with ${JSON.stringify(start)}.`
  );
}

/** The number of skipped events that are printed. `--json` lists all. */
const namedMax = 20;

/** Events are numbered from 0, as in the table of a report. */
function leftOutLines(left: readonly LeftOut[], total: number): readonly string[] {
  if (left.length === 0) return [plural(total, 'event')];
  const named = left
    .slice(0, namedMax)
    .map(({ event, what, why }) => `  event ${event - 1}, ${printable(what)}: ${printable(why)}`);
  const more = left.length - named.length;
  return [
    `${plural(total, 'event')}, ${count(left.length)} of them did not happen`,
    ...named,
    ...(more > 0 ? [`  and ${count(more)} more`] : []),
  ];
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
  const {
    model = located,
    run,
    older,
  } = stored === undefined ? {} : await openList(located, stored);
  const hidden = hide === undefined ? [] : hide.split(',').map((variable) => variable.trim());
  const text = await recordTrace(model, { events: run?.events, seed, hidden });
  writeOwned(file, text, recordedTrace);
  const lines = text.trimEnd().split('\n').length - 1;
  if (json === true)
    printJson({ verdict: 'ok', exitCode: exitCodes.ok, file, events: lines, older });
  else {
    for (const line of older ? olderListLines(older) : []) print(plain(line));
    print(`${plural(lines, 'event')} in ${file}`);
    print(command('npx', 'lockstep', 'validate', name, file));
  }
  return exitCodes.ok;
}
