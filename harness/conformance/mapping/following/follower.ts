/**
 * Follows one run of the code with a behaviour of the specification, whose hidden variables and
 * network it infers. An *explanation* of a step is a sequence of actions that has the step's
 * visible effect. A step may have several explanations, which differ in what is hidden.
 *
 * One behaviour is enough to accept a run, and keeping all of them is slow. So there are two modes:
 *
 * - The *greedy* mode takes the first explanation of each step, and remembers the steps.
 * - If the greedy mode cannot explain a step, an earlier choice may have been wrong. The *thorough*
 *   mode then repeats the remembered steps, and keeps every explanation. The greedy mode goes on
 *   from its results.
 *
 * A step is refused only if the thorough mode fails too, and no limit has ever dropped a state.
 */
import type { Applied } from '../../../simulation/apply.ts';
import type { State } from '../../../tla/spec.ts';
import { codeOf } from '../../../tla/values/intern.ts';
import type { Value } from '../../../tla/values/value.ts';
import { pathTo, type Reached } from '../action-search.ts';
import { SuccessorLimitError } from '../allowed-steps.ts';
import type { Allowed, Explained } from '../explained.ts';
import {
  type Finding,
  forbiddenStep,
  type StepFinding,
  violatedInitially,
  violatedInvariant,
} from '../finding.ts';
import { actionOf } from '../inferred-goal.ts';
import { Knowledge, type Reduce } from '../knowledge.ts';
import { brokenProperty } from '../named-steps.ts';
import type { RunEnd } from '../run-end.ts';
import type { Session } from '../session.ts';
import { outgrownBound } from './bounds.ts';
import type { Correspondence } from './correspondence.ts';
import { refusedStep } from './refused-step.ts';
import { goalOf, goalOfStart, type StepGoal } from './step-goal.ts';
import {
  explanationWith,
  type SearchOptions,
  type Step,
  StepSearch,
  stepsTo,
} from './step-search.ts';

/** With more candidate states than this, the others are dropped, and no step can be refused. */
const candidatesMax = 500;
/**
 * Once a step is explained, its search goes on for other explanations until it has expanded this
 * many states. After a limit has dropped states, a refusal is ruled out, so less effort is spent.
 */
const patience = { greedy: 16, thorough: 1_000, afterCut: 32 } as const;

/** What the searches for one step have found. */
interface StepResult {
  readonly searches: readonly StepSearch[];
  /** The explanations that violate no property. */
  readonly valid: readonly Reached<Step>[];
  /** The violation of the first explanation that is not valid. The greedy mode leaves it out. */
  readonly violation: Finding | undefined;
  /** Whether a search has stopped at a limit, so that there may be further explanations. */
  readonly isCut: boolean;
}

export class Follower {
  /** The reason why the run can no longer be checked, if any. */
  lost: string | undefined;
  /** The bound of the configuration at which the comparison of this run has ended, if any. */
  outgrown: string | undefined;
  /** The explanation of what the nodes have done at their start. */
  readonly atStart: Explained[] = [];
  readonly #session: Session;
  readonly #correspondence: Correspondence;
  /** Set once the start of the nodes is explained. */
  #knowledge: Knowledge | undefined;
  /** Some states that explain the run so far. The greedy mode starts from them. */
  #greedyStates: readonly State[] = [];
  /**
   * All states that explain the run up to the `#greedySteps`. The thorough mode starts from them.
   */
  #allStates: readonly State[] = [];
  /** The steps since the thorough mode last ran. */
  #greedySteps: StepGoal[] = [];
  /** Whether a limit has dropped some states, so that a refusal would prove nothing. */
  #hasDroppedStates = false;
  /** A property that an explanation of the run has violated, while others went on. */
  #violation: Finding | undefined;

  constructor(session: Session, correspondence: Correspondence) {
    this.#session = session;
    this.#correspondence = correspondence;
  }

