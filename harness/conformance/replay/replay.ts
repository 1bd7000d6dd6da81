/**
 * Replay: random histories of the code. Each step is checked against the spec, and the client history at the end. A
 * failure is shrunk to a minimal event list, which is plain data and can be replayed anywhere. Only an investigation
 * has a time limit, so the same seed gives the same histories and verdict on every machine.
 */
import fc from 'fast-check';
import type { Event } from '../../simulation/event.ts';
import type { Spec } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import {
  begin,
  eventListOf,
  offerRun,
  type ReportOptions,
  reportRun,
  verdictOfFailure,
} from '../explain/failure.ts';
import type { Finding } from '../explain/finding.ts';
import { type FunctionOf, functionFinder } from '../explain/function-of-action.ts';
import { sceneOf } from '../explain/scene-of-run.ts';
import { isInterrupted } from '../mapping/dictionary.ts';
import { createSessionCache, type Session, type SessionCache } from '../mapping/session.ts';
import type { Model } from '../model.ts';
import type { Scene } from '../report/scene.ts';
import type { Failure, ReplayResult, Verdict } from '../result.ts';
import { lacksClock } from '../timed/clock-scope.ts';
import { Coverage } from './coverage.ts';
import { DepthMeter, depthShortfalls } from './depth.ts';
import { createMeter, shortfallsOf } from './evidence.ts';
import { plans } from './plan.ts';
import { failingScenario } from './play-scenario.ts';
import { seedOfRound } from './rounds.ts';
import { type Checks, checksOf, type Run, runEvents, runOnce, unchecked } from './run.ts';
import { hiddenNondeterminism } from './run-twice.ts';
import { type SearchOptions, searchFailure } from './search.ts';
import { shrink } from './shrink.ts';
import { shrinkersOf } from './shrink-simplify.ts';
import { type Played, play, type Stage, stageOf } from './stage.ts';
import { reportUnrepeatable } from './unrepeatable.ts';
import { variationLines } from './variation.ts';
import { type Staged, shrinkVariation, variedCount, variedHistories } from './varied-histories.ts';

/** The value is arbitrary. A fixed seed keeps passing runs reproducible. */
export const defaultSeed = 2020;

/** A thorough run has this many times the model's histories. */
export const thoroughFactor = 10;

export interface ReplayOptions extends ReportOptions, SearchOptions {
  /** Default: `defaultSeed`. */
  readonly seed?: number;
  /** While the evidence is too little, further rounds of as many histories follow, up to this number in all. Default: 1. */
  readonly roundsMax?: number;
  /** Milliseconds, from any origin. */
  readonly clock?: () => number;
  readonly cache?: SessionCache | undefined;
  /** Called with each random history that has run. */
  readonly onHistory?: (run: Played) => void;
}

/**
 * `spec` must be loaded with the configuration of `model.replay`. Throws MappingError if the mapping does not match it.
 */
export function replay(model: Model, spec: Spec, options: ReplayOptions = {}): ReplayResult {
  const { seed = defaultSeed, clock = () => performance.now() } = options;
  const begun = clock();
  const { cache = createSessionCache() } = options;
  const fixed = stageOf(model, spec, cache);
  const { session, checks } = fixed;
  const meter = createMeter(model, session);
  const depthMeter = new DepthMeter(model, { warns: options.buildsReport !== false });
  const onRun: OnRun = (stage, run) => {
    meter.add(run, run.refused, stage.session, stage.checks.model);
    depthMeter.add(run, stage.checks.model);
    options.onHistory?.(run);
  };
  const lacking = (): readonly string[] => [
    ...shortfallsOf(model, meter.total(), meter.timedNames()),
    ...depthShortfalls(depthMeter.total()),
  ];
  const search = (round: number): Searched => {
    const roundSeed = seedOfRound(seed, round);
    const first = searchFailure(fixed, onRun, options, roundSeed);
    const random =
      first.failing === undefined
        ? first.hidden
        : shrinkAndReport(session, checks, first.failing, options);
    if (random !== undefined) return { failure: { ...random, seed }, unjudged: first.unjudged };
    // Scenarios run after the random histories, because only a random failure can be shrunk.
    const scenarios = round === 0 ? model.scenarios : [];
    const scripted = failingScenario(session, checks, scenarios, (run) =>
      depthMeter.add(run, model),
    );
    if (scripted !== undefined)
      return { failure: reportRun(session, checks, scripted, options), unjudged: first.unjudged };
    const second = searchVaried({ spec, fixed }, onRun, { ...options, cache }, roundSeed);
    const failure = second.failure && { ...second.failure, seed };
    return { failure, unjudged: first.unjudged + second.unjudged };
  };
  let { failure, unjudged } = search(0);
  let rounds = 1;
  const { roundsMax = 1 } = options;
  while (failure === undefined && unjudged === 0 && rounds < roundsMax && lacking().length > 0)
    ({ failure, unjudged } = search(rounds++));
  const [measures, depth] = [meter.total(), depthMeter.total()];
  const shortfalls = failure ? [] : lacking();
  const sample = failure === undefined ? meter.sample() : undefined;
  activate(session.spec);
  return {
    verdict: verdictOf(failure, unjudged, shortfalls),
    seconds: (clock() - begun) / 1000,
    seed,
    ...(rounds === 1 ? {} : { rounds }),
    ...measures,
    ...(Object.keys(depth).length === 0 ? {} : { depth }),
    shortfalls:
      unjudged > 0 ? [`${unjudged} histories could not be checked`, ...shortfalls] : shortfalls,
    ...(sample === undefined ? {} : { sample: sceneOf(session, sample, finder(session, options)) }),
    ...(failure === undefined ? {} : { failure }),
  };
}

