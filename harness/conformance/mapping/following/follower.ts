/**
 * Follows one run of the code with a behaviour of the specification, whose hidden variables and
 * network it infers. One behaviour is enough to accept a run, so the follower takes the first
 * explanation of each step. If that leads nowhere, it goes back and keeps all explanations. A step
 * is refused only if none of those can take it, and no search was cut.
 */
import type { Applied } from '../../../simulation/apply.ts';
import type { State } from '../../../tla/spec.ts';
import { codeOf } from '../../../tla/values/intern.ts';
import type { Value } from '../../../tla/values/value.ts';
import { pathTo, type Reached } from '../action-search.ts';
import { actionKey } from '../dictionary.ts';
import type { Allowed, Explained } from '../explained.ts';
import { type Finding, forbiddenStep, violatedInitially, violatedInvariant } from '../finding.ts';
import { brokenProperty } from '../named-steps.ts';
import type { Session } from '../session.ts';
import { outgrownBound } from './bounds.ts';
import type { Correspondence } from './correspondence.ts';
import { Knowledge } from './knowledge.ts';
import { phantomStep, refusedStep, type StepFinding } from './refused-step.ts';
import { goalOf, goalOfStart, type StepGoal } from './step-goal.ts';
import { type SearchOptions, type Step, StepSearch, stepsTo } from './step-search.ts';

/** With more candidate states than this, the others are dropped, and no step can be refused. */
const candidatesMax = 500;
/** The states that are expanded after a step is explained, in search of other explanations. */
const patience = { greedy: 16, thorough: 1_000, afterCut: 32 } as const;

interface Advance {
  readonly searches: readonly StepSearch[];
  /** The explanations that violate no property. */
  readonly sound: readonly Reached<Step>[];
  /** The violation of the first explanation that is not in `sound`. */
  readonly violation: Finding | undefined;
  readonly isCut: boolean;
}

export class Follower {
  /** The reason why the run can no longer be checked, if any. */
  lost: string | undefined;
  /** The bound of the configuration at which the comparison of this run has ended, if any. */
  outgrown: string | undefined;
  readonly #session: Session;
  readonly #correspondence: Correspondence;
  readonly #knowledge: Knowledge;
  /** The actions that have read a message which their node had not received. */
  readonly #actionsReadingUndelivered = new Set<string>();
  /** Some states that explain the run so far. */
  #someStates: readonly State[] = [];
  /** All states that explain the run before the `#pending` steps, unless `#isPartial`. */
  #allStates: readonly State[] = [];
  /** The steps for which only the first explanation was kept. */
  #pending: StepGoal[] = [];
  /** Whether a limit has dropped some states, so that a refusal would prove nothing. */
  #isPartial = false;
  /** A property that an explanation of the run has violated, while others went on. */
  #violation: Finding | undefined;

  constructor(session: Session, correspondence: Correspondence) {
    this.#session = session;
    this.#correspondence = correspondence;
    this.#knowledge = new Knowledge(correspondence);
  }

  begin(): Finding | undefined {
    const { spec, initial } = this.#session;
    const { fitting, initialStates } = this.#correspondence;
    const goal = goalOfStart(this.#correspondence, initial);
    // What a node does in `start` may already be an action, if it also sends.
    const starts = fitting.length > 0 || goal.nodes.length === 0 ? fitting : initialStates;
    const allowed = starts.filter((state) => spec.violatedInitially(state) === undefined);
    if (starts.length > 0 && allowed.length === 0)
      return violatedInitially(spec, starts[0] as State);
    this.#knowledge.begin(initial.protocol.nodes, (allowed[0] ?? initialStates[0]) as State);
    this.#someStates = allowed;
    this.#allStates = allowed;
    if (starts.length === 0) return this.#wrongStart(goal);
    const finding = this.#follow(goal, []);
    // If no initial state fits and no action repairs that, the cause is Init and not an action.
    const isUnexplained = finding?.kind === 'step' || this.lost !== undefined;
    return fitting.length === 0 && isUnexplained ? this.#wrongStart(goal) : finding;
  }

  /** Appends the explanation of the step to `explained`. */
  take(step: Applied, explained: Explained[]): Finding | undefined {
    const isOver = this.lost !== undefined || this.outgrown !== undefined;
    if (!isOver) return this.#follow(goalOf(this.#correspondence, step), explained);
    explained.push({ kind: 'stutter' });
    return undefined;
  }

  gaps(): readonly string[] {
    const outgrown = this.outgrown === undefined ? [] : [`outgrown ${this.outgrown}`];
    const relying = [...this.#actionsReadingUndelivered].map((action) => `undelivered ${action}`);
    return [...this.#correspondence.gaps(), ...relying, ...outgrown];
  }

  /** Reports the code's first state, completed from the initial state that is closest to it. */
  #wrongStart({ observation }: StepGoal): Finding {
    const { initialStates } = this.#correspondence;
    const differing = (state: State): number =>
      this.#correspondence.withObserved(observation, state).filter((v, i) => v !== state[i]).length;
    const nearest = initialStates.reduce((a, b) => (differing(b) < differing(a) ? b : a));
    const state = this.#correspondence.withObserved(observation, nearest);
    return { kind: 'initial', name: 'Init', class: 'initial', state };
  }

  #follow(goal: StepGoal, explained: Explained[]): Finding | undefined {
    const greedy = this.#advance(this.#someStates, goal, {
      patience: patience.greedy,
      isGreedy: true,
    });
    const advance = greedy.sound.length > 0 ? greedy : this.#advanceAll(goal);
    const isGreedy = advance === greedy;
    const [first] = advance.sound;
    if (first === undefined) return this.#refuse(goal, advance, explained);
    if (isGreedy) this.#pending.push(goal);
    this.#someStates = isGreedy ? [first.state] : this.#allStates;
    this.#correspondence.noteAddressees(goal.traffic.sent, first.state);
    const finding = this.#checkKnowledge(goal, first);
    if (finding !== undefined) explained.push(finding.forbidden);
    else explained.push(first.depth === 0 ? { kind: 'stutter' } : this.#allowed(first));
    return finding;
  }

