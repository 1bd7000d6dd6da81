/** The result of a check, and the reports in it. */

import { printable, printableLines } from '../harness/printable.ts';
import { type ReasonCode, reasonLine } from '../harness/reasons.ts';
import type { Gap } from './accounts.ts';
import type { Doubt, Finding } from './finding.ts';
import { redacted, redactorOf } from './redaction.ts';
import type { Recording, Row } from './run/recording.ts';
import { toToken } from './search/token.ts';
import type { Trial } from './search/trial.ts';
import { describeVariation } from './search/variations.ts';
import { table, textsOf } from './table.ts';

/** The result of a check. */
export interface Result {
  /**
   * `vacuous`: the runs tested too little. `unknown`: something was not under control, or a limit
   * was reached.
   */
  readonly verdict: 'ok' | 'violation' | 'vacuous' | 'unknown';
  /** For `vacuous` and `unknown`: the code of the reason, from docs/reference/reasons.md. */
  readonly reasonCode?: ReasonCode;
  /** The runs of the search, and their steps. Shrinking and confirmation are not counted. */
  readonly runs: number;
  readonly steps: number;
  /** For a scenario: whether every schedule was run. */
  readonly isComplete?: boolean;
  /** The report, unless the verdict is `ok`. */
  readonly story?: string;
  /** For `ok`: what was not checked, if anything. `assertConcurrent` prints them. */
  readonly remarks?: readonly string[];
  /**
   * For `ok` and `vacuous`: the number of runs that evaluated each requirement, called each method,
   * had each fault and reached each predicate.
   */
  readonly accounts?: Readonly<Record<string, number>>;
  /**
   * For `ok`: the branches of the project that no run took, as `file:line`. Absent if they were not
   * counted.
   */
  readonly neverRan?: readonly string[];
  /** The kind of failure, such as `hang` or `not linearizable`. */
  readonly kind?: string;
  /** For a violation: the value for the option `replay`. */
  readonly token?: string;
  /** For a violation: the runs spent on shrinking, and the calls and table rows that remain. */
  readonly shrinkRuns?: number;
  readonly calls?: number;
  readonly rows?: number;
}

/** A result without the counts of the search, which the search adds. */
export type Report = Omit<Result, 'runs' | 'steps'>;

/** A client that connects in the background can time out although the tested code is correct. */
const timeoutAdvice =
  'The connection timed out: in this run the server was slow, and a timeout of the client fired first. If the client connects in the background, await the connection in create, or handle its error.';

/** Whether the run has failed because a connection to a database timed out during a delay. */
function hasTimedOut(recording: Recording, finding: Finding | undefined): boolean {
  if (!recording.hasDatabase || !recording.hasDelayed || finding === undefined) return false;
  if (recording.hasConnectTimeout) return true;
  // An unhandled error ends the run before the closing of the connection is seen, so only the text
  // of the error tells.
  const isUnhandled = /^(error in a timer|unhandled|uncaught)/.test(finding.kind);
  return isUnhandled && /connect.*time(d )?out/i.test(finding.explain());
}

/** The likeliest way in which the test, and not the code, may have caused this violation. */
function adviceFor({ program, recording, finding }: Trial): readonly string[] {
  const hasSharedTurn = recording.steps.some(({ gap }) => gap !== undefined);
  if (finding?.kind.startsWith('assert') && hasSharedTurn)
    return [
      'This run has steps that share a turn. If your check only holds once all microtasks have run, set microtasks: false.',
    ];
  if (hasTimedOut(recording, finding)) return [timeoutAdvice];
  const failsAlone = !recording.hasInterleavingOrFault && program.clients.flat().length === 1;
  if (recording.hasRealTarget && failsAlone)
    return ['A single call fails. Does create reset the data on the server?'];
  return recording.hasServices && program.hasTicks
    ? ['In this run each step takes a millisecond.']
    : [];
}

/**
 * The oracles judge a run after its end, so the run goes on beyond the step that is at fault. The
 * report leaves out the rows after the last call, or after the line of the trace that was rejected.
 */
