/** The checks that a reader can start: the model checker, and histories of the code. They run in a worker. */

import type { ReplayOptions } from '../../harness/conformance/checks/replay.ts';
import { replay } from '../../harness/conformance/checks/replay.ts';
import {
  type Account,
  notCheckedRemark,
  sumAccounts,
} from '../../harness/conformance/result/accounts.ts';
import type { ReplayResult } from '../../harness/conformance/result/result.ts';
import { roundsMax } from '../../harness/conformance/run/rounds.ts';
import { variationOf } from '../../harness/conformance/run/variation.ts';
import { check } from '../../harness/tla/check.ts';
import { describeDiagnostics } from '../../harness/tla/describe-diagnostics.ts';
import { DiagnosticError } from '../../harness/tla/diagnostic.ts';
import { counterexampleOf } from './counterexample.ts';
import type { CodeChange, Script } from './data.ts';
import { keySteps, runPlayback } from './frames.ts';
import { worstOf } from './observe.ts';
import { type Recording, recordingOf } from './playback.ts';
import type { Play, Player } from './player.ts';
import { verdictOf } from './verdicts.ts';
import { plainText, sentence } from './words.ts';

export interface CheckPlan {
  /** The configurations to model-check, in order. */
  readonly configs: readonly string[];
  /** If set, the code is run too, with this change. */
  readonly code?: { readonly change?: CodeChange | undefined; readonly first?: Script | undefined };
}

export interface CheckResult {
  readonly subject: string;
  readonly verdict: 'running' | 'ok' | 'violation' | 'unknown' | 'error';
  readonly words: string;
  readonly recording?: Recording;
}

const limits = { statesMax: 3_000_000, secondsMax: 300 };
const historiesMax = 40;
/** A repair is judged mainly by the run of its bug. */
const repairHistoriesMax = 8;
/** The page's copy of a model lacks these. It has the events of the scenarios, but not their assertions. */
const notInPage = (['configs', 'scenarios', 'soak.checks', 'soak.bounds'] as const).map(
  (kind): Account => ({ kind, name: '', count: 0, required: false }),
);
/** A recording has the last stops of a long run. */
const stopsMax = 120;

/** Reports each check when it starts and when it ends. Stops at the first one that fails. */
export async function runChecks(
  player: Player,
  { configs, code }: CheckPlan,
  report: (result: CheckResult) => void,
): Promise<void> {
  type Check = readonly [subject: string, run: () => Outcome | Promise<Outcome>];
  const checks: readonly Check[] = [
    ...configs.map((config): Check => [config, () => modelCheck(player, config, report)]),
    ...(code === undefined
      ? []
      : ([
          ['Scenarios', () => playScenarios(player, code)],
          ['Random histories', () => playHistories(player, code)],
        ] as const)),
  ];
  for (const [subject, run] of checks) {
    report({ subject, verdict: 'running', words: '' });
    let outcome: Outcome;
    try {
      outcome = await run();
    } catch (error) {
      outcome = { verdict: 'error', words: describeError(player, error) };
    }
    report({ subject, ...outcome });
    if (outcome.verdict === 'violation' || outcome.verdict === 'error') return;
  }
}

type Outcome = Omit<CheckResult, 'subject'>;

const count = (many: number): string => many.toLocaleString('en-US');

function modelCheck(
  player: Player,
  config: string,
  report: (result: CheckResult) => void,
): Outcome {
  const spec = player.spec(config);
  const outcome = check(spec.specification, {
    ...limits,
    onProgress: ({ distinct }) =>
      report({ subject: config, verdict: 'running', words: `${count(distinct)} states so far` }),
  });
  const { verdict, violation, distinct, seconds, limit = 'nothing was checked' } = outcome;
  const effort = `${count(distinct)} states in ${seconds.toFixed(1)} s`;
  if (verdict === 'ok') return { verdict, words: `No violation; all ${effort}.` };
  if (violation === undefined)
    return { verdict: 'unknown', words: `${sentence(limit)}; ${effort}.` };
  if (outcome.trace.length === 0) return { verdict: 'error', words: sentence(violation.message) };
  const recording = counterexampleOf(player.data, spec, { ...outcome, violation });
  return {
    verdict: 'violation',
    words: `${recording.frames.at(-1)?.verdicts[0]?.title} Searched ${effort}.`,
    recording,
  };
}

async function playScenarios(player: Player, { change, first }: NonNullable<CheckPlan['code']>) {
  const scripts = [...(first === undefined ? [] : [first]), ...player.data.scenarios];
  for (const script of scripts) {
    const failed = failureOf(await player.play(script, change));
    if (failed !== undefined) return failed;
  }
  return {
    verdict: 'ok',
    words: `No violation in ${scripts.length} runs, without their own assertions.`,
  } as const;
}

async function playHistories(
  player: Player,
  { change, first }: NonNullable<CheckPlan['code']>,
): Promise<Outcome> {
  const model = await player.model(change);
  const histories = Math.min(first ? repairHistoriesMax : historiesMax, model.replay.histories);
  // The minimums fit the model's own number of histories. Here, each action must occur once.
  const evidence = { ...model.evidence, operations: 0, effectiveFaults: {} };
  const search = (effort: ReplayOptions): ReplayResult =>
    replay({ ...model, evidence }, player.spec(model.replay.config), {
      ...effort,
      isSample: true,
      buildsReport: false,
      shrinkTriesMax: 200,
    });
  const sample = search({ histories });
  // The unchanged code takes them all in the histories of `lockstep replay`.
  const result = sample.verdict === 'vacuous' ? search({ roundsMax }) : sample;
  const { verdict, failure, shortfalls } = result;
  if (failure === undefined) {
    const passed = `No violation in ${result.histories} runs`;
    if (verdict !== 'ok') return { verdict: 'unknown', words: `${passed}, but ${shortfalls[0]}.` };
    const remark = notCheckedRemark({ accounts: sumAccounts(result.accounts, notInPage) });
    return { verdict, words: `${passed}; in them, ${remark}.` };
  }
  const { events, kind, summary } = failure;
  const script = {
    ...variationOf(failure),
    events,
    settles: kind !== 'step' && kind !== 'invariant',
  };
  return (
    failureOf(await player.play(script, change)) ?? {
      verdict: 'violation',
      words: sentence(summary),
    }
  );
}

function failureOf(play: Play): Outcome | undefined {
  const worst = worstOf(play.findings);
  if (worst === undefined) return undefined;
  const { title, words } = verdictOf(worst, play);
  const failed = { verdict: 'violation', words: `${title} ${plainText(words)}` } as const;
  const stops = keySteps(play)
    .filter((index) => index <= worst.index)
    .slice(-stopsMax);
  return stops.length === 0
    ? failed
    : { ...failed, recording: recordingOf(runPlayback(play, stops)) };
}

function describeError({ data }: Player, error: unknown): string {
  if (!(error instanceof DiagnosticError)) return String(error);
  const texts = new Map(data.texts);
  return describeDiagnostics(error.diagnostics, (path) => texts.get(path));
}
