/**
 * The backward half of refinement with `comparesArguments`. An edge is a change that an action can make with the arguments
 * of some event, and only an event with those arguments covers it. Any other change that Next allows is uncovered.
 */
import type { Applied } from '../../simulation/apply.ts';
import type { State } from '../../tla/spec.ts';
import { MappingError, type NamedAction, showAction } from '../mapping/dictionary.ts';
import type { Session } from '../mapping/session.ts';
import type { RefineScope } from '../model/model.ts';
import { type Comparison, type Edge, edgesFrom } from './edges.ts';

interface Tried {
  readonly action: NamedAction;
  readonly targets: Set<State>;
}

export class ArgumentEdges {
  readonly #session: Session;
  /** By source state, and by the key of the action with its arguments. */
  readonly #tried = new Map<State, Map<string, Tried>>();

  constructor(session: Session, { symmetric = [] }: RefineScope) {
    if (symmetric.length > 0)
      throw new MappingError('comparesArguments cannot be combined with symmetric');
    this.#session = session;
  }

  /** A stuttering step counts too: the code was given these arguments, and changed nothing. */
  record(step: Applied): void {
    const [action, second] = this.#session.readingsOf(step).flat();
    if (action === undefined) return;
    if (second !== undefined || action.open !== undefined)
      throw new MappingError('comparesArguments needs one action for a step, with all arguments');
    const source = this.#session.stateOf(step.before);
    const byKey = this.#tried.get(source) ?? new Map<string, Tried>();
    const tried = byKey.get(action.key) ?? { action, targets: new Set() };
    tried.targets.add(this.#session.stateOf(step.after));
    this.#tried.set(source, byKey.set(action.key, tried));
  }

  compare(sources: Iterable<State>): Omit<Comparison, 'actions'> {
    const { spec, states } = this.#session;
    const missing: Edge[] = [];
    let covered = 0;
    for (const source of sources) {
      const compared = new Set<State>();
      for (const { action, targets } of this.#tried.get(source)?.values() ?? []) {
        const { name, args } = action;
        const allowed = spec.successorsOf(name, args, source).map((each) => states.canonical(each));
        for (const target of new Set(allowed.filter((each) => each !== source))) {
          compared.add(target);
          if (targets.has(target)) covered += 1;
          else missing.push({ source, target, action: name, args, text: showAction(action) });
        }
      }
      for (const edge of edgesFrom(spec, states, source).values())
        if (!compared.has(edge.target)) missing.push(edge);
    }
    return { edges: covered + missing.length, covered, missing };
  }
}
