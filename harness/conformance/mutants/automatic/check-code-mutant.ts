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
import { checksOf } from '../../run/run.ts';
import { strict } from '../../run/stage.ts';
import { inVariation, varies } from '../../run/variation.ts';
import { killerOf } from '../check-mutant.ts';
import { type Baseline, type Protocols, withProtocols } from './baseline.ts';
import { explore } from './explore.ts';
import {
  createNewHistories,
  type NewHistories,
  type NewHistoriesOptions,
} from './new-histories.ts';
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
  return new Checker(baseline, calls, options);
}

/**
 * The control is the unmutated code, loaded in the same way as a mutant. Confirming a kill installs
 * the control in place of the mutant.
 */
class Checker implements CodeMutantChecker {
  readonly #baseline: Baseline;
  readonly #calls: RecordedCalls;
  readonly #options: CodeMutantOptions;
  readonly #histories: NewHistories;
  readonly #inRefine;
  readonly #inReplay;
  // These checks of the control are the same for every mutant, so each is made at most once.
  #controlPassesDifference: boolean | undefined;
  #controlPassesRefinement: boolean | undefined;
  #controlPassesScenarios: boolean | undefined;
  #controlWorks = false;

  constructor(baseline: Baseline, calls: RecordedCalls, options: CodeMutantOptions) {
    this.#baseline = baseline;
    this.#calls = calls;
    this.#options = options;
    this.#inRefine = { ...noReport, cache: baseline.caches.refine };
    this.#inReplay = { ...noReport, cache: baseline.caches.replay };
    this.#histories = createNewHistories(baseline, options);
  }

  check<T>(protocols: MutantProtocols, other?: () => T | undefined): MutantOutcome | T {
    const { model, specs, caches } = this.#baseline;
    bind(specs.replay, model.mapping, model.replay, caches.replay);
    try {
      return this.#tryAllMethods(protocols, other);
    } catch (error) {
      // Some mutants fail at startup, or produce a state that makes the mapping or the workload
      // throw.
      if (!(error instanceof Error)) throw error;
      this.#requireWorkingControl();
      return { status: 'killed', killedBy: `exception ${error.name}` };
    } finally {
      this.#baseline.install();
    }
  }

  #tryAllMethods<T>(protocols: MutantProtocols, other?: () => T | undefined): MutantOutcome | T {
    const baseline = this.#baseline;
    const { model } = baseline;
    const infection = infectionOf(this.#calls, baseline, protocols);
    const mutated = infection.kind === 'nodes' ? withProtocols(model, protocols) : model;
    baseline.install(protocols);
    const isInfected = infection.kind !== 'none' && infection.kind !== 'durations';
    const recorded = isInfected ? this.#byInfection(mutated, infection) : undefined;
    if (recorded?.status === 'killed') return recorded;
    const final = other?.();
    if (final !== undefined) return final;
    // Confirming a failure may have switched back to the unmutated code.
    baseline.install(protocols);
    // A scenario may check more than its recorded calls, such as recovery from a corrupt disk.
    const scripted = this.#byScenarios(mutated);
    if (scripted?.status === 'killed') return scripted;
    if (infection.kind === 'durations') return this.#byDurations(protocols);
    if (infection.kind === 'none') {
      const why = 'it behaves like the unmutated code on every recorded input';
      // It may still differ in a variation, at another time, or in its compaction.
      return this.#byHistories(model, protocols) ?? scripted ?? { status: 'alike', why };
    }
    // If the unmutated code failed as well, another run may still tell the two apart.
    const why = 'it behaves differently, but no check fails';
    return (
      this.#byHistories(mutated, protocols) ?? recorded ?? scripted ?? { status: 'survived', why }
    );
  }

  /** Throws if the check of the unmutated code throws too. */
  #requireWorkingControl(): void {
    if (this.#controlWorks) return;
    const { control } = this.#options;
    this.#baseline.install();
    if (control === undefined) this.#histories.unmutated();
    else this.#tryAllMethods(control);
    this.#controlWorks = true;
  }

