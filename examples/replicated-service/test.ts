/** Three replicas under faults. Every change of their state must be a step of Replication.tla, and the history linearizable. */
import fc from 'fast-check';
import { client, type Env, type Host, kv, type Options, unique } from 'lockstep/concurrent';
import { Client } from './client.ts';
import { Replica } from './replica.ts';

const names = ['r0', 'r1', 'r2'];
const faults = ['crash', 'partition', 'one link cut', 'pause', 'loss', 'duplication'] as const;
const isRecovering = (app?: Replica): boolean => app?.status === 'recovering';
const key = fc.constant('x');

async function create(env: Env, Server: typeof Replica) {
  const hosts: Host<Replica>[] = [];
  for (const name of names)
    hosts.push(await env.host(name, () => new Server(name, names).start(), { faults }));
  const clients = new Map<string, Client>();
  for (const name of ['c1', 'c2', 'c3']) clients.set(name, await new Client(name, names).start());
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
  // A replica that is down or recovering gives undefined, and so keeps its last values.
  const apps = hosts.map(({ app }) => (isRecovering(app) ? undefined : app));
  const each = (read: (app: Replica) => unknown) =>
    new Map(apps.map((app, number) => [number, app && read(app)]));
  return {
    view: each((app) => app.view),
    lastNormal: each((app) => app.lastNormal),
    log: each((app) => app.log.map((request) => [request.client, request.number])),
    logged: each((app) => app.logged),
    commit: each((app) => app.commit),
    answered: new Map([...clients].map(([name, { answered }]) => [name, answered])),
  };
}

export const replicationTest = (Server = Replica): Options<Cluster> => ({
  create: (env) => create(env, Server),
  calls: { get: { key, client }, append: { key, value: unique.map((n) => `${n},`), client } },
  finalCalls: [{ type: 'get', key: 'x', client: 'c1' }],
  object: kv,
  spec: {
    file: new URL('Replication.tla', import.meta.url).href,
    observe,
    // One message can make a replica adopt a log and then commit.
    unlogged: ['Follow', 'StartView'],
    unloggedMax: 1,
  },
  downMax: 1,
  isRecovering,
  strategy: 'guided',
  recoveryMillis: 3000,
  runs: 300,
  callsMax: 5,
  faultsMax: 8,
  earlyTimersMax: 30,
});

/** For `lockstep fuzz`. */
export const test = replicationTest();
