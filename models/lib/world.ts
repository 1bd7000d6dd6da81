/** Typed readers for a world, in which states, records and messages have no protocol's types. */
import type { NodeId, World } from 'lockstep/model';

/** Undefined while the node is down. */
export function stateOf<State>({ nodes }: World, node: NodeId): State | undefined {
  return nodes.get(node)?.state as State | undefined;
}

/** The durable records of a node, also while it is down. */
export function recordsOf<Durable>({ nodes }: World, node: NodeId): readonly Durable[] {
  return (nodes.get(node)?.records ?? []) as readonly Durable[];
}

export function isUp({ nodes }: World, node: NodeId): boolean {
  return nodes.get(node)?.up === true;
}

export function everSent<Message>({ network }: World): readonly Message[] {
  return network.everSent as readonly Message[];
}
