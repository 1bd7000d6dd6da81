/**
 * Finds a short run that ends in a bug's harm, and that the correct code passes. A bug without one
 * is not shown.
 */
import { callModel } from '../../harness/conformance/mapping/dictionary.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import type { Mutant } from '../../harness/conformance/model/mutant.ts';
import { mayHappen, type Run, startRun } from '../../harness/conformance/run/run.ts';
import type { Applied } from '../../harness/simulation/apply.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import { show } from '../../harness/tla/values/print.ts';
import { type Bug, type Script, shownStepsMax } from '../player/data.ts';
import { keySteps, stateOf } from '../player/frames.ts';
import { historyOf } from '../player/history.ts';
import {
  type Bound,
  clientChecks,
  eventsOf,
  harmsIn,
  invariantsIn,
  type Located,
  observe,
  observeBeside,
  similarEvent,
} from '../player/observe.ts';
import { boundFor } from '../player/player.ts';
import { continuations, failingHistory, scenarioScript } from './failing-runs.ts';

export interface Versions {
  readonly faulty: Model;
  readonly correct: Model;
  /** With the configuration of the replay scope. */
  readonly spec: Spec;
}

export type Runs = Pick<Bug, 'script' | 'shortRun' | 'harm'>;

/**
 * A run that needs more events than this, hidden ones included, will not become short enough.
 * Shrinking gives up there.
 */
const causesMax = 60;

type Pair = readonly [faulty: Bound, correct: Bound];

function pairOf({ faulty, correct, spec }: Versions, script: Script = { events: [] }): Pair {
  return [boundFor(faulty, script, () => spec), boundFor(correct, script, () => spec)];
}

/** Plays the scenario that the mutant names. If it ends before any harm, the system may settle. */
export function demonstrated(mutant: Mutant, versions: Versions): Runs {
  const { demonstration = mutant.shownBy, harm } = mutant;
  const scenario = versions.faulty.scenarios?.find(({ name }) => name === demonstration);
  if (scenario === undefined) return {};
  const pair = pairOf(versions);
  const whole = { ...scenarioScript(pair[0], scenario), comparesAnswers: true };
  if (whole.events.length === 0) return {};
  for (const script of [whole, { ...whole, settles: true }]) {
    const { run, findings } = observeBeside(...pair, script);
    const harms = harmsIn(findings);
    if (harms.length === 0) continue;
    return { script, harm, shortRun: shortRun(pair, { script, run }, harms) };
  }
  return { script: whole };
}

/**
 * Continues a random history in which a check notices the bug, or else its demonstration. Such a
 * run may end in another harm than the mutant describes, so it gets the mutant's sentence only if
 * it violates the mutant's own invariant.
 */
export function searched(mutant: Mutant, versions: Versions, known: Runs): Runs {
  const first =
    failingHistory(versions.faulty, mutant.shownBy, versions.spec) ??
    (known.script && known.harm === undefined ? { events: known.script.events } : undefined);
  if (first === undefined) return {};
  const pair = pairOf(versions, first);
  for (const script of continuations(pair[0], first)) {
    const { run, findings } = observe(pair[0], script);
    const harms = harmsIn(findings);
    if (harms.length === 0) continue;
    const short = shortRun(pair, { script, run }, harms);
    const isMeant = harms.some(({ found }) => found.name === mutant.spec?.killedBy);
    return { shortRun: short, ...(short && isMeant && { harm: mutant.harm }) };
  }
  return {};
}

/**
 * The run up to its worst harm, or else up to its earliest violated invariant. An author's run is
 * shrunk only if it is too long.
 */
