/** The result of a check, and the reports in it. */

import { printable, printableLines } from '../harness/printable.ts';
import { type ReasonCode, reasonLine } from '../harness/reasons.ts';
import type { Gap } from './accounts.ts';
import type { Doubt, Finding } from './finding.ts';
import type { Recording, Row } from './run/recording.ts';
import { toToken } from './search/token.ts';
import type { Trial } from './search/trial.ts';
import { describeVariation } from './search/variations.ts';
import { table } from './table.ts';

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

export type Report = Omit<Result, 'runs' | 'steps'>;

const timeoutAdvice =
  'The connection timed out: in this run the server was slow, and a timeout of the client fired first. If the client connects in the background, await the connection in create, or handle its error.';

/** An error that nobody handles ends the run before the abandoned connection shows. */
function hasTimedOut(recording: Recording, finding: Finding | undefined): boolean {
  if (!recording.hasDatabase || !recording.hasDelayed || finding === undefined) return false;
  const isUnhandled = /^(error in a timer|unhandled|uncaught)/.test(finding.kind);
  return (
    recording.hasConnectTimeout || (isUnhandled && /connect.*time(d )?out/i.test(finding.explain()))
  );
}

/** The ways in which the test, and not the code, may have caused this violation. */
function adviceFor({ program, recording, finding }: Trial): readonly string[] {
  if (finding?.kind.startsWith('assert') && recording.steps.some(({ gap }) => gap !== undefined))
    return [
      'This run has steps that share a turn. If your check only holds once all microtasks have run, set microtasks: false.',
    ];
  if (hasTimedOut(recording, finding)) return [timeoutAdvice];
  if (recording.hasRealTarget && !recording.hasRace && program.clients.flat().length === 1)
    return ['A single call fails. Does create reset the data on the server?'];
  return recording.stepCost > 1 && program.hasTicks
    ? ['In this run each step takes a millisecond.']
    : [];
}

/** The oracles judge a run after its end, so the run goes on beyond the step that is at fault. */
function relevantRows(
  { rows, rowsByLine, rowsOfCalls, open }: Recording,
  { kind, line }: Finding,
): readonly Row[] {
  return rows.slice(
    0,
    kind === 'not linearizable' && open.size === 0 ? rowsOfCalls : rowsByLine.get(line),
  );
}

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
  const rows = table(relevantRows(recording, finding));
  const advice = [...adviceFor(trial), describeVariation(trial) ?? [], ...notes].flat();
  return {
    verdict: 'violation',
    story: printableLines([rows, finding.explain(), ...advice, replayAdvice(token)].join('\n\n')),
    kind: finding.kind,
    token,
    calls: program.clients.flat().length,
    rows: rows.split('\n').length - 1,
  };
}

export function reportUnknown(reason: Doubt, trial?: Trial): Report {
  trial?.recording.printLogs();
  const parts = [reason.explain()];
  if (trial !== undefined && trial.recording.rows.length > 0)
    parts.push(table(trial.recording.rows));
  if (trial?.finding?.verdict === 'violation') parts.push(trial.finding.explain());
  const { kind, reasonCode } = reason;
  const report = printableLines([...parts, reasonLine(reasonCode)].join('\n\n'));
  return { verdict: 'unknown', reasonCode, story: report, kind };
}

/** The first gap gives the result its code. */
export function reportVacuous(gaps: readonly [Gap, ...Gap[]]): Report {
  const texts = gaps.map(({ text }) => printable(text));
  const reasons = [...new Set(gaps.map(({ reasonCode }) => reasonCode))].map(reasonLine);
  const report = [...texts, '', ...reasons].join('\n');
  return { verdict: 'vacuous', reasonCode: gaps[0].reasonCode, story: report };
}

/** The limit on the branches that a remark lists. */
const branchesMax = 12;
const neverRanLead = 'These branches never ran:';

/** Sets `neverRan` and its remark, in place of any earlier one. */
export function withBranches(result: Result, neverRan: readonly string[]): Result {
  const others = (result.remarks ?? []).filter((remark) => !remark.startsWith(neverRanLead));
  const fileOf = (place = ''): string => place.replace(/:\d+$/, '');
  const listed = neverRan
    .slice(0, branchesMax)
    .map((place, at) =>
      fileOf(place) === fileOf(neverRan[at - 1]) ? place.replace(/.*:/, '') : place,
    );
  const rest =
    neverRan.length > branchesMax ? `, and ${neverRan.length - branchesMax} more in neverRan` : '';
  const remarks = [
    ...others,
    ...(listed.length > 0 ? [printable(`${neverRanLead} ${listed.join(', ')}${rest}.`)] : []),
  ];
  return { ...result, neverRan, ...((result.remarks || listed.length > 0) && { remarks }) };
}

export function withRemark(result: Result, remark: string): Result {
  return { ...result, remarks: [remark, ...(result.remarks ?? [])] };
}
