/**
 * Invariants on the state of one node or of all. They check mechanisms that lie below the
 * specification.
 */

import type { NodeId } from '../../../impl/protocol.ts';
import type { World } from '../../simulation/world.ts';
import { failureOf, synchronous } from './check-results.ts';

/** A property of one node's state, checked after each of its steps. See `nodeInvariant`. */
export interface NodeInvariant {
  readonly name: string;
  /** Set by `clusterInvariant`. The state is then the whole world. */
  readonly ofCluster?: true;
  /** Whether the invariant is about this node. Default: always. */
  readonly appliesTo?: (state: unknown, node: NodeId) => boolean;
  /**
   * Returns a description of the violation, or undefined if the invariant holds or does not apply
   * to this node.
   */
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

/**
 * Defines an invariant over several nodes, for `Model.invariants`. It is checked at the start and
 * after every event.
 *
 * @param name The property, as a statement. Reports print it.
 * @param holds Gets the states of the nodes that are up, by name, and the world. Returns true, or
 * else false or a description of what is wrong.
 * @example
 * clusterInvariant<Member>('at most one node holds the token', (states) =>
 *   [...states.values()].filter(({ hasToken }) => hasToken).length <= 1);
 */
export function clusterInvariant<State>(
  name: string,
  holds: (states: ReadonlyMap<NodeId, State>, world: World) => boolean | string,
): NodeInvariant {
  const holdsIn = (world: World): boolean | string => {
    const running = [...world.nodes].filter(([, { up }]) => up);
    return holds(new Map(running.map(([node, { state }]) => [node, state as State])), world);
  };
  return { ...nodeInvariant(name, () => true, holdsIn), ofCluster: true };
}
