/** The workload of a group, and the checks at the end of a run. */
import { call, callsOf, type Event, type NodeId, type World } from 'lockstep/model';
import type { Operation } from '../../impl/failure-detector/message.ts';
import { detectorOf } from './mapping.ts';

const ask = { type: 'members' } satisfies Operation;
const leave = { type: 'leave' } satisfies Operation;

/** Clients ask every node for the members, and one node leaves now and then. */
export function anything(world: World): readonly Event[] {
  const asked = world.protocol.nodes.filter((node) => callsOf(world, node) < callsMax);
  const last = world.protocol.nodes.at(-1) as NodeId;
  const calls = callsOf(world, last);
  const leaves = calls > 1 && calls < callsMax ? [call(last, leave)] : [];
  return [...asked.map((node) => call(node, ask)), ...leaves];
}
const callsMax = 6;

/**
 * When the faults have stopped, every member's view of a node equals that node's own. The local
 * health multiplier is 0 at each node that has others to probe.
 */
export function settled(world: World): string | undefined {
  const { nodes } = world.protocol;
  const own = (node: NodeId) => detectorOf(world, node)?.members.get(node);
  const members = nodes.filter((node) => own(node)?.status === 'alive');
  // Helpers may be among the nodes that are down, so only a whole group must regain its health.
  const isAnyDown = nodes.some((node) => own(node) === undefined);
  for (const i of members) {
    if (members.length > 1 && !isAnyDown && detectorOf(world, i)?.localHealth !== 0)
      return `${i} still has doubts`;
    for (const j of nodes) {
      const listed = detectorOf(world, i)?.members.get(j);
      const is = own(j);
      if (is === undefined) {
        if (listed?.status !== 'alive' && listed?.status !== 'suspect') continue;
        return `${i} says that ${j} is ${listed.status}, and it is down: StrongCompletenessProp`;
      }
      // A node that has left is silent, so a member that has restarted since may never hear of it.
      if (is.status === 'left' && listed === undefined) continue;
      // A node that has left twice has left by either announcement.
      const isSameIncarnation = is.status === 'left' || listed?.incarnation === is.incarnation;
      if (listed?.status === is.status && isSameIncarnation) continue;
      return `${i} says that ${j} is ${listed?.status ?? 'unknown'}, and it is ${is.status}: ConvergesProp`;
    }
  }
  return undefined;
}

/** In a small group the watched node leaves. */
export function goodbye(world: World): readonly Event[] {
  return callsOf(world, 'b') === 0 ? [call('b', leave)] : [];
}
