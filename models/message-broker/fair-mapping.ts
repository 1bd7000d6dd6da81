/**
 * The mapping of the first queue to FairBroker.tla. Turns are counted from the records, so the
 * code's own count is not trusted.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  type World,
} from 'lockstep/model';
import type { BrokerRecord } from '../../impl/message-broker/message.ts';
import { cached } from '../lib/cached.ts';
import { foldRecords } from '../lib/fold-records.ts';
import { deliverable, type Logged, logOf, messagesAfter } from './log.ts';
import { tenantOf } from './mapping.ts';
import type { Cluster } from './scopes.ts';
import { clusterOf } from './settings.ts';

const spec = defineSignature({
  module: 'FairBroker',
  variables: ['waiting', 'turns', 'passed'],
  actions: { Send: ['t'], TakeTurn: ['t'], Withdraw: ['t'] },
});

type Counts = Readonly<Record<string, number>>;

interface Schedule {
  readonly messages: readonly Logged[];
  readonly waiting: Counts;
  readonly turns: Counts;
  readonly passed: Counts;
  /** The tenant of the message that the last record delivered. */
  readonly served?: string;
}

const tenants = ['noisy', 'quiet'];
const each = (count: (tenant: string) => number): Counts =>
  Object.fromEntries(tenants.map((tenant) => [tenant, count(tenant)]));
const zero = each(() => 0);

function scheduleAfter(cluster: Cluster, before: Schedule, record: BrokerRecord): Schedule {
  const messages = messagesAfter(before.messages, record);
  const first = messages.filter(({ queue }) => queue === cluster.queues[0]);
  const heads = deliverable(first).map(({ tenant }) => tenantOf(tenant, cluster));
  const waiting = each((tenant) => heads.filter((one) => one === tenant).length);
  const isDelivery = record.type === 'received' && record.queue === cluster.queues[0];
  const passedIf = (counts: Counts, more: number) =>
    each((tenant) => (counts[tenant] ? (before.passed[tenant] ?? 0) + more : 0));
  if (!isDelivery) return { messages, waiting, turns: before.turns, passed: passedIf(waiting, 0) };
  const served = tenantOf(first[record.number - 1]?.tenant ?? '', cluster);
  const taken = before.turns[served] ?? 0;
  const turns =
    taken < (served === 'noisy' ? cluster.weight : 1)
      ? { ...before.turns, [served]: taken + 1 }
      : { ...zero, [served]: 1 };
  return { messages, waiting, turns, passed: { ...passedIf(waiting, 1), [served]: 0 }, served };
}

const foldFor = cached((cluster: Cluster) =>
  foldRecords<Schedule, BrokerRecord>(
    { messages: [], waiting: zero, turns: zero, passed: zero },
    (before, record) => scheduleAfter(cluster, before, record),
  ),
);
const scheduleIn = (world: World): Schedule => foldFor(clusterOf(world))(logOf(world));

function written(context: MappingContext): MappedOf<typeof spec> {
  const before = scheduleIn(context.before);
  const after = scheduleIn(context.after);
  if (before === after) return [];
  if (after.served !== undefined) return ['TakeTurn', after.served];
  return tenants.flatMap((tenant): ActionOf<typeof spec>[] => {
    const growth = (after.waiting[tenant] ?? 0) - (before.waiting[tenant] ?? 0);
    return growth === 0 ? [] : [[growth > 0 ? 'Send' : 'Withdraw', tenant]];
  });
}

export const fairMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { waiting, turns, passed } = scheduleIn(world);
    return { waiting, turns, passed };
  },
  actions: { deliver: written, timer: written, input: written, crash: () => [] },
});
