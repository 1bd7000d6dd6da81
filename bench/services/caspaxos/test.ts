/**
 * Three replicas under faults. Every change of their state must be a step of CasPaxos.tla, and the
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

const faults = [
  'crash',
  'power loss',
  'partition',
  'one link cut',
  'pause',
  'loss',
  'duplication',
] as const;

function observe({ hosts, answered }: Cluster<Replica>): Record<string, unknown> {
  const each = (read: (app: Replica) => unknown) =>
    new Map(hosts.map(({ app }, number) => [names[number], app && read(app)]));
  return {
    promised: each((app) => app.state.promised),
    accepted: each((app) => app.state.accepted),
    value: each((app) => app.state.value.map((entry) => [entry.client, entry.number])),
    answered: answered(),
  };
}

export const replicationTest = (Server = Replica): Options<Cluster<Replica>> => ({
  create: (env) =>
    startCluster(
      (name) => env.host(name, () => new Server(name, names).start(), { faults }),
      (name, number) => new Client(name, names, number),
    ),
  calls,
  object: kv,
  spec: {
    file: new URL('CasPaxos.tla', import.meta.url).href,
    observe,
    unloggedMax: 0,
  },
  downMax: 1,
  runs: 300,
  callsMax: 5,
  faultsMax: 8,
  earlyTimersMax: 30,
});
