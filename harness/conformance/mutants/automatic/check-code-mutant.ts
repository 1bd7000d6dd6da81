/**
 * Checks one automatic mutant of the code, cheapest method first: find the recorded calls whose
 * results differ; check refinement on that difference only; replay the histories that reach those
 * calls; then try new histories. A kill counts only if the unmutated code passes the same check.
 */
import type { Event } from '../../../simulation/event.ts';
import { refine, refineEvents, refineMapping } from '../../checks/refine.ts';
import { replayEvents } from '../../checks/replay.ts';
import { bind } from '../../mapping/session.ts';
import type { Model } from '../../model/model.ts';
import { lacksClock, startClock } from '../../model/timed/clock-scope.ts';
import type { Failure } from '../../result/result.ts';
import { failingScenario } from '../../run/play-scenario.ts';
import { checksOf, type Run } from '../../run/run.ts';
import { strict } from '../../run/stage.ts';
import { inVariation, varies } from '../../run/variation.ts';
import { killerOf } from '../check-mutant.ts';
import { type Baseline, type Protocols, withProtocols } from './baseline.ts';
import { explore } from './explore.ts';
import { createNewHistories, type NewHistoriesOptions } from './new-histories.ts';
import { type Infection, infectionOf, type RecordedCalls } from './recorded-calls.ts';
import { unmutatedFailure } from './unmutated-failure.ts';

/** The protocols of a mutant. */
export type MutantProtocols = Protocols;

export type MutantOutcome =
  | {
      readonly status: 'killed';
      readonly killedBy: string;
      readonly events?: number;
      /** The failing run and its scope. */
      readonly token?: { readonly scope: 'refine' | 'replay'; readonly events: readonly Event[] };
    }
  | { readonly status: 'survived' | 'alike' | 'durations' | 'faulty'; readonly why: string };

export interface CodeMutantOptions extends NewHistoriesOptions {
  /**
   * The limit on explored worlds that the baseline does not reach. It is a count, so that results
   * are reproducible.
   */
  readonly newWorlds: number;
  /** Set if each mutant has passed the scenarios in an earlier check. */
  readonly skipsScenarios?: boolean;
  /**
   * Called if the events of a mutant's run also fail with the model's own programs. That is a
   * finding about the protocol.
   */
  readonly onFailure?: (failure: Failure) => void;
}

export interface CodeMutantChecker {
  check(protocols: MutantProtocols): MutantOutcome;
  /**
   * `other` is a check of the caller. It runs before the scenarios and the new histories, and a
   * result of it is final.
   */
  check<T>(protocols: MutantProtocols, other: () => T | undefined): MutantOutcome | T;
}

const noReport = { buildsReport: false } as const;

