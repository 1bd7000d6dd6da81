/**
 * The checks of a lab's stage. Their effort is counted in events, so a seed gives the same verdict
 * on every machine.
 */
import { replay, replayEvents } from '../../harness/conformance/checks/replay.ts';
import { searchScenarios } from '../../harness/conformance/checks/replay-scenarios.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { notCheckedRemark } from '../../harness/conformance/result/accounts.ts';
import type { Failure } from '../../harness/conformance/result/result.ts';
import { roundsMax } from '../../harness/conformance/run/rounds.ts';
import { stageOf } from '../../harness/conformance/run/stage.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { inVariation } from '../../harness/conformance/run/variation.ts';
import { apply } from '../../harness/simulation/apply.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import type { World } from '../../harness/simulation/world.ts';
import { type Check, type Outcome, type Report, runInOrder, shownFailure } from './check-edits.ts';
import { checkInvariant, checkModule } from './check-module.ts';
import { withOutput } from './code-output.ts';
import { describeShortfall, fuzzSample, withShortfalls } from './code-searches.ts';
import { type Script, shownStepsMax } from './data.ts';
import { adviceOn, firstStateProblem } from './module-mismatch.ts';
import { similarEvent } from './observe.ts';
import type { Player } from './player.ts';
import { plural } from './words.ts';

/** A run that an earlier draft has failed. Stages are counted from 0. */
export interface Regression extends Script {
  readonly stage: number;
}

export interface LabPlan {
  readonly stage: number;
  readonly seed: number;
  readonly regressions: readonly Regression[];
  /** Undefined while the module is as it was given. Code is then checked alone. */
  readonly module?: 'passed' | 'edited' | undefined;
  /** Of the guided search. */
  readonly events?: number;
  readonly shrinkTriesMax?: number;
}

/** A draft that retries a few times fails only after as many losses in a row. */
const searchEvents = 50_000;
const brief = { buildsReport: false, shrinkTriesMax: 500, describeShortfall };

export const subjects = {
  regressions: 'Regression runs',
  random: 'Random runs',
  directed: 'Directed runs',
  checker: 'Model checker',
  module: 'Your module',
  guided: 'Guided search',
} as const;

/**
 * The quick checks come first. A stage has the faults of all earlier ones, and so their regression
 * runs.
 */
export function checkLab(lab: Player, plan: LabPlan, report: Report): Promise<void> {
  const { stages = [] } = lab.data;
  const { id, file = '', check = '', comparison } = stages[plan.stage] ?? {};
  const byChecker = (config: string): Check => [
    subjects.checker,
    (onProgress) =>
      id === 'invariant'
        ? checkInvariant(lab, config)
        : checkModule(lab, config, { seed: plan.seed, onProgress }),
  ];
  if (comparison === undefined) return runInOrder(lab, [byChecker(check)], report);
  const player = lab.withModel(check);
  const known = plan.regressions.filter(({ stage }) => stage <= plan.stage);
  const ofModule = stages.find((stage) => stage.id === 'module')?.check ?? '';
  const byCode = (subject: string, check: () => Promise<Outcome>): Check => [
    subject,
    () => withOutput(player.model, check, subject !== subjects.random).catch(thrownIn(file)),
  ];
  const checks: readonly (Check | false)[] = [
    known.length > 0 && byCode(subjects.regressions, () => repeat(player, known)),
    byCode(subjects.random, () => shortest(playRandom, player, plan)),
    byCode(subjects.directed, () => playDirected(player, plan)),
    plan.module === 'edited' && [
      subjects.checker,
      async (onProgress) => beforeComparison(await byChecker(ofModule)[1](onProgress)),
    ],
    plan.module !== undefined &&
      byCode(subjects.module, () => compare(lab.withModel(comparison), plan)),
    byCode(subjects.guided, () => shortest(search, player, plan)),
  ];
  return runInOrder(
    lab,
    checks.filter((each) => each !== false),
    report,
  );
}

