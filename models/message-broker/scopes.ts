/** The clusters in which the broker is checked. */

import { type Protocol, withSetup } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import type { Ticks } from '../../impl/message-broker/message.ts';
import { messageBroker } from '../../impl/message-broker/message-broker.ts';
import { withoutDefaults } from '../lib/documented-defaults.ts';

type Pair = readonly [string, string];

export interface Cluster {
  /** Whether the cluster has consumers of queues, members of consumer groups, or both. */
  readonly uses: 'queues' | 'topics' | 'both';
  readonly receivesMax: number;
  readonly quota: number;
  /** The weight of the noisy tenant. */
  readonly weight: number;
  readonly partitions: number;
  readonly backlogMax: number;
  readonly fetchMax: number;
  /** The size of the group `billing`. */
  readonly members: number;
  readonly ticks: Ticks;
  /** The specifications describe the first queue and the first topic. */
  readonly queues: Pair;
  /** The topics of the groups `billing` and `audit`. */
  readonly topics: Pair;
  /** The noisy tenant, for Alice and Bob, and the quiet one, for Carol. */
  readonly tenants: Pair;
  /** Message groups, and keys. */
  readonly groups: Pair;
}

export const documentedTicks: Ticks = {
  visibility: 30,
  work: 5,
  ask: 10,
  retry: 20,
  heartbeat: 10,
  session: 45,
};

export const fixed: Cluster = {
  uses: 'both',
  receivesMax: 2,
  quota: 6,
  weight: 2,
  partitions: 2,
  backlogMax: 6,
  fetchMax: 2,
  members: 2,
  ticks: documentedTicks,
  queues: ['jobs', 'mail'],
  topics: ['orders', 'orders'],
  tenants: ['noisy', 'quiet'],
  groups: ['g1', 'g2'],
};

export const producers = ['alice', 'bob', 'carol'];
export const billing = ['grace', 'heidi', 'ivan'];

export function membersOf({ uses, members }: Cluster): ReadonlyMap<string, string> {
  const first = billing.slice(0, members).map((name) => [name, 'billing'] as const);
  return new Map(uses === 'queues' ? [] : [...first, ['judy', 'audit']]);
}

export function subscriptionsOf({ topics }: Cluster): ReadonlyMap<string, string> {
  return new Map([
    ['billing', topics[0]],
    ['audit', topics[1]],
  ]);
}

export function protocolFor(cluster: Cluster, numbersAtOnce = 2): Protocol {
  const { uses, receivesMax, quota, partitions, backlogMax, fetchMax, queues } = cluster;
  const consumers = [
    ['dave', queues[0]],
    ['erin', queues[0]],
    ['frank', queues[1]],
  ] as const;
  const protocol = messageBroker({
    partitions,
    backlogMax,
    fetchMax,
    broker: 'broker',
    receivesMax,
    quota,
    weights: new Map([[cluster.tenants[0], cluster.weight]]),
    ticks: withoutDefaults(cluster.ticks, documentedTicks),
    producers,
    consumers: new Map(uses === 'topics' ? [] : consumers),
    members: membersOf(cluster),
    subscriptions: subscriptionsOf(cluster),
    numbersAtOnce,
  });
  return withSetup(protocol, cluster);
}

export const replayed = protocolFor(fixed);

const dave = new Map([['dave', 'jobs']]);
const small = { broker: 'broker', quota: 2, receivesMax: 1, producers: ['alice'], consumers: dave };
const two = new Map([...dave, ['erin', 'jobs']]);

/** One message, which is tried twice, or dead-lettered and redriven. */
export const refined = messageBroker({ ...small, consumers: two, receivesMax: 2 });
export const refinedRedrive = messageBroker({ ...small, consumers: two });
export const refinedCrash = messageBroker(small);

/** Two messages, each tried once. */
export const refinedGroups = messageBroker({ ...small, producers: ['alice', 'bob'] });

const twoMembers = (session: number): Protocol =>
  messageBroker({
    ...small,
    consumers: new Map(),
    members: new Map(billing.slice(0, 2).map((name) => [name, 'billing'])),
    subscriptions: new Map([['billing', 'orders']]),
    partitions: 1,
    ticks: { session },
  });

/** Two members share one partition, and no session expires. */
export const refinedRebalance = twoMembers(Number.POSITIVE_INFINITY);

const onePartition = twoMembers(documentedTicks.session);

/** The same, but the session of the first generation's member may expire. */
export const refinedZombie: Protocol = {
  ...onePartition,
  program(node) {
    const program = onePartition.program(node);
    if (node !== 'broker') return program;
    const timeout = (state: Broker, timer: string) => {
      const group = state.groups.get('billing');
      const isFirstOwner = group?.generation === 1 && timer.includes(` ${group.owners[0]} `);
      if (isFirstOwner && !group.ready?.has(group.owners[0] ?? ''))
        return program.timeout?.(state, timer);
      return { state, effects: [{ kind: 'setTimer', timer, ticks: documentedTicks.session }] };
    };
    return { ...program, timeout };
  },
};
