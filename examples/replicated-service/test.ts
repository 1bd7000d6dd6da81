/**
 * Three replicas under faults. Every change of their state must be a step of Replication.tla, and
 * the history linearizable.
 */
import { kv, type Options } from 'lockstep/concurrent';
import { Client } from './client.ts';
import { type Cluster, calls, names, startCluster } from './cluster.ts';
import { Replica } from './replica.ts';

const faults = ['crash', 'partition', 'one link cut', 'pause', 'loss', 'duplication'] as const;
const isRecovering = (app?: Replica): boolean => app?.status === 'recovering';

function observe({ hosts, answered }: Cluster<Replica>): Record<string, unknown> {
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
    answered: answered(),
  };
}

export const replicationTest = (Server = Replica): Options<Cluster<Replica>> => ({
  create: (env) =>
    startCluster(
      (name) => env.host(name, () => new Server(name, names).start(), { faults }),
      (name) => new Client(name, names).start(),
    ),
  calls,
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
