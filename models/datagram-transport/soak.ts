/**
 * The soak: both endpoints write and read all streams and publish, while the client moves and
 * forges. Only data that arrives is service.
 */
import { defineSoak, type SoakView } from 'lockstep/model';
import type { Operation, Output } from '../../impl/datagram-transport/endpoint.ts';
import { peerOf } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint } from '../../impl/datagram-transport/state.ts';
import { connection, type Drawn, drawSettings, nodes, settingsFor, victim } from './scopes.ts';
import { bytesFor, migrate, spoof } from './workload.ts';

const roundTripTicks = 2;
const thinkTicks = 2;

/**
 * An endpoint publishes, writes, and reads twice. With nothing to read, it looks at the snapshot,
 * or under skewed load publishes again.
 */
const cycleTicks = 4 * thinkTicks;

/**
 * Credit, data and their acknowledgements, each behind a snapshot and the credits of the other
 * streams in a window of one packet.
 */
const deliveryTicks = ({ streams }: Drawn): number =>
  cycleTicks + 2 * (streams + 2) * roundTripTicks;

/** A packet to the old address is lost: the client's ping, the validation, and a probe. */
const migrationTicks = ({ probeTicksMin }: Drawn): number => 2 * roundTripTicks + 2 * probeTicksMin;

/** Where the congestion window is the bottleneck, a stress run keeps every send buffer full. */
const isBulk = ({ windowMax, frameBytes, streamWindowBytes }: Drawn): boolean =>
  windowMax * frameBytes < streamWindowBytes;

function lag({ state }: SoakView<Drawn>, node: string): number {
  const own = state<Endpoint>(node);
  const peer = state<Endpoint>(peerOf(node));
  return (own?.published ?? 0) - (peer?.latest.sequence ?? 0);
}

export const soak = defineSoak({
  draw: drawSettings,
  cluster: (setting) => connection(settingsFor(setting)),
  servers: nodes,
  condition: true,
  thinkTicks: [1, thinkTicks],
  load({ client, state, calls, sequence, random, setting, stress }): Operation {
    const { incoming, outgoing } = state<Endpoint>(client) as Endpoint;
    const ready = incoming.findIndex(({ read, buffered }) => buffered.has(read));
    const publish = { type: 'publish', value: `v${sequence}` } as const;
    const idle: Operation = stress === 'skewed load' ? publish : { type: 'latest' };
    if (calls % 4 >= 2) return ready < 0 ? idle : { type: 'read', stream: ready };
    const stream = random.below(setting.streams);
    if (calls % 4 === 0) return publish;
    if (stress !== undefined && isBulk(setting)) {
      const room = outgoing.map(({ unsent }) => setting.sendBufferBytes - unsent.length);
      const most = Math.max(...room);
      // A short write also fits after a restart with a smaller buffer.
      const data = bytesFor(sequence, random.chance(0.25) ? Math.min(1, most) : most);
      return { type: 'write', stream: room.indexOf(most), data };
    }
    if (outgoing[stream]?.unsent !== '') return idle;
    return {
      type: 'write',
      stream,
      data: bytesFor(sequence, 1 + random.below(setting.frameBytes)),
    };
  },
  isSuccess: (outcome, { type }) =>
    type === 'read' && outcome.type === 'ok' && (outcome.output as Output).data !== '',
  isError: ({ type }) => type !== 'ok',
  operator({ isLoaded, now, random, stress }) {
    // No path can be validated if the client moves more often than once in a round trip.
    if (!isLoaded || stress === 'long delay' || now % 50 !== 0) return [];
    return [random.chance(0.5) ? migrate(1 + random.below(3)) : spoof(victim)];
  },
  operatorTicks: 5,
  survives: [{ kind: 'packet loss', serves: () => true }],
  recoversFrom: ['network outage', 'node down', 'outbound partition'],
  runs: 6,
  checks: [
    {
      name: 'a snapshot is at most as stale as a delivery takes',
      withinTicks: (setting) =>
        setting.probeTicksMax + migrationTicks(setting) + deliveryTicks(setting),
      holds: (view) =>
        nodes.every((node) => lag(view, node) <= deliveryTicks(view.setting) / cycleTicks),
    },
  ],
  stress: { extended: true, adaptsToDelay: true, build: (options) => connection(options) },
  bounds: {
    recoveryTicks: (setting) =>
      setting.probeTicksMax + migrationTicks(setting) + deliveryTicks(setting),
    // The timeout may back off to its maximum, for the credit and for the data.
    failoverTicks: (setting) => 2 * setting.probeTicksMax + deliveryTicks(setting),
    starvationTicks: (setting) => migrationTicks(setting) + deliveryTicks(setting),
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
