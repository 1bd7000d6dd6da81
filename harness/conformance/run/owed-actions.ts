/**
 * Finds a fair action that the code *owes* when it has come to rest. The action must be enabled,
 * must change a compared variable or send a message, and must be up to the nodes. It is not owed
 * if:
 *
 * - it needs a message that its node has missed (missed-messages.ts);
 * - the code would take it for an event of the workload, or for another copy of a message;
 * - the last part of the run satisfies each of its fairness conditions (last-part.ts);
 * - it needs no message, and may belong to the environment. The run must show that it does not
 *   (initiative.ts), and `WF_vars(Next)` alone does not oblige any node to start something.
 *
 * With hidden variables, the action must be owed in every state that explains the run, and also
 * after any actions that the code cannot show. If the code keeps moving, a weak condition must
 * have an owed action throughout the last part of the run, and a strong one in some state of it.
 * Only a cycle proves that the action will never be taken.
 */
import { keyOf } from '../../simulation/key.ts';
import { exceedsConstraint } from '../../tla/constraint-conjuncts.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import {
  type FairnessCondition,
  type FairStep,
  fairnessConditions,
  fairStepsOf,
  successorsMax,
} from '../../tla/fair-steps.ts';
import { type OpenRelation, openRelation } from '../../tla/open-relation.ts';
import type { State, Successor } from '../../tla/spec.ts';
import { codeOf } from '../../tla/values/intern.ts';
import { type CodeView, viewOf } from '../mapping/code-view.ts';
import type { Entry } from '../mapping/following/network.ts';
import { integersIn } from '../mapping/following/step-goal.ts';
import { isSameState } from '../mapping/inferred-goal.ts';
import type { Session } from '../mapping/session.ts';
import type { FairnessRule } from '../model/model.ts';
import { Initiative, type RunAtRest } from './initiative.ts';
import { LastPart } from './last-part.ts';
import { type Receipts, receiptsOf } from './missed-messages.ts';

export type Owing =
  | { readonly kind: 'nothing' }
  /**
   * `skipped`: a step seems to be owed, but may need a missed message that is not compared.
   * `ambiguous`: the code keeps taking the step's action, and its arguments are only inferred.
   */
  | { readonly kind: 'unlisted' | 'skipped' | 'ambiguous' }
  /** `undecided`: the step is owed as far as was checked, but the run or the states go on. */
  | {
      readonly kind: 'owed' | 'undecided';
      readonly step: Successor;
      /** Set if the step is strongly fair, and is not owed in all states of the run's last part. */
      readonly isIntermittent?: boolean;
    };

/** The most states that actions which the code cannot show are followed to. */
const statesMax = 2000;
/** The most states of a run's last part in which an action is looked for. */
const passedStatesMax = 200;

/** The part of a state's future that the code cannot show. */
interface Outlook {
  /** Each has only those conditions that the run does not satisfy. */
  readonly owed: readonly FairStep[];
  /** The states after the fair actions that the code cannot show. */
  readonly next: readonly State[];
}

export class OwedActions {
  readonly #session: Session;
  readonly #view: CodeView;
  readonly #relation: OpenRelation;
  readonly #run: RunAtRest;
  readonly #lastPart: LastPart;
  readonly #rule: FairnessRule;
  readonly #integers: readonly number[];
  readonly #outlooks = new Map<string, Outlook>();
  #knownReceipts: Receipts | undefined;
  #initiative: Initiative | undefined;
  /** Whether the fair steps of some state could not be listed. */
  #isIncomplete = false;

  constructor(session: Session, run: RunAtRest, rule: FairnessRule) {
    this.#session = session;
    this.#view = viewOf(session);
    this.#relation = openRelation(session.spec);
    this.#run = run;
    this.#lastPart = new LastPart(run);
    this.#rule = rule;
    const states = [...run.rest.world.nodes.values()].map(({ state }) => state);
    const events = run.steps.map(({ event }) => event);
    this.#integers = this.#relation.isInfinite ? integersIn([states, events])() : [];
  }

