/**
 * Tells a bug from a failure that earlier runs have caused. A variable outside `create`, such as a
 * lock in a module, keeps its value from one run to the next. If the runs have changed such a
 * variable, the failing run is repeated as the first run of a new process, whose modules are fresh.
 */

import { printable } from '../harness/printable.ts';
import { reasonLine } from '../harness/reasons.ts';
import { reportUnlessDueToDate } from './confirm.ts';
import { isCoverageDeclined } from './control/inspector.ts';
import type { Variable } from './control/variables.ts';
import { type FreshRun, isFirstCheck, replayInFreshProcess, undecided } from './fresh-process.ts';
import type { Test } from './options.ts';
import { type Result, replayAdvice } from './result.ts';
import { isFault } from './run/events.ts';
import { campaignKey } from './search/campaign.ts';
import { planChooser } from './search/choosers.ts';
import { fromToken, toToken } from './search/token.ts';
import { notRepeatable, type Trial } from './search/trial.ts';
import type { TrialRunner } from './trial-runner.ts';

/** The most variables that a report names. */
const namesMax = 5;

interface Evidence {
  readonly test: Test;
  /** The first failing run of each search, before it was shrunk. */
  readonly failures: readonly Trial[];
  /** The variables outside `create` that runs have changed. Undefined if none were watched. */
  readonly variables: readonly Variable[] | undefined;
}

/** A result that kept state may have caused, because some variables are known to have changed. */
interface Suspect extends Evidence {
  readonly result: Result;
  readonly variables: readonly Variable[];
}

/** Returns the result unchanged, adds a note to it, or replaces it with `unknown`. */
export function ruleOutKeptState(result: Result, evidence: Evidence): Result {
  const { test, failures, variables } = evidence;
  if (!mayBeDueToKeptState(result, evidence)) return result;
  if (variables === undefined) {
    if (result.verdict !== 'violation' || isCoverageDeclined()) return result;
    return withNote(result, notConfirmedNote("V8's inspector is not available"));
  }
  if (variables.length === 0) return result;

  const suspect = { ...evidence, result, variables };
  if (failures.some(({ recording }) => recording.hasDatabase || recording.hasRealTarget))
    return judgeWithoutReplay(suspect, 'a new process would share the server');
  if (Reflect.has(test, campaignKey)) return judgeWithoutReplay(suspect, 'fuzz does not do that');
  return judgeByFreshProcess(suspect);
}

function mayBeDueToKeptState(result: Result, { test, failures }: Evidence): boolean {
  // A host that runs a file loads its modules afresh at each start.
  if (failures.some(({ recording }) => recording.hasOnlyFileHosts)) return false;
  if (result.verdict !== 'violation') return result.kind === notRepeatable.kind;
  // A replay that is the first check of its file has had fresh modules already.
  return test.replay === undefined || !isFirstCheck();
}

/**
 * Drivers and frameworks always change some variable, and a counter seldom changes what a run does.
 * So a violation is left as it is if only such variables have changed.
 */
function judgeWithoutReplay(suspect: Suspect, obstacle: string): Result {
  const { result, variables } = suspect;
  const hasProjectState = variables.some(
    ({ isCounter, isInPackage }) => !isCounter && !isInPackage,
  );
  const isTrusted = result.verdict === 'violation' && !hasProjectState && !isLockLeftHeld(suspect);
  return isTrusted ? result : unconfirmedResult(suspect, obstacle);
}

/**
 * Replays the shrunk failure in a new process. Shrinking may have removed the calls that made the
 * state, so the failures are then also replayed as the search found them.
 */
function judgeByFreshProcess(suspect: Suspect): Result {
  const { test, result, failures, variables } = suspect;
  const unshrunkTokens = failures.map(({ program, recording }) => toToken(program, recording));
  const tokens = new Set([result.token ?? [], unshrunkTokens].flat());
  let hasPassed = false;
  for (const token of tokens) {
    const freshRun = replayInFreshProcess(test, token);
    if (freshRun.outcome === 'fails') {
      if (token === result.token && freshRun.report.kind === result.kind) return result;
      const note = `This run fails on fresh modules. It may not be the shortest. ${adviceOn(variables)}`;
      return withNote({ ...freshRun.report, runs: result.runs, steps: result.steps }, note);
    }
    if (freshRun.outcome === 'passes') hasPassed = true;
    else if (!hasPassed) return unconfirmedResult(suspect, freshRun.reason);
  }
  const cause = hasPassed ? 'This run passes on fresh modules, so earlier runs made it fail. ' : '';
  return asUnknown(result, `${cause}${adviceOn(variables)}`);
}

