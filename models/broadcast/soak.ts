/**
 * The soak: all nodes broadcast all the time. Some runs add gossip, applications that poll, or the
 * removal of a further node.
 */
import {
  defineSoak,
  type Event,
  type NodeId,
  nodeNames,
  type SoakClientView,
  type SoakView,
} from 'lockstep/model';
import { broadcastGroup } from '../../impl/broadcast/broadcast.ts';
import { isRemoved, keptOf, type Member } from '../../impl/broadcast/member.ts';
import type { Operation } from '../../impl/broadcast/member-program.ts';
import type { Delivery } from '../../impl/broadcast/message.ts';
import { operationBytesMax, sizeOf } from '../../impl/lib/validation/shape.ts';
import { roundsPerPeer } from './properties.ts';
import { remove } from './workload.ts';

interface Setting {
  readonly size: number;
  readonly window: number;
  /** Whether the group has one more node, which broadcasts until it is removed amid the faults. */
  readonly removes?: boolean;
  /**
   * Whether every second call is a poll. Then the messages are large during the transient faults.
   */
  readonly polls?: boolean;
  /** If given, the group gossips, and its broadcast is reliable and FIFO. */
  readonly fanout?: number;
}

/** For each node, the messages that its application has processed. */
type Processed = Map<NodeId, readonly Delivery[]>;

const retired = 'retired';
const thinkTicks = 8;
const roundTripTicks = 2;
const gossipTicks = 10;
/**
 * A sender stops when it keeps a window of messages for a node that is down. This window does not
 * fill in a run.
 */
const largeWindow = 1_000;
/**
 * A comparison begins within one period. It, the copies and their acknowledgements take two round
 * trips.
 */
const repairTicks = gossipTicks + 2 * roundTripTicks;

/** Four deliveries of this value fill a reply exactly. */
const largeValue = 'x'.repeat(
  operationBytesMax / 4 -
    sizeOf({ position: 1, origin: 'n1', number: 1, value: '' } satisfies Delivery),
);

/** A node may lack a window of each origin, and gets at least one window in each repair. */
const catchUpTicks = ({ size }: Setting): number => size * repairTicks;

const sendersOf = ({ size }: Setting): readonly NodeId[] => nodeNames('n', size);
const nodesOf = (setting: Setting): readonly NodeId[] => [
  ...sendersOf(setting),
  ...(setting.removes ? [retired] : []),
];

function membersIn({ setting, state }: SoakView<Setting>): readonly Member[] {
  return sendersOf(setting).flatMap((node) => state<Member>(node) ?? []);
}

/** The application processes the reply to its last poll, and acknowledges it with the next one. */
function load(view: SoakClientView<Setting, Processed>): Operation {
  const { setting, memory, client, last, calls, sequence, phase } = view;
  const before = memory.get(client) ?? [];
  const output = last?.outcome?.type === 'ok' ? last.outcome.output : undefined;
  const processed = Array.isArray(output) ? [...before, ...output] : before;
  memory.set(client, processed);
  if (setting.polls && calls % 2 === 0) return { type: 'poll', after: processed.length };
  const isLarge = setting.polls && phase === 'transient faults';
  return { type: 'broadcast', value: isLarge ? largeValue : `v${sequence}` };
}

/** Once one node knows of the removal, every other is told as soon as it is up. */
function removals({ setting, state, phase, random }: SoakView<Setting>): readonly Event[] {
  if (!setting.removes) return [];
  const members = nodesOf(setting).flatMap((node) => state<Member>(node) ?? []);
  const unaware = members.filter((member) => !isRemoved(member, retired));
  const begins = phase === 'transient faults' ? random.chance(0.2) : phase === 'recovery';
  return begins || unaware.length < members.length
    ? unaware.map(({ self }) => remove(self, retired))
    : [];
}

/**
 * Every node relays a message to every other, or to `fanout` of them and one more in a repair. Each
 * copy is acknowledged.
 */
function messagesPerOperation(setting: Setting): number {
  const { fanout, polls } = setting;
  const nodes = nodesOf(setting).length;
  const copies = nodes * (fanout === undefined ? nodes - 1 : fanout + 1);
  return (2 * copies) / (polls ? 2 : 1);
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.constantFrom<Setting>(
      { size: 3, window: largeWindow },
      { size: 4, window: largeWindow, removes: true },
      { size: 3, window: 4 },
      { size: 3, window: largeWindow, polls: true },
      { size: 5, window: largeWindow, fanout: 2 },
    ),
  memory: (): Processed => new Map(),
  cluster: (setting) => {
    const { window, fanout } = setting;
    const gossip = fanout && ({ fanout, kind: 'reliable', order: 'fifo' } as const);
    // Without polls, the inbox reaches this size in the first calm phase.
    const group = { nodes: nodesOf(setting), window, inboxMax: 16, ...(gossip || {}) };
    return broadcastGroup(group);
  },
  servers: sendersOf,
  load,
  thinkTicks: [thinkTicks / 2, thinkTicks],
  operator: removals,
  // Refusing a call while the window or the inbox is full is the specified service. The checks say
  // for how long.
  isSuccess: (outcome) =>
    outcome.type === 'ok' ||
    (outcome.type === 'fail' && /catch up|poll first|removed/.test(outcome.reason)),
  survives: ['minority down', 'outbound partition', 'one link cut'],
  recoversFrom: ['network outage'],
  runs: 9,
  ticks: 100,
  // Anti-entropy brings the last messages, and then the digests that make them stable.
  settleTicks: ({ size, fanout = size }) =>
    Math.max(100, 2 * roundsPerPeer(size, fanout) * repairTicks),
  stress: { extended: true, build: broadcastGroup, adaptsToDelay: true },
  growth: {
    servers: {
      // Without gossip, more than 24 nodes exceed the budget of events.
      setting: (drawn) => (drawn.fanout ? drawn : { ...drawn, size: 3, removes: false }),
      steps: 2,
      bytes: 3,
      state: 3,
      why: 'every node keeps a matrix clock, and relays each message to all with a vector clock',
    },
    // What the nodes keep grows until the window is full.
    'outage length': { setting: (drawn) => ({ ...drawn, window: 4 }) },
  },
  bounds: {
    recoveryTicks: (setting) => catchUpTicks(setting) + thinkTicks + roundTripTicks,
    failoverTicks: repairTicks + thinkTicks + 2 * roundTripTicks,
    starvationTicks: thinkTicks + roundTripTicks + 1,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerOperation,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'without faults, every node soon accepts broadcasts again',
      withinTicks: catchUpTicks,
      holds: (view) =>
        membersIn(view).every((one) => keptOf(one, one.self).length < view.setting.window),
    },
    {
      name: 'all members have delivered the same messages, and keep none',
      at: 'rest',
      holds(view) {
        const members = membersIn(view);
        const counts = new Set(members.map(({ delivered }) => delivered.join()));
        return counts.size === 1 && members.every(({ kept }) => kept.flat().length === 0);
      },
    },
    {
      name: 'each application has processed every position once, and each origin in order',
      at: 'end of load',
      holds: ({ memory }) =>
        [...memory.values()].every((processed) => {
          const counts = new Map<NodeId, number>();
          return processed.every(({ position, origin, number }, index) => {
            counts.set(origin, (counts.get(origin) ?? 0) + 1);
            return position === index + 1 && number === counts.get(origin);
          });
        }),
    },
  ],
});
