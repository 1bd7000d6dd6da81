/**
 * The histories of replay that run in a *variation* of the model (variation.ts). There are three
 * kinds:
 *
 * - a history in a drawn *setting*, such as another cluster size or other options;
 * - a history after which some nodes stay down, while the others must still answer;
 * - a history in which the nodes restart with the options of a second setting.
 *
 * They follow the histories of the fixed scope, and are drawn from a random stream of their own. So
 * giving a model settings changes none of its other histories.
 */
import fc from 'fast-check';
import { sameData } from '../../simulation/same.ts';
import { createWorld } from '../../simulation/start.ts';
import type { Spec } from '../../tla/spec.ts';
import { callModel, MappingError, ModelError } from '../mapping/dictionary.ts';
import { createSessionCache, type Session, type SessionCache } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import type { Variation } from '../model/settings.ts';
import { restartSettingOf } from '../run/other-options.ts';
import { checksOf, eventListOf, type Run, runEvents, unchecked } from '../run/run.ts';
import { type Stage, stageOf, strict } from '../run/stage.ts';
import { inVariation, varies } from '../run/variation.ts';
import type { IsOver } from '../shrink/investigation.ts';
import { type BeforeHistory, Coverage } from './coverage.ts';
import { type Plan, plans } from './plan.ts';
import { type Played, play } from './play.ts';

/** A run, and the stage on which it ran. */
export interface Staged<R extends Run = Run> extends Stage {
  readonly run: R;
}

/** The number of varied histories that follow this many fixed ones. */
export function variedCount(model: Model, fixed: number): number {
  const { settings, histories } = model.replay;
  if (!varies(model)) return 0;
  if (settings === undefined) return Math.ceil(fixed / 4);
  // The model gives both numbers for a whole replay. A shorter or longer one keeps their ratio.
  const count = Math.ceil((fixed * (settings.histories ?? histories)) / Math.max(1, histories));
  return count + (hasChangeableOptions(model) ? Math.ceil(count / historiesPerRestart) : 0);
}

/** For each this many histories with one setting, one more history restarts with other options. */
const historiesPerRestart = 8;
/**
 * How many second settings are drawn for such a restart. If none of them changes an option, the
 * history is left out.
 */
const otherSettingsMax = 5;

function hasChangeableOptions({ replay: { settings, protocol, faults } }: Model): boolean {
  const names = Object.keys(protocol.options?.changeable ?? {});
  return settings !== undefined && names.length > 0 && faults.includes('crash');
}

/** The drawn setting with a second one for restarts, which takes some options from another draw. */
function restartVariation(model: Model, draw: Draw): Variation | undefined {
  const setting = asJson(draw.setting);
  const donors = fc.sample(drawsOf(model), { seed: draw.planSeed, numRuns: otherSettingsMax });
  for (const donor of donors) {
    const restartSetting = restartSettingOf(model, setting, asJson(donor.setting));
    if (restartSetting !== undefined) return { setting, restartSetting };
  }
  return undefined;
}

/** The random decisions of one varied history, other than its plan, which depends on the scope. */
interface Draw {
  readonly setting: unknown;
  /**
   * Decides whether nodes stay down, by its remainder modulo 3, and which ones, by its quotient.
   */
  readonly down: number;
  readonly planSeed: number;
}

function drawsOf({ replay: { settings } }: Model): fc.Arbitrary<Draw> {
  const setting: fc.Arbitrary<unknown> =
    settings === undefined
      ? fc.constant(undefined)
      : callModel('settings.draw', () => settings.draw(fc));
  const down = fc.noShrink(fc.nat());
  const planSeed = fc.noShrink(fc.nat());
  return fc.noBias(fc.record({ setting, down, planSeed }));
}

/** Undefined if the model has no settings. */
export function drawSetting(model: Model, seed: number): unknown {
  const { setting } = fc.sample(drawsOf(model), { seed, numRuns: 1 })[0] as Draw;
  return setting === undefined ? undefined : asJson(setting);
}

/** Without settings, every varied history keeps nodes down. With settings, one in three does. */
function variationFor(model: Model, draw: Draw): Variation {
  const setting = draw.setting === undefined ? undefined : asJson(draw.setting);
  const { survives = [], protocol } = inVariation(model, { setting }).replay;
  const unknown = survives.flat().find((node) => !protocol.nodes.includes(node));
  if (unknown !== undefined)
    throw new ModelError(
      `\`survives\` names ${unknown}, which is not one of the nodes ${protocol.nodes.join(', ')}`,
    );
  const keepsDown = setting === undefined || draw.down % 3 === 0;
  const down = keepsDown ? survives[Math.floor(draw.down / 3) % survives.length] : undefined;
  return { setting, ...(down === undefined ? {} : { down }) };
}

/** A stored list has only the JSON of its setting, so anything that JSON loses is refused. */
function asJson(setting: unknown): unknown {
  const text = JSON.stringify(setting, (_, value: unknown) => {
    if (isPlainJson(value)) return value;
    throw new ModelError(
      `settings.draw must give plain JSON, but a setting contains ${String(value)}`,
    );
  });
  return JSON.parse(text);
}

function isPlainJson(value: unknown): boolean {
  if (typeof value !== 'object')
    return ['string', 'boolean', 'undefined'].includes(typeof value) || Number.isFinite(value);
  if (value === null || Array.isArray(value)) return true;
  return value.constructor === Object || value.constructor === undefined;
}

function planOf({ replay }: Model, seed: number): Plan {
  return fc.sample(plans(replay, replay.eventsMax), { seed, numRuns: 1 })[0] as Plan;
}