function shortRun(
  pair: Pair,
  { script, run }: { readonly script: Script; readonly run: Run },
  harms: readonly Located[],
): Script | undefined {
  const scriptOf = (steps: Steps) => ({ ...script, events: eventsOf({ steps }), settles: false });
  const earliest = harms.filter(({ kind }) => kind === 'invariant').slice(-1);
  for (const harm of new Set([...harms.slice(0, 1), ...earliest])) {
    if (harm.found.kind === 'settled') return isShown(pair, script) ? script : undefined;
    const attempt = attemptFor(pair[0], harm);
    const steps = untilHarm(run.steps.slice(0, harm.index + 1), attempt);
    if (script.comparesAnswers && isShown(pair, scriptOf(steps))) return scriptOf(steps);
    // In another run than the author's, a different answer may be a right one.
    if (harm.found.kind === 'scenario') return undefined;
    const short = scriptOf(untilHarm(causesOf(steps, attempt), attempt));
    if (isShown(pair, short)) return short;
  }
  return undefined;
}

/** What a frame shows of the end of a run. */
const looks: readonly ((bound: Bound, run: Run) => unknown)[] = [
  ({ model }, { world }) => historyOf(world, model.lesson).map(({ outcome }) => outcome),
  ({ session }, { world }) => stateOf(session, world)?.map((each) => show(each)),
  ({ model }, { world }) => callModel('lesson.picture', () => model.lesson?.picture?.(world)),
];

function isShown(pair: Pair, script: Script): boolean {
  const observed = observeBeside(...pair, script);
  const { run, findings, counterpart } = observed;
  return (
    keySteps({ ...observed, ...pair[0] }).length <= shownStepsMax &&
    harmsIn(findings)[0]?.index === run.steps.length - 1 &&
    looks.some((look) => {
      const faulty = look(pair[0], run);
      const correct = look(pair[1], counterpart.run);
      return faulty !== undefined && JSON.stringify(faulty) !== JSON.stringify(correct);
    }) &&
    observe(pair[1], { events: eventsOf(counterpart.run) }).findings.length === 0
  );
}

type Steps = readonly Applied[];

/**
 * Plays the events of `rest` after `prefix`. Returns the steps that happen, if they end in the
 * harm.
 */
type Attempt = (prefix: Steps, rest: Steps) => Steps | undefined;

function attemptFor(faulty: Bound, { kind, found }: Located): Attempt {
  const checks = clientChecks(faulty.model);
  const atEnd = (run: Run) =>
    kind === 'clients' ? [run] : invariantsIn(faulty, run, run.steps.length - 1);
  const isHarmed = (run: Run): boolean =>
    atEnd(run).some((each) => each.found?.class === found.class);
  return (prefix, rest) => {
    const open = startRun(faulty.session, checks, prefix);
    for (const { event, before } of rest) {
      // The workload offers an input only if the protocol's assumptions allow it, so one that it
      // offered must stay so.
      const mode = mayHappen(faulty.session.scope, before, event) ? undefined : 'scripted';
      const similar = open.take(event, mode) ? undefined : similarEvent(open.world, event);
      if (similar !== undefined) open.take(similar, mode);
    }
    const run = open.finish(false);
    return isHarmed(run) ? run.steps : undefined;
  };
}

/**
 * Clients are checked only at the end of a run, so the step of their harm is found by bisection.
 */
function untilHarm(steps: Steps, attempt: Attempt): Steps {
  let low = 1;
  let high = steps.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (attempt(steps.slice(0, middle), [])) high = middle;
    else low = middle + 1;
  }
  return steps.slice(0, high);
}

/**
 * Removes the steps that the harm does not need, in a few passes from the end. Unlike the shrinker
 * of failures, it plays only what follows a removed step, which keeps the build short.
 */
function causesOf(all: Steps, attempt: Attempt): Steps {
  let steps = all;
  for (const size of [16, 1, 2, 1]) {
    for (let end = steps.length; end > 0; end -= size) {
      if (steps.length - end > (size === 1 ? 1 : 3) * causesMax) return steps;
      steps = attempt(steps.slice(0, Math.max(0, end - size)), steps.slice(end)) ?? steps;
    }
  }
  return steps;
}
