/**
 * Searches for the actions that explain one step of the code, from states of the specification that
 * have the same network. A path explains the step if it ends with the code's values in all compared
 * variables, changes no variable of another node, and fits the step's messages (network-change.ts).
 *
 * Three terms concern the message that the step's event delivers, drops or duplicates:
 *
 * - An explanation is *exact* if the specification's network does just what the code's has done,
 *   for example by removing the delivered message.
 * - Otherwise it *leaves* the message, as a specification does that keeps all messages ever sent.
 * - A *reaction* is an action that takes the delivered message, and does more than discard it. If
 *   the specification has a reaction, leaving the message would excuse code that ignores it.
 *
 * An action *purges* if it removes other messages, which are still in flight in the code. Only a
 * failure action may do that, as when a crash empties an inbox.
 */
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import { successorsMax } from '../../../tla/fair-steps.ts';
import type { ModelBound, Stepper } from '../../../tla/open-relation.ts';
import type { State, Successor } from '../../../tla/spec.ts';
import { argumentAt, type FunctionValue, imagesOf, type Value } from '../../../tla/values/value.ts';
import { ActionSearch, pathTo, type Reached, type SearchProblem } from '../action-search.ts';
import { uncut } from '../allowed-steps.ts';
import { addOvershoot, distanceBetween, haveSameDomain, type Overshoot } from '../distance.ts';
import type { Reading } from '../explained.ts';
import { stepsOf } from '../named-steps.ts';
import { isForeignDetour, type StepEnds } from '../own-change.ts';
import type { Correspondence } from './correspondence.ts';
import { NetworkChange } from './network-change.ts';
import { hasStoredMessage, mayHaveKept, type StepGoal } from './step-goal.ts';

export interface Step extends Successor {
  /** A failure action on the path has discarded messages that are still in flight in the code. */
  readonly hasPurged?: boolean;
  /** If the step has a rule: what is left of each of its readings that the path has followed. */
  readonly remaining?: readonly Reading[] | undefined;
}

export interface SearchOptions {
  /**
   * Once the step is explained, the search for other explanations ends at this many expanded
   * states.
   */
  readonly patience: number;
  /** Whether the first exact explanation is enough. */
  readonly isGreedy?: boolean;
  /** Whether a delivered message may stay in the network although an action could take it. */
  readonly mayLeave?: boolean;
  /**
   * Lets failure actions explain a step without a fault. This only serves to find advice for a
   * report.
   */
  readonly allowsFailures?: boolean;
  /** Bounds of Next that are ignored, to learn whether only they forbid the step. See bounds.ts. */
  readonly lifted?: readonly ModelBound[];
}

export interface Outcome {
  readonly explanations: readonly Reached<Step>[];
  /** Whether there may be further explanations. */
  readonly isCut: boolean;
}

/** The most states whose successors are listed for one step. */
const expansionsMax = 2_000;

export class StepSearch {
  readonly change: NetworkChange;
  readonly goal: StepGoal;
  /** Every state that the search has examined. */
  readonly visited: Reached<Step>[] = [];
  /** The first reaction to the delivered message that the search has met. */
  reaction: Successor | undefined;
  readonly #correspondence: Correspondence;
  readonly #starts: readonly State[];
  readonly #options: SearchOptions;
  /** The nodes that take the step, as values of the specification. */
  readonly #nodes: readonly Value[];

  constructor(
    correspondence: Correspondence,
    starts: readonly State[],
    goal: StepGoal,
    options: SearchOptions,
  ) {
    this.#correspondence = correspondence;
    this.#starts = starts;
    this.goal = goal;
    this.#options = options;
    this.change = new NetworkChange(correspondence.network, starts[0] as State, goal.traffic);
    this.#nodes = goal.nodes.map((node) => correspondence.conventions.valueOf(node));
  }

  run(): Outcome {
    const { patience, isGreedy } = this.#options;
    const search = new ActionSearch<Step>(this.#problem(), this.#starts, expansionsMax);
    const exact: Reached<Step>[] = [];
    const leaving: Reached<Step>[] = [];
    let hasSkippedState = false;
    for (let reached = search.next(); reached !== undefined; reached = search.next()) {
      this.visited.push(reached);
      const isExplanation = this.#isExplanation(reached);
      if (isExplanation && this.change.isExact(reached.state)) {
        exact.push(reached);
        if (isGreedy) break;
        // Further actions could only change what is hidden. The search for a later step finds them.
        continue;
      }
      if (isExplanation) leaving.push(reached);
      const isExplained = exact.length + leaving.length > 0;
      if (isExplained && search.expansions >= patience) hasSkippedState = true;
      else search.expand(reached);
    }
    return {
      explanations: this.#mayLeaveMessage(exact.length > 0) ? [...exact, ...leaving] : exact,
      isCut: hasSkippedState || search.isCut,
    };
  }

  /**
   * Whether the explanations count that leave the event's message in the specification's network.
   */
  #mayLeaveMessage(hasExactExplanation: boolean): boolean {
    // A set has one entry for all copies of a message, and another copy still needs that entry.
    if (this.change.hasOtherCopy()) return true;
    // The node may have buffered the message, and may take the action for it in a later step.
    if (hasExactExplanation) return mayHaveKept(this.goal);
    return this.#options.mayLeave || this.reaction === undefined || hasStoredMessage(this.goal);
  }

