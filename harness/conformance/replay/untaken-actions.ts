/**
 * Finds the actions that no run has taken. Code that never takes an action may be stuck before it,
 * and a step that never happened was never checked.
 *
 * The search for a step's actions stops at the first explanation. So an action also counts as taken
 * if it has the same effect as an inferred one, or if it would send a message that the code has
 * sent again. Failure actions are not required. Neither is an action that the code cannot show,
 * because it changes only what is hidden, or only removes or copies messages.
 *
 * A written mapping names the action of each step, and does not say where the messages are. So with
 * it, an action also counts as taken only if it can stutter where the code sends and stutters.
 */
import type { Envelope } from '../../../impl/protocol.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import { successorsMax } from '../../tla/fair-steps.ts';
import { openRelation } from '../../tla/open-relation.ts';
import type { State, Successor } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import { viewOf } from '../mapping/code-view.ts';
import { checkedActions, type Explained } from '../mapping/explained.ts';
import { isRestartName } from '../mapping/following/failure-actions.ts';
import { sampleStates } from '../mapping/following/samples.ts';
import { integersIn, sentIn } from '../mapping/following/step-goal.ts';
import { isSameState } from '../mapping/inferred-goal.ts';
import type { Session } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import type { Shortfall } from '../result/accounts.ts';
import type { Run } from '../run/run.ts';

/** One action of a run, or a step that has sent messages without an action. */
interface Move {
  readonly session: Session;
  readonly from: State;
  readonly to: State;
  readonly sent: readonly Envelope[];
  readonly integers: () => readonly number[];
}

/** Most actions are soon taken under their own names, so the moves are examined in batches. */
const movesMax = 5_000;

export class UntakenActions {
  readonly #session: Session;
  readonly #isWritten: boolean;
  /** The required actions that no run is yet known to have taken. */
  readonly #open: Set<string>;
  #moves: Move[] = [];
  /** The actions that were seen to be enabled, and whether the code could have shown one's step. */
  readonly #isShowable = new Map<string, boolean>();
  /** The actions that were open at the start of the batch. Each such list is compiled once. */
  #only: readonly string[] = [];
  #hasSampled = false;

  constructor(session: Session, { evidence, replay }: Model) {
    const { spec, mapping } = session;
    const isHidden = (index: number): boolean => mapping.origins?.[index]?.kind === 'hidden';
    const hasCrashes = replay.faults.some((fault) => fault.startsWith('crash'));
    const isRequired = (name: string): boolean =>
      !Object.hasOwn(evidence.untaken ?? {}, name) &&
      spec.actions.get(name)?.writes().every(isHidden) !== true &&
      (hasCrashes || !isRestartName(name));
    this.#session = session;
    this.#isWritten = mapping.byName === undefined;
    const { ordinaryActions, failures } = viewOf(session);
    const isFailure = (name: string): boolean =>
      failures.includes(name) ||
      (openRelation(spec).steps.includes(name) && !ordinaryActions.includes(name));
    const names = this.#isWritten ? spec.steps.filter((name) => !isFailure(name)) : ordinaryActions;
    this.#open = new Set(names.filter(isRequired));
  }

