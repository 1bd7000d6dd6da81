/** Three replicas under faults. Every change of their state must be a step of CasPaxos.tla, and the history linearizable. */
import fc from 'fast-check';
import {
  client,
  type Env,
  type Host,
  kv,
  type Options,
  unique,
} from '../../../concurrent/concurrent.ts';
import { Client } from './client.ts';
import { Replica } from './replica.ts';

const names = ['r0', 'r1', 'r2'];
const faults = [
  'crash',
  'power loss',
  'partition',
  'one link cut',
  'pause',
  'loss',
  'duplication',
] as const;
const key = fc.constant('x');

async function create(env: Env, Server: typeof Replica) {
  const hosts: Host<Replica>[] = [];
  for (const name of names)
    hosts.push(await env.host(name, () => new Server(name, names).start(), { faults }));
  const clients = new Map<string, Client>();
  for (const name of ['c1', 'c2', 'c3']) clients.set(name, new Client(name, names, clients.size));
  return {
    hosts,
    clients,
    get: (key: string, by: string) => clients.get(by)?.call({ type: 'get', key }),
    append: (key: string, value: string, by: string) =>
      clients.get(by)?.call({ type: 'append', key, value }),
  };
}

type Cluster = Awaited<ReturnType<typeof create>>;

function observe({ hosts, clients }: Cluster): Record<string, unknown> {
  const each = (read: (app: Replica) => unknown) =>
    new Map(hosts.map(({ app }, number) => [names[number], app && read(app)]));
  return {
    promised: each((app) => app.state.promised),
    accepted: each((app) => app.state.accepted),
    value: each((app) => app.state.value.map((entry) => [entry.client, entry.number])),
    answered: new Map([...clients].map(([name, { answered }]) => [name, answered])),
  };
}

export const replicationTest = (Server = Replica): Options<Cluster> => ({
  create: (env) => create(env, Server),
  calls: { get: { key, client }, append: { key, value: unique.map((n) => `${n},`), client } },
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
