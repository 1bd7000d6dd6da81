/**
 * The checks that a reader can start: the model checker, and the searches of the code. They run in
 * a worker. The harness gives each verdict and its explanation, and this file only arranges them.
 */

import { canRefine } from '../../harness/conformance/checks/refine.ts';
import { sentence } from '../../harness/conformance/lib/text.ts';
import { causeOf } from '../../harness/conformance/report/brief.ts';
import { blameSentence } from '../../harness/conformance/result/blame.ts';
import type { Failure } from '../../harness/conformance/result/result.ts';
import { variationOf } from '../../harness/conformance/run/variation.ts';
import { type CheckOptions, check } from '../../harness/tla/check.ts';
import { conclusionOf, summaryOfCheck } from '../../harness/tla/conclusion.ts';
import { describeThrown } from '../../harness/tla/describe-diagnostics.ts';
import type { CheckOutcome } from '../../harness/tla/outcomes.ts';
import { violationLines } from '../../harness/tla/report.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import { withValueLimit } from '../../harness/tla/values/value-budget.ts';
import { withOutput } from './code-output.ts';
import {
  type CodePlan,
  type Searched,
  type Subject,
  searchAtRandom,
  searchExhaustively,
  searchGuided,
} from './code-searches.ts';
import { counterexampleOf } from './counterexample.ts';
import type { CodeChange, Script } from './data.ts';
import { definitionOf } from './definitions.ts';
import { keySteps, runPlayback } from './frames.ts';
import { worstOf } from './observe.ts';
import { type Recording, recordingOf } from './playback.ts';
import type { Play, Player } from './player.ts';
import { textLines, wholeVerdictOf, wordsOfProperty } from './verdicts.ts';
import { plainText, plural } from './words.ts';

export interface CheckPlan {
  /** The configurations to model-check, in order. */
  readonly configs: readonly string[];
  /** If set, the code is searched too. */
  readonly code?: CodePlan;
}