  /** `session` is the one that the run was checked with, in its variation. */
  add({ atStart = [], explained, steps, initial }: Run, session: Session): void {
    const verdicts = [...atStart, ...explained];
    for (const { name } of verdicts.flatMap(checkedActions)) this.#open.delete(name);
    if (this.#open.size === 0) return;
    // A stuttering step stays in the state in which the action before it has ended.
    let state = verdicts.flatMap(pathOf)[0];
    for (const [index, verdict] of verdicts.entries()) {
      const step = steps[index - atStart.length];
      const sent = step ? sentIn(step.effects) : [];
      const states = [...(step?.after ?? initial).nodes.values()].map((node) => node.state);
      const integers = integersIn([step?.event, sent, states]);
      const path = pathOf(verdict);
      state = path.at(-1) ?? state;
      for (const [at, to] of this.#isWritten ? [] : path.slice(1).entries())
        this.#moves.push({ session, from: path[at] as State, to, sent, integers });
      if (path.length === 0 && sent.length > 0 && state !== undefined)
        this.#moves.push({ session, from: state, to: state, sent, integers });
    }
    if (this.#moves.length >= movesMax) this.#examineMoves();
  }

  /** The reasons why the runs so far are too little evidence. */
  shortfalls(): readonly Shortfall[] {
    this.#examineMoves();
    if (!this.#isWritten && !this.#hasSampled && this.#open.size > 0) {
      this.#hasSampled = true;
      activate(this.#session.spec);
      for (const state of sampleStates(this.#session.spec))
        this.#noteEnabled(
          this.#session,
          state,
          this.#stepsFrom(this.#session, state, () => [0, 1, 2]),
        );
    }
    const names = [...this.#open].filter((name) => this.#isShowable.get(name) !== false);
    if (names.length === 0) return [];
    const entries = names.map((name) => `${name}: 'the reason'`).join(', ');
    const advice = `. If that is intended, add \`evidence: { untaken: { ${entries} } }\` to the model`;
    return [{ text: `no history covered ${names.join(', ')}`, advice }];
  }

  #examineMoves(): void {
    this.#only = [...this.#open];
    for (const move of this.#moves.splice(0)) if (this.#open.size > 0) this.#examine(move);
  }

  #examine({ session, from, to, sent, integers }: Move): void {
    activate(session.spec);
    const steps = this.#stepsFrom(session, from, integers);
    if (this.#isWritten) {
      for (const { action, state } of steps)
        if (isSameState(state, from)) this.#open.delete(action);
      return;
    }
    const view = viewOf(session);
    this.#noteEnabled(session, from, steps);
    const isTwin = ({ state }: Successor): boolean =>
      view.hasSameVariables(state, to) &&
      view.gained(state, to).length + view.gained(to, state).length === 0;
    if (view.isVisible(from, to))
      for (const { action } of steps.filter(isTwin)) this.#open.delete(action);
    const entries = view.entriesInSets(from);
    const compared = sent.filter((message) => view.network.isCompared(message));
    const resent = new Set(compared.flatMap((message) => view.entriesFor(message, entries)));
    if (resent.size === 0) return;
    const earlier = view.network.without(from, resent);
    for (const { action, state } of this.#stepsFrom(session, earlier, integers)) {
      const sendsAgain = view.gained(earlier, state).some((entry) => resent.has(entry));
      if (sendsAgain && view.hasSameVariables(state, from)) this.#open.delete(action);
    }
  }

  #noteEnabled(session: Session, from: State, steps: readonly Successor[]): void {
    const view = viewOf(session);
    for (const { action, state } of steps) {
      if (this.#isShowable.get(action)) continue;
      const gained = view.gained(from, state);
      const isCopy = gained.every((entry) => view.network.entriesIn(from).includes(entry));
      const isShowable = isSameState(from, state)
        ? this.#sendsAgain(session, from, action)
        : !isCopy || !view.hasSameVariables(from, state);
      this.#isShowable.set(action, isShowable);
    }
  }

  /** Whether the action, which changes nothing, would add a message to an empty network. */
  #sendsAgain(session: Session, from: State, action: string): boolean {
    const view = viewOf(session);
    const empty = view.network.without(from, new Set(view.entriesInSets(from)));
    return this.#stepsFrom(session, empty, () => []).some(
      (step) => step.action === action && view.gained(empty, step.state).length > 0,
    );
  }

  /** The steps of the open actions. A state whose steps cannot be listed gives no evidence. */
  #stepsFrom({ spec }: Session, state: State, integers: Move['integers']): readonly Successor[] {
    const relation = openRelation(spec);
    const stepper = relation.stepper({ only: this.#only });
    const steps = orError(() =>
      stepper(state, relation.isInfinite ? integers() : [], successorsMax),
    );
    return steps instanceof EvaluationError
      ? []
      : steps.filter(({ action }) => this.#open.has(action));
  }
}

function pathOf(verdict: Explained): readonly State[] {
  return verdict.kind === 'actions' ? verdict.path : [];
}
