/**
 * Turns the integers of a plan (plan.ts) into the events of a random history. Each integer, called
 * a *choice*, selects among all enabled events by their weights. Zero selects the simplest event,
 * the delivery of the oldest message, so that shrinking a plan simplifies its history.
 *
 * An event's weight is the product of two factors:
 *
 * - Its *base weight* depends only on its kind (event-weights.ts).
 * - Its *novelty* favours steps unlike those taken so far. The step is previewed (lookahead.ts) and
 *   described by *features* (features.ts). The coverage counts how often each feature has occurred,
 *   which gives its *rarity*. A new step is hundreds of times as likely as a common one.
 */
import type { Effect, Envelope, NodeId } from '../../../impl/protocol.ts';
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import {
  crashCount,
  crashPlacesOf,
  interrupted,
  mayBeInterrupted,
  nodeOfStep,
} from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperations } from '../../simulation/history.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';
import { ClockSchedule } from './clock-schedule.ts';
import { Coverage } from './coverage.ts';
import { type WeightedEvent, weightedEvents } from './event-weights.ts';
import { type Feature, mix } from './features.ts';
import { Lookahead, type Preview } from './lookahead.ts';
import { MessageDelays } from './message-delays.ts';
import { choiceLimit, type Plan, type Weights } from './plan.ts';

/** The weight of the most common step, relative to a new one. Every event stays possible. */
const commonWeight = 0.005;
/** A feature with a higher rarity was seen at most twice. */
const rarityMin = 0.02;
/** The factor on the weight of a step that does nothing. */
const idleWeight = 0.1;
/** The factor on the weight of a crash that is not yet due. See `#isCrashDue`. */
const earlyCrashWeight = 0.02;
/** A history on a clock ends after this many choices at which only faults could happen. */
const standstillsMax = 8;
/**
 * These events become less likely each time they occur in a history. Calls, and the events that
 * complete them, do not.
 */
const decaying: ReadonlySet<Event['type']> = new Set([
  'timer',
  'input',
  'drop',
  'duplicate',
  'partition',
  'crash',
]);

/**
 * Yields the events of a plan until the run has a finding. The caller must apply each event to
 * `run` before it asks for the next; a program may refuse a call or an input. The same plan and
 * coverage give the same events. Their features are added to the coverage.
 */
export function* chosenEvents(
  scope: Scope,
  plan: Plan,
  run: { readonly world: World; readonly found?: unknown },
  coverage: Coverage = new Coverage(),
  lookahead: Lookahead = new Lookahead(),
): Generator<Event> {
  const chooser = new Chooser(scope, plan, coverage, lookahead);
  for (const event of chooser.opening(run.world)) if (run.found === undefined) yield event;
  for (let index = 0; index < plan.choices.length && run.found === undefined; index++) {
    if (run.world.clock !== undefined) yield* chooser.waits(run, index);
    if (run.found !== undefined) return;
    const { world } = run;
    const chosen = chooser.choose(world, index);
    if (chosen === undefined) return;
    const { event, crashAfter } = chosen;
    yield crashAfter === undefined ? event : interrupted(event, crashAfter);
    chooser.note(chosen, world, run.world);
  }
}

/** Yields the steps of a plan from this world, without checking them. */
export function* chosenSteps(
  scope: Scope,
  plan: Plan,
  world: World,
  coverage?: Coverage,
): Generator<Applied> {
  const run = { world };
  for (const event of chosenEvents(scope, plan, run, coverage)) {
    const step = applyDetailed(run.world, event);
    if (step === undefined) continue;
    run.world = step.after;
    yield step;
  }
}

/** An event that may be chosen next. */
interface Candidate {
  /** The whole step, even if `crashAfter` interrupts it. */
  readonly event: Event;
  /** If set, the node crashes after this many effects of the step. */
  readonly crashAfter: number | undefined;
  readonly preview: Preview;
  /** The features of the step itself. */
  readonly features: readonly Feature[];
  /** The features of the situation in which it is taken. See `#contextFeatures`. */
  readonly context: readonly Feature[];
  readonly weight: number;
}

/** Chooses the events of one history. */
class Chooser {
  readonly #scope: Scope;
  /** The scope without interrupted steps, which are derived from the previews. */
  readonly #wholeSteps: Scope;
  readonly #plan: Plan;
  /** The weights while a crash would come early, and once it is due. */
  readonly #weights: Readonly<Record<'early' | 'due', Weights>>;
  readonly #coverage: Coverage;
  readonly #delays: MessageDelays;
  readonly #schedule: ClockSchedule;
  readonly #lookahead: Lookahead;
  /** How often each feature has occurred in this history. */
  readonly #featureCounts = new Map<Feature, number>();
  /** The number of events since the last one that had a new feature. */
  #repeats = 0;
  /** The number of choices so far at which only faults could happen. */
  #standstills = 0;

