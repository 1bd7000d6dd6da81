/** Bugs with a history: the ways in which stores on a ring lose what they have acknowledged, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const ring = 'impl/consistent-hashing/ring.ts';
const view = 'impl/consistent-hashing/view.ts';
const copy = 'impl/consistent-hashing/copy.ts';
const store = 'impl/consistent-hashing/store.ts';
const server = 'impl/consistent-hashing/server.ts';
const service = 'impl/consistent-hashing/ring-service.ts';
const client = 'impl/consistent-hashing/client.ts';
const karger = 'Karger et al., STOC 1997';
const dynamo = 'DeCandia et al., Dynamo, SOSP 2007';
const cassandra = 'Cassandra, consistent range movement';

export const mutants: readonly Mutant[] = [
  {
    name: 'a key is hashed modulo the number of nodes',
    source: `${karger}: nearly all keys move when a node joins`,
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
    name: 'two places of one node count as two copies',
    source: `${dynamo}: the preference list skips places of nodes that are in it already`,
    code: [patch(ring, 'ownersOnRing', ' && !owners.includes(node)', '')],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenByPlace.cfg', 'ReplicasDistinctInv'),
  },
  {
    name: 'the new owners answer before they have the data',
    source: `${cassandra}: reads go to the old owners while ranges are pending`,
    code: [patch(view, 'isQuorum', 'includesMajority(nodes, owners.old) && ', '')],
    shownBy: 4,
    spec: brokenSpec('MCConsistentHashingBrokenNewOwners.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'only the old owners are asked until the ring has changed',
    source: `${cassandra}: writes go to pending owners too`,
    code: [patch(view, 'isQuorum', ' && includesMajority(nodes, owners.new)', '')],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenOldOwners.cfg', 'RefinesNewestVersion'),
  },
  {
    name: 'the ring changes before the data is there',
    source: cassandra,
    code: [patch(copy, 'isReady', '!gains(state.view, state.self)', 'state.view.version > 0')],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenUnfinished.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'a new owner copies from one old owner',
    source: `${cassandra}: the one that is asked may have missed a write`,
    code: [
      patch(
        copy,
        'isReady',
        '2 * missing(state).length < state.setting.copies',
        '[...state.copied.values()].some(isCopyComplete)',
      ),
    ],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenOneCopy.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'what was copied for an earlier change counts for this one',
    source: 'a join that was given up, and is tried again',
    code: [patch(store, 'withRecord', 'copied: new Map()', 'copied: state.copied')],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenEarlierCopy.cfg', 'NoKeyUnownedInv'),
  },
  {
    name: 'two nodes join one range, and the first to be ready commits for both',
    source: `${cassandra}: two bootstraps at once`,
    code: [patch(service, 'hearReady', 'view !== state.view.version', 'view < 0')],
    shownBy: 2,
    spec: brokenSpec('MCConsistentHashingBrokenTwoJoins.cfg', 'ReadFindsAckedWriteInv'),
  },
  {
    name: 'clients with an old view of the ring are answered',
    source: 'Cassandra, CEP-21: a coordinator that has missed the change',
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
    code: [
      patch(client, 'ask', 'ownersOf(setting, view, key)', 'ownersOf(setting, view, `"${key}"`)'),
      patch(
        client,
        'goOn',
        'ownersOf(state.setting, state.view, operation.key)',
        'ownersOf(state.setting, state.view, `"${operation.key}"`)',
      ),
    ],
    shownBy: 2,
  },
  {
    name: 'tombstones are not streamed to a new owner',
    source: 'a deletion that stays behind: an older replica brings the deleted value back',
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
    name: 'a node is ready as soon as one stream has ended',
    source: `${cassandra}: the node that was streamed from may not own every key`,
    spec: brokenSpec('MCStreamingBrokenOneStream.cfg', 'MajorityStreamedInv'),
  },
];