  /** Whether an action changes only what belongs to the step's node, or to no node at all. */
  isOwn(from: State, to: State): boolean {
    return this.#correspondence.origins.every(({ kind, nodes: owners }, index) => {
      const before = from[index] as Value;
      const after = to[index] as Value;
      if (before === after || owners.length === 0) return true;
      const hasOneOwner = kind === 'field' || kind === 'record';
      if (hasOneOwner) return this.goal.nodes.includes(owners[0] ?? '');
      // The variable is a function of nodes, in which only the entries of the step's nodes may
      // change. No step shows what a hidden node does, so its entry may change in any step.
      if (!haveSameDomain(after, before)) return false;
      const oldImages = imagesOf(before as FunctionValue);
      const changing = [...this.#nodes, ...this.#correspondence.network.hiddenNodes.values()];
      return imagesOf(after).every(
        (image, at) => image === oldImages[at] || changing.includes(argumentAt(after, at)),
      );
    });
  }

  /** Whether an action changes a variable that is compared with the code. */
  changesCompared(from: State, to: State): boolean {
    return this.goal.observation.some((code, at) => code !== undefined && from[at] !== to[at]);
  }

  /** Whether the action does nothing visible but remove messages. */
  onlyDiscards(from: State, to: State): boolean {
    const { network } = this.#correspondence;
    if (this.changesCompared(from, to) || !network.isChanged(from, to)) return false;
    const before = network.entriesIn(from);
    const after = network.entriesIn(to);
    return after.length < before.length && after.every((entry) => before.includes(entry));
  }

  /**
   * The distance adds up the compared places that differ, the messages that the actions have not
   * sent yet, and 1 while the event's message is still in the network.
   */
  #problem(): SearchProblem<Step> {
    const correspondence = this.#correspondence;
    const { observation } = this.goal;
    const start = this.#starts[0] as State;
    return {
      successors: (from) => this.#successors(from),
      keyOf: (state, by) => {
        const remaining = this.#remainingAfter(by)?.map((rest) => rest.map(({ key }) => key));
        return `${correspondence.keyOf(state)}${by?.hasPurged ? '!' : ''} ${remaining?.join('|')}`;
      },
      distance: (state) =>
        this.#distanceOfVariables(state) +
        this.change.unsent(state).length +
        Number(!this.change.isExact(state)),
      overshoot(state) {
        const overshoot: Overshoot = new Map();
        for (const [at, to] of correspondence.withObserved(observation, state).entries())
          addOvershoot(overshoot, String(at), [start[at] as Value, state[at] as Value, to]);
        return overshoot;
      },
    };
  }

  #distanceOfVariables(state: State): number {
    return this.#correspondence
      .withObserved(this.goal.observation, state)
      .reduce<number>((sum, to, at) => sum + distanceBetween(state[at] as Value, to), 0);
  }

  #isExplanation({ state, by, distance }: Reached<Step>): boolean {
    // Leaving the event's message adds 1 to the distance, but does not rule an explanation out.
    const toleratedDistance = this.change.isExact(state) ? 0 : 1;
    if (distance > toleratedDistance) return false;
    if (this.#remainingAfter(by)?.every((rest) => rest.length > 0)) return false;
    // A queue that was purged lacks messages of the code, so its order cannot be compared.
    return by?.hasPurged === true || this.change.misordered(state) === undefined;
  }

  /** The actions that the step may include next. This also looks out for a reaction. */
  #successors(reached: Reached<Step>): readonly Step[] {
    const { state: from, by } = reached;
    // A reaction counts only in a state that the code has had, before its step or after it.
    const isStateOfCode = reached.depth === 0 || this.#isExplanation(reached);
    const { origins } = this.#correspondence;
    const ends = this.#ends();
    const remaining = this.#remainingAfter(by);
    const successors = this.#namedSuccessors(reached, remaining ?? []);
    for (const [stepper, isFailure] of this.#steppers()) {
      for (const step of this.#stepsFrom(stepper, from)) {
        const { state } = step;
        if (!this.#isPermitted(from, step, isFailure)) continue;
        if (isForeignDetour(origins, ends, from, step)) continue;
        const purges = this.#purges(from, state);
        if (isStateOfCode && !purges) this.#noteReaction(from, step);
        if ((purges && !isFailure) || this.#addsUnsent(from, state)) continue;
        if (remaining !== undefined && this.#isVisible(from, state)) continue;
        successors.push({ ...step, hasPurged: purges || by?.hasPurged === true, remaining });
      }
    }
    return successors;
  }

  /** Throws SuccessorLimitError. */
  #stepsFrom(stepper: Stepper, from: State): readonly Successor[] {
    const steps = stepper(from, this.#integers(), successorsMax);
    return uncut(steps, steps.at(-1)?.action ?? '', successorsMax);
  }

  #isPermitted(from: State, { action, state }: Successor, isFailure: boolean): boolean {
    if (this.goal.excluded?.includes(action)) return false;
    return this.isOwn(from, state) && (!isFailure || this.#mayFail(from, state));
  }

  #remainingAfter(by: Step | undefined): readonly Reading[] | undefined {
    return by?.remaining ?? this.goal.readings;
  }

  /** The steps of the actions that the step's rule names next. */
  #namedSuccessors({ state: from, by }: Reached<Step>, remaining: readonly Reading[]): Step[] {
    return remaining.flatMap(([next, ...rest]) =>
      (next === undefined
        ? []
        : stepsOf(this.#correspondence.spec, next, from, successorsMax)
      ).flatMap(({ action: { name, args }, state }) => {
        const purges = this.#purges(from, state);
        if ((purges && this.goal.failures !== 'any') || this.#addsUnsent(from, state)) return [];
        const hasPurged = purges || by?.hasPurged === true;
        return { action: name, args, state, hasPurged, remaining: [rest] };
      }),
    );
  }

  /** Whether an action changes a compared variable, or sends a message. */
  #isVisible(from: State, to: State): boolean {
    if (this.changesCompared(from, to)) return true;
    const { network } = this.#correspondence;
    const before = network.entriesIn(from);
    const after = network.entriesIn(to);
    return after.length > before.length || after.some((entry) => !before.includes(entry));
  }

  /** The states before and after the step. The hidden variables have their old values in both. */
  #ends(): StepEnds {
    const beforeStep = this.#starts[0] as State;
    const afterStep = this.#correspondence.withObserved(this.goal.observation, beforeStep);
    return { nodes: this.#nodes, beforeStep, afterStep };
  }

  /** Whether the action adds a message that the code has not sent. */
  #addsUnsent(from: State, to: State): boolean {
    return (
      this.#correspondence.network.isChanged(from, to) && this.change.unexpected(to).length > 0
    );
  }

  /** Whether the action removes a message that is still in flight in the code. */
  #purges(from: State, to: State): boolean {
    if (!this.#correspondence.network.isChanged(from, to)) return false;
    const removed = this.change.removedEarly(to).length;
    return removed > 0 && removed > this.change.removedEarly(from).length;
  }

  #noteReaction(from: State, step: Successor): void {
    if (!this.goal.isDelivery || this.reaction !== undefined) return;
    if (!this.#correspondence.network.isChanged(from, step.state)) return;
    if (this.change.takesOnlyOwn(from, step.state) && !this.onlyDiscards(from, step.state))
      this.reaction = step;
  }

  /** Whether this step of the code may include this step of a failure action. */
  #mayFail(from: State, to: State): boolean {
    const { step, failures } = this.goal;
    const isNetworkFault =
      step !== undefined && 'message' in step.event && step.event.type !== 'deliver';
    const isPurge = this.#purges(from, to);
    // The loss or duplication of one message is no reason to discard other messages.
    if (failures === 'any' || this.#options.allowsFailures) return !(isNetworkFault && isPurge);
    // The step has no fault but some node is down, so only hidden variables may change.
    return !this.changesCompared(from, to) && !isPurge;
  }

  /**
   * The values to try for an argument that Next draws from an infinite set or from a lifted range.
   */
  #integers(): readonly number[] {
    const isNeeded = this.#correspondence.relation.isInfinite || this.#options.lifted !== undefined;
    return isNeeded ? this.goal.integers() : [];
  }

  /**
   * The functions that list successors: those of failure actions, if this step may include such
   * actions, and then those of all other actions.
   */
  #steppers(): readonly (readonly [Stepper, isFailure: boolean])[] {
    const { relation, failures } = this.#correspondence;
    const { lifted, allowsFailures } = this.#options;
    const variant = lifted === undefined ? {} : { lifted };
    const ordinary = [relation.stepper({ ...variant, without: failures }), false] as const;
    if (failures.length === 0 || (this.goal.failures === 'none' && !allowsFailures))
      return [ordinary];
    return [[relation.stepper({ ...variant, only: failures }), true], ordinary];
  }
}

/** The actions of the path to this state. */
export function stepsTo(end: Reached<Step>): readonly Step[] {
  return pathTo(end).flatMap(({ by }) => by ?? []);
}

/** The candidate states before a step, in groups that have the same network. */
export type Starts = readonly (readonly State[])[];

/** The groups of candidate states from which a search with other rules is tried. */
const groupsMax = 8;

/** Explains a refused step under looser rules, which shows the rule that has refused it. */
export function explanationWith(
  correspondence: Correspondence,
  starts: Starts,
  goal: StepGoal,
  options: Omit<SearchOptions, 'patience'>,
): Reached<Step> | undefined {
  for (const group of starts.slice(0, groupsMax)) {
    const greedy = { ...options, patience: 16, isGreedy: true };
    const outcome = orError(() => new StepSearch(correspondence, group, goal, greedy).run());
    if (!(outcome instanceof EvaluationError) && outcome.explanations.length > 0)
      return outcome.explanations[0];
  }
  return undefined;
}
