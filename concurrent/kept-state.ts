/**
 * Tells a bug from a failure that earlier runs have caused. If runs change variables outside
 * `create`, the failing run is made again as the first of a new process, which decides.
 */

import { printable } from '../harness/printable.ts';
import { reasonLine } from '../harness/reasons.ts';
import { reportAtAnyDate } from './confirm.ts';
import { isInspectorDeclined } from './control/inspector.ts';
import type { Variable } from './control/variables.ts';
import type { Finding } from './finding.ts';
import { type FreshRun, isFirstCheck, replayInFreshProcess, undecided } from './fresh-process.ts';
import type { Test } from './options.ts';
import { type Result, replayAdvice } from './result.ts';
import { isFault } from './run/events.ts';
import { campaignKey } from './search/campaign.ts';
import { planChooser } from './search/choosers.ts';
import { fromToken, toToken } from './search/token.ts';
import { type Attempt, notRepeatable, type Trial } from './search/trial.ts';

const namesMax = 5;

interface Evidence {
  readonly test: Test;
  /** The first failing run of each search, before it was shrunk. */
  readonly failures: readonly Trial[];
  /** Those that runs have changed. Undefined without the inspector. */
  readonly variables: readonly Variable[] | undefined;
}

export function withKeptState(result: Result, { test, failures, variables }: Evidence): Result {
  const isViolation = result.verdict === 'violation';
  if (!isViolation && result.kind !== notRepeatable.kind) return result;
  // Hosts from files share no modules, and a replay that comes first has had fresh ones.
  if (failures.some(({ recording }) => recording.hasOnlyPrograms)) return result;
  if (isViolation && test.replay !== undefined && isFirstCheck()) return result;
  if (variables === undefined)
    return isViolation && !isInspectorDeclined()
      ? withNote(result, unconfirmed("V8's inspector is in use or forbidden"))
      : result;
  if (variables.length === 0) return result;
  const state = describe(variables);
  const isSuspect = isLoneHang(test, result) && variables.some(({ isCounter }) => !isCounter);
  const inDoubt = (reason: string): Result => {
    if (!isViolation) return asUnknown(result, state);
    const note = `${unconfirmed(reason)} ${state}`;
    return isSuspect ? asUnknown(result, note, true) : withNote(result, note);
  };
  const hasServer = failures.some(
    ({ recording }) => recording.hasDatabase || recording.hasRealTarget,
  );
  if (hasServer || Reflect.has(test, campaignKey)) {
    const reason = hasServer ? 'a new process would share the server' : 'fuzz does not do that';
    // Drivers and frameworks always change some variable.
    const isOwn = variables.some(({ isCounter, isInPackage }) => !isCounter && !isInPackage);
    return isOwn || !isViolation || isSuspect ? inDoubt(reason) : result;
  }
  // Shrinking may have removed the calls that made the state.
  const unshrunk = failures.map(({ program, recording }) => toToken(program, recording));
  const tokens = new Set([result.token ?? [], unshrunk].flat());
  let hasPassed = false;
  for (const token of tokens) {
    const run = replayInFreshProcess(test, token);
    if (run.outcome === 'undecided' && !hasPassed) return inDoubt(run.reason);
    hasPassed ||= run.outcome === 'passes';
    if (run.outcome !== 'fails') continue;
    if (token === result.token && run.report.kind === result.kind) return result;
    const { runs, steps } = result;
    const note = `This run fails on fresh modules. It may not be the shortest. ${state}`;
    return withNote({ ...run.report, runs, steps }, note);
  }
  const cause = hasPassed ? 'This run passes on fresh modules, so earlier runs made it fail. ' : '';
  return asUnknown(result, `${cause}${state}`);
}

function describe(variables: readonly Variable[]): string {
  const rank = ({ isCounter, isInPackage }: Variable): number =>
    2 * Number(isCounter) + Number(isInPackage);
  const names = variables.toSorted((a, b) => rank(a) - rank(b)).map(({ name }) => printable(name));
  const listed = [...new Set(names)].slice(0, namesMax).join(', ');
  return `Runs change these variables outside create: ${listed}. Make that state in create, or reset it there, or start the code as a file with env.host, which loads its modules afresh.`;
}

const unconfirmed = (reason: string): string =>
  `This run was not confirmed on fresh modules: ${printable(reason)}. To rule out state from earlier runs, run only its replay.`;

/** One call hangs without a fault, so an earlier run has probably left a lock held. */
function isLoneHang(test: Test, { kind, calls, runs, token }: Result): boolean {
  if (!kind?.startsWith('hang') || calls !== 1 || token === undefined) return false;
  return (runs > 1 || !isFirstCheck()) && !fromToken(test, token).plan.some(isFault);
}

/** The token stays at the end. */
function withNote(result: Result, note: string): Result {
  const advice = replayAdvice(result.token ?? '');
  return { ...result, story: result.story!.replace(advice, () => `${note}\n\n${advice}`) };
}

/** A token that is known to pass in a new process is left out. */
function asUnknown(
  { runs, steps, token, story = '' }: Result,
  cause: string,
  keepsToken = false,
): Result {
  const { kind, reasonCode } = notRepeatable;
  const ending = (advice: string): string =>
    `${keepsToken ? `${advice}\n\n` : ''}${reasonLine(reasonCode)}`;
  const rest = token === undefined ? story : story.replace(replayAdvice(token), ending);
  return { verdict: 'unknown', reasonCode, kind, story: `${cause}\n\n${rest}`, runs, steps };
}

interface Player {
  readonly test: Test;
  readonly play: Attempt;
  compare(trial: Trial): Promise<Finding | undefined>;
}

/** The new process's part. Only its first run has fresh modules. */
export async function runOnFreshModules(
  { test, play, compare }: Player,
  token: string,
): Promise<FreshRun> {
  const { program, plan } = fromToken(test, token);
  const trial = await play(program, planChooser(plan), true);
  const { finding, recording } = trial;
  const differs = undecided('the first run of a process takes other steps');
  if (finding === undefined) {
    if ((await compare(trial)) !== undefined)
      return undecided('it is judged by further runs, which share the modules');
    const hasFollowed = plan.every(({ label }, at) => label === recording.steps[at]?.label);
    return hasFollowed || !recording.isCold ? { outcome: 'passes' } : differs;
  }
  if (finding.verdict === 'unknown' || recording.suspicion !== undefined) return differs;
  // `replay` judges the second run if the first has loaded modules or filled a driver's caches.
  if (recording.isCold && (await play(program, planChooser(plan))).finding === undefined)
    return differs;
  const report = await reportAtAnyDate(play, trial, finding);
  return report.verdict === 'violation' ? { outcome: 'fails', report } : differs;
}
