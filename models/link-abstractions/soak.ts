/**
 * The soak of the links: every node sends to the others in turn. A full window refuses a call, so
 * successes need deliveries.
 */
import { defineSoak, nodeNames } from 'lockstep/model';
import { linkAbstractions } from '../../impl/link-abstractions/link-abstractions.ts';
import type { Link } from '../../impl/link-abstractions/perfect-link.ts';
import { crashLoop } from '../lib/high-epochs.ts';
import { symbolicKeys } from './attacker.ts';

const first = 5;
const longest = 20;
const roundTrip = 2;
/** Longer than a round trip, so that a window of one is free again. */
const thinkTicks = [3, 6] as const;
/** The time in which a node has sent to each other node. */
const roundTicks = (nodes: number): number => (nodes - 1) * thinkTicks[1];

export const soak = defineSoak({
  draw: (fc) => fc.record({ nodes: fc.constantFrom(3, 4), window: fc.constantFrom(1, 2, 8) }),
  cluster: ({ nodes, window }) =>
    linkAbstractions(
      { nodes: nodeNames('n', nodes), window, timeoutTicks: [first, longest] },
      symbolicKeys,
    ),
  load({ protocol, client, calls, sequence }) {
    const others = protocol.nodes.filter((node) => node !== client);
    return { type: 'send', dest: others[calls % others.length], text: `t${sequence}` };
  },
  thinkTicks,
  operator: (view) => (view.setting.nodes > 3 ? crashLoop(view, 'n4') : []),
  ticks: 100,
  survives: [
    'node down',
    'outbound partition',
    // Each link would have to lose two retransmissions in a row.
    { kind: 'packet loss', failoverTicks: 3 * first + roundTrip + roundTicks(4) },
  ],
  recoversFrom: ['network outage'],
  runs: 5,
  condition: {
    waived:
      'the soak compacts the records that it reads, so a timed property checks each delivery instead',
  },
  checks: [
    {
      name: 'every message since the last start of its sender is delivered and acknowledged',
      at: 'rest',
      holds: ({ protocol, state }) =>
        protocol.nodes.every((node) => {
          const { outboxes, epoch } = state<Link>(node) as Link;
          return [...outboxes].every(([dest, { unacked, last }]) => {
            const seen = state<Link>(dest)?.seen.get(node);
            return unacked.length === 0 && seen?.epoch === epoch && seen.upTo === last;
          });
        }),
    },
  ],
  stress: {
    extended: true,
    build: (options) => linkAbstractions(options, symbolicKeys),
    adaptsToDelay: true,
  },
  bounds: {
    // The last lost copy may be followed by the longest timeout.
    recoveryTicks: ({ nodes }) => longest + roundTrip + roundTicks(nodes),
    failoverTicks: ({ nodes }) => roundTicks(nodes),
    starvationTicks: ({ nodes }) => longest + roundTrip + roundTicks(nodes),
    errorRate: 0.05,
    // Every call fails that goes to or comes from the faulty node: two of three, with three nodes.
    errorRateWithFault: ({ nodes }) => 2 / nodes + 0.1,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
