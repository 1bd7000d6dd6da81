/** For mappings of protocols whose abstract state is durable. */
import type { NodeId, NodeWorld, Protocol, World } from 'lockstep/model';
import { cached } from './cached.ts';

const statesOf = cached((_: Protocol) => cached((_: NodeWorld) => new Map<NodeId, unknown>()));

/** The state of a node or, if it is down, the state that it will recover from its records. */
export function recoveredState<State>({ nodes, protocol }: World, name: NodeId): State {
  const node = nodes.get(name) as NodeWorld;
  if (node.state !== undefined) return node.state as State;
  const states = statesOf(protocol)(node);
  if (!states.has(name))
    states.set(name, protocol.program(name).start(name, node.records, new Map()).state);
  return states.get(name) as State;
}