  /** Notes the actions that read undelivered messages, and refuses a step that needs a phantom. */
  #checkKnowledge(goal: StepGoal, reached: Reached<Step>): StepFinding | undefined {
    const start = pathTo(reached)[0]?.state as State;
    this.#knowledge.add(goal, start, reached.state);
    const reliance = reached.depth === 0 ? undefined : this.#knowledge.relianceOf(goal, start);
    if (reliance === undefined) return undefined;
    if (reliance.phantom !== undefined)
      return phantomStep(this.#allowed(reached), reliance.phantom);
    for (const { action } of stepsTo(reached)) this.#actionsReadingUndelivered.add(action);
    return undefined;
  }

  /** Goes back to the last step for which all states are known, and keeps all from there on. */
  #advanceAll(goal: StepGoal): Advance {
    const goals = [...this.#pending.splice(0), goal];
    let advance: Advance | undefined;
    for (const current of goals) {
      const isEarlierStep = current !== goal;
      const options = { patience: this.#isPartial ? patience.afterCut : patience.thorough };
      advance = this.#advance(this.#allStates, current, { ...options, mayLeave: isEarlierStep });
      const states = new Map(
        advance.sound.map(({ state }) => [this.#correspondence.keyOf(state), state]),
      );
      this.#violation ??= advance.violation;
      this.#isPartial ||= advance.isCut || states.size > candidatesMax;
      if (states.size === 0) {
        // An earlier step was explained before, so the search must have missed some states.
        this.#isPartial ||= isEarlierStep;
        break;
      }
      this.#allStates = [...states.values()].slice(0, candidatesMax);
    }
    return advance as Advance;
  }

  /** Searches for the explanations of one step from these states. */
  #advance(states: readonly State[], goal: StepGoal, options: SearchOptions): Advance {
    const searches: StepSearch[] = [];
    const sound: Reached<Step>[] = [];
    let violation: Finding | undefined;
    let isCut = false;
    for (const starts of this.#byNetwork(states)) {
      const search = new StepSearch(this.#correspondence, starts, goal, options);
      const outcome = search.run();
      searches.push(search);
      isCut ||= outcome.isCut;
      for (const reached of outcome.explanations) {
        const violated = this.#lazyViolation(reached, goal);
        if (violated === undefined) sound.push(reached);
        else if (!options.isGreedy) violation ??= violated();
        if (options.isGreedy && sound.length > 0) return { searches, sound, violation, isCut };
      }
    }
    return { searches, sound, violation, isCut };
  }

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
    const actions = stepsTo(reached).map(({ action: name, args }) => {
      return { name, args, key: actionKey({ name, args }) };
    });
    const path = pathTo(reached).map(({ state }) => this.#session.states.canonical(state));
    return { kind: 'actions', actions, path };
  }

  /** Finds out why no explanation is left: a property, a bound, a cut search, or the code. */
  #refuse(goal: StepGoal, advance: Advance, explained: Explained[]): Finding | undefined {
    const violation = advance.violation ?? this.#violation;
    const where = goal.step === undefined ? 'the start' : `event ${goal.step.before.time}`;
    const starts = [...this.#byNetwork(this.#allStates)];
    const bound = violation ? undefined : outgrownBound(this.#correspondence, starts, goal);
    if (bound?.question !== undefined) this.lost = `at ${where}, ${bound.question}`;
    else if (bound !== undefined) this.outgrown = bound.text;
    else if (violation === undefined) {
      const finding = refusedStep(this.#correspondence, starts, advance.searches);
      if (!this.#isPartial) {
        explained.push(finding.forbidden);
        return finding;
      }
      this.lost = `the search for the actions of ${where} reached its limit, because hidden variables or messages allow too many; hide fewer. So far, ${finding.nearest?.summary}`;
    }
    explained.push({ kind: 'stutter' });
    return violation;
  }
}