type OnRun = (stage: Stage, run: Played) => void;

interface Searched {
  readonly failure: Failure | undefined;
  readonly unjudged: number;
}

/** Runs the histories with a drawn setting or with nodes down. Their numbers follow those of the fixed scope. */
function searchVaried(
  { spec, fixed }: { readonly spec: Spec; readonly fixed: Stage },
  onRun: OnRun,
  options: ReplayOptions,
  seed: number,
): Searched {
  const { model } = fixed.checks;
  const { histories: before = model.replay.histories, cache, beforeHistory } = options;
  const only = options.only === undefined ? undefined : options.only - before;
  const total = variedCount(model, before);
  const count = only !== undefined && (only < 1 || only > total) ? 0 : total;
  const asked = { seed, count, only, cache, beforeHistory, judged: true };
  let unjudged = 0;
  let done = before;
  for (const staged of variedHistories(model, { spec, fixed: fixed.session }, asked)) {
    const { session, checks, run } = staged;
    onRun(staged, run);
    if (++done % 16 === 0) options.onProgress?.({ done, total: before + total, unit: 'histories' });
    if (run.unjudged !== undefined) unjudged += 1;
    if (run.found !== undefined) {
      const isOver = begin(options, 'setting');
      offerRun(staged, options);
      const simple =
        options.shrinkTriesMax === 0
          ? staged
          : shrinkVariation(model, spec, staged, { ...asked, isOver });
      const failure = shrinkAndReport(simple.session, simple.checks, simple.run, options);
      return { failure: { ...failure, ...simple.checks.model.replay.variation }, unjudged };
    }
    const hidden = options.twice && hiddenNondeterminism(session.scope, session.initial, run.steps);
    if (hidden) {
      const { variation } = checks.model.replay;
      const story = [hidden.story, ...variationLines(variation)].join('\n');
      return { failure: { ...hidden, story, ...variation }, unjudged };
    }
  }
  return { failure: undefined, unjudged };
}

function finder(session: Session, { sources }: ReportOptions): FunctionOf {
  return functionFinder(sources, session);
}

/**
 * Runs an event list, and returns its failure with the report, if any. With `settles: false` the run ends at its last
 * event.
 */
export function replayEvents(
  model: Model,
  spec: Spec,
  events: readonly Event[],
  options: ReportOptions & Pick<ReplayOptions, 'cache'> & { readonly settles?: boolean } = {},
): Failure | undefined {
  const { session, checks } = stageOf(model, spec, options.cache);
  const run =
    options.settles === false
      ? runOnce(session, checks, events, false)
      : runEvents(session, checks, events);
  return failureOf(session, checks, run, options);
}

function failureOf(
  session: Session,
  checks: Checks,
  { found, ...run }: Run,
  options: ReportOptions,
): Failure | undefined {
  return found && reportRun(session, checks, { ...run, found }, options);
}

export interface RecordedRunResult {
  readonly failure: Failure | undefined;
  /** The reason why a check could not finish, if any. */
  readonly unjudged: string | undefined;
}

/** Checks a recorded run as it is: the workload's bounds do not apply, and the run is not settled. */
export function checkRecorded(
  model: Model,
  spec: Spec,
  events: readonly Event[],
  options: ReportOptions = {},
): RecordedRunResult {
  const { session, checks } = stageOf(model, spec);
  const run = runOnce(session, checks, events, false, 'scripted');
  return { failure: failureOf(session, checks, run, options), unjudged: run.unjudged };
}