export interface CheckResult {
  readonly subject: string;
  readonly verdict: 'running' | 'ok' | 'violation' | 'unknown' | 'vacuous' | 'error';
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

/** A tab that runs out of memory is closed without a message. It has at most 4 GB. */
export const valueBytesMax = 2 ** 30;
const limits = { statesMax: 3_000_000, secondsMax: 300, depthMax: 10_000, bytesMax: 2 ** 30 };
const printedMax = 50;
/** A recording has the last stops of a long run. */
const stopsMax = 120;

export function runChecks(
  player: Player,
  { configs, code }: CheckPlan,
  report: Report,
): Promise<void> {
  function* checks(): Generator<Check> {
    for (const config of configs)
      yield [
        config,
        (onProgress) => modelCheck(player, config, { onProgress, showsFormula: true }),
      ];
    if (code !== undefined) yield* codeChecks(player, code);
  }
  return runInOrder(player, checks(), report);
}

/** The first check loads the model, which decides whether there is an exhaustive search. */
function* codeChecks(player: Player, plan: CodePlan): Generator<Check> {
  let isRefinable = false;
  const by =
    (search: (subject: Subject, onProgress: OnProgress) => Searched | Promise<Searched>) =>
    async (onProgress: OnProgress): Promise<Outcome> => {
      const model = await player.model(plan.change);
      isRefinable = canRefine(model);
      const searched = await search({ ...plan, player, model }, onProgress);
      if (!('failure' in searched)) return searched;
      // A page can play only the runs of the replay scope.
      return search === searchExhaustively
        ? reported(searched.failure)
        : shownFailure(player, searched.failure, plan.change);
    };
  const printing = (subject: string, search: Parameters<typeof by>[0]): Check => [
    subject,
    (onProgress) =>
      withOutput(
        () => player.model(plan.change),
        () => by(search)(onProgress),
        search !== searchAtRandom,
      ),
  ];
  yield printing('Random histories', searchAtRandom);
  if (isRefinable) yield printing('Exhaustive search', searchExhaustively);
  yield printing('Guided search', searchGuided);
}

/** Reports each check when it starts and when it ends. Stops at the first one that fails. */
export async function runInOrder(
  player: Player,
  checks: Iterable<Check>,
  report: Report,
): Promise<void> {
  for (const [subject, run] of checks) {
    report({ subject, verdict: 'running', words: '' });
    let outcome: Outcome;
    try {
      outcome = await run((words) => report({ subject, verdict: 'running', words }));
    } catch (error) {
      outcome = { verdict: 'error', words: describeThrown(error, new Map(player.data.texts)) };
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
  const spec = player.checkedSpec(config);
  const { specification } = spec;
  const printed: string[] = [];
  const options: CheckOptions = {
    ...limits,
    ...search,
    strict: true,
    statesMax: player.data.statesMax ?? limits.statesMax,
    onProgress: ({ distinct }) => onProgress?.(`${plural(distinct, 'state')} so far`),
    host: { print: (text) => void (printed.length <= printedMax && printed.push(text)) },
  };
  const outcome = withValueLimit(valueBytesMax, () => check(specification, options));
  const { violation, trace, overBudget } = outcome;
  const { verdict, remarks } = conclusionOf(specification, outcome);
  const summary = summaryOfCheck(verdict, outcome);
  const lines = violation ? violationLines(specification, violation) : [];
  const recording =
    violation && trace.length > 0
      ? counterexampleOf(player.data, spec, { ...outcome, violation })
      : undefined;
  const notes = [effortOf(outcome), ...remarks].map(sentence);
  const output = printed.map((text, index) => (index < printedMax ? text : '…'));
  if (verdict === 'error') {
    const words = [summary, ...lines].join('\n');
    return { verdict, words, ...detailOf([...notes, ...output]), ...(recording && { recording }) };
  }
  const formula = showsFormula && violation ? formulaOf(player, config, violation.name) : [];
  const additions = recording?.frames.at(-1)?.verdicts[0]?.words ?? [];
  const words = [
    sentence(summary),
    plainText(additions),
    adviceOn(player, spec, outcome),
    ...notes,
  ];
  return {
    verdict,
    words: words.filter((each) => each !== '').join(' '),
    ...detailOf([...formula, ...lines, ...output]),
    ...(recording && { recording }),
    ...(verdict === 'unknown' && overBudget && { isUnfinished: true }),
  };
}

function detailOf(lines: readonly string[]): Pick<Outcome, 'detail'> {
  return lines.length === 0 ? {} : { detail: lines.join('\n') };
}

function effortOf({ distinct, generated, depth, seconds, simulation }: CheckOutcome): string {
  const amount =
    simulation === undefined
      ? `${plural(distinct, 'distinct state')} (${generated.toLocaleString('en-US')} generated, depth ${depth})`
      : plural(simulation.traces, 'random run');
  return `Searched ${amount} in ${seconds.toFixed(1)} s`;
}

/** The page's limits cannot be raised, and only the page has the README's words for a goal. */
function adviceOn({ data }: Player, spec: Spec, { violation, overBudget }: CheckOutcome): string {
  if (violation === undefined) return overBudget ? 'Can a variable grow without bound?' : '';
  const goal = wordsOfProperty(violation.name, spec, data.properties);
  return violation.kind === 'postcondition' && goal !== ''
    ? `No run reaches this goal: “${goal}” Is an action missing from Next, or a guard too strong?`
    : '';
}

function formulaOf({ data }: Player, config: string, name: string): readonly string[] {
  const root = data.configs.find((each) => each.name === config)?.root ?? '';
  const found = /^\w+$/.test(name) && definitionOf(name, root, new Map(data.texts));
  return found ? found.lines.map(({ text }) => text) : [];
}

/**
 * A failure of the harness with its run. The run goes on after the failure, up to the worst harm
 * that its events do.
 */
export async function shownFailure(
  player: Player,
  failure: Failure,
  change?: CodeChange,
): Promise<Outcome> {
  const { events, kind, outline } = failure;
  // Settling adds steps, so it is shown only if the failure needs it.
  for (const settles of kind === 'nondeterminism' ? [] : [false, true]) {
    const script = { ...variationOf(failure), events, settles };
    const played = failureOf(await player.play(script, change));
    if (played === undefined) continue;
    // A search that builds no report leaves the explanation to the run.
    return { ...played, ...(outline && reported(failure, played.recording)), script };
  }
  return reported(failure);
}

/**
 * The terminal's brief report, without the advice on the model, which a reader cannot edit. A
 * recording takes the place of the list of events.
 */
function reported(failure: Failure, recording?: Recording): Outcome {
  const { summary, outline, guilty } = failure;
  const blame = guilty ? blameSentence({ party: guilty.party, reason: guilty.reason }) : [];
  const run = recording === undefined && outline !== undefined ? ['', ...outline.run] : [];
  return {
    verdict: 'violation',
    words: [sentence(summary), blame].flat().join(' '),
    ...detailOf(textLines([...causeOf(failure, { advises: false }), ...run])),
  };
}

function failureOf(play: Play): Outcome | undefined {
  const worst = worstOf(play.findings);
  if (worst === undefined) return undefined;
  const { title, words, lines = [] } = wholeVerdictOf(worst, play);
  const failed = {
    verdict: 'violation',
    words: `${title} ${plainText(words)}`.trim(),
    ...detailOf(lines),
  } as const;
  const stops = keySteps(play)
    .filter((index) => index <= worst.index)
    .slice(-stopsMax);
  return stops.length === 0
    ? failed
    : { ...failed, recording: recordingOf(runPlayback(play, stops)) };
}
