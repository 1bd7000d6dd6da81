/**
 * What the code can show of a state of the specification: the compared variables, and the messages.
 * The rules that hold for every mapping are written against this view, so they do not depend on
 * whether a run is followed.
 */
import type { Envelope } from '../../../impl/protocol.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import { successorsMax } from '../../tla/fair-steps.ts';
import { openRelation } from '../../tla/open-relation.ts';
import type { State } from '../../tla/spec.ts';
import { intern } from '../../tla/values/intern.ts';
import { type Allowed, namesAt } from './explained.ts';
import { Conventions } from './following/alignment.ts';
import { failureActionsOf } from './following/failure-actions.ts';
import { type Entry, Network } from './following/network.ts';
import { isSameState } from './inferred-goal.ts';
import { converterFor } from './named-variables.ts';
import type { Session } from './session.ts';

const views = new WeakMap<Session, CodeView>();

export function viewOf(session: Session): CodeView {
  const view = views.get(session) ?? new CodeView(session);
  views.set(session, view);
  return view;
}

export class CodeView {
  /** It has no variables if the model computes the specification's network itself. */
  readonly network: Network;
  readonly conventions: Conventions;
  readonly #session: Session;
  readonly #convert: (plain: unknown) => unknown;
  #ordinaryActions: readonly string[] | undefined;

  constructor(session: Session) {
    const { spec, mapping, correspondence, initial } = session;
    this.#session = session;
    this.#convert = converterFor(spec);
    const conventions = correspondence?.conventions ?? new Conventions(spec, new Map());
    const shape = { container: 'set', depth: 0 } as const;
    const variables = (mapping.origins ?? []).flatMap(({ variable: name, kind }, index) =>
      kind === 'messages' ? { name, index, shape, form: undefined } : [],
    );
    const context = { spec, byName: {}, conventions, nodes: initial.protocol.nodes };
    this.conventions = conventions;
    this.network = correspondence?.network ?? new Network(variables, context);
  }

  /** Those of the entries that stand for this message. */
  entriesFor(message: Envelope, entries: readonly Entry[]): readonly Entry[] {
    const { spec, correspondence } = this.#session;
    if (entries.length === 0) return entries;
    if (correspondence) return entries.filter((entry) => this.network.matches(message, entry));
    // With the default conventions an entry is the message itself, which is much faster to find.
    const value = intern(spec.toValue(this.#convert(message)));
    return entries.filter((entry) => entry.message === value);
  }

  /** The entries in sets. An action can read those without taking them. */
  entriesInSets(state: State): readonly Entry[] {
    const entries = this.network.entriesIn(state);
    return entries.filter(({ variable }) => variable.shape.container === 'set');
  }

  /** Whether the states agree in all variables that are compared with the code. */
  hasSameVariables(one: State, other: State): boolean {
    const { correspondence } = this.#session;
    if (correspondence) return correspondence.hasSameCompared(one, other);
    const { spec, mapping } = this.#session;
    const isLeftOut = (at: number): boolean =>
      this.network.variables[0]?.index === at ||
      mapping.hidden?.includes(spec.variables[at] as string) === true;
    return one.every((value, at) => value === other[at] || isLeftOut(at));
  }

  /** The entries of which `to` has more copies than `from`. */
  gained(from: State, to: State): readonly Entry[] {
    if (!this.network.isChanged(from, to)) return [];
    const left = [...this.network.entriesIn(from)];
    return this.network.entriesIn(to).filter((entry) => {
      const at = left.indexOf(entry);
      if (at >= 0) left.splice(at, 1);
      return at < 0;
    });
  }

  /** Whether the code would have to change a variable or send a message for this step. */
  isVisible(from: State, to: State): boolean {
    return !this.hasSameVariables(from, to) || this.gained(from, to).length > 0;
  }

  /** The actions that stand for no failure, as far as the model or their names tell. */
  get ordinaryActions(): readonly string[] {
    this.#ordinaryActions ??= openRelation(this.#session.spec).stepsWithout(this.failures);
    return this.#ordinaryActions;
  }

  /** The actions that the code need not take, because they may stand for a failure. */
  get failures(): readonly string[] {
    const { spec, mapping } = this.#session;
    return failureActionsOf(spec, mapping.byName ?? {}, () => true);
  }

  /** The names of all actions that the step may have been, also those below a conjunction. */
  namesOf(allowed: Allowed): readonly string[] {
    const { spec, correspondence } = this.#session;
    const relation = openRelation(spec);
    const hasSameLabels = relation.steps.every((name) => spec.steps.includes(name));
    return allowed.actions.flatMap(({ name }, at) => {
      const names = namesAt(allowed, at);
      if ((correspondence || hasSameLabels) && relation.steps.includes(name)) return names;
      const [from, to] = allowed.path.slice(at) as [State, State];
      const steps = orError(() => relation.stepper()(from, [], successorsMax));
      if (steps instanceof EvaluationError) return names;
      const same = steps.filter(({ state }) => isSameState(state, to));
      return [...names, ...same.map(({ action }) => action)];
    });
  }
}
