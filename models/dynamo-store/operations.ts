/**
 * Which operations a world has seen on the key of the specification, by the names that its
 * configurations give them.
 */
import type { Effect, NodeId, NodeStep, Protocol, RecordedOperation, World } from 'lockstep/model';
import type {
  EntryRecord,
  ItemOperation,
  Message,
  MessageOf,
  Operation,
} from '../../impl/dynamo-store/message.ts';
import { cached, cachedBySent } from '../lib/cached.ts';
import { messageIn, messagesIn } from '../lib/step-io.ts';
import { ownersOf, settingOf } from './layout.ts';

/** The key that the specification looks at. */
export const watched = 'x';

export interface Named {
  /** Its kind, and a count within that kind: `strongPut1`, `weakDelete2`. */
  readonly name: string;
  readonly recorded: RecordedOperation;
  readonly operation: ItemOperation;
  readonly client: NodeId;
  /** The client's number for it. */
  readonly number: number;
}

export function isWatched(operation: Operation): operation is ItemOperation {
  return operation.type !== 'query' && operation.key === watched && operation.sort === undefined;
}

const replicasFor = cached((protocol: Protocol) => ownersOf(settingOf(protocol), watched));

/** The replicas of the watched key. */
export const replicasOf = ({ protocol }: World): readonly NodeId[] => replicasFor(protocol);

export function messageOf({ event }: Pick<NodeStep, 'event'>): Message | undefined {
  return messageIn<Message>(event);
}

export function sentBy(effects: readonly Effect[]): readonly Message[] {
  return messagesIn<Message>(effects);
}

/** The records of a replica that change an entry. */
export function entryRecords({ nodes }: World, replica: NodeId): readonly EntryRecord[] {
  const records = (nodes.get(replica)?.records ?? []) as readonly EntryRecord[];
  return records.filter(({ type }) => type === 'entry');
}

/** All messages that were ever sent, by type. Many worlds share the list. */
export const sentIn = cachedBySent(
  ({ network: { everSent } }: World): ReadonlyMap<string, readonly Message[]> => {
    const byType = new Map<string, Message[]>();
    for (const message of everSent as readonly Message[]) {
      const others = byType.get(message.type);
      if (others === undefined) byType.set(message.type, [message]);
      else others.push(message);
    }
    return byType;
  },
);

/**
 * Each operation begins with a `Read` or a `Query`, so the numbers of these messages are those of a
 * client's operations.
 */
export function operationsOf(world: World): readonly Named[] {
  const { history, protocol } = world;
  const numbers = new Map(protocol.clients.map((client) => [client, new Set<number>()]));
  const first = ['Read', 'Query'].flatMap((type) => sentIn(world).get(type) ?? []);
  for (const { source, number } of first as readonly MessageOf<'Read' | 'Query'>[])
    numbers.get(source)?.add(number);
  const left = new Map(
    [...numbers].map(([client, all]) => [client, [...all].sort((a, b) => b - a)]),
  );
  const counts = new Map<string, number>();
  return history.flatMap((recorded) => {
    const { process: client } = recorded;
    const operation = recorded.operation as Operation;
    const number = left.get(client)?.pop() ?? 0;
    if (!isWatched(operation)) return [];
    const kind = kindOf(operation);
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    return { name: `${kind}${count}`, recorded, operation, client, number };
  });
}

export function kindOf(operation: ItemOperation): string {
  const how = operation.strong ? 'strong' : 'weak';
  if (operation.type === 'get') return `${how}Get`;
  return operation.value === null ? `${how}Delete` : `${how}Put`;
}

/** A weak put replaces what its client names. It does not read first. */
export function isWeakPut(operation: Operation): operation is Extract<Operation, { type: 'put' }> {
  return operation.type === 'put' && !operation.strong;
}
