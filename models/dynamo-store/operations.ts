/** Which operations a world has seen on the key of the specification, by the names that its configurations give them. */
import type { NodeId, RecordedOperation, World } from 'lockstep/model';
import type {
  EntryRecord,
  Message,
  MessageOf,
  Operation,
} from '../../impl/dynamo-store/message.ts';

/** The key that the specification looks at. */
export const watched = 'x';

export interface Named {
  /** Its kind, and a count within that kind: `strongPut1`, `weakDelete2`. */
  readonly name: string;
  readonly recorded: RecordedOperation;
  readonly operation: Operation;
  readonly client: NodeId;
  /** The client's number for it. */
  readonly number: number;
}

export function replicasOf({ protocol: { nodes } }: World): readonly NodeId[] {
  return nodes.filter((node) => node.startsWith('n'));
}

/** The records of a replica that change an entry. */
export function entryRecords({ nodes }: World, replica: NodeId): readonly EntryRecord[] {
  const records = (nodes.get(replica)?.records ?? []) as readonly EntryRecord[];
  return records.filter(({ type }) => type === 'entry');
}

/** All messages that were ever sent, by type. Many worlds share the list. */
export function sentIn({ network: { everSent } }: World): ReadonlyMap<string, readonly Message[]> {
  const known = sorted.get(everSent);
  if (known !== undefined) return known;
  const byType = new Map<string, Message[]>();
  for (const message of everSent as readonly Message[]) {
    const others = byType.get(message.type);
    if (others === undefined) byType.set(message.type, [message]);
    else others.push(message);
  }
  sorted.set(everSent, byType);
  return byType;
}
const sorted = new WeakMap<readonly unknown[], ReadonlyMap<string, readonly Message[]>>();

/** Each operation begins with a `Read` to all replicas, so the numbers of a client's `Read`s are those of its operations. */
export function operationsOf(world: World): readonly Named[] {
  const { history, protocol } = world;
  const numbers = new Map(protocol.clients.map((client) => [client, new Set<number>()]));
  for (const { source, number } of (sentIn(world).get('Read') ??
    []) as readonly MessageOf<'Read'>[])
    numbers.get(source)?.add(number);
  const left = new Map([...numbers].map(([client, all]) => [client, [...all].reverse()]));
  const counts = new Map<string, number>();
  return history.flatMap((recorded) => {
    const { process: client } = recorded;
    const operation = recorded.operation as Operation;
    const number = left.get(client)?.pop() ?? 0;
    if (operation.key !== watched) return [];
    const kind = kindOf(operation);
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    return { name: `${kind}${count}`, recorded, operation, client, number };
  });
}

export function kindOf(operation: Operation): string {
  const how = operation.strong ? 'strong' : 'weak';
  if (operation.type === 'get') return `${how}Get`;
  return operation.value === null ? `${how}Delete` : `${how}Put`;
}

/** A weak put replaces what its client names. It does not read first. */
export function isWeakPut(operation: Operation): operation is Extract<Operation, { type: 'put' }> {
  return operation.type === 'put' && !operation.strong;
}
