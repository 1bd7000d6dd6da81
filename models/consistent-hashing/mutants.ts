/** Known bugs of stores on a hash ring, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const ring = 'impl/consistent-hashing/ring.ts';
const view = 'impl/consistent-hashing/view.ts';
const copy = 'impl/consistent-hashing/copy.ts';
const store = 'impl/consistent-hashing/store.ts';
const server = 'impl/consistent-hashing/server.ts';
const karger = 'Karger et al., STOC 1997';
const dynamo = 'DeCandia et al., Dynamo, SOSP 2007';
const cassandra = 'Cassandra, consistent range movement';

export const mutants: readonly Mutant[] = [
  {
    name: 'a key is hashed modulo the number of nodes',
    source: `the naive design: ${karger}`,
    harm: 'One join moves nearly all keys, instead of the share of one node.',
    code: [
      patch(
        ring,
        'ownersOnRing',
        'return owners;',
        'return owners.map((_, copy) => members[(murmur3(key) + copy) % members.length]);',
      ),
    ],
    spec: brokenSpec('MCConsistentHashingBrokenModulo.cfg', 'MinimalMovementInv'),
    demonstration: 'A fourth server joins',
  },
  {
    name: 'virtual nodes of one server count as distinct replicas',
    source: `${dynamo}: the preference list skips virtual nodes of servers that are in it already`,
    harm: 'A write is acknowledged by a single server, and is lost with it.',
    code: [patch(ring, 'ownersOnRing', ' && !owners.includes(node)', '')],
    spec: brokenSpec('MCConsistentHashingBrokenByPlace.cfg', 'ReplicasDistinctInv'),
    demonstration: 'A key meets three virtual nodes of one server, and they are one copy',
  },
  {
    name: 'a quorum of the new owners suffices during a change',
    source: `${cassandra}: reads go to the old owners while ranges are pending`,
    harm: 'A read during a join misses an acknowledged write.',
    code: [patch(view, 'isQuorum', 'includesMajority(nodes, owners.old) && ', '')],
    spec: brokenSpec('MCConsistentHashingBrokenNewOwners.cfg', 'ReadFindsAckedWriteInv'),
    demonstration: 'A node joins, and a read that reaches only empty new owners waits',
  },
  {
    name: 'a quorum of the old owners suffices during a change',
    source: `${cassandra}: writes go to pending owners too`,
    harm: 'A client that missed the commit reads a stale value from the old owners.',
    code: [patch(view, 'isQuorum', ' && includesMajority(nodes, owners.new)', '')],
    spec: brokenSpec('MCConsistentHashingBrokenOldOwners.cfg', 'RefinesNewestVersion'),
    demonstration:
      'Bob has missed the end of a change, and the old owners do not give him a stale value',
  },
  {
    name: 'a new owner copies from one old owner',
    source: `${cassandra}: the one that is asked may have missed a write`,
    harm: 'An acknowledged write is left on a minority of the new owners, and a read misses it.',
    code: [
      patch(
        copy,
        'hasCopies',
        '2 * unfinished(state).length < state.setting.copies',
        '[...state.copied.values()].some(isCopyComplete)',
      ),
    ],
    spec: brokenSpec('MCConsistentHashingBrokenOneCopy.cfg', 'ReadFindsAckedWriteInv'),
    demonstration: 'A new owner has one copy, and it lacks the write',
  },
  {
    name: 'servers answer clients that have a stale view',
    source: 'Cassandra, CEP-21: a coordinator that has missed the change',
    harm: 'A client reads from former owners, and misses newer writes.',
    code: [
      patch(
        server,
        'receiveRequest',
        'request.view.version < before.view.version',
        'request.view.version < 0',
      ),
      patch(store, 'tell', 'view: state.view.version', 'view: request.view.version'),
    ],
    spec: brokenSpec('MCConsistentHashingBrokenOldView.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'tombstones are not streamed to a new owner',
    source: 'an optimisation that takes a deletion for an absent key',
    harm: 'A deleted value comes back after a join.',
    code: [
      patch(
        copy,
        'sendCopy',
        'filter: isGained',
        'filter: (one) => one[1].value !== null && isGained(one)',
      ),
    ],
  },
];
