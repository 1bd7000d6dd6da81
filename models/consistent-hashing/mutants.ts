/** Known bugs of stores on a hash ring, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const ring = 'impl/consistent-hashing/ring.ts';
const view = 'impl/consistent-hashing/view.ts';
const copy = 'impl/consistent-hashing/copy.ts';
const store = 'impl/consistent-hashing/store.ts';
const server = 'impl/consistent-hashing/server.ts';
const service = 'impl/consistent-hashing/ring-service.ts';
const client = 'impl/consistent-hashing/client.ts';
const message = 'impl/consistent-hashing/message.ts';
const karger = 'Karger et al., STOC 1997';
const dynamo = 'DeCandia et al., Dynamo, SOSP 2007';
const cassandra = 'Cassandra, consistent range movement';

export const mutants: readonly Mutant[] = [
  {
    name: 'a key is hashed modulo the number of nodes',
    source: `${karger}: nearly all keys move when a node joins`,
    harm: 'One join moves nearly all keys, instead of the share of one node.',
    code: [
      patch(
        ring,
        'ownersOnRing',
        'firstPlace(ring, murmur3(key))',
        'murmur3(key) % members.length',
      ),
    ],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenModulo.cfg', 'MinimalMovementInv'),
  },
  {
    name: 'virtual nodes of one server count as distinct replicas',
    source: `${dynamo}: the preference list skips virtual nodes of servers that are in it already`,
    harm: 'A write is acknowledged by a single server, and is lost with it.',
    code: [patch(ring, 'ownersOnRing', ' && !owners.includes(node)', '')],
    shownBy: 'A key meets three virtual nodes of one server, and they are one copy',
    spec: brokenSpec('MCConsistentHashingBrokenByPlace.cfg', 'ReplicasDistinctInv'),
  },
  {
    name: 'a quorum of the new owners suffices during a change',
    source: `${cassandra}: reads go to the old owners while ranges are pending`,
    harm: 'A read during a join misses an acknowledged write.',
    code: [patch(view, 'isQuorum', 'includesMajority(nodes, owners.old) && ', '')],
    shownBy: 'A node joins, and a read that reaches only empty new owners waits',
    spec: brokenSpec('MCConsistentHashingBrokenNewOwners.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'a quorum of the old owners suffices during a change',
    source: `${cassandra}: writes go to pending owners too`,
    harm: 'A client that missed the commit reads a stale value from the old owners.',
    code: [patch(view, 'isQuorum', ' && includesMajority(nodes, owners.new)', '')],
    shownBy: 'Bob has missed the end of a change, and the old owners do not give him a stale value',
    spec: brokenSpec('MCConsistentHashingBrokenOldOwners.cfg', 'RefinesNewestVersion'),
  },
  {
    name: 'a node reports ready before it has streamed its keys',
    source: cassandra,
    harm: 'An old owner deletes a key that its successor never received, and reads miss it.',
    code: [patch(copy, 'isReady', '!gains(state.view, state.self)', 'state.view.version > 0')],
    shownBy: 'A new owner has one copy, and it lacks the write',
    spec: brokenSpec('MCConsistentHashingBrokenUnfinished.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'a new owner copies from one old owner',
    source: `${cassandra}: the one that is asked may have missed a write`,
    harm: 'An acknowledged write is left on a minority of the new owners, and a read misses it.',
    code: [
      patch(
        copy,
        'isReady',
        '2 * unfinished(state).length < state.setting.copies',
        '[...state.copied.values()].some(isCopyComplete)',
      ),
    ],
    shownBy: 'A new owner has one copy, and it lacks the write',
    spec: brokenSpec('MCConsistentHashingBrokenOneCopy.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'stream cursors survive a change of view',
    source: 'a join that was aborted, and is retried',
    harm: 'The new owner lacks every write since its first attempt, and reads return stale values.',
    code: [patch(store, 'withRecord', 'copied: new Map()', 'copied: state.copied')],
    shownBy: 'A join is aborted and retried, and the first copy does not count',
    spec: brokenSpec('MCConsistentHashingBrokenEarlierCopy.cfg', 'NoKeyUnownedInv'),
  },
  {
    name: 'the service accepts a Ready of an older view',
    source: `${cassandra}: two bootstraps at once`,
    harm: 'Two nodes become owners of one key without its data, and a read finds nothing.',
    code: [patch(service, 'takeReady', 'view !== state.view.version', 'view < 0')],
    shownBy: 'Two nodes join one range at once, and the change waits for both',
    spec: brokenSpec('MCConsistentHashingBrokenTwoJoins.cfg', 'ReadFindsAckedWriteInv'),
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
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenOldView.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'clients hash keys in another way than servers',
    source: 'two libraries, or two encodings of one text: the rings disagree',
    harm: 'Values are stored on servers that do not own them, and are deleted at the next change.',
    code: [
      patch(
        client,
        'requests',
        'ownersOf(setting, view, key)',
        'ownersOf(setting, view, key.toUpperCase())',
      ),
      patch(
        client,
        'advance',
        'ownersOf(state.setting, state.view, operation.key)',
        'ownersOf(state.setting, state.view, operation.key.toUpperCase())',
      ),
    ],
    shownBy: 2,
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
    shownBy: 'soak',
  },
  {
    name: 'versions with equal count and client are taken for equal',
    source: 'a tie-break that assumes that a client never abandons a write',
    harm: 'After a put timed out, the next put of that client is acknowledged by a replica that keeps the old value.',
    code: [
      patch(message, 'isNewer', 'part !== other[index]', 'index < 2 && part !== other[index]'),
    ],
    shownBy: 'A node joins, streams its keys from the old owners, and replaces one of them',
  },
  {
    name: 'a node is ready as soon as one stream has ended',
    source: `${cassandra}: the node that was streamed from may not own every key`,
    harm: 'A new owner serves keys that it has streamed from none of their old owners.',
    spec: brokenSpec('MCStreamingBrokenOneStream.cfg', 'MajorityStreamedInv'),
  },
];
