/** The soak: all nodes broadcast all the time. In some runs an operator removes a further node. */
import { defineSoak, type NodeId, nodeNames, type SoakView } from 'lockstep/model';
import { broadcastGroup } from '../../impl/broadcast/broadcast.ts';
import { isRemoved, keptOf, type Member } from '../../impl/broadcast/member.ts';
import { gossipTicks } from '../../impl/broadcast/spread.ts';
import { remove } from './workload.ts';

interface Setting {
  readonly size: number;
  readonly window: number;
  /** Whether the group has one more node, which is removed. */
  readonly removes: boolean;
}

const retired = 'retired';
const thinkTicks = 8;
const roundTripTicks = 2;
/** A sender stops when it keeps a window of messages for a node that is away. This window does not fill in a run. */
const largeWindow = 1_000;
/** A comparison begins within one period. It, the copies and their acknowledgements take two round trips. */
const repairTicks = gossipTicks + 2 * roundTripTicks;

/** A node may lack a window of each origin, and gets at least one window in each repair. */
const catchUpTicks = ({ size }: Setting): number => size * repairTicks;

const speakersOf = ({ size }: Setting): readonly NodeId[] => nodeNames('n', size);
const nodesOf = (setting: Setting): readonly NodeId[] => [
  ...speakersOf(setting),
  ...(setting.removes ? [retired] : []),
];

function membersIn({ setting, state }: SoakView<Setting>): readonly Member[] {
  return speakersOf(setting).flatMap((node) => state<Member>(node) ?? []);
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.constantFrom<Setting>(
      { size: 3, window: largeWindow, removes: false },
      { size: 4, window: largeWindow, removes: true },
      { size: 3, window: 4, removes: false },
    ),
  cluster: (setting) => ({
    ...broadcastGroup({ nodes: nodesOf(setting), window: setting.window }),
    clients: speakersOf(setting),
  }),
  servers: speakersOf,
  load: ({ sequence }) => ({ type: 'broadcast', value: `v${sequence}` }),
  thinkTicks: [thinkTicks / 2, thinkTicks],
  operator: ({ setting, state, phase }) =>
    nodesOf(setting).flatMap((node) => {
      const member = state<Member>(node);
      const isDue = setting.removes && phase !== 'start-up' && member !== undefined;
      return isDue && !isRemoved(member, retired) ? [remove(node, retired)] : [];
    }),
  // Refusing a call while the window is full is the specified service. The checks say when it may be full.
  isSuccess: (outcome) =>
    outcome.type === 'ok' || (outcome.type === 'fail' && outcome.reason.includes('catch up')),
  survives: ['minority down', 'outbound partition', 'one link cut'],
  recoversFrom: ['network outage'],
  runs: 7,
  ticks: 100,
  bounds: {
    recoveryTicks: (setting) => catchUpTicks(setting) + thinkTicks + roundTripTicks,
    failoverTicks: repairTicks + thinkTicks + 2 * roundTripTicks,
    starvationTicks: thinkTicks + roundTripTicks + 1,
    errorRate: 0,
    // Every node relays a message to every other, and each copy is acknowledged.
    messagesPerOperation: (setting) => 2 * nodesOf(setting).length * (setting.size - 1),
    // Each node asks each other node once in a period.
    messagesPerTickInOutage: ({ size }) => (2 * size * size) / gossipTicks,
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
  ],
});
