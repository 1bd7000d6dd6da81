/**
 * The soak of tcp. Alice connects to Bob repeatedly: she sends a request and closes, and he
 * responds and closes.
 */
import { defineSoak, type Event, giveUp, type SoakClientView, type SoakView } from 'lockstep/model';
import type { Received } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { ControllerName } from '../../impl/tcp/options.ts';
import { tcp } from '../../impl/tcp/tcp.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { stepProperties } from './properties.ts';
import { setting as small } from './scopes.ts';
import { firstIsns } from './settings.ts';
import { find } from './steps.ts';
import { clock } from './workload.ts';

interface Drawn {
  readonly segments: number;
  readonly segmentBytes: number;
  readonly firstIsn: number;
  readonly isnBlock: number;
  readonly controller: ControllerName | 'none';
}

const hosts = ['alice', 'bob'];
const port = 1;
const timeout = { least: 5, most: 40 };
/** Twice the life of a segment, which may be 10 ticks late. */
const timeWait = 22;
const roundTrip = 2;
/** A round trip, and the pause of a user. */
const turn = roundTrip + 1;
/**
 * The handshake, two transfers, two closes, and TIME-WAIT. A transfer takes two rounds of slow
 * start, two windows and a read.
 */
const sessionTicks = (2 + 2 * 5 + 2) * turn + timeWait;

const peerOf = (host: string): string => (host === 'alice' ? 'bob' : 'alice');
const connectionAt = ({ state }: SoakView, host: string) =>
  find(state<Host>(host), { peer: peerOf(host), port });

function load(view: SoakClientView<Drawn>): Operation | undefined {
  const { client, last, setting, random, sequence } = view;
  const name = { peer: peerOf(client), port };
  const own = connectionAt(view, client);
  if (own === undefined) {
    if (client === 'bob') return { type: 'listen', ...name };
    return connectionAt(view, 'bob') && { type: 'connect', ...name };
  }
  if (last?.outcome?.type !== 'ok') return { type: 'abort', ...name };
  const { type } = last.operation as Operation;
  const hasEnded = (last.outcome.output as Received | null)?.hasEnded === true;
  if (type === 'write') return { type: 'close', ...name };
  if (client === 'alice' && hasEnded) return undefined;
  if (type !== 'connect' && !hasEnded) return { type: 'read', ...name };
  // Beyond the longest RTO, a round trip carries only a segment or two.
  const window = (view.stress === 'long delay' ? 2 : setting.segments) * setting.segmentBytes;
  const { queueBytes } = (view.state<Host>(client) as Host).context.setting;
  const length = Math.min(window + random.below(window), queueBytes);
  return { type: 'write', ...name, bytes: `${sequence}.`.repeat(length).slice(0, length) };
}

/**
 * Hosts get the time. A reader gives up on a peer that has lost the connection, since there are no
 * keep-alives.
 */
function operator(view: SoakView): readonly Event[] {
  return hosts.flatMap((host) => {
    const isReading = view.state<Host>(host)?.openCall?.type === 'read';
    const there = connectionAt(view, peerOf(host))?.state ?? 'LISTEN';
    const isAbandoned = there === 'LISTEN' || there === 'CLOSED';
    return [clock(host, view.now), ...(isReading && isAbandoned ? [giveUp(host)] : [])];
  });
}

/**
 * An RTO ends the old connection or begins its recovery, and one more repeats a SYN. A lost segment
 * costs a round trip.
 */
const recoveryTicks = ({ segments }: Drawn): number =>
  2 * timeout.most + segments * roundTrip + 2 * sessionTicks;

export const soak = defineSoak<Drawn>({
  draw: (fc) =>
    fc.record({
      segments: fc.constantFrom(12, 16),
      segmentBytes: fc.constantFrom(1, 3),
      firstIsn: fc.constantFrom(...firstIsns),
      isnBlock: fc.constantFrom(1, 2),
      controller: fc.constantFrom('cubic', 'newReno', 'none'),
    }),
  cluster: ({ segments, controller, ...drawn }) =>
    tcp({
      ...small,
      ...drawn,
      hosts,
      bufferBytes: segments * drawn.segmentBytes,
      ...(controller !== 'none' && { congestionControl: controller }),
      initialWindow: 4,
      tickMillis: 100,
      isnStep: 1_000,
      timeout,
      timeWait,
    }),
  load,
  thinkTicks: [0, 1],
  operator,
  operatorTicks: 4,
  isSuccess: ({ type }, operation: Operation) => type === 'ok' && operation.type === 'write',
  isError: ({ type }) => type !== 'ok',
  // A session has about 100 segments, and a loss costs at most the longest RTO.
  survives: [
    { kind: 'packet loss', lossRate: 0.02, failoverTicks: sessionTicks + 8 * timeout.most },
  ],
  recoversFrom: [
    { name: 'data is dropped', blocks: ({ type }) => type === 'Data', ticks: 2 * sessionTicks },
    'network outage',
    'node down',
  ],
  runs: 5,
  successesMin: 10,
  stepProperties,
  condition: true,
  stress: { extended: true, build: tcp, adaptsToDelay: true },
  bounds: {
    recoveryTicks,
    failoverTicks: sessionTicks + 8 * timeout.most,
    starvationTicks: 2 * sessionTicks,
    openCallsAtRest: { waived: 'read, write and listen block when the user of the peer stops' },
    errorRate: 0,
    errorRateWithFault: 0,
    stateGrowth: 1.5,
    diskGrowth: { factor: 1.5, slackBytes: 50 },
  },
});