  /** Throws EvaluationError, and DiagnosticError for fairness that the engine cannot expand. */
  find(): Owing {
    const { rest, isStill } = this.#run;
    const { infers } = this.#session;
    const passed = this.#passedStates();
    const lasting = this.#owedThroughout(isStill ? [] : passed.slice(-passedStatesMax));
    const steps = lasting.length > 0 ? lasting : this.#stronglyOwedIn(passed);
    if (steps.length === 0) return { kind: this.#isIncomplete ? 'unlisted' : 'nothing' };
    if (this.#hasMissedUncompared()) return { kind: 'skipped' };
    // The last part of the run is known in only one of the ways that explain it.
    const inferred = infers ? this.#lastPart.verdicts : [];
    const repeated = new Set(inferred.flatMap((verdict) => this.#view.namesOf(verdict)));
    const step = steps.find(({ action }) => !repeated.has(action));
    if (step === undefined) return { kind: 'ambiguous' };
    const isUnproved = rest.end === 'unfinished' || (infers && !isStill);
    if (lasting.length === 0)
      return { kind: isUnproved || infers ? 'undecided' : 'owed', step, isIntermittent: true };
    const isCut = !isStill && passed.length > passedStatesMax;
    return this.#inEveryExplanation({ kind: isUnproved || isCut ? 'undecided' : 'owed', step });
  }

  /** `owing`, if some step is owed in every state that explains the run. */
  #inEveryExplanation(owing: Extract<Owing, { step: Successor }>): Owing {
    const { end } = this.#run;
    const starts = end.candidates();
    const states = new Map((starts ?? [end.state]).map((each) => [this.#keyOf(each), each]));
    for (const each of states.values()) {
      if (this.#inevitableSteps(each).length === 0)
        return { kind: this.#isIncomplete ? 'unlisted' : 'nothing' };
      if (states.size > statesMax) return { ...owing, kind: 'undecided' };
      for (const next of this.#silentSuccessors(each)) states.set(this.#keyOf(next), next);
    }
    return starts === undefined ? { ...owing, kind: 'undecided' } : owing;
  }

  /** The steps that are owed at the end, for a condition that has an owed step in all `states`. */
  #owedThroughout(states: readonly State[]): readonly FairStep[] {
    const steps = this.#inevitableSteps(this.#run.end.state);
    let conditions = new Set(steps.flatMap((step) => step.conditions));
    for (const state of states) {
      if (conditions.size === 0) break;
      const enabled = this.#inevitableSteps(state).flatMap((step) => step.conditions);
      conditions = new Set(enabled.filter((condition) => conditions.has(condition)));
    }
    return steps.filter((step) => step.conditions.some((condition) => conditions.has(condition)));
  }

  /** The steps that are owed in any of these states, for a strong condition. */
  #stronglyOwedIn(passed: readonly State[]): readonly FairStep[] {
    const isOpen = (condition: FairnessCondition): boolean =>
      condition.isStrong && !this.#lastPart.satisfies(condition);
    if (!fairnessConditions(this.#session.spec).some(isOpen)) return [];
    const states = this.#run.rest.end === 'unfinished' ? passed.slice(-passedStatesMax) : passed;
    const steps = states.flatMap((state) => this.#inevitableSteps(state));
    return steps.filter(({ conditions }) => conditions.some(isOpen));
  }

  /** The distinct states of the last part of the run. */
  #passedStates(): readonly State[] {
    const states = this.#lastPart.verdicts.flatMap(({ path }) => path);
    return [...new Map(states.map((state) => [this.#keyOf(state), state])).values()];
  }

  /**
   * Nothing tells which actions depend on a message that is not compared. A message that is still
   * in flight does not count, because code that keeps moving may always have one.
   */
  #hasMissedUncompared(): boolean {
    const inFlight = new Set(this.#run.rest.world.network.inFlight.map(keyOf));
    return this.#receipts.missed.some(
      (message) => !this.#view.network.isCompared(message) && !inFlight.has(keyOf(message)),
    );
  }

  /** The steps that are owed in this state, or after any fair actions that the code cannot show. */
  #inevitableSteps(state: State, path: readonly string[] = []): readonly FairStep[] {
    const key = this.#keyOf(state);
    if (path.includes(key)) return [];
    if (this.#outlooks.size > statesMax) this.#isIncomplete = true;
    if (this.#isIncomplete) return [];
    const outlook = this.#outlooks.get(key) ?? this.#outlookOf(state);
    this.#outlooks.set(key, outlook);
    let { owed } = outlook;
    if (owed.length > 0) return owed;
    for (const next of outlook.next) {
      owed = this.#inevitableSteps(next, [...path, key]);
      if (owed.length === 0) return owed;
    }
    this.#outlooks.set(key, { ...outlook, owed });
    return owed;
  }

  #outlookOf(state: State): Outlook {
    const { spec } = this.#session;
    const list = (limit: number) => this.#relation.stepper()(state, this.#integers, limit);
    const fair = fairStepsOf(spec, state, list);
    this.#isIncomplete ||= fair === undefined;
    // A hidden node is not compared, so nothing obliges it to act.
    const hiddenNodes = [...this.#view.network.hiddenNodes.values()];
    const isOfHiddenNode = ({ args }: Successor) => hiddenNodes.some((node) => node === args[0]);
    const ofOthers = fair?.filter((step) => !isOfHiddenNode(step)) ?? [];
    const steps = this.#possible(state, ofOthers, { areFair: true });
    const silent = steps.filter((step) => !this.#view.isVisible(state, step.state));
    // An action that can also be taken without a visible effect satisfies its fairness in that way.
    const isOwed = (step: FairStep): boolean =>
      step.conditions.length > 0 &&
      !silent.some((other) => isSameAction(other, step)) &&
      this.#isUpToNodes(state, step);
    const unsatisfied = steps.map((step) => ({
      ...step,
      conditions: step.conditions.filter((condition) => !this.#lastPart.satisfies(condition)),
    }));
    return { owed: unsatisfied.filter(isOwed), next: silent.map((step) => step.state) };
  }

  /** The states after actions that the code cannot show. A message that has arrived is not lost. */
  #silentSuccessors(state: State): readonly State[] {
    if (!this.#session.infers) return [];
    const isSilent = ({ state: to }: Successor): boolean =>
      !this.#view.isVisible(state, to) && this.#view.gained(to, state).length === 0;
    const all = this.#relation.stepper()(state, this.#integers, successorsMax);
    if (all.length >= successorsMax) throw new EvaluationError('a state has too many successors');
    const steps = all.filter(isSilent);
    return this.#possible(state, steps, { areFair: false }).map((step) => step.state);
  }

  /**
   * Those steps that are no failure, are not waived, and need no message that was missed. A fair
   * step must still be fair without those messages, as fairness may cover only some quorums.
   */
  #possible<Step extends Successor>(
    state: State,
    steps: readonly Step[],
    { areFair }: { readonly areFair: boolean },
  ): readonly Step[] {
    if (steps.length === 0) return steps;
    const { network, failures } = this.#view;
    const missed = this.#missedEntries(state);
    const without = [...failures, ...Object.keys(this.#rule.waived ?? {})];
    const reduced = network.without(state, missed);
    const list = (limit: number) =>
      this.#relation.stepper({ without })(reduced, this.#integers, limit);
    const others = areFair
      ? (fairStepsOf(this.#session.spec, reduced, list) ?? [])
      : list(successorsMax);
    // A bag or a queue is not reduced. There, only a step that takes a message shows what it needs.
    const hasMissedCopies = [...missed].some(({ variable }) => variable.shape.container !== 'set');
    return steps.filter(({ action, state: to }) => {
      const taken = this.#view.gained(to, state);
      if (taken.some((entry) => missed.has(entry))) return false;
      if (hasMissedCopies && taken.length === 0) return false;
      const result = network.without(to, missed);
      const isSame = (other: Successor): boolean =>
        other.action === action && isSameState(network.without(other.state, missed), result);
      return !exceedsConstraint(this.#session.spec, state, to) && others.some(isSame);
    });
  }

  #missedEntries(state: State): ReadonlySet<Entry> {
    const { missed, incomplete } = this.#receipts;
    const { network } = this.#view;
    const entries = network.entriesIn(state);
    const copies = entries.filter(({ variable }) => variable.shape.container !== 'set');
    const among = (candidates: readonly Entry[]) => (message: (typeof missed)[number]) =>
      network.isCompared(message) ? this.#view.entriesFor(message, candidates) : [];
    return new Set([...missed.flatMap(among(entries)), ...incomplete.flatMap(among(copies))]);
  }

  #isUpToNodes(state: State, step: FairStep): boolean {
    this.#initiative ??= new Initiative(this.#session, this.#run, this.#receipts.repetitions);
    if (this.#initiative.isExcused(step)) return false;
    if (this.#needsMessage(state, step)) return true;
    // A hidden variable, such as an inbox, may have taken over a message that the node has missed.
    const { hidden = [], byName } = this.#session.mapping;
    const hidesVariable = hidden.length > 0 || byName?.hidden?.some((name) => name.includes('.'));
    const { missed, incomplete } = this.#receipts;
    if (hidesVariable && missed.length + incomplete.length > 0) return false;
    const { ordinaryActions: all } = this.#view;
    const isAboutAll = ({ names }: FairnessCondition): boolean =>
      all.length > 1 && all.every((name) => names().has(name));
    return !step.conditions.every(isAboutAll) && this.#initiative.isOwn(step);
  }

  #needsMessage(state: State, step: Successor): boolean {
    const view = this.#view;
    if (view.gained(step.state, state).length > 0) return true;
    const empty = view.network.without(state, new Set(view.entriesInSets(state)));
    const steps = orError(() => this.#relation.stepper()(empty, this.#integers, successorsMax));
    const hasSameEffect = (other: Successor): boolean =>
      isSameAction(other, step) && view.hasSameVariables(other.state, step.state);
    return steps instanceof EvaluationError || !steps.some(hasSameEffect);
  }

  get #receipts(): Receipts {
    const modelsCrashes = this.#view.failures.length > 0;
    this.#knownReceipts ??= receiptsOf(this.#session.initial, this.#run.steps, { modelsCrashes });
    const nothingMissed = { missed: [], incomplete: [], repetitions: [] };
    return this.#rule.retransmits ? nothingMissed : this.#knownReceipts;
  }

  #keyOf(state: State): string {
    return this.#session.correspondence?.keyOf(state) ?? state.map(codeOf).join();
  }
}

function isSameAction(one: Successor, other: Successor): boolean {
  return one.action === other.action && one.args.every((value, at) => value === other.args[at]);
}
