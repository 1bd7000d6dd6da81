/**
 * The checks that a reader can start: the model checker, and histories of the code. They run in a
 * worker.
 */

import type { ReplayOptions } from '../../harness/conformance/checks/replay.ts';
import { replay } from '../../harness/conformance/checks/replay.ts';
import {
  type Account,
  notCheckedRemark,
  sumAccounts,
} from '../../harness/conformance/result/accounts.ts';
import type { Failure, ReplayResult } from '../../harness/conformance/result/result.ts';
import { roundsMax } from '../../harness/conformance/run/rounds.ts';
import { variationOf } from '../../harness/conformance/run/variation.ts';
import { remarksOnAssignments } from '../../harness/tla/assignments/assignments.ts';
import { type CheckOptions, check } from '../../harness/tla/check.ts';
import type { DisabledAction } from '../../harness/tla/explore/deadlock.ts';
import type { CheckOutcome } from '../../harness/tla/outcomes.ts';
import { counterexampleOf } from './counterexample.ts';
import type { CodeChange, Script } from './data.ts';
import { definitionOf } from './definitions.ts';
import { evaluationText, thrownText } from './error-text.ts';
import { whyNotEnabled } from './false-conjuncts.ts';
import { keySteps, runPlayback } from './frames.ts';
import { worstOf } from './observe.ts';
import { type Recording, recordingOf } from './playback.ts';
import type { Play, Player } from './player.ts';
import { verdictOf, wordsOfProperty } from './verdicts.ts';
import { plainText, plural, sentence } from './words.ts';

export interface CheckPlan {
  /** The configurations to model-check, in order. */
  readonly configs: readonly string[];
  /** If set, the code is run too, with this change. */
  readonly code?: { readonly change?: CodeChange | undefined };
}

export interface CheckResult {
  readonly subject: string;
  readonly verdict: 'running' | 'ok' | 'violation' | 'unknown' | 'error';
  readonly words: string;
  /** Text whose lines must be kept. */
  readonly detail?: string;
  readonly recording?: Recording;
  /** The failing run that a search has found. */
  readonly script?: Script;
}

export type Report = (result: CheckResult) => void;
export interface Outcome extends Omit<CheckResult, 'subject'> {
  /** The model checker has reached a limit without finding a violation. */
  readonly isUnfinished?: true;
}
type OnProgress = (words: string) => void;
export type Check = readonly [
  subject: string,
  run: (onProgress: OnProgress) => Outcome | Promise<Outcome>,
];

/** The depth ends a search in which one value grows for ever, before it fills the tab's memory. */
const limits = { statesMax: 3_000_000, secondsMax: 300, depthMax: 10_000 };
const printedMax = 50;
const historiesMax = 40;
/**
 * The page's copy of a model lacks these. It has the events of the scenarios, but not their
 * assertions.
 */
const notInPage = (
  ['configs', 'scenarios', 'soak.checks', 'soak.bounds', 'soak.stress'] as const
).map((kind): Account => ({ kind, name: '', count: 0, required: false }));
/** A recording has the last stops of a long run. */
const stopsMax = 120;

export function runChecks(
  player: Player,
  { configs, code }: CheckPlan,
  report: Report,
): Promise<void> {
  const checks: readonly Check[] = [
    ...configs.map(
      (config): Check => [
        config,
        (onProgress) => modelCheck(player, config, { onProgress, showsFormula: true }),
      ],
    ),
    ...(code === undefined
      ? []
      : ([
          ['Scenarios', () => playScenarios(player, code)],
          ['Random histories', () => playHistories(player, code)],
        ] as const)),
  ];
  return runInOrder(player, checks, report);
}

/** Reports each check when it starts and when it ends. Stops at the first one that fails. */
export async function runInOrder(
  player: Player,
  checks: readonly Check[],
  report: Report,
): Promise<void> {
  for (const [subject, run] of checks) {
    report({ subject, verdict: 'running', words: '' });
    let outcome: Outcome;
    try {
      outcome = await run((words) => report({ subject, verdict: 'running', words }));
    } catch (error) {
      outcome = { verdict: 'error', words: thrownText(player.data, error) };
    }
    report({ subject, ...outcome });
    if (outcome.verdict === 'violation' || outcome.verdict === 'error') return;
  }
}

interface ModelCheckOptions extends Pick<CheckOptions, 'mode' | 'simulation' | 'seed'> {
  readonly onProgress?: OnProgress | undefined;
  /** A violation comes with the definition of its property. */
  readonly showsFormula?: boolean;
}