function relevantRows(recording: Recording, { kind, line }: Finding): readonly Row[] {
  const { rows, rowCountByLine, rowCountAtLastCallEnd, open } = recording;
  if (kind === 'not linearizable' && open.size === 0) return rows.slice(0, rowCountAtLastCallEnd);
  return rows.slice(0, rowCountByLine.get(line) ?? rows.length);
}

/** The table and the paragraphs of a report, in which equal secrets have the same number. */
function redactedParts(rows: readonly Row[], paragraphs: readonly string[]): readonly string[] {
  const redact = redactorOf([...textsOf(rows), ...paragraphs]);
  return [table(rows, redact), ...paragraphs.map(redact)];
}

const reportText = (paragraphs: readonly string[]): string =>
  printableLines(paragraphs.join('\n\n'));

export const replayAdvice = (token: string): string =>
  `To repeat this run, add the option\nreplay: '${token}'`;

export function reportViolation(
  trial: Trial,
  finding: Finding,
  notes: readonly string[] = [],
): Report {
  const { program, recording } = trial;
  recording.printLogs();
  const token = toToken(program, recording);
  const advice = [...adviceFor(trial), describeVariation(trial) ?? [], ...notes].flat();
  const parts = redactedParts(relevantRows(recording, finding), [finding.explain(), ...advice]);
  return {
    verdict: 'violation',
    story: reportText([...parts, replayAdvice(token)]),
    kind: redacted(finding.kind),
    token,
    calls: program.clients.flat().length,
    // The first line of the table is its header.
    rows: parts[0]!.split('\n').length - 1,
  };
}

/** `trial` is the run that the reason is about, if there is one. Its own violation is shown too. */
export function reportUnknown(reason: Doubt, trial?: Trial): Report {
  trial?.recording.printLogs();
  const rows = trial?.recording.rows ?? [];
  const failure = trial?.finding?.verdict === 'violation' ? [trial.finding.explain()] : [];
  const [tableText, cause, ...rest] = redactedParts(rows, [reason.explain(), ...failure]);
  const parts = [cause!, ...(rows.length > 0 ? [tableText!] : []), ...rest];
  const { kind, reasonCode } = reason;
  const report = reportText([...parts, reasonLine(reasonCode)]);
  return { verdict: 'unknown', reasonCode, story: report, kind };
}

/** The first gap gives the result its code. */
export function reportVacuous(gaps: readonly [Gap, ...Gap[]]): Report {
  const texts = gaps.map(({ text }) => printable(redacted(text)));
  const reasons = [...new Set(gaps.map(({ reasonCode }) => reasonCode))].map(reasonLine);
  const report = [...texts, '', ...reasons].join('\n');
  return { verdict: 'vacuous', reasonCode: gaps[0].reasonCode, story: report };
}

/** The limit on the branches that a remark lists. */
const branchesMax = 12;
const neverRanLead = 'These branches never ran:';

/** Sets `neverRan` and its remark, in place of any earlier one. */
export function withBranches(result: Result, neverRan: readonly string[]): Result {
  if (result.remarks === undefined && neverRan.length === 0) return { ...result, neverRan };
  const remarks = (result.remarks ?? []).filter((remark) => !remark.startsWith(neverRanLead));
  if (neverRan.length > 0) remarks.push(printable(`${neverRanLead} ${listBranches(neverRan)}.`));
  return { ...result, neverRan, remarks };
}

/** Names each file only once in a row, as in `cache.ts:12, 30, pool.ts:7`. */
function listBranches(places: readonly string[]): string {
  const fileOf = (place = ''): string => place.replace(/:\d+$/, '');
  const lineOf = (place: string): string => place.replace(/.*:/, '');
  const listed = places
    .slice(0, branchesMax)
    .map((place, index) => (fileOf(place) === fileOf(places[index - 1]) ? lineOf(place) : place));
  const unlisted = places.length - listed.length;
  return listed.join(', ') + (unlisted > 0 ? `, and ${unlisted} more in neverRan` : '');
}

/** Puts the remark before the others. */
export function withRemark(result: Result, remark: string): Result {
  return { ...result, remarks: [remark, ...(result.remarks ?? [])] };
}
