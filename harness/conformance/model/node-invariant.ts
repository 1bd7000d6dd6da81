/** Invariants on the state of a single node. They check mechanisms that lie below the specification. */
import type { NodeId } from '../../../impl/protocol.ts';
import { failureOf, problemOf, synchronous } from './check-results.ts';
import { forgetComparison } from './compared.ts';

/** A property of one node's state, checked after each of its steps. See `nodeInvariant`. */
export interface NodeInvariant {
  readonly name: string;
  /** Whether the invariant is about this node. Default: always. */
  readonly appliesTo?: (state: unknown, node: NodeId) => boolean;
  /** Returns a description of the violation, or undefined if the invariant holds or does not apply to this node. */
  readonly violation: (state: unknown, node: NodeId) => string | undefined;
}

/**
 * Defines an invariant on the state of each node of one role.
 *
 * @param name The property, as a statement. Reports print it.
 * @param appliesTo Selects the nodes, by their state or their name.
 * @param holds Returns true, or else false or a description of what is wrong.
 * @example
 * nodeInvariant('the window is never exceeded', isSender, ({ unacknowledged, window }) =>
 *   unacknowledged.length <= window || `${unacknowledged.length} segments are in flight`);
 */
export function nodeInvariant<State>(
  name: string,
  appliesTo: (state: State, node: NodeId) => boolean,
  holds: (state: State, node: NodeId) => boolean | string,
): NodeInvariant {
  if (typeof appliesTo !== 'function' || typeof holds !== 'function')
    throw new TypeError(`nodeInvariant '${name}' needs two functions: appliesTo and holds`);
  return {
    name,
    appliesTo: (state, node) => Boolean(appliesTo(state as State, node)),
    violation(state, node) {
      if (!synchronous(appliesTo(state as State, node), name)) return undefined;
      return failureOf(holds(state as State, node), name);
    },
  };
}

/** The first invariant that this state violates, with the description. */
export function violatedNodeInvariant(
  invariants: readonly NodeInvariant[],
  state: unknown,
  node: NodeId,
): { readonly name: string; readonly problem: string } | undefined {
  for (const { name, violation } of invariants) {
    forgetComparison();
    const problem = problemOf(violation(state, node), name);
    if (problem !== undefined) return { name, problem };
  }
  return undefined;
}
