/** The result of a check, and the reports in it. */
import { printableLines } from '../harness/printable.ts';
import type { Finding } from './finding.ts';
import type { Recording, Row } from './run/recording.ts';
import { toToken } from './search/token.ts';
import type { Trial } from './search/trial.ts';
import { table } from './table.ts';

/** The result of a check. */
export interface Result {
  /** `vacuous`: the runs tested too little. `unknown`: something was not under control, or a limit was reached. */
  readonly verdict: 'ok' | 'violation' | 'vacuous' | 'unknown';
  /** The runs of the search, and their steps. Shrinking and confirmation are not counted. */
  readonly runs: number;
  readonly steps: number;
  /** For a scenario: whether every schedule was run. */
  readonly isComplete?: boolean;
  /** The report, unless the verdict is `ok`. */
  readonly story?: string;
  /** For `ok`: what was not checked, if anything. `assertConcurrent` prints them. */
  readonly remarks?: readonly string[];
  /** For `ok` and `vacuous`: the number of runs that evaluated each requirement, called each method and had each fault. */
  readonly accounts?: Readonly<Record<string, number>>;
  /** The kind of failure, such as `hang` or `not linearizable`. */
  readonly kind?: string;
  /** For a violation: the value for the option `replay`. */
  readonly token?: string;
  /** For a violation: the runs spent on shrinking, and the calls and table rows that remain. */
  readonly shrinkRuns?: number;
  readonly calls?: number;
  readonly rows?: number;
}

type Report = Omit<Result, 'runs' | 'steps'>;

/** The ways in which the test, and not the code, may have caused this violation. */
function adviceFor({ program, recording, finding }: Trial): readonly string[] {
  if (finding?.kind.startsWith('assert') && recording.steps.some(({ gap }) => gap !== undefined))
    return [
      'This run has steps that share a turn. If your check only holds once all microtasks have run, set microtasks: false.',
    ];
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

export function reportViolation(trial: Trial, finding: Finding): Report {
  const { program, recording } = trial;
  recording.printLogs();
  const token = toToken(program, recording);
  const rows = table(relevantRows(recording, finding));
  const replay = `To repeat this run, add the option\nreplay: '${token}'`;
  return {
    verdict: 'violation',
    story: printableLines([rows, finding.explain(), ...adviceFor(trial), replay].join('\n\n')),
    kind: finding.kind,
    token,
    calls: program.clients.flat().length,
    rows: rows.split('\n').length - 1,
  };
}

export function reportUnknown(reason: Finding, trial?: Trial): Report {
  trial?.recording.printLogs();
  const parts = [reason.explain()];
  if (trial !== undefined && trial.recording.rows.length > 0)
    parts.push(table(trial.recording.rows));
  if (trial?.finding?.verdict === 'violation') parts.push(trial.finding.explain());
  return { verdict: 'unknown', story: printableLines(parts.join('\n\n')), kind: reason.kind };
}

export function withRemark(result: Result, remark: string): Result {
  return { ...result, remarks: [remark, ...(result.remarks ?? [])] };
}
