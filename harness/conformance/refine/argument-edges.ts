/**
 * The backward half of refinement with `comparesArguments`. An edge is a change that an action can
 * make with the arguments of some event, and only an event with those arguments covers it. Any
 * other change that Next allows is uncovered.
 */
import type { Applied } from '../../simulation/apply.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';
import { type ActionCall, allowedSuccessors } from '../mapping/allowed-steps.ts';
import {
  actionKey,
  isInterrupted,
  MappingError,
  type NamedAction,
  showAction,
} from '../mapping/dictionary.ts';
import type { Explained } from '../mapping/explained.ts';
import type { Session } from '../mapping/session.ts';
import { edgeKey } from '../mapping/state-table.ts';
import { type Comparison, type Edge, edgesFrom } from './edges.ts';

interface Tried {
  readonly action: ActionCall;
  readonly targets: Set<State>;
}

/** A permutation of symmetric nodes. It applies to states and to lists of arguments. */
type Twin = (values: readonly Value[]) => readonly Value[];

export class ArgumentEdges {
  readonly #session: Session;
  readonly #twins: readonly Twin[];
  /** By source state, and by the key of the action with its arguments. */
  readonly #tried = new Map<State, Map<string, Tried>>();

  constructor(session: Session, twins: readonly Twin[] = []) {
    this.#session = session;
    this.#twins = twins;
  }

  /** A stuttering step counts too: the code was given these arguments, and changed nothing. */
  record(step: Applied, answer: Explained): void {
    if (answer.kind === 'actions') {
      for (const [index, action] of answer.actions.entries())
        this.#add(answer.path[index] as State, action, answer.path[index + 1] as State);
      return;
    }
    const action = this.#firstNamed(step);
    if (action === undefined || action.open !== undefined) return;
    const state = this.#session.stateOf(step.before);
    this.#add(state, action, state);
  }

  compare(sources: Iterable<State>): Omit<Comparison, 'actions'> {
    const { spec, states } = this.#session;
    const labels = new Set(spec.steps);
    const missing: Edge[] = [];
    let covered = 0;
    for (const source of sources) {
      const compared = new Set<string>();
      for (const { action, targets } of this.#tried.get(source)?.values() ?? []) {
        const { name, args } = action;
        for (const target of this.#changes(source, action)) {
          // An action that Next divides into smaller ones stands for each of them.
          compared.add(edgeKey(states, labels.has(name) ? name : '', target));
          if (targets.has(target)) covered += 1;
          else missing.push({ source, target, action: name, args, text: showAction(action) });
        }
      }
      for (const [key, edge] of edgesFrom(spec, states, source))
        if (!compared.has(key) && !compared.has(edgeKey(states, '', edge.target)))
          missing.push(edge);
    }
    return { edges: covered + missing.length, covered, missing };
  }

  /** A rule need not have a result for an event that changes nothing. */
  #firstNamed(step: Applied): NamedAction | undefined {
    const { event } = step;
    if (isInterrupted(event) || !this.#session.mapping.actions[event.type]) return undefined;
    try {
      return this.#session.actionsOf(step)[0];
    } catch (error) {
      if (error instanceof MappingError) return undefined;
      throw error;
    }
  }

  /** Next need not have a value for the arguments of a stale event. */
  #changes(source: State, action: ActionCall): ReadonlySet<State> {
    const { spec, states } = this.#session;
    const allowed = orError(() => allowedSuccessors(spec, action, source));
    if (allowed instanceof EvaluationError) return new Set();
    return new Set(allowed.map((each) => states.canonical(each)).filter((to) => to !== source));
  }

  /** The search skips symmetric worlds, so a step stands for its permutations. */
  #add(source: State, { name, args }: ActionCall, target: State): void {
    const { states } = this.#session;
    if (!this.#note(source, { name, args }, target)) return;
    for (const twin of this.#twins) {
      const from = states.canonical(twin(source));
      const to = states.canonical(twin(target));
      this.#note(from, { name, args: twin(args) }, to);
    }
  }

  /** Returns whether the step is new. */
  #note(source: State, action: ActionCall, target: State): boolean {
    const key = actionKey(action);
    const byKey = this.#tried.get(source) ?? new Map<string, Tried>();
    const tried = byKey.get(key) ?? { action, targets: new Set() };
    if (tried.targets.has(target)) return false;
    tried.targets.add(target);
    this.#tried.set(source, byKey.set(key, tried));
    return true;
  }
}