/** Adds the line to an exception at the top level of the learner's file, which no run reports. */
function thrownIn(file: string): (error: unknown) => Outcome {
  return (error) => {
    const places = String(Object(error).stack).match(/[\w-]+\.ts:\d+/g) ?? [];
    const place = places.find((each) => each.startsWith(`${file}:`));
    if (place === undefined) throw error;
    return { verdict: 'error', words: `${error} at ${place}` };
  };
}

function beforeComparison(ofModule: Outcome): Outcome {
  if (ofModule.verdict === 'ok') return ofModule;
  const why = 'Your code must follow your module, which does not pass yet.';
  return { ...ofModule, words: `${why}\n${ofModule.words}` };
}

const isNondeterminism = (failure: Failure | undefined): boolean =>
  failure?.kind === 'nondeterminism' || /not deterministic/.test(failure?.summary ?? '');

/**
 * A draft that the simulator cannot copy or repeat may be a correct protocol, so it is an error and
 * no violation.
 */
async function refutation(player: Player, failure: Failure): Promise<Outcome> {
  const { kind, summary } = failure;
  if (kind === 'exception' && /JSON cannot carry|not plain data/.test(summary))
    return { verdict: 'error', words: summary.replace(/^.*?ProgramError: /, '') };
  // Earlier runs may have filled a variable of the module. Only in a new copy does this run change
  // it.
  const model = inVariation(await player.withModel(player.data.model).model(), failure);
  const again = replayEvents(model, player.spec(model.replay.config), failure.events, brief);
  if (![failure, again].some(isNondeterminism)) return shownFailure(player, failure);
  const words =
    'The same events gave different results, so this draft cannot be checked.\nKeep all state in fields of the node: other variables and static fields are shared by all nodes and runs. Use no clock or random numbers.';
  return { verdict: 'error', words };
}

async function repeat(player: Player, scripts: readonly Script[]): Promise<Outcome> {
  for (const script of scripts) {
    const model = inVariation(await player.model(), script);
    const spec = player.spec(model.replay.config);
    const failure = replayEvents(model, spec, adapted(model, script), { ...brief, shrinks: true });
    if (failure) return refutation(player, { ...model.replay.variation, ...failure });
  }
  const words = `No violation in ${plural(scripts.length, 'run')} that failed before, as far as the events still apply.`;
  return { verdict: 'ok', words };
}

/** The learner may have changed the fields of the messages since the run was stored. */
function adapted({ replay: { protocol, options } }: Model, { events }: Script): readonly Event[] {
  const result = [...events];
  // The checked run reports an exception.
  orThrown(() => {
    let world = createWorld(protocol, options);
    for (const [index, stored] of events.entries()) {
      const event = apply(world, stored) ? stored : (similarEvent(world, stored) ?? stored);
      result[index] = event;
      world = apply(world, event) ?? world;
    }
    return undefined;
  });
  return result;
}

async function playRandom(player: Player, plan: LabPlan): Promise<Outcome> {
  const model = { ...(await player.model()), scenarios: [] };
  const options = { ...brief, ...plan, roundsMax, twice: true };
  const result = replay(model, player.spec(model.replay.config), options);
  const { verdict, failure, histories, outcomes, faults, shortfalls } = result;
  if (failure) return refutation(player, failure);
  const passed = `No violation in ${plural(histories, 'run')}`;
  if (verdict !== 'ok') return { verdict: 'unknown', words: withShortfalls(passed, shortfalls) };
  const calls = outcomes.ok > 0 ? ` with ${plural(outcomes.ok, 'answered call')}` : '';
  const injected = Object.entries(faults).map(([fault, { injected }]) => `${fault} ${injected}×`);
  const remarks = [injected.join(', '), notCheckedRemark(result)].filter(Boolean);
  return { verdict, words: `${[passed + calls, ...remarks].join('; ')}.` };
}

