/**
 * The state of a node that is down, for pictures and for mappings of protocols whose abstract state
 * is durable.
 */
import {
  crashDisk,
  filesOf,
  type NodeId,
  type NodeWorld,
  type Protocol,
  timeOf,
  type World,
} from 'lockstep/model';
import { cached } from './cached.ts';

const statesOf = cached((_: Protocol) => cached((_: NodeWorld) => new Map<NodeId, unknown>()));

/** The state with which a node would restart now. */
export function restartState(world: World, name: NodeId): unknown {
  const { records, disk } = world.nodes.get(name) as NodeWorld;
  const files = filesOf(crashDisk(disk));
  return world.protocol.program(name).start(name, records, files, timeOf(world, name)).state;
}

/**
 * The state of a node or, if it is down, the state that it will recover. That is cached, so it must
 * not depend on the time.
 */
export function recoveredState<State>(world: World, name: NodeId): State {
  const node = world.nodes.get(name) as NodeWorld;
  if (node.state !== undefined) return node.state as State;
  const states = statesOf(world.protocol)(node);
  if (!states.has(name)) states.set(name, restartState(world, name));
  return states.get(name) as State;
}
