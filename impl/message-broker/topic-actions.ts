/**
 * The broker's actions on topics, and its role as group coordinator. Rebalancing is eager, as in
 * Kafka's classic protocol: the next generation begins when every member has given up its
 * partitions, or its session has expired.
 */
import { requestStatus } from '../lib/client/request-table.ts';
import { optionalTimer, send } from '../lib/effects.ts';
import { murmur3 } from '../lib/hash/murmur3.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { NodeId } from '../protocol.ts';
import {
  type Broker,
  type BrokerStep,
  committedOffset,
  groupOf,
  partitionOf,
  write,
} from './broker-state.ts';
import { type BrokerEffect, type MessageOf, type Position, ticksOf } from './message.ts';

/** A member of a consumer group. */
export interface MemberId {
  readonly group: string;
  readonly member: NodeId;
}

/** A retried request gets the position of the first attempt.
 *  @spec ConsumerGroup!Produce */
export function produce(state: Broker, message: MessageOf<'Append'>): BrokerStep {
  const { source: producer, dest: source, request, topic, key, body } = message;
  const reply = ({ partition, offset }: Position): BrokerEffect =>
    send({ type: 'Appended', source, dest: producer, request, partition, offset });
  const status = requestStatus(state.requests, producer, request);
  const last = state.requests.get(producer);
  if (status === 'duplicate' && typeof last === 'object') return { state, effects: [reply(last)] };
  if (status !== 'new') return undefined;
  const partition = murmur3(key) % state.setting.partitions;
  const { end: offset, bodies } = partitionOf(state, topic, partition);
  if (bodies.size >= state.setting.backlogMax) return undefined;
  const record = { type: 'appended', topic, partition, offset, body, producer, request } as const;
  return write(state, record, reply(record));
}

/** @spec ConsumerGroup!Join */
export function join(state: Broker, message: MessageOf<'Join'>): BrokerStep {
  if (!state.setting.subscriptions.has(message.group)) return undefined;
  const id = { group: message.group, member: message.source };
  const { members, ready, generation } = groupOf(state, id.group);
  const session = startSession(state, id);
  const proceed = (next: Broker): BrokerStep => rebalance(next, id.group);
  if (ready?.has(id.member)) return andThen({ state, effects: session }, proceed);
  // Its assignment was lost, or this request is old. It does not show that the member has given up
  // its partitions.
  if (members.has(id.member) && message.generation < generation)
    return { state, effects: [assignment(state, id)] };
  return andThen(write(state, { type: 'joined', ...id }, ...session), proceed);
}

/** The member's session has timed out. It may still be running, so the next generation fences it.
 *  @spec ConsumerGroup!Expel */
export function expel(state: Broker, id: MemberId): BrokerStep {
  return andThen(write(state, { type: 'expired', ...id }), (next) => rebalance(next, id.group));
}

/** Assigns the partitions round robin.
 *  @spec ConsumerGroup!Rebalance */
function rebalance(state: Broker, group: string): BrokerStep {
  const { members, ready } = groupOf(state, group);
  if (members.size === 0 || ready?.size !== members.size) return undefined;
  const names = [...members];
  const owners = Array.from(
    { length: state.setting.partitions },
    (_, partition) => names[partition % names.length] as NodeId,
  );
  const step = write(state, { type: 'rebalanced', group, owners });
  const assignments = names.map((member) => assignment(step.state, { group, member }));
  return { ...step, effects: [...step.effects, ...assignments] };
}

function assignment(state: Broker, { group, member }: MemberId): BrokerEffect {
  const { generation, owners } = groupOf(state, group);
  const positions = owners.flatMap((owner, partition) =>
    owner === member ? [{ partition, offset: committedOffset(state, group, partition) }] : [],
  );
  const source = state.setting.broker;
  return send({ type: 'Assign', source, dest: member, generation, positions });
}

/**
 * During a rebalance a fetch still commits, but does not renew the session: a member cannot delay
 * the rebalance for ever.
 */
export function onFetch(state: Broker, message: MessageOf<'Fetch'>): BrokerStep {
  const { source: member, dest: source, group, generation, positions } = message;
  const id = { group, member };
  const current = groupOf(state, group);
  const rejoin = send({ type: 'Rejoin', source, dest: member, generation });
  const isFenced = generation !== current.generation || !current.members.has(member);
  if (isFenced) return { state, effects: [rejoin] };
  const step = forEachItem<Broker, BrokerEffect, Position>(
    { state, effects: [] },
    positions,
    (next, position) => commit(next, id, position),
  );
  const replies =
    current.ready === null
      ? [...startSession(state, id), ...positions.flatMap((position) => batch(state, id, position))]
      : [rejoin];
  return { ...step, effects: [...step.effects, ...replies] };
}

/** A delayed commit never moves the offset back.
 *  @spec ConsumerGroup!Commit */
function commit(state: Broker, id: MemberId, { partition, offset }: Position): BrokerStep {
  if (offset <= committedOffset(state, id.group, partition)) return undefined;
  return write(state, { type: 'committed', ...id, partition, offset });
}

function batch(state: Broker, id: MemberId, { partition, offset }: Position): BrokerEffect[] {
  const { broker: source, subscriptions, fetchMax } = state.setting;
  const log = partitionOf(state, subscriptions.get(id.group) ?? '', partition);
  if (!log.bodies.has(offset)) return [];
  const length = Math.min(fetchMax, log.end - offset);
  const bodies = Array.from({ length }, (_, index) => log.bodies.get(offset + index) as string);
  return [send({ type: 'Batch', source, dest: id.member, partition, offset, bodies })];
}

export function startSession(
  { setting }: Broker,
  { group, member }: MemberId,
): readonly BrokerEffect[] {
  return optionalTimer(`session ${member} ${group}`, ticksOf(setting).session);
}