/** The diagram data of an event list, whether it fails or not. */
export function sceneOfEvents(
  model: Model,
  spec: Spec,
  events: readonly Event[],
  options: ReportOptions = {},
): Scene {
  const { session, checks } = stageOf(model, spec);
  const run = runEvents(session, checks, events);
  activate(session.spec);
  return sceneOf(session, run, finder(session, options));
}

/**
 * Yields the histories of `replay` in the fixed scope, for callers that record what the code executes. They are checked only with
 * `judged`.
 */
export function* histories(
  model: Model,
  session: Session,
  options: {
    readonly seed?: number | undefined;
    readonly histories: number;
    readonly judged?: boolean;
  },
): Generator<Run> {
  const { seed = defaultSeed, judged = false } = options;
  const checks = judged ? checksOf(model) : unchecked(checksOf(model));
  const coverage = new Coverage();
  const all = plans(session.scope, model.replay.eventsMax);
  for (const plan of fc.sample(all, { seed, numRuns: options.histories }))
    yield play(session, checks, { plan, coverage }, true);
}

/** Yields the histories of `replay` that the mapping describes, each with its stage: all but those with two settings. */
export function* allHistories(
  model: Model,
  session: Session,
  options: Parameters<typeof histories>[2],
): Generator<Staged> {
  const { seed = defaultSeed, judged = false } = options;
  const checks = judged ? checksOf(model) : unchecked(checksOf(model));
  for (const run of histories(model, session, options)) yield { session, checks, run };
  const count = variedCount(model, options.histories);
  const stages = { spec: session.spec, fixed: session };
  for (const staged of variedHistories(model, stages, { seed, count, judged })) {
    if (staged.checks.model.replay.variation?.restartSetting !== undefined) return;
    yield staged;
  }
}

const eventTriesMax = 2_000;

/** Shrinks a failing run to the fewest and simplest events, and builds its report. */
export function shrinkAndReport(
  session: Session,
  checks: Checks,
  shown: Run,
  options: ReportOptions & Pick<ReplayOptions, 'shrinkTriesMax'>,
): Failure {
  // These failures decide the side at fault by themselves, so shrinking gets all the time.
  const isPlain = ['property', 'invariant', 'settled'].includes(shown.found?.kind ?? '');
  const isOver = begin(options, 'events', isPlain ? 1 : undefined);
  offerRun({ session, checks, run: shown }, options);
  const failing = uncut(session, checks, shown) ?? shown;
  const target = (failing.found as Finding).class;
  let settles = failing.found?.kind === 'settled';
  const again = (events: readonly Event[]): readonly Event[] | undefined => {
    if (failing.world.clock && lacksClock(session.scope.clock, events)) return undefined;
    const run = runOnce(session, checks, events, settles);
    if (run.found?.class !== target) return undefined;
    offerRun({ session, checks, run }, options);
    return eventListOf(run);
  };
  let first = again(eventListOf(failing));
  if (first === undefined) {
    // An exception during settling leaves no event in the list, so try again with settling.
    settles = true;
    first = again(eventListOf(failing));
  }
  if (first === undefined) return reportUnrepeatable(session, failing, options);
  const triesMax = options.shrinkTriesMax ?? eventTriesMax;
  const { events } = shrink(first, again, shrinkersOf(session), triesMax, isOver);
  const run = runOnce(session, checks, events, settles);
  const { found } = run;
  if (found === undefined) return reportUnrepeatable(session, failing, options);
  const failure = reportRun(session, checks, { ...run, found }, options);
  const { investigation } = options;
  if (investigation?.hasStopped('events') !== true) return failure;
  return { ...failure, unshrunk: investigation.seconds === 0 ? 'skipped' : 'unfinished' };
}

/**
 * If the last step is also forbidden without the crash that interrupts it, drop the crash, which would only distract.
 */
function uncut(session: Session, checks: Checks, failing: Run): Run | undefined {
  const events = eventListOf(failing);
  const last = events.at(-1);
  if (failing.found?.kind !== 'step' || last === undefined || !isInterrupted(last))
    return undefined;
  const {
    crashAfter: _,
    kept: __,
    ...whole
  } = last as Event & { crashAfter: number; kept?: unknown };
  const run = runOnce(session, checks, [...events.slice(0, -1), whole as Event], false);
  return run.found?.kind === 'step' ? run : undefined;
}

export function verdictOf(
  failure: Failure | undefined,
  unjudged: number,
  shortfalls: readonly string[],
): Verdict {
  if (failure !== undefined) return verdictOfFailure(failure);
  if (unjudged > 0) return 'unknown';
  return shortfalls.length > 0 ? 'vacuous' : 'ok';
}
