/**
 * Searches for the actions that explain one step of the code, from states of the specification that
 * have the same network. A path explains the step if it ends with the code's values in all compared
 * variables, changes no variable of another node, and fits the step's messages.
 */
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import type { ModelBound, Stepper } from '../../../tla/open-relation.ts';
import type { State, Successor } from '../../../tla/spec.ts';
import { argumentAt, type FunctionValue, imagesOf, type Value } from '../../../tla/values/value.ts';
import { ActionSearch, pathTo, type Reached } from '../action-search.ts';
import { addOvershoot, distanceBetween, haveSameDomain, type Overshoot } from '../distance.ts';
import { isForeignDetour, type StepEnds } from '../own-change.ts';
import type { Correspondence } from './correspondence.ts';
import { NetworkChange } from './network-change.ts';
import { hasStoredMessage, mayHaveKept, type StepGoal } from './step-goal.ts';

export interface Step extends Successor {
  /** A failure action on the path has discarded messages that are still in flight in the code. */
  readonly hasPurged?: boolean;
}

export interface SearchOptions {
  /**
   * Once the step is explained, the search goes on for other explanations up to this many states.
   */
  readonly patience: number;
  /** Whether the first exact explanation is enough. */
  readonly isGreedy?: boolean;
  /** Whether a delivered message may stay in the network although an action could take it. */
  readonly mayLeave?: boolean;
  /** For a report: lets failure actions explain the step, or lifts some bounds of Next. */
  readonly allowsFailures?: boolean;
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
  /** An action that takes the delivered message, and does more than discard it. */
  reaction: Successor | undefined;
  readonly #correspondence: Correspondence;
  readonly #starts: readonly State[];
  readonly #options: SearchOptions;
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
    // An exact explanation removes the event's message from the specification's network. The
    // explanations in `leaving` leave it there.
    const exact: Reached<Step>[] = [];
    const leaving: Reached<Step>[] = [];
    let isCut = false;
    for (let reached = search.next(); reached !== undefined; reached = search.next()) {
      this.visited.push(reached);
      const isGoal = this.#isGoal(reached);
      const isExact = isGoal && this.change.isExact(reached.state);
      if (isGoal) (isExact ? exact : leaving).push(reached);
      if (isExact && isGreedy) break;
      // Whatever else could happen unseen is left to the search for a later step.
      if (isExact) continue;
      if (exact.length + leaving.length > 0 && search.expansions >= patience) isCut = true;
      else search.expand(reached);
    }
    const keepsLeaving = this.#mayLeaveMessage(exact.length > 0);
    return {
      explanations: [...exact, ...(keepsLeaving ? leaving : [])],
      isCut: isCut || search.isCut,
    };
  }

  /**
   * Whether an explanation counts that leaves the event's message in the specification's network.
   * `canTake` says that another explanation removes the message.
   */
  #mayLeaveMessage(canTake: boolean): boolean {
    if (this.change.hasOtherCopy()) return true;
    if (canTake) return mayHaveKept(this.goal);
    return this.#options.mayLeave || this.reaction === undefined || hasStoredMessage(this.goal);
  }

  /** Whether the action changes only variables of the step's node, and those of no node. */
  isOwn(from: State, to: State): boolean {
    return this.#correspondence.origins.every(({ kind, nodes }, index) => {
      const before = from[index] as Value;
      const after = to[index] as Value;
      if (before === after || nodes.length === 0) return true;
      if (kind === 'field' || kind === 'record') return this.goal.nodes.includes(nodes[0] ?? '');
      if (!haveSameDomain(after, before)) return false;
      const oldImages = imagesOf(before as FunctionValue);
      return imagesOf(after).every(
        (image, at) => image === oldImages[at] || this.#nodes.includes(argumentAt(after, at)),
      );
    });
  }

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
  #problem(): ConstructorParameters<typeof ActionSearch<Step>>[0] {
    const correspondence = this.#correspondence;
    const { observation } = this.goal;
    const start = this.#starts[0] as State;
    return {
      successors: (from) => this.#successors(from),
      keyOf: (state, by) => `${correspondence.keyOf(state)}${by?.hasPurged ? '!' : ''}`,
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

  /**
   * Whether the state explains the step. A state that still has the event's message has a distance
   * of 1 for that alone, and counts too. The order of a queue is not checked after a purge.
   */
  #isGoal({ state, by, distance }: Reached<Step>): boolean {
    if (distance > Number(!this.change.isExact(state))) return false;
    return by?.hasPurged === true || this.change.misordered(state) === undefined;
  }

  #successors(reached: Reached<Step>): readonly Step[] {
    const { state: from, by } = reached;
    // A reaction counts only in a state that the code has had, before its step or after it.
    const mayReact = reached.depth === 0 || this.#isGoal(reached);
    const { origins } = this.#correspondence;
    const ends = this.#ends();
    const successors: Step[] = [];
    for (const [stepper, isFailure] of this.#steppers()) {
      for (const step of stepper(from, this.#integers())) {
        const { state } = step;
        if (!this.isOwn(from, state) || (isFailure && !this.#mayFail(from, state))) continue;
        if (isForeignDetour(origins, ends, from, step)) continue;
        const purges = this.#purges(from, state);
        if (mayReact && !purges) this.#noteReaction(from, step);
        if ((purges && !isFailure) || this.#addsUnsent(from, state)) continue;
        successors.push(purges || by?.hasPurged ? { ...step, hasPurged: true } : step);
      }
    }
    return successors;
  }

  #ends(): StepEnds {
    const from = this.#starts[0] as State;
    const to = this.#correspondence.withObserved(this.goal.observation, from);
    return { nodes: this.#nodes, from, to };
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

  #integers(): readonly number[] {
    const isNeeded = this.#correspondence.relation.isInfinite || this.#options.lifted !== undefined;
    return isNeeded ? this.goal.integers() : [];
  }

  /** The failure actions come first, if this step may include them. */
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