  constructor(scope: Scope, plan: Plan, coverage: Coverage, lookahead: Lookahead) {
    this.#scope = { ...scope, faults: plan.faults };
    const faults = plan.faults.filter((fault) => fault !== 'crash in the middle of a step');
    this.#wholeSteps = { ...scope, faults };
    this.#plan = plan;
    const { crash, cut } = plan.weights;
    const early = { crash: crash * earlyCrashWeight, cut: cut * earlyCrashWeight };
    this.#weights = { early: { ...plan.weights, ...early }, due: { ...plan.weights } };
    this.#coverage = coverage;
    this.#lookahead = lookahead;
    this.#delays = new MessageDelays(plan.late);
    this.#schedule = new ClockSchedule(this.#scope, plan);
  }

  /** The events that put a new run on a clock, if the plan has one. */
  opening(world: World): readonly Event[] {
    return this.#plan.pace === undefined || world.time > 0 ? [] : this.#schedule.opening(world);
  }

  /** Lets time pass until there is something to choose. This uses up no choice. */
  *waits(
    run: { readonly world: World; readonly found?: unknown },
    index: number,
  ): Generator<Event> {
    this.#schedule.prepare(run.world, this.#plan.choices[index] as number);
    // The caller applies each wait to `run`. The loop ends when that leaves the world unchanged.
    let world: World | undefined;
    while (world !== run.world && run.found === undefined) {
      world = run.world;
      const wait = this.#schedule.wait(world, (event) => this.#isIdle(run.world, event));
      if (wait !== undefined) yield wait;
    }
  }

