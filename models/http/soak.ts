/** The soak of HTTP: every method and every form of If-Match, on connections that the server closes and sends away. */
import { defineSoak, nodeInvariant, type SoakClientView } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import { type Request, ticks } from '../../impl/http/message.ts';
import type { Server } from '../../impl/http/server.ts';
import { server } from './mapping.ts';
import { sendAway } from './workload.ts';

const clients = ['alice', 'bob', 'carol'];
const paths = ['a', 'a/b', 'ab'];

function requestFor({ random, sequence, state }: SoakClientView): Request {
  const [path, body] = [random.pick(paths), `text ${sequence}`];
  const version = state<Server>(server)?.resources.get(path)?.version ?? 0;
  const [old, current, next] = [-1, 0, 1].map((offset) => `"${version + offset}"`);
  const tags = [`${current}`, `${old}`, `W/${current}`, '*', `${old}, ${current},${next}`];
  return random.pick<Request>([
    { method: 'GET', path },
    { method: random.pick(['GET', 'HEAD'] as const), path },
    { method: 'POST', path, body },
    { method: 'PUT', path, body, ifMatch: random.pick(tags) },
    { method: 'PUT', path, body, ifMatch: random.pick(tags) },
  ]);
}

/** Two attempts, each with a round trip and the work. */
const callTicks = 2 * (2 + ticks.work);
/** Three calls in a row do not fail unless the server is full, since the operator sends a client away only once in this time. */
const servedTicks = 3 * (callTicks + 2);

const whenRoomy =
  (bound: number) =>
  ({ workMax }: { readonly workMax: number }) =>
    workMax >= clients.length
      ? bound
      : { waived: 'a server with fewer slots than clients refuses whichever request comes last' };

export const soak = defineSoak({
  draw: (fc) => fc.record({ workMax: fc.constantFrom(2, clients.length, 100) }),
  cluster: ({ workMax }) => http({ clients, server, workMax }),
  load: requestFor,
  // A rare long pause lets the server close the idle connection, at about the time of the next request.
  thinkTicks: ({ random }) => (random.chance(0.01) ? [ticks.idle - 3, ticks.idle] : [0, 2]),
  operatorTicks: servedTicks,
  operator: ({ random, isLoaded }) => (isLoaded ? [sendAway(random.pick(clients))] : []),
  finalReads: () => paths.map((path) => ({ method: 'GET', path })),
  survives: [{ kind: 'slow node', delayTicks: 5 }],
  recoversFrom: ['node down', 'network outage', 'outbound partition', 'hung node'],
  invariants: ({ workMax }) => [
    nodeInvariant<Server>(
      'the server holds no more requests and responses than it has slots',
      (_, node) => node === server,
      ({ work, connections }) =>
        [work, ...[...connections.values()].map(({ queue }) => queue)].every(
          ({ length }) => length <= workMax,
        ),
    ),
  ],
  checks: [
    {
      name: 'idle connections are closed',
      at: 'rest',
      holds: ({ state }) => state<Server>(server)?.connections.size === 0,
    },
  ],
  bounds: {
    // Both attempts of the open call time out, and the client may pause before its next one.
    recoveryTicks: 2 * ticks.patience + ticks.idle + servedTicks,
    failoverTicks: ticks.idle + 3 * servedTicks,
    starvationTicks: whenRoomy(ticks.idle + servedTicks),
    // An idle connection that closes fails one call, and one call in a hundred follows such a pause.
    errorRate: whenRoomy(0.05),
    // A request and its response, and at most one refused attempt.
    messagesPerOperation: whenRoomy(4),
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // A resource has as many texts as were posted since its last PUT.
    stateGrowth: { factor: 1.5, slackBytes: 500 },
    diskGrowth: { factor: 1.5, slackBytes: 500 },
  },
});