  /** Finds the initial states, and explains the messages that the nodes send at their start. */
  begin(): Finding | undefined {
    const { spec, initial } = this.#session;
    const { fitting, initialStates } = this.#correspondence;
    const goal = goalOfStart(this.#correspondence, initial);
    // A node that sends in `start` may have taken an action already, and changed variables with it.
    // The run may then have begun in an initial state that does not fit the initial world.
    const mayHaveActed = goal.nodes.length > 0;
    const starts = fitting.length === 0 && mayHaveActed ? initialStates : fitting;
    const allowed = starts.filter((state) => spec.violatedInitially(state) === undefined);
    if (starts.length > 0 && allowed.length === 0)
      return violatedInitially(spec, starts[0] as State);
    this.#greedyStates = allowed;
    this.#allStates = allowed;
    if (starts.length === 0) return this.#wrongStart(goal);
    const finding = this.#follow(goal, this.atStart);
    // If no initial state fits and no action repairs that, the cause is Init and not an action.
    const isUnexplained = finding?.kind === 'step' || this.lost !== undefined;
    return fitting.length === 0 && isUnexplained ? this.#wrongStart(goal) : finding;
  }

  /** Appends the explanation of the step to `explained`. */
  take(step: Applied, explained: Explained[]): Finding | undefined {
    const isComparing = this.lost === undefined && this.outgrown === undefined;
    if (isComparing) return this.#follow(goalOf(this.#correspondence, step), explained);
    explained.push({ kind: 'stutter' });
    return undefined;
  }

  /** What the run has not compared with the specification, as the names of accounts. */
  gaps(): readonly string[] {
    const outgrown = this.outgrown === undefined ? [] : [`outgrown ${this.outgrown}`];
    return [...this.#correspondence.gaps(), ...outgrown];
  }

  /** Undefined if the comparison has ended before the run. */
  end(explained: readonly Explained[]): RunEnd | undefined {
    const [state] = this.#greedyStates;
    if (state === undefined || (this.lost ?? this.outgrown) !== undefined) return undefined;
    return {
      state,
      candidates: () => (this.#catchUp() || this.#hasDroppedStates ? undefined : this.#allStates),
      verdictAt: (index) => explained[index] as Explained,
      verdictOn: (step) => {
        const goal = goalOf(this.#correspondence, step);
        const reached = explanationWith(this.#correspondence, [[state]], goal, { mayLeave: true });
        return reached === undefined ? { kind: 'stutter' } : this.#allowed(reached);
      },
    };
  }

  /** Reports the code's first state, completed from the initial state that is closest to it. */
  #wrongStart({ observation }: StepGoal): Finding {
    const withCodeValues = (state: State): State =>
      this.#correspondence.withObserved(observation, state);
    const countDifferences = (state: State): number =>
      withCodeValues(state).filter((value, index) => value !== state[index]).length;
    const nearest = this.#correspondence.initialStates.reduce((best, state) =>
      countDifferences(state) < countDifferences(best) ? state : best,
    );
    return { kind: 'initial', name: 'Init', class: 'initial', state: withCodeValues(nearest) };
  }

  #follow(goal: StepGoal, explained: Explained[]): Finding | undefined {
    const count = explained.length;
    try {
      return this.#explain(goal, explained);
    } catch (error) {
      if (!(error instanceof SuccessorLimitError)) throw error;
      this.lost = `the search for the actions of ${placeOf(goal)} reached its limit, because ${error.message}; use smaller constants`;
      explained[count] ??= { kind: 'stutter' };
      return undefined;
    }
  }

  #explain(goal: StepGoal, explained: Explained[]): Finding | undefined {
    const options = { patience: patience.greedy, isGreedy: true };
    const [greedyChoice] = this.#search(this.#greedyStates, goal, options).valid;
    if (greedyChoice !== undefined) {
      const statesBefore = () => (this.#catchUp() === undefined ? this.#allStates : []);
      explained.push(this.#verdictOf(goal, greedyChoice));
      const finding = this.#checkKnowledge(goal, greedyChoice, statesBefore, explained);
      this.#greedySteps.push(goal);
      this.#greedyStates = [greedyChoice.state];
      return finding;
    }
    const earlier = this.#catchUp();
    const statesBefore = this.#allStates;
    const thorough = earlier ?? this.#advanceAllStates(goal, { mayLeave: false });
    const [explanation] = thorough.valid;
    if (explanation === undefined) return this.#refuse(goal, thorough, explained);
    this.#greedyStates = this.#allStates;
    explained.push(this.#verdictOf(goal, explanation));
    return this.#checkKnowledge(goal, explanation, () => statesBefore, explained);
  }

  #verdictOf(goal: StepGoal, explanation: Reached<Step>): Explained {
    this.#correspondence.noteAddressees(goal.traffic.sent, explanation.state);
    return explanation.depth === 0 ? { kind: 'stutter' } : this.#allowed(explanation);
  }

  /**
   * Refuses the explained step, and replaces its verdict, if it needs a message that its node
   * cannot know. `statesBefore` gives all candidate states before the step.
   */
  #checkKnowledge(
    goal: StepGoal,
    reached: Reached<Step>,
    statesBefore: () => readonly State[],
    explained: Explained[],
  ): StepFinding | undefined {
    const { step } = goal;
    const start = pathTo(reached)[0]?.state as State;
    this.#knowledge ??= new Knowledge(this.#session, start, reached.state);
    if (step === undefined) return undefined;
    this.#knowledge.add(step, start, reached.state);
    const allowed = explained.at(-1);
    if (allowed?.kind !== 'actions') return undefined;
    const isExplainedFrom = (states: readonly State[]): boolean | undefined => {
      const options = { patience: patience.greedy, isGreedy: true, mayLeave: true };
      const outcomes = [...this.#byNetwork(states)].map((starts) =>
        new StepSearch(this.#correspondence, starts, goal, options).run(),
      );
      if (outcomes.some(({ explanations }) => explanations.length > 0)) return true;
      return outcomes.some(({ isCut }) => isCut) ? undefined : false;
    };
    const finding = this.#knowledge.check(step, allowed, (reduce: Reduce) => {
      if (isExplainedFrom([reduce(start)])) return true;
      const outcome = isExplainedFrom(statesBefore().map(reduce));
      return outcome === false && this.#hasDroppedStates ? undefined : outcome;
    });
    this.lost ??= this.#knowledge.lost;
    if (finding !== undefined) explained.splice(-1, 1, finding.forbidden);
    return finding;
  }

  /**
   * Repeats the `#greedySteps` in the thorough mode. Returns the result for a step of which no
   * explanation is found again, if there is one.
   */
  #catchUp(): StepResult | undefined {
    for (const earlierGoal of this.#greedySteps.splice(0)) {
      const result = this.#advanceAllStates(earlierGoal, { mayLeave: true });
      if (result.valid.length > 0) continue;
      // The greedy mode has explained this step, so the search must have missed some states.
      this.#hasDroppedStates = true;
      return result;
    }
    return undefined;
  }

