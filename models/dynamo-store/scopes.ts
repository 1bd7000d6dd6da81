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
/**
 * The operations that each small scope may make, as its configuration lists them. Wrappers such as
 * `withoutTimers` copy a protocol but keep its array of clients, so that array identifies a scope.
 */
const operationsByClients = new Map<readonly NodeId[], readonly string[]>();

/** Builds the store of a small scope, and registers its operations for `namesIn`. */
function smallStore(
  options: Parameters<typeof dynamoStore>[0],
  operations: readonly string[],
): ReturnType<typeof dynamoStore> {
  const store = dynamoStore(options);
  operationsByClients.set(store.clients, operations);
  return store;
}

export const oneRead = smallStore({ ...small, clients: ['alice', 'bob'] }, [
  'strongPut1',
  'weakGet1',
]);
export const strongRead = smallStore({ ...small, clients: ['alice', 'bob'] }, [
  'strongPut1',
  'strongGet1',
]);
export const oneHint = smallStore({ ...small, spares: ['spare'], clients: ['alice'] }, [
  'weakPut1',
]);
export const twoWrites = smallStore({ ...small, clients: ['alice'] }, ['weakPut1', 'weakPut2']);
export const oneCrash = smallStore({ ...small, clients: ['alice'] }, ['strongPut1']);

/** Three replicas with majority quorums. */
export const threeReplicas = smallStore(
  { replicas: nodeNames('n', 3), clients: ['alice', 'bob'], compares: false },
  ['strongPut1', 'strongGet1'],
);

/** The names of the operations that the configuration of this world's scope allows. */
export function namesIn({ protocol }: World): readonly string[] {
  return operationsByClients.get(protocol.clients) ?? everything;
}
