/**
 * Checks one named mutant of the code: first where its `shownBy` hint points, then by each search
 * and the scenarios, and last on further seeds. A kill counts only if the unmutated code passes the
 * same check. Otherwise a check that always fails would kill every mutant.
 */

import { ProgramError } from '../../simulation/program-error.ts';
import type { Spec } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import { seedOfProcess } from '../checks/fuzz.ts';
import { canRefine, refine, refineEvents } from '../checks/refine.ts';
import { replay, replayEvents } from '../checks/replay.ts';
import { shrinkAndReport } from '../explain/shrink-and-report.ts';
import { Fuzzer } from '../fuzz/fuzzer.ts';
import { MappingError } from '../mapping/dictionary.ts';
import { bind, createSessionCache } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import type { Mutant } from '../model/mutant.ts';
import type { Failure } from '../result/result.ts';
import { defaultSeed, seedOfRound } from '../run/rounds.ts';
import { inVariation, varies } from '../run/variation.ts';
import { checkBySoak } from './soak-mutant.ts';

export interface MutantCheck {
  readonly killed: boolean;
  readonly killedBy?: string;
  readonly shownBy?: string | number;
  readonly histories: number;
  readonly events?: number;
  readonly error?: string;
}

export interface MutantChecker {
  /** `shownBy` is the mutant's hint at what kills it. */
  check(mutated: Model, shownBy?: Mutant['shownBy']): MutantCheck;
}

/** The default number of histories for one mutant. Beyond it, refine finds a bug faster. */
export const historiesMax = 300;
/**
 * A survivor costs a whole replay and a soak in each round, so it gets fewer rounds than evidence
 * does.
 */
const survivorRoundsMax = 4;
/** The events that the fuzzer gets for each history of a mutant's budget. */
const fuzzEventsPerHistory = 100;
const noReport = { buildsReport: false } as const;

interface Specs {
  readonly replaySpec: Spec;
  readonly refineSpec: Spec;
}

interface Options {
  readonly histories?: number;
  readonly seed?: number;
}

export function createMutantChecker(
  unmutated: Model,
  specs: Specs,
  options: Options,
): MutantChecker {
  const byReplay = replayCheck(unmutated, specs.replaySpec, options);
  const byRefine = refineCheck(unmutated, specs.refineSpec);
  const { seed } = options;
  /** The attempts on a mutant, in order. Each runs only when it is asked for. */
  function* attempts(mutated: Model, hint: Mutant['shownBy']): Generator<MutantCheck> {
    const unscripted = { ...mutated, scenarios: [] };
    const searches = new Map<unknown, () => MutantCheck>([
      ['refine', () => byRefine(mutated, 0)],
      ['soak', () => checkBySoak({ mutated, unmutated, seed })],
      ['fuzz', () => checkByFuzz(mutated, unmutated, specs.replaySpec, options)],
    ]);
    function* scripted(isChosen: (name: string) => boolean): Generator<MutantCheck> {
      for (const one of mutated.scenarios ?? [])
        if (isChosen(one.name))
          yield { ...byReplay({ ...mutated, scenarios: [one] }, 0), shownBy: one.name };
    }
    const random = (only?: number): MutantCheck => {
      const outcome = byReplay(unscripted, only);
      return { ...outcome, shownBy: outcome.histories };
    };
    const hinted = searches.get(hint);
    if (hinted !== undefined) yield { ...hinted(), shownBy: hint as string };
    // The number of a history is valid only for the default seed.
    if (typeof hint === 'number' && seed === undefined) yield random(hint);
    // Scenarios are fast. But where hints are recorded, they should tell what the searches find by
    // themselves.
    const isEarly = (name: string): boolean => name === hint || unmutated.recorded === undefined;
    yield* scripted((name) => name === hint);
    yield* scripted((name) => name !== hint && isEarly(name));
    yield random();
    for (const [name, search] of searches)
      if (name !== hint) yield { ...search(), shownBy: name as string };
    yield* scripted((name) => !isEarly(name));
    // The default seed comes first, because the model's scopes were chosen with it.
    for (let round = seed === undefined ? 1 : 0; round < survivorRoundsMax; round++) {
      const further = { ...options, seed: seedOfRound(defaultSeed, round) };
      yield replayCheck(unmutated, specs.replaySpec, further)(unscripted);
      yield checkBySoak({ mutated, unmutated, seed: further.seed });
      if (round === 0) yield checkByFuzz(mutated, unmutated, specs.replaySpec, further);
    }
  }
  let areSettingsChecked = !varies(unmutated);
  /** Throws if the unmutated code cannot run in a drawn setting either. */
  const checkSettings = (): void => {
    if (!areSettingsChecked) byReplay(unmutated);
    areSettingsChecked = true;
  };
  return {
    check(mutated, shownBy) {
      bind(specs.replaySpec, unmutated.mapping, unmutated.replay);
      try {
        return firstDecisive(attempts(mutated, shownBy));
      } catch (error) {
        // Some mutants fail at startup, or produce a state that the mapping cannot read.
        if (!(error instanceof ProgramError || error instanceof MappingError)) throw error;
        checkSettings();
        return { killed: true, killedBy: `exception ${error.name}`, histories: 0 };
      }
    },
  };
}