  /** Moves `#allStates` past one step. If the step has no explanation, they stay as they are. */
  #advanceAllStates(goal: StepGoal, { mayLeave }: { readonly mayLeave: boolean }): StepResult {
    const result = this.#search(this.#allStates, goal, {
      patience: this.#hasDroppedStates ? patience.afterCut : patience.thorough,
      mayLeave,
    });
    const statesByKey = new Map(
      result.valid.map(({ state }) => [this.#correspondence.keyOf(state), state]),
    );
    this.#violation ??= result.violation;
    this.#hasDroppedStates ||= result.isCut || statesByKey.size > candidatesMax;
    if (statesByKey.size > 0) this.#allStates = [...statesByKey.values()].slice(0, candidatesMax);
    return result;
  }

  /** Searches for the explanations of one step from these states. */
  #search(states: readonly State[], goal: StepGoal, options: SearchOptions): StepResult {
    const searches: StepSearch[] = [];
    const valid: Reached<Step>[] = [];
    let violation: Finding | undefined;
    let isCut = false;
    for (const starts of this.#byNetwork(states)) {
      const search = new StepSearch(this.#correspondence, starts, goal, options);
      const outcome = search.run();
      searches.push(search);
      isCut ||= outcome.isCut;
      for (const reached of outcome.explanations) {
        const buildViolation = this.#lazyViolation(reached, goal);
        if (buildViolation === undefined) valid.push(reached);
        else if (!options.isGreedy) violation ??= buildViolation();
        if (options.isGreedy && valid.length > 0) return { searches, valid, violation, isCut };
      }
    }
    return { searches, valid, violation, isCut };
  }

  /**
   * Groups the states by their network, because one search needs the same network in all its
   * starts.
   */
  #byNetwork(states: readonly State[]): Iterable<readonly State[]> {
    const { network } = this.#correspondence;
    const groups = new Map<string, State[]>();
    for (const state of states) {
      const key = network.variables.map(({ index }) => codeOf(state[index] as Value)).join();
      const group = groups.get(key) ?? [];
      groups.set(key, group);
      group.push(state);
    }
    return groups.values();
  }

  /**
   * If the explanation violates a property, returns a function that builds the finding. Building it
   * takes time, and most explanations that violate a property are dropped.
   */
  #lazyViolation(reached: Reached<Step>, { step }: StepGoal): (() => Finding) | undefined {
    // A stutter stays in a state that has been checked. An initial state has not been checked yet.
    if (reached.depth === 0 && step !== undefined) return undefined;
    const { spec } = this.#session;
    const allowed = this.#allowed(reached);
    const broken = brokenProperty(spec, allowed);
    if (broken !== undefined) return () => forbiddenStep(spec, broken);
    const state = allowed.path.at(-1) as State;
    const name = this.#session.violatedInvariant(state);
    return name === undefined ? undefined : () => violatedInvariant(spec, name, state);
  }

  #allowed(reached: Reached<Step>): Allowed {
    const actions = stepsTo(reached).map(actionOf);
    const path = pathTo(reached).map(({ state }) => this.#session.states.canonical(state));
    return { kind: 'actions', actions, path };
  }

  /**
   * Handles a step without a valid explanation. The first of these causes that applies counts:
   *
   * 1. Some explanation has violated a property, so the run fails with that violation.
   * 2. Only a bound of the model forbids the step (bounds.ts), so the comparison ends here.
   * 3. A limit has dropped states that might have explained the step, so the run is undecided.
   * 4. The specification does not allow the step.
   */
  #refuse(goal: StepGoal, result: StepResult, explained: Explained[]): Finding | undefined {
    const violation = result.violation ?? this.#violation;
    const refusal = violation === undefined ? this.#refusalOrStop(goal, result) : undefined;
    explained.push(refusal?.forbidden ?? { kind: 'stutter' });
    return violation ?? refusal;
  }

  /** Returns the finding for cause 4. For the causes 2 and 3, it sets `outgrown` or `lost`. */
  #refusalOrStop(goal: StepGoal, { searches }: StepResult): StepFinding | undefined {
    const where = placeOf(goal);
    const starts = [...this.#byNetwork(this.#allStates)];
    // A bound is not the cause if only the step's rule has refused it.
    const inferred = { ...goal, readings: undefined };
    const isByRule = goal.readings && explanationWith(this.#correspondence, starts, inferred, {});
    const bound = isByRule ? undefined : outgrownBound(this.#correspondence, starts, inferred);
    if (bound !== undefined) {
      if (bound.question === undefined) this.outgrown = bound.text;
      else this.lost = `at ${where}, ${bound.question}`;
      return undefined;
    }
    const finding = refusedStep(this.#correspondence, starts, searches);
    if (!this.#hasDroppedStates) return finding;
    this.lost = `the search for the actions of ${where} reached its limit, because hidden variables or messages allow too many; hide fewer. So far, ${finding.nearest?.summary}`;
    return undefined;
  }
}

function placeOf({ step }: StepGoal): string {
  return step === undefined ? 'the start' : `event ${step.before.time}`;
}