/**
 * A directed run may have more calls and inputs than the stage's workload allows, and other
 * operations. Only those bounds are lifted. A call still goes only to a node that the workload
 * would call in that state, because the learner may rely on that.
 */
function offering(model: Model, events: readonly Event[]): Model {
  const workload = (world: World): readonly Event[] => {
    const called = model.replay
      .workload({ ...world, history: [] })
      .flatMap((event) => (event.type === 'call' ? event.node : []));
    return events.filter(
      (event) => event.type === 'input' || (event.type === 'call' && called.includes(event.node)),
    );
  };
  return { ...model, replay: { ...model.replay, workload } };
}

/**
 * The stage's runs by links, of silence and of length. One that fits the stage's bounds is shrunk.
 */
async function playDirected(player: Player, plan: LabPlan): Promise<Outcome> {
  const model = await player.model();
  const spec = player.spec(model.replay.config);
  const options = { ...brief, ...plan, shrinks: true };
  let unjudged = 0;
  for (const scenario of model.scenarios ?? []) {
    const count = (run: { readonly unjudged: string | undefined }): void => {
      if (run.unjudged !== undefined) unjudged += 1;
    };
    const failure = searchScenarios(stageOf(model, spec), [scenario], count, options);
    if (failure === undefined) continue;
    const shrunk =
      replayEvents(model, spec, failure.events, options) ??
      replayEvents(offering(model, failure.events), spec, failure.events, options);
    const outcome = await refutation(player, shrunk ?? failure);
    return { ...outcome, words: `${outcome.words} Found in the run “${scenario.name}”.` };
  }
  if (unjudged > 0)
    return { verdict: 'unknown', words: `${plural(unjudged, 'run')} could not be checked.` };
  return {
    verdict: 'ok',
    words: `No violation in ${plural(model.scenarios?.length ?? 0, 'run')}.`,
  };
}

/**
 * Shrinking can end in a long run from which no event can go. A second search may then find a
 * shorter one.
 */
async function shortest(find: typeof search, player: Player, plan: LabPlan): Promise<Outcome> {
  const first = await find(player, plan);
  const length = first.recording?.frames.length ?? 0;
  if (length <= shownStepsMax || plan.shrinkTriesMax === 0) return first;
  const second = await search(player, { ...plan, seed: plan.seed + 1 });
  return (second.recording?.frames.length ?? length) < length ? second : first;
}

async function search(player: Player, plan: LabPlan): Promise<Outcome> {
  const options = { ...brief, events: searchEvents, ...plan };
  const searched = await fuzzSample(player, await player.model(), options);
  return 'failure' in searched ? refutation(player, searched.failure) : searched;
}

/** Random runs in which each step must be one of the learner's module. */
async function compare(player: Player, plan: LabPlan): Promise<Outcome> {
  const model = await player.model();
  const spec = player.spec(model.replay.config);
  const problem = firstStateProblem(model, spec);
  if (problem !== undefined) return { verdict: 'violation', words: problem };
  // The module describes the finished design, of which the code may have only a part so far.
  const untaken = Object.fromEntries(
    [...spec.actions.keys()].map((name) => [name, 'a later stage']),
  );
  const lenient = { ...model, evidence: { ...model.evidence, untaken } };
  const result = replay(lenient, spec, { ...brief, ...plan, roundsMax });
  const { verdict, failure, histories, shortfalls } = result;
  if (failure !== undefined) {
    // The run may pass without the module, so it is no regression run.
    const { script: _, ...outcome } = await refutation(player, failure);
    return { ...outcome, ...adviceOn(outcome) };
  }
  const passed = `It allows every step of your code in ${plural(histories, 'run')}`;
  if (verdict !== 'ok') return { verdict: 'unknown', words: withShortfalls(passed, shortfalls) };
  return { verdict, words: `${passed}.` };
}
