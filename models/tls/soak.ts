/**
 * The soak of TLS: clients connect, often with a ticket and early data, send a request, and read
 * the response to its end.
 */
import { defineSoak, type SoakClientView } from 'lockstep/model';
import type { Host } from '../../impl/tls/host.ts';
import { type Operation, type Received, tls } from '../../impl/tls/tls.ts';
import { credentials, setting as small } from './scopes.ts';
import { symbolic } from './symbolic.ts';

const clients = ['alice', 'bob'];
const servers = ['shop', 'shop2'];
const idleTicks = 30;
const thinkTicks = [1, 3] as const;
/**
 * Five calls of the client, four of a server that also serves the other client, and five messages.
 */
const sessionTicks = (5 + 4 * clients.length) * thinkTicks[1] + 5;
const symbolicSize = { waived: 'a symbolic record spells out its key, so its size means nothing' };

/**
 * A client writes and closes at once, and a server when it has read all. No application polls, so a
 * dead connection is idle.
 */
function load({
  client: node,
  state,
  random,
  sequence,
  last,
}: SoakClientView): Operation | undefined {
  const isClient = clients.includes(node);
  const all = [...(state<Host>(node)?.connections.values() ?? [])];
  if (isClient && all.length === 0) {
    const early = random.chance(0.5) ? `e${sequence}.` : '';
    // Two sessions in a row go to each server, so the second one resumes.
    const server = servers[((state<Host>(node)?.count ?? 0) >> 1) % 2] as string;
    return { type: 'connect', server, name: 'shop', early };
  }
  const previous = last?.operation as Operation | undefined;
  if (previous?.type === 'write' && last?.outcome?.type === 'ok')
    return { type: 'close', connection: previous.connection };
  for (const { id: connection, handshake, reads, writes } of all) {
    if (handshake !== undefined) continue;
    if (writes !== undefined && (isClient || reads === undefined))
      return { type: 'write', connection, bytes: `${sequence}.`.repeat(1 + random.below(4)) };
    if (reads === undefined) return { type: 'read', connection };
  }
  return undefined;
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      recordBytes: fc.constantFrom(8, 64),
      recordsPerKey: fc.constantFrom(1, 3),
      capacity: fc.constantFrom(4, 6),
    }),
  cluster: (drawn) =>
    tls({ ...small, ...drawn, clients, servers, idleTicks }, symbolic, credentials),
  servers,
  // TLS runs over TCP. A lost or reordered record ends the connection.
  options: { link: () => ({ order: 'fifo', lossy: false, duplicating: false }) },
  faults: { kinds: ['partition', 'crash', 'crash in the middle of a step'] },
  load,
  thinkTicks,
  isSuccess: (outcome) => outcome.type === 'ok' && (outcome.output as Received).hasEnded === true,
  // Clients keep trying a dead server.
  isError: ({ type }, { server }, { faulty }) => type !== 'ok' && !faulty.includes(server),
  survives: [{ kind: 'node down', among: ['shop2'] }],
  recoversFrom: ['node down', 'network outage', 'hung node'],
  // A recovery lasts a quarter of a phase. Dead connections may fill a server, and a handshake that
  // it then ignores times out.
  ticks: 4 * (2 * idleTicks + 5),
  runs: 5,
  condition: true,
  checks: [
    {
      name: 'no connection is left',
      at: 'rest',
      holds: ({ protocol, state }) =>
        protocol.nodes.every((node) => state<Host>(node)?.connections.size === 0),
    },
  ],
  stress: {
    extended: true,
    build: (options) => tls(options, symbolic, credentials),
    waived: { 'odd names': 'the certificates of the model are issued for the usual names' },
    keptOptions: { today: 'the certificates are valid only around this date' },
  },
  bounds: {
    // The client's dead connection times out, and so do those that fill the server.
    recoveryTicks: 2 * idleTicks + 3 * sessionTicks,
    // The open session and the two handshakes with the dead server time out. Then the other server
    // has its turn.
    failoverTicks: 3 * idleTicks + 3 * sessionTicks,
    // A server gets one of any three consecutive sessions of a client.
    starvationTicks: 3 * sessionTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    bytesPerOperation: symbolicSize,
    bytesPerOperationWithFault: symbolicSize,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