  /** A failure of the mutant is a kill only if the control passes the same events. */
  #confirmKill(failure: Failure, scope: 'refine' | 'replay'): MutantOutcome {
    const baseline = this.#baseline;
    const { model, specs } = baseline;
    const { events } = failure;
    baseline.install(this.#options.control);
    const controlFailure =
      scope === 'refine'
        ? refineEvents(model, specs.refine, events, this.#inRefine)
        : replayEvents(inVariation(model, failure), specs.replay, events, this.#inReplay);
    if (controlFailure === undefined) {
      const killedBy = `${scope === 'refine' ? 'refine: ' : ''}${killerOf(failure)}`;
      return { status: 'killed', killedBy, events: events.length, token: { scope, events } };
    }
    baseline.install();
    // The refine scope has an exhaustive check of its own, but a history of replay may be new.
    if (scope === 'replay') {
      const protocolFailure = unmutatedFailure(model, specs.replay, failure, this.#inReplay);
      if (protocolFailure !== undefined) this.#options.onFailure?.(protocolFailure);
    }
    return { status: 'faulty', why: `the unmutated code fails too: ${controlFailure.summary}` };
  }

  /**
   * Checks the worlds and the histories in which the mutant answers a recorded call differently.
   */
  #byInfection(mutated: Model, infection: Infection): MutantOutcome | undefined {
    const { model, specs } = this.#baseline;
    const refined =
      infection.kind === 'answers'
        ? this.#byDifference(mutated, infection.refine)
        : this.#byFullRefinement(mutated);
    if (refined !== undefined) return refined;
    const { clock } = model.replay;
    for (const list of infection.replay) {
      const events = lacksClock(clock, list) ? [startClock(clock), ...list] : list;
      const failure = replayEvents(mutated, specs.replay, events, this.#inReplay);
      if (failure !== undefined) return this.#confirmKill(failure, 'replay');
    }
    return undefined;
  }

  #byDifference(mutated: Model, infected: ReadonlySet<number>): MutantOutcome | undefined {
    const explored = this.#exploreDifference(mutated, infected);
    if (explored.kind === 'nothing') return undefined;
    if (explored.kind === 'uncovered') {
      this.#controlPassesDifference ??= this.#exploreControl();
      return uncoveredOutcome(`uncovered ${explored.action}`, this.#controlPassesDifference);
    }
    const { specs } = this.#baseline;
    const failure = refineEvents(mutated, specs.refine, explored.events, this.#inRefine);
    if (failure !== undefined) return this.#confirmKill(failure, 'refine');
    return { status: 'faulty', why: 'a step was rejected once and allowed when it was repeated' };
  }

  #exploreDifference(mutated: Model, infected: ReadonlySet<number>): ReturnType<typeof explore> {
    const { model, specs, caches } = this.#baseline;
    const session = bind(specs.refine, refineMapping(model), mutated.refine, caches.refine);
    const newWorldsMax = this.#options.newWorlds;
    // A stall shows in the histories, as a fair action that is enabled at rest.
    const waived =
      model.requiredSteps === 'fair' ? specs.refine.steps : Object.keys(model.refine.waived ?? {});
    return explore(this.#calls.graph, session, { infected, newWorldsMax, waived });
  }

  /** Returns whether the control passes the search that `#byDifference` makes for a mutant. */
  #exploreControl(): boolean {
    const baseline = this.#baseline;
    const { control } = this.#options;
    // The baseline graph has the steps of the model's own programs.
    if (control === undefined) return true;
    baseline.install();
    const infected = infectionOf(this.#calls, baseline, control).refine;
    baseline.install(control);
    return this.#exploreDifference(baseline.model, infected).kind === 'nothing';
  }

  /** For a mutant whose initial world differs, and so shares nothing with the baseline graph. */
  #byFullRefinement(mutated: Model): MutantOutcome | undefined {
    const failure = this.#refinementFailure(mutated);
    if (failure === undefined) return undefined;
    if (failure.kind !== 'uncovered') return this.#confirmKill(failure, 'refine');
    if (this.#controlPassesRefinement === undefined) {
      this.#baseline.install(this.#options.control);
      this.#controlPassesRefinement = this.#refinementFailure(this.#baseline.model) === undefined;
    }
    return uncoveredOutcome(killerOf(failure), this.#controlPassesRefinement);
  }

  #refinementFailure(model: Model): Failure | undefined {
    const options = { ...this.#inRefine, failFast: true, worldsMax: this.#options.newWorlds };
    return refine(model, this.#baseline.specs.refine, options).failure;
  }

  /** Scenarios are short, so they run before the histories. */
  #byScenarios(mutated: Model): MutantOutcome | undefined {
    if (this.#options.skipsScenarios === true) return undefined;
    const baseline = this.#baseline;
    const { model, specs, caches } = baseline;
    const session = bind(specs.replay, model.mapping, strict(mutated.replay), caches.replay);
    const failing = failingScenario(session, checksOf(mutated), model.scenarios);
    if (failing === undefined) return undefined;
    baseline.install(this.#options.control);
    this.#controlPassesScenarios ??=
      failingScenario(baseline.replay, checksOf(model), model.scenarios) === undefined;
    return this.#controlPassesScenarios
      ? { status: 'killed', killedBy: `${failing.found.kind} ${failing.found.name}` }
      : { status: 'faulty', why: 'the unmutated code fails a scenario' };
  }

  #byHistories(...args: Parameters<NewHistories['check']>): MutantOutcome | undefined {
    const failureOrShortfall = this.#histories.check(...args);
    if (typeof failureOrShortfall === 'string')
      return { status: 'killed', killedBy: `vacuous: ${failureOrShortfall}` };
    return failureOrShortfall && this.#confirmKill(failureOrShortfall, 'replay');
  }

  #byDurations(protocols: MutantProtocols): MutantOutcome {
    const { model } = this.#baseline;
    const why =
      'it changes only the duration of a timer or its position in a step, and any timer may fire at any time';
    // Only timed properties observe the duration of a timer, but the mutant may differ more in a
    // variation.
    const mayShow = varies(model) || (model.timed ?? []).length > 0;
    const outcome = mayShow
      ? this.#byHistories(model, protocols, { ignoresTimerPositions: true })
      : undefined;
    return outcome ?? { status: 'durations', why };
  }
}

/** An uncovered edge has no failing run to repeat, so the control must pass the whole search. */
function uncoveredOutcome(killedBy: string, controlPasses: boolean): MutantOutcome {
  return controlPasses
    ? { status: 'killed', killedBy: `refine: ${killedBy}` }
    : { status: 'faulty', why: 'the unmutated code fails the refinement check too' };
}