  /** Returns undefined when the history is over. */
  choose(world: World, index: number): Candidate | undefined {
    if (this.#repeats === this.#plan.repeatsMax) return undefined;
    const choice = this.#plan.choices[index] as number;
    this.#delays.prepare(world, choice);
    const candidates = this.#candidates(world, index);
    const isStandstill = world.clock !== undefined && candidates.every(isNewFault);
    if (isStandstill && ++this.#standstills > standstillsMax) return undefined;
    // The choice is a position on a line on which each candidate takes up its weight.
    const totalWeight = candidates.reduce((sum, { weight }) => sum + weight, 0);
    let position = (choice / choiceLimit) * totalWeight;
    for (const candidate of candidates) {
      if (position < candidate.weight) return candidate;
      position -= candidate.weight;
    }
    return candidates.at(-1);
  }

  /** Called after the chosen event was applied. If the program refused it, `after` is `before`. */
  note({ event, preview, features, context }: Candidate, before: World, after: World): void {
    this.#coverage.add(features);
    this.#coverage.add(context);
    if (after.clock !== undefined) this.#schedule.note(event, after);
    if (after === before) return;
    this.#delays.note(event, before, after);
    const featuresBefore = this.#featureCounts.size;
    for (const feature of features)
      this.#featureCounts.set(feature, (this.#featureCounts.get(feature) ?? 0) + 1);
    const isNew = preview.outcome !== 'fault' && this.#featureCounts.size > featuresBefore;
    this.#repeats = isNew ? 0 : this.#repeats + 1;
  }

  /** Each enabled event, followed by the ways in which a crash may interrupt its step. */
  #candidates(world: World, index: number): readonly Candidate[] {
    const weights = this.#isCrashDue(world, index) ? this.#weights.due : this.#weights.early;
    const weighted = this.#weightedEvents(world, weights);
    // Larger numbers count as one situation, so that the number of features stays small.
    const openCalls = Math.min(3, openOperations(world).length);
    const candidates: Candidate[] = [];
    const isInterruptible = new Map<NodeId, boolean>();
    for (const { event, weight } of weighted) {
      const preview = this.#lookahead.previewOf(world, event);
      const { shape, features, effects, outcome } = preview;
      const baseWeight = this.#discounted(weight, world, event, preview);
      const node = outcome === 'fault' ? undefined : nodeOfStep(event);
      const context = this.#contextFeatures(world, event, { node, shape, openCalls });
      const rarity = this.#coverage.rarity(features) + this.#coverage.rarity(context);
      candidates.push({
        event,
        crashAfter: undefined,
        preview,
        features,
        context,
        weight: baseWeight * novelty(rarity),
      });
      if (node === undefined || effects.length === 0) continue;
      if (!isInterruptible.has(node))
        isInterruptible.set(node, mayBeInterrupted(world, this.#scope, node));
      if (isInterruptible.get(node))
        this.#addInterruptions(candidates, world, baseWeight, weights.cut);
    }
    return candidates;
  }

  /**
   * The crash budget is small. If early steps used it up, none would be left for states that take
   * long to reach. So the next crash is due only once its share of the history has passed.
   */
  #isCrashDue(world: World, index: number): boolean {
    const progress = (index + 1) / this.#plan.choices.length;
    return progress >= (crashCount(world) + 1) / (this.#scope.crashesMax + 1);
  }

  /** Lowers the weight of a step that does nothing, and of a `decaying` event that has occurred. */
  #discounted(weight: number, { clock }: World, event: Event, { outcome, shape }: Preview): number {
    // On a clock, the schedule decides how often timers and inputs occur, so only faults decay.
    const decays = decaying.has(event.type) && (clock === undefined || outcome === 'fault');
    const decay = decays ? Math.sqrt(1 + (this.#featureCounts.get(shape) ?? 0)) : 1;
    return (weight * (outcome === 'idle' && clock === undefined ? idleWeight : 1)) / decay;
  }

  /**
   * Appends a candidate for each point at which a crash may interrupt the last candidate's step.
   */
  #addInterruptions(
    candidates: Candidate[],
    world: World,
    baseWeight: number,
    cutWeight: number,
  ): void {
    const { event, preview } = candidates.at(-1)!;
    const crashPoints = crashPlacesOf(world, event, preview.effects);
    for (let index = 0; index < crashPoints.length; index++) {
      const crashAfter = crashPoints[index] as number;
      // The first crash points of a step have a feature each, and the later ones share one. The
      // number is negative, so that it differs from those of the context features.
      const features = [mix(preview.shape, -1 - Math.min(index, 4))];
      const rarity = this.#coverage.rarity(features);
      const usualShare = (cutWeight / crashPoints.length) * novelty(rarity);
      // A new crash point that could expose a wrong order of effects is tried almost at once.
      const isPromising = rarity > rarityMin && isBetweenEffects(preview.effects, crashAfter);
      const weight = baseWeight * (usualShare + (isPromising ? 2 * rarity : 0));
      candidates.push({ event, crashAfter, preview, features, context: [], weight });
    }
  }

  /** The enabled events with their base weights. On a clock, only the events that are due count. */
  #weightedEvents(world: World, weights: Weights): readonly WeightedEvent[] {
    const isIdle = (event: Event): boolean => this.#isIdle(world, event);
    if (world.clock === undefined) {
      const isLate = (message: Envelope): boolean => this.#delays.isLate(message);
      return weightedEvents(this.#wholeSteps, world, { weights, isLate, isIdle });
    }
    // Everything that is due happens in this tick, so the weights only order it and set the rate of
    // faults.
    const even = { ...weights, workload: 1, timer: 1, earlyTimer: 1, heal: 1 };
    const all = weightedEvents(this.#wholeSteps, world, {
      weights: even,
      isLate: () => false,
      isIdle,
    });
    const isUseless = (event: Event): boolean =>
      (event.type === 'call' || event.type === 'input') && isIdle(event);
    const due = all.filter(({ event }) => this.#schedule.isDue(world, event) && !isUseless(event));
    return [...due, ...this.#schedule.faults(world)];
  }

  #isIdle(world: World, event: Event): boolean {
    return this.#lookahead.previewOf(world, event).outcome === 'idle';
  }

  /**
   * Context features: the number of open operations, whether the node has crashed before, and the
   * message's past. The offsets 10, 20 and 30 keep these three kinds apart.
   */
  #contextFeatures(
    world: World,
    event: Event,
    { node, shape, openCalls }: { node: NodeId | undefined; shape: Feature; openCalls: number },
  ): readonly Feature[] {
    const crashes = node === undefined ? 0 : (world.nodes.get(node)?.crashes ?? 0);
    const features = [mix(shape, 10 + openCalls), mix(shape, 20 + Math.min(1, crashes))];
    if (event.type === 'deliver')
      features.push(mix(shape, 30 + this.#delays.flagsOf(event.message)));
    return features;
  }
}

/** A heal runs no handler either, but it lets the system go on. */
function isNewFault({ event, preview }: Candidate): boolean {
  return preview.outcome === 'fault' && event.type !== 'heal';
}

function novelty(rarity: number): number {
  return Math.sqrt(rarity) + commonWeight;
}

/**
 * Whether the crash point lies between two effects, at least one of them on disk. Only there does a
 * wrong order of effects show.
 */
function isBetweenEffects(effects: readonly Effect[], place: number): boolean {
  const isOutput = (effect?: Effect): boolean =>
    effect?.kind === 'send' || effect?.kind === 'complete';
  const before = effects
    .slice(0, place)
    .findLast(({ kind }) => kind !== 'setTimer' && kind !== 'cancelTimer');
  return before !== undefined && !(isOutput(before) && isOutput(effects[place]));
}
