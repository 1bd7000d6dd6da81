/**
 * The soak: producers keep the queues or the partitions full, while some work fails, takes longer,
 * or ends as a dead letter.
 */
import { defineSoak, type Event, reboot, type SoakView } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import type { Consumer } from '../../impl/message-broker/consumer.ts';
import type { Operation } from '../../impl/message-broker/message.ts';
import { messageBroker } from '../../impl/message-broker/message-broker.ts';
import type { Stored } from '../../impl/message-broker/queue.ts';
import { crashLoop } from '../lib/high-epochs.ts';
import { consumedBy, processedIn } from './log.ts';
import { type Cluster, membersOf, producers, protocolFor, subscriptionsOf } from './scopes.ts';
import { drawCluster } from './settings.ts';
import { fail, redrive, takeLonger } from './workload.ts';

/**
 * For each message, how often the operator has made its work fail or take longer, and for each
 * node, how often it has restarted it.
 */
type Setbacks = Map<string, number>;

const consumers = ['dave', 'erin', 'frank'];
const operatorTicks = 2;
const roundTrip = 2;
/** Together longer than the visibility timeout. */
const extensionsOf = ({ ticks }: Cluster): number => ticks.visibility / operatorTicks + 1;

function storedIn({ state }: SoakView): readonly Stored[] {
  const queues = state<Broker>('broker')?.queues.values() ?? [];
  return [...queues].flatMap(({ messages }) => [...messages.values()]);
}

/**
 * While a member is down and its session lasts, the other members and the broker restart, once
 * each.
 */
function rollingRestart({
  faulty,
  memory,
  setting,
}: SoakView<Cluster, Setbacks>): readonly Event[] {
  const members = [...membersOf(setting).keys()];
  if (!faulty.some((node) => members.includes(node))) return [];
  const next = [...members, 'broker'].find((node) => !faulty.includes(node) && !memory.has(node));
  if (next === undefined) return [];
  memory.set(next, 1);
  return reboot(next);
}

/**
 * Of every eight messages, one takes longer, and one fails until it is a dead letter. Dead letters
 * are redriven.
 */
function operator(view: SoakView<Cluster, Setbacks>): readonly Event[] {
  const { memory, setting, state } = view;
  const setbacks = consumers.flatMap((node) => {
    const { queue, number = 0 } = state<Consumer>(node)?.work ?? {};
    const key = `${number} ${queue}`;
    const count = memory.get(key) ?? 0;
    const isSlow = number % 8 === 3 && count < extensionsOf(setting);
    if (!isSlow && !(number % 8 === 7 && count < setting.receivesMax)) return [];
    memory.set(key, count + 1);
    return [isSlow ? takeLonger(node) : fail(node)];
  });
  const dead = storedIn(view).filter(({ place }) => place === 'dead');
  return [
    ...rollingRestart(view),
    ...crashLoop(view, 'grace'),
    ...setbacks,
    ...dead.map(({ number, queue }) => redrive(number, queue)),
  ];
}

/**
 * One consumer serves two rounds of turns, of which one is slow and one fails. Then the producer
 * retries.
 */
function roomTicks(cluster: Cluster): number {
  const { receivesMax, weight, ticks } = cluster;
  const attempts = 2 * (weight + producers.length - 1) + receivesMax;
  const slow = extensionsOf(cluster) * operatorTicks;
  return attempts * (ticks.work + roundTrip) + slow + ticks.ask + ticks.retry;
}

/**
 * A session expires, the other members learn of it with their next heartbeat, and they rejoin and
 * fetch.
 */
const rebalanceTicks = ({ ticks }: Cluster): number =>
  ticks.session + ticks.heartbeat + 4 * roundTrip;

function isProcessed({ world, setting }: SoakView<Cluster>): boolean | string {
  const done = new Set(processedIn(world).map(({ body }) => body));
  for (const [member, group] of membersOf(setting))
    for (const { body } of consumedBy(world, member)) done.add(`${group} ${body}`);
  const lost = world.history.flatMap(({ operation, outcome }) => {
    const message = operation as Operation;
    if (outcome?.type !== 'ok') return [];
    if (message.type === 'send') return [message.body];
    return [...subscriptionsOf(setting)].flatMap(([group, topic]) =>
      topic === message.topic ? [`${group} ${message.body}`] : [],
    );
  });
  return lost.find((work) => !done.has(work)) ?? true;
}

const application = 'the record stands for the work of the application, and is its data';

export const soak = defineSoak<Cluster, Setbacks>({
  draw: (fc) => drawCluster(fc, 'both'),
  memory: () => new Map(),
  cluster: (cluster) => protocolFor(cluster, 1_000_000),
  // Producers that compete for one quota or one partition are not served fairly, so each has its
  // own.
  load({ client, random, sequence, setting: { queues, topics, tenants, groups } }): Operation {
    const body = `m${sequence}`;
    if (client === 'bob') return { type: 'append', topic: random.pick(topics), key: body, body };
    const queue = queues[random.chance(0.7) ? 0 : 1];
    const tenant = tenants[client === 'carol' ? 1 : 0];
    return { type: 'send', queue, tenant, group: random.pick([...groups, body]), body };
  },
  thinkTicks: [1, 5],
  operator,
  operatorTicks,
  survives: [
    { kind: 'node down', name: 'consumer down', among: ['dave', 'erin'] },
    { kind: 'node down', name: 'member down', among: ['grace', 'heidi'] },
    'packet loss',
  ],
  recoversFrom: [{ kind: 'node down', name: 'broker down', among: ['broker'] }, 'network outage'],
  runs: 6,
  settleTicks: (cluster) => (cluster.quota + 1) * roomTicks(cluster),
  condition: { waived: 'it reads all records, which the soak compacts' },
  checks: [
    { name: 'the queues are empty', at: 'rest', holds: (view) => storedIn(view).length === 0 },
    { name: 'every confirmed message is processed', at: 'rest', holds: isProcessed },
    {
      name: 'every consumer group becomes stable with all its members',
      // A member may join just after a generation has begun without it.
      withinTicks: (cluster) => 2 * rebalanceTicks(cluster),
      holds: ({ state, setting }) =>
        [...membersOf(setting)].every(([member, name]) => {
          const group = state<Broker>('broker')?.groups.get(name);
          return group?.ready === null && group.members.has(member);
        }),
    },
  ],
  stress: { extended: true, build: messageBroker },
  bounds: {
    // A lost delivery or acknowledgement costs a visibility timeout, and a lost member a rebalance.
    recoveryTicks: (cluster) => rebalanceTicks(cluster) + roomTicks(cluster),
    failoverTicks: (cluster) =>
      2 * cluster.ticks.visibility + cluster.ticks.retry + roomTicks(cluster),
    starvationTicks: roomTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: { factor: 1.5, except: { processed: application, consumed: application } },
  },
});