/** The result if no new process could decide. `obstacle` says why not. */
function unconfirmedResult(suspect: Suspect, obstacle: string): Result {
  const { result, variables } = suspect;
  if (result.verdict !== 'violation') return asUnknown(result, adviceOn(variables));
  const note = `${notConfirmedNote(obstacle)} ${adviceOn(variables)}`;
  return isLockLeftHeld(suspect)
    ? asUnknown(result, note, { keepsToken: true })
    : withNote(result, note);
}

/** If a single call hangs without a fault, an earlier run has probably left a lock held. */
function isLockLeftHeld({ test, result, variables }: Suspect): boolean {
  const { kind, calls, runs, token } = result;
  if (!kind?.startsWith('hang') || calls !== 1 || token === undefined) return false;
  const hasEarlierRuns = runs > 1 || !isFirstCheck();
  if (!hasEarlierRuns || fromToken(test, token).plan.some(isFault)) return false;
  return variables.some(({ isCounter }) => !isCounter);
}

/** Names the likeliest causes first: counters come last, and packages after the project's files. */
function adviceOn(variables: readonly Variable[]): string {
  const rank = ({ isCounter, isInPackage }: Variable): number =>
    2 * Number(isCounter) + Number(isInPackage);
  const names = variables.toSorted((a, b) => rank(a) - rank(b)).map(({ name }) => printable(name));
  const listed = [...new Set(names)].slice(0, namesMax).join(', ');
  return `Runs change these variables outside create: ${listed}. Make that state in create, or reset it there, or start the code as a file with env.host, which loads its modules afresh.`;
}

const notConfirmedNote = (reason: string): string =>
  `This run was not confirmed on fresh modules: ${printable(reason)}. To rule out state from earlier runs, run only its replay.`;

/** Inserts the note before the replay token, which stays at the end of the report. */
function withNote(result: Result, note: string): Result {
  const advice = replayAdvice(result.token ?? '');
  return { ...result, story: result.story!.replace(advice, () => `${note}\n\n${advice}`) };
}

/**
 * Turns a result into `unknown`, and puts the cause before its report. The replay token is removed
 * by default, because its run would not fail in a new process.
 */
function asUnknown(
  { runs, steps, token, story = '' }: Result,
  cause: string,
  { keepsToken = false } = {},
): Result {
  const { kind, reasonCode } = notRepeatable;
  const ending = (advice: string): string =>
    `${keepsToken ? `${advice}\n\n` : ''}${reasonLine(reasonCode)}`;
  const rest = token === undefined ? story : story.replace(replayAdvice(token), ending);
  return { verdict: 'unknown', reasonCode, kind, story: `${cause}\n\n${rest}`, runs, steps };
}

/** Runs in the new process. Only the first run of that process has fresh modules. */
export async function runOnFreshModules(
  test: Test,
  { play, compare }: TrialRunner,
  token: string,
): Promise<FreshRun> {
  const { program, plan } = fromToken(test, token);
  const trial = await play(program, planChooser(plan), true);
  const { finding, recording } = trial;
  const notComparable = undecided('the first run of a process takes other steps');
  if (finding === undefined) {
    if ((await compare(trial)) !== undefined)
      return undecided('it is judged by further runs, which share the modules');
    const followedPlan = plan.every(({ label }, index) => label === recording.steps[index]?.label);
    return followedPlan || !recording.isCold ? { outcome: 'passes' } : notComparable;
  }
  if (finding.verdict === 'unknown' || recording.suspicion !== undefined) return notComparable;
  // If the first run has loaded modules or filled a driver's caches, the option `replay` judges a
  // second run. That run must fail too, or the reported token would not repeat the failure.
  if (recording.isCold && (await play(program, planChooser(plan))).finding === undefined)
    return notComparable;
  const report = await reportUnlessDueToDate(play, trial, finding);
  return report.verdict === 'violation' ? { outcome: 'fails', report } : notComparable;
}
