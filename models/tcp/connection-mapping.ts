/**
 * The refinement mapping to specs/tcp/TcpConnection.tla, and the scopes in which the code is
 * compared with it exhaustively. The first connection starts at 2^31 - 2, so its sequence numbers
 * wrap around where the specification's do.
 */
import {
  defineSignature,
  type Event,
  freeClients,
  giveUp,
  type MappedOf,
  orStutter,
  type RefineScopeDefinition,
  type World,
} from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Segment } from '../../impl/tcp/segment.ts';
import { tcp } from '../../impl/tcp/tcp.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { connectionOf } from './mapping.ts';
import { setting } from './scopes.ts';
import { gap, sizeOf, verdictOn } from './steps.ts';
import { abort, close, connect, hostOf, listen, write } from './workload.ts';

const spec = defineSignature({
  module: 'TcpConnection',
  variables: ['tcb', 'count', 'net'],
  actions: {
    Connect: ['h'],
    Listen: ['h'],
    Send: ['h'],
    Close: ['h'],
    Abort: ['h'],
    Retransmit: ['h'],
    EndTimeWait: ['h'],
    ReceiveSyn: ['m'],
    ReceiveSynAck: ['m'],
    ReceiveAck: ['m'],
    Receive: ['m'],
    Refuse: ['m'],
    ReceiveReset: ['m'],
    Challenge: ['m'],
    Crash: ['h'],
  },
});

const hosts = ['alice', 'bob'];
const firstIsn = 2 ** 31 - 2;
const isnStep = 8;
/** `Half` in the configurations, which stands for 2^31. */
const half = 32;

/** A run uses only 0 and the numbers near the edge of the circle, so the circle can shrink. */
const shrunk = (number: number): number =>
  number === 0 ? 0 : number - Math.sign(number) * (2 ** 31 - half);

/**
 * The connections of these scopes share no numbers, so a sequence number shows which connection it
 * belongs to.
 */
const idAt = (number: number): number => Math.floor(gap(firstIsn, number) / isnStep) + 1;

const abstractSegment = cached(({ type, source, seq, ack }: Segment) => ({
  type,
  source,
  seq: shrunk(seq),
  ack: shrunk(ack),
  id: type === 'Reset' ? 0 : idAt(seq),
}));

function blockOf(connection: Connection | undefined) {
  const { state = 'CLOSED', acked = 0, next = 0, expected = 0 } = connection ?? {};
  if (state === 'CLOSED' || state === 'LISTEN')
    return { state, passive: state === 'LISTEN', una: 0, nxt: 0, rcv: 0, id: 0, peers: new Set() };
  return {
    state,
    passive: connection?.isPassive === true,
    una: shrunk(acked),
    nxt: shrunk(next),
    rcv: shrunk(expected),
    id: idAt(acked),
    peers: new Set(state === 'SYN-SENT' ? [] : [idAt(expected)]),
  };
}

/** For a host that is down, the count with which it will restart. */
function isnCountOf(world: World, name: string): number {
  const { records = [] } = world.nodes.get(name) ?? {};
  const host: Host =
    hostOf(world, name) ?? world.protocol.program(name).start(name, records, new Map()).state;
  return host.isnCount;
}

const netOf = cached((sent: readonly Segment[]) => new Set(sent.map(abstractSegment)));

const actionOfCall = {
  connect: 'Connect',
  listen: 'Listen',
  write: 'Send',
  close: 'Close',
  abort: 'Abort',
} as const;

const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({
    tcb: mapOf(hosts, (host) => blockOf(connectionOf(world, host))),
    count: mapOf(hosts, (host) => isnCountOf(world, host)),
    net: netOf(world.network.everSent as readonly Segment[]),
  }),
  actions: {
    call({ node, event }) {
      const { type } = event.operation as Operation;
      return type === 'read' ? [] : [actionOfCall[type], node];
    },
    // The host may have no connection to end.
    input: ({ node }) => orStutter(['Abort', node]),
    crash: ({ node }) => orStutter(['Crash', node]),
    timer: ({ node, event }) => [
      event.timer.startsWith('wait') ? 'EndTimeWait' : 'Retransmit',
      node,
    ],
    deliver({ node, event, before }): MappedOf<typeof spec> {
      const arrived = event.message as Segment;
      const verdict = verdictOn(arrived, connectionOf(before, node), hostOf(before, node) as Host);
      if (verdict === 'ignore') return [];
      const carriesData = sizeOf(arrived) > 0 && arrived.type !== 'SynAck';
      const actions = {
        reset: 'Refuse',
        challenge: 'Challenge',
        abort: 'ReceiveReset',
        synchronize: arrived.type === 'Syn' ? 'ReceiveSyn' : 'ReceiveSynAck',
        accept: carriesData ? 'Receive' : 'ReceiveAck',
      } as const;
      return [actions[verdict], abstractSegment(arrived)];
    },
  },
});

/** The same bounds as in the configuration. */
interface Bounds {
  readonly clients: readonly string[];
  readonly opensMax: number;
  readonly calls: readonly ('write' | 'close' | 'abort')[];
}

function callsOf(
  world: World,
  host: string,
  { clients, opensMax, calls }: Bounds,
): readonly Event[] {
  const peer = host === 'alice' ? 'bob' : 'alice';
  const isClient = clients.includes(host);
  const mayAbort = isClient && calls.includes('abort');
  if (!freeClients(world).includes(host)) return mayAbort ? [giveUp(host)] : [];
  const { state = 'CLOSED', acked = 0, next } = connectionOf(world, host) ?? {};
  if (state === 'CLOSED') {
    const mayOpen = isnCountOf(world, host) < opensMax;
    return mayOpen ? [(isClient ? connect : listen)(host, peer)] : [];
  }
  const mayTransmit = acked === next && (state === 'ESTABLISHED' || state === 'CLOSE-WAIT');
  const mayWrite = mayTransmit && isClient && gap(firstIsn, acked) % isnStep === 1;
  return [
    ...(mayWrite && calls.includes('write') ? [write(host, peer, 'a')] : []),
    ...(mayTransmit && calls.includes('close') ? [close(host, peer)] : []),
    ...(mayAbort ? [abort(host, peer)] : []),
  ];
}

/** The RTO does not grow, since each value would be another world. */
const options = { ...setting, hosts, firstIsn, isnStep, timeout: { least: 10, most: 10 } };
const protocol = tcp(options);

function scope(name: string, bounds: Bounds): RefineScopeDefinition {
  return {
    config: `MCTcpConnectionRefine${name}.cfg`,
    mapping,
    protocol,
    options: { network: 'set' },
    workload: (world) => hosts.flatMap((host) => callsOf(world, host, bounds)),
    faults: [],
    crashesMax: 0,
    worldsMax: 200_000,
  };
}

const once = { clients: ['alice'], opensMax: 1 };

export const connectionScopes: readonly RefineScopeDefinition[] = [
  scope('OldSyn', { ...once, opensMax: 2, calls: ['abort'] }),
  scope('OldSynLarge', { ...once, opensMax: 2, calls: ['abort'] }),
  {
    ...scope('Crash', { ...once, opensMax: 2, calls: [] }),
    // With blocks of one, a restart skips no ISN.
    protocol: tcp({ ...options, isnBlock: 1 }),
    faults: ['crash'],
    crashable: ['alice'],
    crashesMax: 2,
  },
  scope('Simultaneous', { ...once, clients: hosts, calls: ['abort'] }),
  scope('Data', { ...once, calls: ['write', 'abort'] }),
  scope('Close', { ...once, calls: ['close'] }),
  scope('CloseLarge', { ...once, calls: ['write', 'close'] }),
];
