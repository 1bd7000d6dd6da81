/**
 * The stores of the fixed scopes, and the names of the operations that each may see on the watched
 * key.
 */
import { type NodeId, nodeNames, type World } from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';

const kinds = [
  'strongPut',
  'strongDelete',
  'strongGet',
  'weakPut',
  'weakDelete',
  'weakGet',
] as const;
/** How many operations of each kind there may be in a random history. */
export const kindMax = 8;

const everything = kinds.flatMap((kind) =>
  Array.from({ length: kindMax }, (_, index) => `${kind}${index + 1}`),
);

export const usual = { spares: ['spare'], clients: ['alice', 'bob', 'carol'] };
export const replayed = dynamoStore({
  ...usual,
  replicas: nodeNames('n', 3),
  numbersAtOnce: 2,
});
/** More than three storage nodes form a ring. */
export const withReplicas = (count: number) =>
  dynamoStore({ ...usual, replicas: nodeNames('n', count), replicationFactor: Math.min(count, 3) });

/** Two replicas, of which a read needs one and a write both. Nothing is compared. */
const small = { replicas: ['n1', 'n2'], readQuorum: 1, writeQuorum: 2, compares: false };
export const oneRead = dynamoStore({ ...small, clients: ['alice', 'bob'] });
export const strongRead = dynamoStore({ ...small, clients: ['alice', 'bob'] });
export const oneHint = dynamoStore({ ...small, spares: ['spare'], clients: ['alice'] });
export const twoWrites = dynamoStore({ ...small, clients: ['alice'] });
export const oneCrash = dynamoStore({ ...small, clients: ['alice'] });

/** Three replicas with majority quorums. */
export const threeReplicas = dynamoStore({
  replicas: nodeNames('n', 3),
  clients: ['alice', 'bob'],
  compares: false,
});

/** By the list of clients, which is the same object in a protocol and in its worlds. */
const names = new Map<readonly NodeId[], readonly string[]>([
  [oneRead.clients, ['strongPut1', 'weakGet1']],
  [strongRead.clients, ['strongPut1', 'strongGet1']],
  [threeReplicas.clients, ['strongPut1', 'strongGet1']],
  [oneHint.clients, ['weakPut1']],
  [twoWrites.clients, ['weakPut1', 'weakPut2']],
  [oneCrash.clients, ['strongPut1']],
]);

/** As in the configurations. */
export function namesIn({ protocol }: World): readonly string[] {
  return names.get(protocol.clients) ?? everything;
}
