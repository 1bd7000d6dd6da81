/**
 * Three replicas under faults. Every change of their state must be a step of Raft.tla, and the
 * history linearizable.
 */
import { kv, type Options } from '../../../concurrent/concurrent.ts';
import {
  type Cluster,
  calls,
  names,
  startCluster,
} from '../../../examples/replicated-service/cluster.ts';
import { Client } from './client.ts';
import { Replica } from './replica.ts';

const faults = ['crash', 'power loss', 'partition', 'one link cut', 'pause', 'disconnect'] as const;

function observe({ hosts, answered }: Cluster<Replica>): Record<string, unknown> {
  const each = (read: (app: Replica) => unknown) =>
    new Map(hosts.map(({ app }, number) => [names[number], app && read(app)]));
  return {
    term: each((app) => app.state.term),
    vote: each((app) => app.state.vote ?? 'None'),
    log: each((app) =>
      app.state.log.map(({ term, request }) => [
        term,
        request?.client ?? 'None',
        request?.number ?? 0,
      ]),
    ),
    commit: each((app) => app.commit),
    answered: answered(),
  };
}

export const replicationTest = (Server = Replica): Options<Cluster<Replica>> => ({
  create: (env) =>
    startCluster(
      (name) => env.host(name, () => new Server(name, names).start(), { faults }),
      (name) => new Client(name, names),
    ),
  calls,
  object: kv,
  spec: {
    file: new URL('Raft.tla', import.meta.url).href,
    observe,
    // A finished write can be followed at once by a commit, or be first seen after a restart.
    unlogged: ['Follow', 'Commit'],
    unloggedMax: 1,
  },
  downMax: 1,
  runs: 300,
  callsMax: 5,
  faultsMax: 8,
  earlyTimersMax: 30,
});
