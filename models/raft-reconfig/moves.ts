/** The moves and summaries that the scenarios share. */
import {
  arrive,
  call,
  type FinishedRun,
  type NodeId,
  synced,
  timer,
  type World,
  work,
} from 'lockstep/model';
import type { Node } from '../../impl/raft/node/node-state.ts';
import type { Server } from '../../impl/raft/server.ts';
import { elect } from '../raft/moves.ts';
import { replayedSetting } from './scopes.ts';
import { serversIn } from './workload.ts';

const { servers, clients } = replayedSetting;
export const all = work(...servers, ...clients);
export const ready = [synced(...servers), ...elect('s1', 's2', 's3'), all];

const change =
  (type: string) =>
  (server: NodeId, client = 'c1') =>
    call(client, { type, server });
export const [add, promote, remove] = [change('add'), change('promote'), change('remove')];
export const voters = (...names: readonly NodeId[]) =>
  call('c1', { type: 'voters', servers: names });
export const members = call('c2', { type: 'members' });
export const heartbeat = (leader: NodeId) => [timer(leader, 'heartbeat'), all];

/** The leader has logged the client's request, and has not sent it to any server. */
export const logged = (client: NodeId, leader: NodeId) => [
  ...arrive(`ClientRequest ${client} ${leader}`),
  synced(leader),
];

/** The clients' results, and the leader with its term and its configuration. */
export function summary({ world }: FinishedRun): string {
  const results = world.history.map(({ outcome }) => {
    if (outcome?.type !== 'ok') return outcome?.reason ?? 'waits';
    const { output } = outcome;
    return typeof output === 'string' ? output : output ? Object.values(output).join('+') : 'ok';
  });
  const leaders = serversIn(world)
    .filter(({ role }) => role === 'Leader')
    .map(({ self, currentTerm, configuration: { voters, outgoing, learners } }) => {
      const joint = outgoing.length > 0 ? ` and ${outgoing}` : '';
      return `${self} leads ${voters}${joint}${learners.length > 0 ? `+${learners.toSorted()}` : ''} in term ${currentTerm}`;
    });
  return [results.join(', '), ...leaders].join('; ');
}

export const stateOf =
  (name: NodeId) =>
  ({ world }: FinishedRun): string => {
    const server = serversIn(world).find(({ self }) => self === name);
    const timers = [...(world.nodes.get(name)?.timers.keys() ?? [])];
    return `${server?.role} in term ${server?.currentTerm} of ${server?.configuration.voters}, timers: ${timers.join() || 'none'}`;
  };

/** A running server, with the steps that are not yet durable. */
export function serverIn({ nodes }: World, name: NodeId): Server {
  const node = nodes.get(name)?.state as Node;
  return node.server;
}