export interface VariedOptions {
  readonly seed: number;
  readonly count: number;
  /** Yield only the history with this number, counted from 1. */
  readonly only?: number | undefined;
  /** Yield only the histories in these variations. */
  readonly accepts?: (variation: Variation) => boolean;
  /** Whether the histories are checked. Otherwise they are only executed. */
  readonly judged: boolean;
  readonly twice?: boolean | undefined;
  readonly cache?: SessionCache | undefined;
  readonly beforeHistory?: BeforeHistory | undefined;
}

/**
 * `fixed` is the session of the fixed scope, and `spec` the specification with the constants of its
 * configuration.
 */
export function* variedHistories(
  model: Model,
  { spec, fixed }: { readonly spec: Spec; readonly fixed: Session },
  {
    seed,
    count,
    only,
    accepts = () => true,
    judged,
    twice,
    cache = createSessionCache(),
    beforeHistory = (coverage) => coverage,
  }: VariedOptions,
): Generator<Staged<Played>> {
  if (count === 0) return;
  const sharedCoverage = new Coverage();
  const draws = fc.sample(drawsOf(model), { seed: seed + 1, numRuns: count });
  // The histories that restart with other options come last.
  const restarts = hasChangeableOptions(model) ? Math.ceil(count / (historiesPerRestart + 1)) : 0;
  for (const [index, draw] of draws.slice(0, only).entries()) {
    const coverage = beforeHistory(sharedCoverage);
    if (coverage === undefined) continue;
    const isRestart = index >= count - restarts;
    const variation = isRestart ? restartVariation(model, draw) : variationFor(model, draw);
    if (variation === undefined || !accepts(variation)) continue;
    const varied = inVariation(model, variation);
    // The histories before `only` must still be played, because they build up the coverage.
    const isSkipped = only !== undefined && index + 1 < only;
    const stage =
      judged && !isSkipped ? stageOf(varied, spec, cache) : uncheckedStage(varied, fixed);
    const plan = planOf(varied, draw.planSeed);
    const run = play(stage.session, stage.checks, { plan, coverage, twice }, !isSkipped);
    if (!isSkipped) yield { ...stage, run };
  }
}

/**
 * A stage for runs that are only executed. They never ask the specification, so the fixed session
 * can stand in, which saves loading the specification with the setting's constants.
 */
function uncheckedStage(varied: Model, fixed: Session): Stage {
  const scope = strict(varied.replay);
  const initial = createWorld(scope.protocol, scope.options);
  return { session: { ...fixed, scope, initial }, checks: unchecked(checksOf(varied)) };
}

/** The limits of shrinking: the settings that are tried, and the new histories for each. */
const settingsMax = 20;
const historiesPerSetting = 10;

/**
 * Looks for the same failure in a simpler variation: without nodes down, and with the settings that
 * fast-check shrinks the drawn one to. Each gets the known events, and then some new histories.
 */
export function shrinkVariation(
  model: Model,
  spec: Spec,
  failing: Staged,
  options: Pick<VariedOptions, 'seed' | 'count' | 'cache'> & { readonly isOver: IsOver },
): Staged {
  const { cache, isOver } = options;
  let best = failing;
  const current = (): Variation => best.checks.model.replay.variation ?? {};
  const adoptIfFailing = (variation: () => Variation): boolean => {
    const simpler = sameFailure(model, spec, { known: best.run, variation, cache, isOver });
    best = simpler ?? best;
    return simpler !== undefined;
  };
  if (current().down !== undefined) adoptIfFailing(() => ({ setting: current().setting }));
  if (current().setting === undefined || current().restartSetting !== undefined) return best;

  // fast-check shrinks only a value for which a property has failed. The same seed draws the same
  // settings again, so this property holds until the failing setting comes up. After that, each
  // call gets a candidate from the shrinker.
  let isShrinking = false;
  let candidatesTried = 0;
  const holds = (draw: Draw): boolean => {
    if (!isShrinking) {
      isShrinking = sameData(asJson(draw.setting), current().setting);
      return !isShrinking;
    }
    if (++candidatesTried > settingsMax || isOver()) return true;
    return !adoptIfFailing(() => withSetting(model, current(), asJson(draw.setting)));
  };
  fc.check(fc.property(drawsOf(model), holds), { seed: options.seed + 1, numRuns: options.count });
  return best;
}

/** The new setting may have other nodes, so the nodes that stay down are chosen again. */
function withSetting(model: Model, { down }: Variation, setting: unknown): Variation {
  if (down === undefined) return { setting };
  const { survives = [] } = inVariation(model, { setting }).replay;
  const similar = survives.find((nodes) => nodes.includes(down[0] ?? '')) ?? survives[0];
  return { setting, ...(similar === undefined ? {} : { down: similar }) };
}

interface Attempt {
  /** The failing run whose failure is sought. */
  readonly known: Run;
  /** A function, because building the variation may throw the MappingError that is caught below. */
  readonly variation: () => Variation;
  readonly cache: SessionCache | undefined;
  readonly isOver: IsOver;
}

/** Replays the known events in the variation, and then tries new histories. */
function sameFailure(model: Model, spec: Spec, attempt: Attempt): Staged | undefined {
  const { known, variation, cache, isOver } = attempt;
  try {
    const varied = inVariation(model, variation());
    const { session, checks } = stageOf(varied, spec, cache);
    const coverage = new Coverage();
    for (let round = 0; round <= historiesPerSetting && !isOver(); round++) {
      const run =
        round === 0
          ? runEvents(session, checks, eventListOf(known))
          : play(session, checks, { plan: planOf(varied, round), coverage }, true);
      if (run.found?.class === known.found?.class) return { session, checks, run };
    }
  } catch (error) {
    // A simpler setting that the model cannot run does not hide the failure that is known.
    if (!(error instanceof MappingError)) throw error;
  }
  return undefined;
}