export function createCodeMutantChecker(
  baseline: Baseline,
  calls: RecordedCalls,
  options: CodeMutantOptions,
): CodeMutantChecker {
  const { model, specs, caches } = baseline;
  const inRefine = { ...noReport, cache: caches.refine };
  const inReplay = { ...noReport, cache: caches.replay };
  const kill = (failure: Failure, scope: 'refine' | 'replay', how = ''): MutantOutcome => {
    baseline.install(options.control);
    const unmutated =
      scope === 'refine'
        ? refineEvents(model, specs.refine, failure.events, inRefine)
        : replayEvents(inVariation(model, failure), specs.replay, failure.events, inReplay);
    if (unmutated !== undefined) {
      // The refine scope has an exhaustive check of its own, but this history may be new.
      baseline.install();
      const own =
        scope === 'replay' ? unmutatedFailure(model, specs.replay, failure, inReplay) : undefined;
      if (own !== undefined) options.onFailure?.(own);
      return { status: 'faulty', why: `the unmutated code fails too: ${unmutated.summary}` };
    }
    const { events } = failure;
    const killedBy = `${how}${killerOf(failure)}`;
    return { status: 'killed', killedBy, events: events.length, token: { scope, events } };
  };

  const difference = (mutated: Model, infected: ReadonlySet<number>) => {
    const session = bind(specs.refine, refineMapping(model), mutated.refine, caches.refine);
    const { newWorlds: newWorldsMax } = options;
    // A stall shows in the histories, as a fair action that is enabled at rest.
    const waived =
      model.requiredSteps === 'fair' ? specs.refine.steps : Object.keys(model.refine.waived ?? {});
    return explore(calls.graph, session, { infected, newWorldsMax, waived });
  };

  const refineFailure = (mutated: Model): Failure | undefined =>
    refine(mutated, specs.refine, { ...inRefine, failFast: true, worldsMax: options.newWorlds })
      .failure;

  /** An uncovered edge has no failing run to repeat, so the control gets the whole search, once. */
  const confirmedBy = (passes: () => boolean): ((killedBy: string) => MutantOutcome) => {
    let passed: boolean | undefined;
    return (killedBy) => {
      passed ??= passes();
      return passed
        ? { status: 'killed', killedBy: `refine: ${killedBy}` }
        : { status: 'faulty', why: 'the unmutated code fails the refinement check too' };
    };
  };
  const uncoveredInDifference = confirmedBy(() => {
    const { control } = options;
    // The baseline graph has the steps of the model's own programs.
    if (control === undefined) return true;
    baseline.install();
    const infected = infectionOf(calls, baseline, control).refine;
    baseline.install(control);
    return difference(model, infected).kind === 'nothing';
  });
  const uncoveredInWorlds = confirmedBy(() => {
    baseline.install(options.control);
    return refineFailure(model) === undefined;
  });

  const byDifference = (
    mutated: Model,
    infected: ReadonlySet<number>,
  ): MutantOutcome | undefined => {
    const found = difference(mutated, infected);
    switch (found.kind) {
      case 'nothing':
        return undefined;
      case 'unrealised':
        return uncoveredInDifference(`unrealised ${found.action}`);
      case 'wrong': {
        const failure = refineEvents(mutated, specs.refine, found.events, inRefine);
        if (failure !== undefined) return kill(failure, 'refine', 'refine: ');
        return {
          status: 'faulty',
          why: 'a step was rejected once and allowed when it was repeated',
        };
      }
    }
  };

  /**
   * A full refinement check, for a mutant whose initial world differs and so shares nothing with
   * the baseline graph.
   */
  const byWorlds = (mutated: Model): MutantOutcome | undefined => {
    const failure = refineFailure(mutated);
    if (failure === undefined) return undefined;
    return failure.kind === 'unrealised'
      ? uncoveredInWorlds(killerOf(failure))
      : kill(failure, 'refine', 'refine: ');
  };

  const byInfection = (mutated: Model, infection: Infection): MutantOutcome | undefined => {
    const refined =
      infection.kind === 'answers' ? byDifference(mutated, infection.refine) : byWorlds(mutated);
    if (refined !== undefined) return refined;
    const { clock } = model.replay;
    for (const list of infection.replay) {
      const events = lacksClock(clock, list) ? [startClock(clock), ...list] : list;
      const failure = replayEvents(mutated, specs.replay, events, inReplay);
      if (failure !== undefined) return kill(failure, 'replay');
    }
    return undefined;
  };

  /** Scenarios are short, so they run before the histories. */
  const byScenarios = (mutated: Model): MutantOutcome | undefined => {
    if (options.skipsScenarios === true) return undefined;
    const session = bind(specs.replay, model.mapping, strict(mutated.replay), caches.replay);
    const failing = failingScenario(session, checksOf(mutated), model.scenarios);
    if (failing === undefined) return undefined;
    baseline.install(options.control);
    baselineScenario ??=
      failingScenario(baseline.replay, checksOf(model), model.scenarios) ?? 'none';
    if (baselineScenario !== 'none')
      return { status: 'faulty', why: 'the unmutated code fails a scenario' };
    return { status: 'killed', killedBy: `${failing.found.kind} ${failing.found.name}` };
  };
  let baselineScenario: Run | 'none' | undefined;

  const histories = createNewHistories(baseline, options);
  const byHistories = (...args: Parameters<typeof histories.check>): MutantOutcome | undefined => {
    const found = histories.check(...args);
    if (typeof found === 'string') return { status: 'killed', killedBy: `vacuous: ${found}` };
    return found && kill(found, 'replay');
  };

  const byDurations = (protocols: MutantProtocols): MutantOutcome => {
    const why =
      'it changes only the duration of a timer or its position in a step, and any timer may fire at any time';
    // Only timed properties observe the duration of a timer, but the mutant may differ more in a
    // variation.
    const mayShow = varies(model) || (model.timed ?? []).length > 0;
    const found = mayShow
      ? byHistories(model, protocols, { ignoresTimerPositions: true })
      : undefined;
    return found ?? { status: 'durations', why };
  };

  const check = <T>(protocols: MutantProtocols, other?: () => T | undefined): MutantOutcome | T => {
    const infection = infectionOf(calls, baseline, protocols);
    const mutated = infection.kind === 'nodes' ? withProtocols(model, protocols) : model;
    const install = () => baseline.install(protocols);
    install();
    // Confirming a failure switches back to the unmutated code, so the mutant is installed again
    // after each attempt.
    const isInfected = infection.kind !== 'none' && infection.kind !== 'durations';
    const found = isInfected ? byInfection(mutated, infection) : undefined;
    if (found?.status === 'killed') return found;
    const final = other?.();
    if (final !== undefined) return final;
    install();
    // A scenario may check more than its recorded calls, such as recovery from a corrupt disk.
    const scripted = byScenarios(mutated);
    if (scripted?.status === 'killed') return scripted;
    if (infection.kind === 'durations') return byDurations(protocols);
    if (infection.kind === 'none') {
      const why = 'it behaves like the unmutated code on every recorded input';
      // It may still differ in a variation, at another time, or in its compaction.
      return byHistories(model, protocols) ?? scripted ?? { status: 'alike', why };
    }
    // If the unmutated code failed as well, another run may still tell the two apart.
    const why = 'it behaves differently, but no check fails';
    return byHistories(mutated, protocols) ?? found ?? scripted ?? { status: 'survived', why };
  };
  let controlWorks = false;
  /** Throws if the check of the unmutated code throws too. */
  const requireWorkingControl = (): void => {
    if (controlWorks) return;
    baseline.install();
    if (options.control === undefined) histories.unmutated();
    else check(options.control);
    controlWorks = true;
  };
  return {
    check<T>(protocols: MutantProtocols, other?: () => T | undefined) {
      bind(specs.replay, model.mapping, model.replay, caches.replay);
      try {
        return check(protocols, other);
      } catch (error) {
        // Some mutants fail at startup, or produce a state that makes the mapping or the workload
        // throw.
        if (!(error instanceof Error)) throw error;
        requireWorkingControl();
        return { status: 'killed', killedBy: `exception ${error.name}` };
      } finally {
        baseline.install();
      }
    },
  };
}
