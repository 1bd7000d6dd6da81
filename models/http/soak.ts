/**
 * The soak of HTTP: every method with every precondition, on connections that time out and get
 * GOAWAY.
 */
import { defineSoak, type SoakClientView } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import type { Request } from '../../impl/http/message.ts';
import type { Server } from '../../impl/http/server.ts';
import { resourcesOf } from './resources.ts';
import { clients, documented, server } from './scope.ts';
import { preconditionsFor, sendAway } from './workload.ts';

const { timeoutTicks, workTicks, idleTicks } = documented;
const paths = ['a', 'a/b', 'ab'];
const methods = ['GET', 'GET', 'HEAD', 'POST', 'POST', 'PUT', 'PUT', 'PUT', 'DELETE'];

function requestFor({ random, sequence, state }: SoakClientView): Request {
  const path = random.pick(paths);
  // One request in a hundred has a method that gets 405 or 501.
  const method = random.pick(random.chance(0.01) ? ['OPTIONS', 'get', 'PUTS'] : methods);
  const resource = state<Server>(server)?.resources.get(path);
  const preconditions = preconditionsFor(resource, (all) => random.pick(all));
  const hasBody = method === 'POST' || method === 'PUT';
  return { method, path, ...preconditions, ...(hasBody && { body: `text ${sequence}` }) };
}

/** Two attempts, each with a round trip and a handler. */
const callTicks = 2 * (2 + workTicks);
/**
 * Three calls in a row do not fail unless the server is full, since the operator causes only one
 * GOAWAY in this time.
 */
const servedTicks = 3 * (callTicks + 2);

/** The share of the clients that have no slot. */
const rejected = ({ workMax }: { workMax: number }) => Math.max(0, 1 - workMax / clients.length);

const unfair = {
  waived: 'a server with fewer slots than clients rejects whichever request comes last',
};

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      workMax: fc.constantFrom(2, clients.length, 100),
      secondTicks: fc.constantFrom(4, 30),
    }),
  cluster: (setting) => http({ ...setting, clients, server, hasLifecycle: true }),
  object: resourcesOf({ hasLifecycle: true }),
  load: requestFor,
  // A rare long pause lets the server close the idle connection, at about the time of the next
  // request.
  thinkTicks: ({ random }) => (random.chance(0.01) ? [idleTicks - 3, idleTicks] : [0, 2]),
  operatorTicks: servedTicks,
  operator: ({ random, isLoaded }) => (isLoaded ? [sendAway(random.pick(clients))] : []),
  finalReads: () => paths.map((path) => ({ method: 'GET', path })),
  survives: [{ kind: 'slow node', delayTicks: 5 }],
  recoversFrom: ['node down', 'network outage', 'outbound partition', 'hung node'],
  runs: 7,
  checks: [
    {
      name: 'idle connections are closed',
      at: 'rest',
      holds: ({ state }) => state<Server>(server)?.connections.size === 0,
    },
  ],
  stress: {
    extended: true,
    keptOptions: { hasLifecycle: 'it selects the interface that the load uses' },
    uncheckedOptions: { workTicks: 'it stands for the application, which may be too slow' },
    build: http,
  },
  // Every client has a slot.
  growth: { clients: { setting: (drawn) => ({ ...drawn, workMax: 100 }) } },
  bounds: {
    // Both attempts of the open call time out, and the client may pause before its next one.
    recoveryTicks: 2 * timeoutTicks + idleTicks + servedTicks,
    failoverTicks: idleTicks + 3 * servedTicks,
    starvationTicks: ({ workMax }) => (workMax < clients.length ? unfair : idleTicks + servedTicks),
    // One call in a hundred may meet the keep-alive timeout, and one may get 501. The rest is a
    // margin for short phases.
    errorRate: (setting) => 0.08 + rejected(setting),
    // Calls take longer, so more of them meet a GOAWAY.
    errorRateWithFault: (setting) => 0.2 + rejected(setting),
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // A resource has as many texts as were posted since its last PUT or DELETE.
    stateGrowth: { factor: 1.5, slackBytes: 500 },
    diskGrowth: { factor: 1.5, slackBytes: 500 },
  },
});
