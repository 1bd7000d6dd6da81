/** The moves that the scenarios of Multi-Paxos share, and summaries of their runs. */
import {
  arrive,
  call,
  type FinishedRun,
  type Move,
  type Moves,
  type NodeId,
  timer,
  work,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import { durableOf, serverOf } from './mapping.ts';

export const put = (client: NodeId, value: Value) => call(client, { type: 'put', key: 'x', value });
export const get = (client: NodeId) => call(client, { type: 'get', key: 'x' });
export const deliverAll = work('s1', 's2', 's3', 'alice', 'bob', 'carol');

/** The election timers of these servers fire, if they have a leader. */
export const leaderSilent =
  (...servers: readonly NodeId[]): Move =>
  (world) =>
    servers.flatMap((server) => {
      const { role } = serverOf(world, server);
      return role.type === 'follower' && role.leader !== null ? [timer(server, 'election')] : [];
    });

/** The candidate wins with the promise of one other server. */
export const elect = (candidate: NodeId, voter: NodeId): Moves => [
  leaderSilent(candidate, voter),
  timer(candidate, 'election'),
  ...arrive(`Prepare ${candidate} ${voter}`, `Promise ${voter} ${candidate}`),
];

export const first: Moves = [...elect('s1', 's2'), deliverAll];

/** The clients' results, and a server's log. */
export const summary =
  (server: NodeId) =>
  ({ world }: FinishedRun): string => {
    const results = world.history.map(
      ({ process, outcome }) => `${process} ${outcome?.type === 'ok' ? outcome.output : 'open'}`,
    );
    const log = durableOf(world, server).log.map((command) =>
      command === null ? 'no-op' : `${command.client} ${command.operation.type}`,
    );
    return `${results.join(', ')}; ${log.join(', ')}`;
  };

export const count = (type: string) => (run: FinishedRun) =>
  `${run.steps.flatMap(({ effects }) => effects).filter((effect) => effect.kind === 'send' && effect.message.type === type).length} ${type}`;
