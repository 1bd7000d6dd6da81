/** Three replicas under faults. Every change of their state must be a step of Raft.tla, and the history linearizable. */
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
const faults = ['crash', 'power loss', 'partition', 'one link cut', 'pause', 'disconnect'] as const;
const key = fc.constant('x');

async function create(env: Env, Server: typeof Replica) {
  const hosts: Host<Replica>[] = [];
  for (const name of names)
    hosts.push(await env.host(name, () => new Server(name, names).start(), { faults }));
  const clients = new Map<string, Client>();
  for (const name of ['c1', 'c2', 'c3']) clients.set(name, new Client(name, names));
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
    answered: new Map([...clients].map(([name, { answered }]) => [name, answered])),
  };
}

export const replicationTest = (Server = Replica): Options<Cluster> => ({
  create: (env) => create(env, Server),
  calls: { get: { key, client }, append: { key, value: unique.map((n) => `${n},`), client } },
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