export function modelCheck(
  player: Player,
  config: string,
  { onProgress, showsFormula = false, ...search }: ModelCheckOptions,
): Outcome {
  const spec = player.spec(config);
  const printed: string[] = [];
  const outcome = check(spec.specification, {
    ...limits,
    ...search,
    statesMax: player.data.statesMax ?? limits.statesMax,
    onProgress: ({ distinct }) => onProgress?.(`${plural(distinct, 'state')} so far`),
    host: { print: (text) => void (printed.length <= printedMax && printed.push(text)) },
  });
  const shown = shownOutcome(player, config, outcome, showsFormula);
  const output = printed.map((text, index) => (index < printedMax ? text : '…'));
  // A forgotten variable often explains a failure. A pass has all remarks in its words.
  const mistakes = remarksOnAssignments(spec.specification)
    .filter((remark) => !shown.words.includes(sentence(remark)))
    .map((remark) => `${sentence(remark)}.`);
  const detail = [shown.detail ?? [], mistakes, output].flat().join('\n');
  return detail === '' ? shown : { ...shown, detail };
}

function shownOutcome(
  player: Player,
  config: string,
  outcome: CheckOutcome,
  showsFormula: boolean,
): Outcome {
  const spec = player.spec(config);
  const { verdict, violation, distinct, seconds, limit = 'nothing was checked' } = outcome;
  const { traces } = outcome.simulation ?? {};
  const amount = traces === undefined ? plural(distinct, 'state') : plural(traces, 'random run');
  const effort = `${amount} in ${seconds.toFixed(1)} s`;
  const remarks = [
    outcome.properties.length === 0 && 'the configuration names no INVARIANT or PROPERTY',
    ...(outcome.remarks ?? []),
  ].flatMap((remark) => (remark ? ` ${sentence(remark)}.` : []));
  if (verdict === 'ok')
    return { verdict, words: `No violation; all ${effort}.${remarks.join('')}` };
  if (verdict === 'vacuous') return { verdict: 'unknown', words: remarks.join('').trim() };
  const advice = outcome.overBudget ? ' Can a variable grow without bound?' : '';
  if (violation === undefined)
    return {
      verdict: 'unknown',
      words: `${sentence(limit)}; ${effort}.${advice}`,
      isUnfinished: true,
    };
  const goal = wordsOfProperty(violation.name, player.data.properties);
  if (violation.kind === 'postcondition' && goal !== '') {
    const words = `No run reaches this goal: “${goal}” Is an action missing from Next, or a guard too strong? Searched all ${effort}.`;
    return { verdict: 'violation', words };
  }
  if (outcome.trace.length === 0)
    return { verdict: 'error', words: evaluationText(spec.specification, violation) };
  const recording = counterexampleOf(player.data, spec, { ...outcome, violation });
  if (violation.name === 'Evaluation')
    return { verdict: 'error', words: evaluationText(spec.specification, violation), recording };
  const { title, words = [] } = recording.frames.at(-1)?.verdicts[0] ?? {};
  return {
    verdict: 'violation',
    words: `${title} ${plainText(words).replace(/[^.”]$/, '$&.')} Searched ${effort}.`,
    ...(showsFormula && formulaOf(player, config, violation.name)),
    ...(violation.disabled && { detail: disabledText(violation.disabled) }),
    recording,
  };
}

function disabledText(disabled: readonly DisabledAction[]): string {
  return disabled
    .flatMap(({ action, guard }) =>
      guard ? `${action}: ${plainText(whyNotEnabled(guard, action))}` : [],
    )
    .join('\n');
}

function formulaOf({ data }: Player, config: string, name: string): Pick<Outcome, 'detail'> {
  const root = data.configs.find((each) => each.name === config)?.root ?? '';
  const found = /^\w+$/.test(name) && definitionOf(name, root, new Map(data.texts));
  return found ? { detail: found.lines.map(({ text }) => text).join('\n') } : {};
}

async function playScenarios(player: Player, { change }: NonNullable<CheckPlan['code']>) {
  const scripts = player.data.scenarios;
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
  { change }: NonNullable<CheckPlan['code']>,
): Promise<Outcome> {
  const model = await player.model(change);
  const histories = Math.min(historiesMax, model.replay.histories);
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
  return shownFailure(player, failure, change);
}

/** A failure of the harness in the page's words, with its run. */
export async function shownFailure(
  player: Player,
  failure: Failure,
  change?: CodeChange,
): Promise<Outcome> {
  const { events, kind, summary } = failure;
  // Settling adds steps, so it is shown only if the failure needs it.
  for (const settles of [false, true]) {
    const script = { ...variationOf(failure), events, settles };
    const shown = kind !== 'nondeterminism' && failureOf(await player.play(script, change));
    if (shown) return { ...shown, script };
  }
  return { verdict: 'violation', words: sentence(summary) };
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
