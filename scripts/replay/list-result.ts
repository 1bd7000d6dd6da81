/** Replays one stored event list, decides its verdict, and prints the result. */
import {
  checkEvents,
  type Failure,
  type LeftOut,
  lacksClock,
  leftOut,
  replayEvents,
  startClock,
  type Verdict,
  variationLines,
} from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { codeFor, type ReasonCode } from '../../harness/reasons.ts';
import type { Event } from '../../harness/simulation/api.ts';
import { bracket, count, plain, plural, print, printJson, printReason } from '../command/output.ts';
import { exitCodeOf } from '../command/verdict-codes.ts';
import {
  briefLines,
  detailsHint,
  type FailureFlags,
  investigationOf,
  ownGapsNote,
  shrinkSecondsOf,
} from '../verify/failure-output.ts';
import { withSpec } from '../verify/parts.ts';
import { type OpenedList, olderListLines } from './older-list.ts';

type Checked = ReturnType<typeof checkEvents>;

interface CheckedList {
  /** The result of the list as it was saved. */
  readonly asSaved: Checked;
  /** The failure to report. With `--shrink-seconds` it is the shrunk one. */
  readonly failure: Failure | undefined;
}

interface ListResult {
  readonly verdict: Verdict;
  readonly reasonCode: ReasonCode | undefined;
  readonly failure: Failure | undefined;
  /** The events of the list that did not happen. */
  readonly left: readonly LeftOut[];
  /** What was checked. It is empty after a failure. */
  readonly accounts: NonNullable<Checked['accounts']>;
  /** Why the history of the run has no verdict. */
  readonly unjudged: Checked['unjudged'];
}

export async function checkList(
  { model, run }: OpenedList,
  flags: FailureFlags,
): Promise<CheckedList> {
  const investigation = investigationOf(shrinkSecondsOf(flags));
  const shrinks = flags.shrinkSeconds !== undefined;
  const asSaved = await withSpec(model, (spec, report) =>
    checkEvents(model, spec, run.events, { ...report, investigation, buildsReport: !shrinks }),
  );
  if (asSaved.failure === undefined || !shrinks) return { asSaved, failure: asSaved.failure };
  const shrunk = await withSpec(model, (spec, report) =>
    replayEvents(model, spec, run.events, {
      ...report,
      investigation,
      buildsReport: true,
      shrinks,
    }),
  );
  return { asSaved, failure: shrunk ?? asSaved.failure };
}

export function judgeList(
  { model, run: { events } }: OpenedList,
  { asSaved, failure }: CheckedList,
): ListResult {
  // A run that failed ended with the last of its events.
  const left = leftOut(model.replay, events, asSaved.failure && asSaved.failure.events.length - 1);
  const { accounts = [], unjudged } = asSaved;
  let verdict: Verdict;
  if (failure !== undefined) verdict = 'violation';
  else if (unjudged !== undefined) verdict = 'unknown';
  else verdict = verdictWithout(left, events);
  const reasonCode = codeFor(verdict, { unknown: 'undecided-history', vacuous: 'events-skipped' });
  return { verdict, reasonCode, failure, left, accounts, unjudged };
}

/** `backup` is the path of the copy that `--upgrade` made. */
export function printListJson(
  { run, older, migratedFrom, failureOfWholeList }: OpenedList,
  { verdict, reasonCode, failure, left, accounts, unjudged }: ListResult,
  backup: string | undefined,
): void {
  const exitCode = exitCodeOf(verdict);
  const counts = { events: run.events.length, ignored: left.length, leftOut: left };
  const findings = failure === undefined ? { failureOfWholeList, accounts, unjudged } : { failure };
  printJson({ verdict, reasonCode, exitCode, ...counts, migratedFrom, older, backup, ...findings });
}

export function printListResult(
  list: OpenedList,
  result: ListResult,
  { backup, details }: { readonly backup: string | undefined; readonly details: boolean },
): void {
  const { model, run, failureOfWholeList } = list;
  const { failure, left } = result;
  const { events } = run;
  for (const line of olderListLines(list, backup)) print(plain(line));
  for (const line of leftOutLines(left, events.length)) print(line);
  if (failure === undefined) {
    if (failureOfWholeList !== undefined)
      print(`With the calls that are not offered, a check fails: ${printable(failureOfWholeList)}`);
    for (const line of variationLines(run)) print(plain(line));
  } else {
    const report = details ? [plain(failure.whole ?? failure.story)] : briefLines(failure);
    for (const text of report) print(text);
    const { clock } = model.replay;
    if (lacksClock(clock, events)) print(missingClock(startClock(clock)));
  }
  print(verdictLine(result, details));
  printReason(result.reasonCode);
}

function verdictLine(result: ListResult, details: boolean): string {
  const { verdict, failure, accounts, unjudged } = result;
  if (failure !== undefined && !details) return `${bracket(verdict)}  ${detailsHint}`;
  const note =
    unjudged === undefined ? ownGapsNote({ verdict, accounts }) : `  ${printable(unjudged)}`;
  return `${bracket(verdict)}${note}`;
}

/**
 * The verdict of a run without a failure. A fault may have lost its target, such as a message that
 * the fixed code no longer sends. But the run is vacuous if it lacks a call, an input or a crash,
 * or if the model excludes an event that the code could take.
 */
function verdictWithout(left: readonly LeftOut[], events: readonly Event[]): Verdict {
  const isEssential = ({ event, possible }: LeftOut): boolean =>
    possible || ['call', 'input', 'crash'].includes((events[event - 1] as Event).type);
  return left.length === events.length || left.some(isEssential) ? 'vacuous' : 'ok';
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
