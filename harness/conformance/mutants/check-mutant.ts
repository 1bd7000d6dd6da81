/**
 * Checks one named mutant of the code: first with its `shownBy` hint, then the scenarios, then random histories,
 * refine, and last the soak. A kill counts only if the unmutated code passes the same check. Otherwise a check that
 * always fails would kill every mutant.
 */
import { ProgramError } from '../../simulation/program-error.ts';
import type { Spec } from '../../tla/spec.ts';
import { MappingError } from '../mapping/dictionary.ts';
import { bind, createSessionCache } from '../mapping/session.ts';
import type { Model } from '../model.ts';
import { refine, refineEvents } from '../refine/refine.ts';
import { replay, replayEvents } from '../replay/replay.ts';
import { inVariation, varies } from '../replay/variation.ts';
import type { Failure } from '../result.ts';
import { withSoak } from '../soak/soak-mutant.ts';
import type { Mutant } from './mutant.ts';

export interface MutantCheck {
  readonly killed: boolean;
  readonly killedBy?: string;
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
const noReport = { buildsReport: false } as const;

export function createMutantChecker(
  unmutated: Model,
  specs: { readonly replaySpec: Spec; readonly refineSpec: Spec },
  options: { readonly histories?: number; readonly seed?: number },
): MutantChecker {
  const { replaySpec, refineSpec } = specs;
  // Mutants and the unmutated code mostly check the same steps, so they share the caches.
  const cache = createSessionCache();
  let baselineRefined: Failure | 'none' | undefined;
  const refineBaseline = (): Failure | undefined => {
    baselineRefined ??= refine(unmutated, refineSpec, noReport).failure ?? 'none';
    return baselineRefined === 'none' ? undefined : baselineRefined;
  };
  /** Runs the failing events or scenario on the unmutated code, and returns its failure if it has one. */
  const baselineFailure = (failure: Failure): Failure | undefined => {
    const { kind, name, events } = failure;
    // A forbidden step or a violated invariant shows within the events, so this run need not settle.
    const settles = kind !== 'step' && kind !== 'invariant';
    const alike = inVariation(unmutated, failure);
    if (kind !== 'scenario')
      return replayEvents(alike, replaySpec, events, { ...noReport, cache, settles });
    const scenarios = unmutated.scenarios?.filter((scenario) => scenario.name === name) ?? [];
    return replay({ ...unmutated, scenarios }, replaySpec, { ...noReport, cache, only: 0 }).failure;
  };
  const checkByReplay = (mutated: Model, only?: number): MutantCheck => {
    const { seed, histories = Math.min(historiesMax, mutated.replay.histories) } = options;
    const replayed = replay(mutated, replaySpec, {
      ...noReport,
      cache,
      histories,
      // Any failing run kills the mutant, so it is not shrunk.
      shrinkTriesMax: 0,
      ...(only === undefined ? {} : { only }),
      ...(seed === undefined ? {} : { seed }),
    });
    const { failure } = replayed;
    const count = only ?? replayed.histories;
    if (failure === undefined) return { killed: false, histories: count };
    return kill(killerOf(failure), failure, count, baselineFailure(failure));
  };
  const checkByRefine = (mutated: Model, histories: number): MutantCheck => {
    const { failure } = refine(mutated, refineSpec, { ...noReport, failFast: true });
    if (failure === undefined) return { killed: false, histories };
    const baseline =
      failure.kind === 'unrealised'
        ? refineBaseline()
        : refineEvents(unmutated, refineSpec, failure.events, noReport);
    return kill(`refine: ${killerOf(failure)}`, failure, histories, baseline);
  };
  const byHint = (mutated: Model, shownBy: Mutant['shownBy']): MutantCheck | undefined => {
    if (shownBy === undefined) return undefined;
    if (shownBy === 'refine') return checkByRefine(mutated, 0);
    if (typeof shownBy === 'string') {
      const scenarios = mutated.scenarios?.filter(({ name }) => name === shownBy) ?? [];
      return checkByReplay({ ...mutated, scenarios }, 0);
    }
    // The number of a history is valid only for the default seed.
    return options.seed === undefined
      ? checkByReplay({ ...mutated, scenarios: [] }, shownBy)
      : undefined;
  };
  const check = (mutated: Model, shownBy: Mutant['shownBy']): MutantCheck => {
    const hinted = byHint(mutated, shownBy);
    if (hinted?.killed === true) return hinted;
    // Scenarios are fast, and their names describe the failure.
    const scripted = checkByReplay(mutated, 0);
    if (scripted.killed) return scripted;
    const replayed = checkByReplay(mutated);
    if (replayed.killed || replayed.error !== undefined) return replayed;
    return checkByRefine(mutated, replayed.histories);
  };
  let areSettingsChecked = !varies(unmutated);
  /** Throws if the unmutated code cannot run in a drawn setting either. */
  const checkSettings = (): void => {
    if (!areSettingsChecked) checkByReplay(unmutated);
    areSettingsChecked = true;
  };
  return {
    check(mutated, shownBy) {
      bind(replaySpec, unmutated.mapping, unmutated.replay);
      try {
        return withSoak({ ...options, mutated, unmutated, shownBy }, () => check(mutated, shownBy));
      } catch (error) {
        // Some mutants fail at startup, or produce a state that the mapping cannot read.
        if (!(error instanceof ProgramError || error instanceof MappingError)) throw error;
        checkSettings();
        return { killed: true, killedBy: `exception ${error.name}`, histories: 0 };
      }
    },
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

/** The kind of check and its subject: `step ReceiveCommit`, `invariant Consistent`, `linearizability`. */
export function killerOf({ kind, name }: Failure): string {
  if (kind === 'consistency') return 'linearizability';
  return name === undefined || name === kind ? kind : `${kind} ${name}`;
}
