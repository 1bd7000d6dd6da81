/**
 * The mapping of the consumer group `billing` to ConsumerGroup.tla. Only `active` is volatile; the
 * rest comes from records.
 */
import {
  type ActionOf,
  defineSignature,
  type Mapping,
  type MappingContext,
  type World,
} from 'lockstep/model';
import type { Member } from '../../impl/message-broker/member.ts';
import type { BrokerRecord, MemberRecord } from '../../impl/message-broker/message.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { foldRecords } from '../lib/fold-records.ts';
import { recordsIn } from '../lib/step-io.ts';
import { consumedBy, logOf, recordsOf } from './log.ts';
import { billing, type Cluster } from './scopes.ts';

const spec = defineSignature({
  module: 'ConsumerGroup',
  variables: [
    'end',
    'committed',
    'assignments',
    'members',
    'rebalancing',
    'ready',
    'expelled',
    'accepted',
    'active',
    'consumed',
  ],
  actions: {
    Produce: ['p'],
    Join: ['m'],
    Rebalance: ['owner'],
    Commit: ['m', 'p', 'offset'],
    Accept: ['m', 'g'],
    Consume: ['m', 'p', 'offset'],
    Revoke: ['m'],
    Expel: ['m'],
    Crash: ['m'],
  },
});
type Action = ActionOf<typeof spec>;

interface Coordinator {
  readonly end: ReadonlyMap<number, number>;
  readonly committed: ReadonlyMap<number, number>;
  readonly assignments: readonly object[];
  readonly members: ReadonlySet<string>;
  readonly rebalancing: boolean;
  readonly ready: ReadonlySet<string>;
  readonly expelled: ReadonlyMap<string, number>;
}

const withValue = <K>(map: ReadonlyMap<K, number>, key: K, value: number) =>
  new Map(map).set(key, value);
const except = (set: ReadonlySet<string>, name: string) =>
  new Set([...set].filter((one) => one !== name));

function isMapped(record: BrokerRecord, { topics }: Cluster): boolean {
  if (record.type === 'appended') return record.topic === topics[0];
  return 'group' in record && record.group === 'billing';
}

function coordinatorAfter(before: Coordinator, record: BrokerRecord): Coordinator {
  const { end, committed, assignments, members, ready } = before;
  switch (record.type) {
    case 'appended':
      return { ...before, end: withValue(end, record.partition, record.offset + 1) };
    case 'committed':
      return { ...before, committed: withValue(committed, record.partition, record.offset) };
    case 'joined':
      return {
        ...before,
        members: new Set(members).add(record.member),
        ready: new Set(ready).add(record.member),
        rebalancing: true,
      };
    case 'expired':
      return {
        ...before,
        members: except(members, record.member),
        ready: except(ready, record.member),
        rebalancing: true,
        expelled: withValue(before.expelled, record.member, assignments.length),
      };
    case 'rebalanced': {
      const next = { members, owner: new Map(record.owners.entries()), start: committed };
      return {
        ...before,
        assignments: [...assignments, next],
        rebalancing: false,
        ready: new Set(),
      };
    }
    default:
      return before;
  }
}

const isActive = ({ nodes }: World, node: string): boolean =>
  (nodes.get(node)?.state as Member | undefined)?.offsets !== undefined;

function actionsOf(record: BrokerRecord): Action[] {
  if (record.type === 'appended') return [['Produce', record.partition]];
  if (record.type === 'joined') return [['Join', record.member]];
  if (record.type === 'expired') return [['Expel', record.member]];
  if (record.type === 'rebalanced') return [['Rebalance', new Map(record.owners.entries())]];
  if (record.type !== 'committed') return [];
  return [['Commit', record.member, record.partition, record.offset]];
}

const persistedIn = ({ effects }: MappingContext): readonly unknown[] => recordsIn(effects);

function memberActions(context: MappingContext): Action[] {
  const { node, event, before, after } = context;
  const actions = (persistedIn(context) as readonly MemberRecord[]).map(
    (record): Action =>
      record.type === 'accepted'
        ? ['Accept', node, record.generation]
        : ['Consume', node, record.partition, record.offset],
  );
  const isRevoked = isActive(before, node) && !isActive(after, node) && !('crashAfter' in event);
  return isRevoked ? [...actions, ['Revoke', node]] : actions;
}

/** `names` is the constant `Member`. */
export function groupMapping(clusterOf: (world: World) => Cluster, names = billing): Mapping {
  const foldFor = cached((cluster: Cluster) => {
    const zeros = mapOf([...Array(cluster.partitions).keys()], () => 0);
    const initial: Coordinator = {
      end: zeros,
      committed: zeros,
      assignments: [],
      members: new Set(),
      rebalancing: true,
      ready: new Set(),
      expelled: mapOf(names, () => 0),
    };
    return foldRecords(initial, (before, record: BrokerRecord) =>
      isMapped(record, cluster) ? coordinatorAfter(before, record) : before,
    );
  });
  const lastAccepted = (world: World, name: string): number =>
    (recordsOf(world, name) as readonly MemberRecord[]).findLast(({ type }) => type === 'accepted')
      ?.generation ?? 0;
  const step = (context: MappingContext): Action[] => {
    if (names.includes(context.node)) return memberActions(context);
    if (context.node !== 'broker') return [];
    return (persistedIn(context) as readonly BrokerRecord[])
      .filter((record) => isMapped(record, clusterOf(context.after)))
      .flatMap(actionsOf);
  };
  return spec.mapping({
    strict: true,
    abstraction: (world) => ({
      ...foldFor(clusterOf(world))(logOf(world)),
      accepted: mapOf(names, (name) => lastAccepted(world, name)),
      active: new Set(names.filter((name) => isActive(world, name))),
      consumed: new Set(
        names.flatMap((member) =>
          consumedBy(world, member).map(({ generation, partition, offset }) => ({
            member,
            generation,
            partition,
            offset,
          })),
        ),
      ),
    }),
    actions: {
      deliver: step,
      timer: step,
      crash({ node, before, after }) {
        const hasAccepted = lastAccepted(after, node) > lastAccepted(before, node);
        const wasActive = names.includes(node) && (isActive(before, node) || hasAccepted);
        return wasActive ? ['Crash', node] : [];
      },
    },
  });
}