function firstDecisive(attempts: Iterable<MutantCheck>): MutantCheck {
  let histories = 0;
  for (const outcome of attempts) {
    histories += outcome.histories;
    if (outcome.killed || outcome.error !== undefined) return { ...outcome, histories };
  }
  return { killed: false, histories };
}

function checkByFuzz(
  mutated: Model,
  unmutated: Model,
  spec: Spec,
  { seed = defaultSeed, histories = historiesMax }: Options,
): MutantCheck {
  const fuzzer = new Fuzzer(mutated, spec, { seed: seedOfProcess(seed, 0) });
  const { counts } = fuzzer;
  const eventsMax = histories * fuzzEventsPerHistory;
  while (!fuzzer.failing && Math.max(counts.events, counts.runs) < eventsMax) fuzzer.next();
  if (fuzzer.failing === undefined) return { killed: false, histories: 0 };
  const { session, checks, run } = fuzzer.failing;
  activate(session.spec);
  const failure = shrinkAndReport(session, checks, run, { ...noReport, shrinkTriesMax: 0 });
  const baseline = replayEvents(inVariation(unmutated, failure), spec, failure.events, noReport);
  return kill(`fuzz: ${killerOf(failure)}`, failure, 0, baseline);
}

/**
 * Returns the check of a mutant by the scenarios and all histories, or only the history with the
 * number `only`.
 */
function replayCheck(unmutated: Model, spec: Spec, options: Options) {
  // Mutants and the unmutated code mostly check the same steps, so they share the caches.
  const shared = { ...noReport, cache: createSessionCache() };
  /**
   * Runs the failing events or scenario on the unmutated code, and returns its failure if it has
   * one.
   */
  const baselineFailure = (failure: Failure): Failure | undefined => {
    const { kind, name, events } = failure;
    // A forbidden step or a violated invariant shows within the events, so this run need not
    // settle.
    const settles = kind !== 'step' && kind !== 'invariant';
    if (kind !== 'scenario')
      return replayEvents(inVariation(unmutated, failure), spec, events, { ...shared, settles });
    const scenarios = unmutated.scenarios?.filter((scenario) => scenario.name === name) ?? [];
    return replay({ ...unmutated, scenarios }, spec, { ...shared, only: 0 }).failure;
  };
  return (mutated: Model, only?: number): MutantCheck => {
    const { seed, histories = Math.min(historiesMax, mutated.replay.histories) } = options;
    const replayed = replay(mutated, spec, {
      ...shared,
      histories,
      // Any failing run kills the mutant, so it is not shrunk.
      shrinkTriesMax: 0,
      ...(only === undefined ? {} : { only }),
      ...(seed === undefined ? {} : { seed }),
    });
    const { failure } = replayed;
    const count = only ?? replayed.histories;
    if (failure === undefined) return { killed: false, histories: only === undefined ? count : 0 };
    return kill(killerOf(failure), failure, count, baselineFailure(failure));
  };
}

/**
 * Returns the check of a mutant by refine. `histories` is the number that the mutant has survived.
 */
export function refineCheck(
  unmutated: Model,
  spec: Spec,
): (mutated: Model, histories: number) => MutantCheck {
  let baselineRefined: Failure | 'none' | undefined;
  const refineBaseline = (): Failure | undefined => {
    baselineRefined ??= refine(unmutated, spec, noReport).failure ?? 'none';
    return baselineRefined === 'none' ? undefined : baselineRefined;
  };
  return (mutated: Model, histories: number): MutantCheck => {
    if (!canRefine(unmutated)) return { killed: false, histories };
    const { failure } = refine(mutated, spec, { ...noReport, failFast: true });
    if (failure === undefined) return { killed: false, histories };
    const baseline =
      failure.kind === 'uncovered'
        ? refineBaseline()
        : refineEvents(unmutated, spec, failure.events, noReport);
    return kill(`refine: ${killerOf(failure)}`, failure, histories, baseline);
  };
}

function kill(
  killedBy: string,
  failure: Failure,
  histories: number,
  unmutated: Failure | undefined,
): MutantCheck {
  if (unmutated === undefined)
    return { killed: true, killedBy, histories, events: failure.events.length };
  const error = `the unmutated code fails on the same events: ${unmutated.summary}`;
  return { killed: false, histories, error };
}

/**
 * The kind of check and its subject: `step ReceiveCommit`, `invariant Consistent`,
 * `linearizability`.
 */
export function killerOf({ kind, name }: Failure): string {
  if (kind === 'consistency') return 'linearizability';
  return name === undefined || name === kind ? kind : `${kind} ${name}`;
}
