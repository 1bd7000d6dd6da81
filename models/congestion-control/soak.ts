/**
 * The soak of congestion control: senders with both controllers overload one queue, and sometimes
 * pause.
 */
import { defineSoak } from 'lockstep/model';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import { clusterOf, setting as small } from './scopes.ts';

interface Drawn {
  readonly senders: number;
  readonly queueMax: number;
  readonly marks: boolean;
  readonly initialWindow: number;
  /**
   * Default: `longest queue`. Drop tail can lock a sender out, so it has no bound on starvation.
   */
  readonly dropPolicy?: Setting['dropPolicy'];
}

const packetsMax = 16;
/** The minimum and maximum RTO, in ticks. */
const least = 15;
const most = 60;

function settingOf({ senders, queueMax, marks, initialWindow, dropPolicy }: Drawn): Setting {
  const clients = [
    ['alice', newReno],
    ['bob', cubic],
    ['carol', newReno],
  ] as const;
  return {
    ...small,
    clients: new Map(clients.slice(0, senders)),
    initialWindow,
    queueMax,
    dropPolicy: dropPolicy ?? 'longest queue',
    markThreshold: marks ? queueMax / 2 : queueMax,
    timeout: { least: least * small.tickMillis, most: most * small.tickMillis },
    clockTicks: 3,
    serviceTicks: 1,
    reassemblyTicks: 2 * most,
  };
}

/** A transfer at half of a fair share of the link, and two timeouts. */
const transferTicks = ({ senders }: Drawn): number => 2 * senders * packetsMax + 2 * most;

export const soak = defineSoak<Drawn>({
  draw: (fc) =>
    fc.record({
      senders: fc.constantFrom(2, 3),
      queueMax: fc.constantFrom(4, 8),
      marks: fc.boolean(),
      initialWindow: fc.constantFrom(1, 2, 4),
    }),
  cluster: (drawn) => clusterOf(settingOf(drawn)),
  load({ random, sequence, stress }) {
    // Under a long delay, a user gives up before the second round trip ends.
    const packets = stress === 'long delay' ? 1 : packetsMax;
    const length = random.below(packets * small.packetBytes + 1);
    return { type: 'transfer', bytes: `${sequence}.`.repeat(length).slice(0, length) };
  },
  thinkTicks: ({ random }) => (random.chance(0.15) ? [least, 2 * least] : [0, 2]),
  // A server that restarts has forgotten its connections, so their users have to give up.
  giveUpTicks: (drawn) => 2 * transferTicks(drawn),
  faults: { crashable: ['alice', 'bob', 'gateway', 'server'] },
  survives: ['packet loss'],
  recoversFrom: ['network outage', 'node down'],
  runs: 4,
  condition: true,
  stress: { extended: true, build: clusterOf, adaptsToDelay: true },
  bounds: {
    recoveryTicks: (drawn) => 3 * transferTicks(drawn),
    failoverTicks: (drawn) => 2 * transferTicks(drawn),
    starvationTicks: transferTicks,
    errorRate: 0,
    // Three messages for a packet, half of `packetsMax` in a transfer, and at most one copy of
    // each.
    messagesPerOperation: 3 * packetsMax,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
