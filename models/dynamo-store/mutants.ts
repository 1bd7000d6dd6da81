/** Known bugs of replicated stores, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const antiEntropy = 'impl/dynamo-store/anti-entropy.ts';
const coordinator = 'impl/dynamo-store/coordinator.ts';
const entry = 'impl/dynamo-store/entry.ts';
const merkle = 'impl/dynamo-store/merkle.ts';
const replica = 'impl/dynamo-store/replica.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a strong read returns at once, and repairs later',
    source:
      'Attiya, Bar-Noy and Dolev 1995; Cassandra: read_repair = NONE gives up monotonic reads',
    harm: 'A later read returns an older value.',
    code: [
      patch(
        coordinator,
        'endRead',
        'if (operation.strong && kept.size < state.setting.writeQuorum) return undefined;',
        '',
      ),
    ],
    shownBy:
      'the new value, and then the old one: Bob waits until Carol cannot miss what he has read',
    spec: brokenSpec('MCDynamoQuorumBrokenAsyncRepair.cfg', 'AtomicReadInv'),
  },
  {
    name: 'a hint counts for a strong write',
    source: 'DeCandia et al. 2007, section 4.6: a sloppy quorum need not overlap a read quorum',
    harm: 'A strong read misses an acknowledged write.',
    code: [patch(coordinator, 'hints', ' || operation.strong', '')],
    shownBy: 'a strong write waits for the replicas themselves, and no hint counts',
    spec: brokenSpec('MCDynamoQuorumBrokenSloppy.cfg', 'RegularReadInv'),
  },
  {
    name: 'quorums need not overlap',
    source: 'R + W <= N, called strong',
    harm: 'A read misses an acknowledged write.',
    spec: brokenSpec('MCDynamoQuorumBrokenQuorums.cfg', 'RegularReadInv'),
  },
  {
    name: 'a strong write does not read first',
    source: 'Lynch and Shvartsman 1997: with several writers a write has two phases',
    harm: 'A later write does not replace an earlier one.',
    code: [
      patch(
        coordinator,
        'receiveAnswer',
        "operation.type === 'put' && !operation.strong",
        "operation.type === 'put'",
      ),
    ],
    shownBy: 'Alice writes and Bob reads, with two of three replicas each',
    spec: brokenSpec('MCDynamoQuorumBrokenBlind.cfg', 'AtomicReadInv'),
  },
  {
    name: 'a replica answers before its record is durable',
    source: 'an acknowledgement from memory',
    harm: 'A crash loses an acknowledged write.',
    code: [
      patch(
        'impl/dynamo-store/replica-program.ts',
        'receive',
        '[...stored.effects, answered]',
        '[answered, ...stored.effects]',
      ),
    ],
    shownBy: 'n1 crashes as it stores a version, and has not acknowledged what it lost',
    spec: brokenSpec('MCDynamoQuorumBrokenVolatile.cfg', 'NoResurrectionProp'),
  },
  {
    name: 'tombstones go before all replicas have seen the deletion',
    source: 'Cassandra: a repair later than gc_grace_seconds',
    harm: 'A deleted value comes back.',
    code: [
      patch(antiEntropy, 'collect', ' && isWithin(entry.context, floor)', ''),
      patch(
        antiEntropy,
        'raiseFloor',
        'return { state, effects: [] };',
        'return { state: collect(state), effects: [] };',
      ),
    ],
    shownBy: 'the deleted item that comes back: n3 was down when it was deleted',
    spec: brokenSpec('MCMerkleSyncBrokenPurge.cfg', 'NoResurrectionInv'),
  },
  {
    name: 'of two siblings the last one by the clock is kept',
    source: 'Kingsbury, Jepsen: Cassandra, 2013: last write wins',
    harm: 'An acknowledged concurrent write is lost.',
    code: [
      patch(
        entry,
        'join',
        'versions: inOrder([...joined.values()]),',
        'versions: inOrder([...joined.values()]).slice(0, 1),',
      ),
    ],
    shownBy:
      'two carts: Alice and Bob write at the same time, and both carts stay until Carol merges them',
    spec: brokenSpec('MCDynamoQuorumBrokenLastWriter.cfg', 'NoLostSiblingInv'),
  },
  {
    name: 'the newest version is the one with the highest count of its own replica',
    source: 'counters in place of Lamport clocks',
    harm: 'An older sibling is returned as the newest.',
    code: [
      patch(
        replica,
        'create',
        'Math.max(state.clock, ...Object.values(context)) + 1',
        '(valueAt(state.tree.entries, key)?.context[state.self] ?? 0) + 1',
      ),
    ],
    shownBy: "Carol has replaced Alice's write, and Bob's older one does not take its place",
  },
  {
    name: 'a version vector has no dots',
    source: 'Preguica et al. 2010: a replica that writes twice seems to have seen its first write',
    harm: 'A concurrent write is lost.',
    code: [
      patch(
        entry,
        'withVersion',
        '!contains(context, dot)',
        '!contains(withDot(context, version.dot), dot)',
      ),
    ],
    shownBy: 'a replica makes two versions for Alice, and Bob replaces the first one alone',
  },
  {
    name: 'a hint is forgotten as soon as it is sent',
    source: 'a handoff without acknowledgement',
    harm: 'A write is left on fewer than W nodes.',
    code: [
      patch(
        'impl/dynamo-store/spare.ts',
        'handOff',
        '{ state, effects: [...stores, handOffTimer] }',
        '{ state: { ...state, kept: new Map() }, effects: stores }',
      ),
    ],
    shownBy: 'the spare node fails with hints for n1, and hands all of them off when it is back',
    spec: brokenSpec('MCDynamoQuorumBrokenHint.cfg', 'DurableInv'),
  },
  {
    name: 'a retried write makes a second version',
    source: 'a retry without a number',
    harm: 'The old value comes back after a later write.',
    code: [
      patch(
        replica,
        'create',
        'if (!isNewRequest(state.made, client, number)) return undefined;',
        '',
      ),
    ],
    shownBy: 'a duplicate of a write arrives late, and makes no second version',
  },
  {
    name: 'the floor is kept in memory only',
    source: 'cleanup that relies on volatile state',
    harm: 'After a restart, a late hint brings a deleted value back.',
    code: [patch(antiEntropy, 'raiseFloor', "persist({ type: 'floor', floor }), ", '')],
    shownBy: 3,
    spec: brokenSpec('MCTombstonesBrokenVolatileFloor.cfg', 'NoResurrectionProp'),
  },
  {
    name: 'contexts that differ only below the floor are not merged',
    source: 'the hash and the merge disagree on equality',
    harm: 'Anti-entropy never ends, and tombstones stay.',
    code: [
      patch(
        replica,
        'store',
        'isWithin(known.context, covered)',
        'Object.entries(known.context).every(([actor, n]) => n <= (covered[actor] ?? 0) || n <= (state.floor[actor] ?? 0))',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCTombstonesBrokenContexts.cfg', 'ContextsConvergeProp'),
  },
  {
    name: 'a replica keeps all of its records',
    source: 'a log without compaction',
    harm: 'The disk grows with every write, until the store stops.',
    code: [
      patch(
        'impl/dynamo-store/replica-program.ts',
        'compacted',
        'snapshot(recover(setting, self, records))',
        'records',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'each hint restarts the handoff timer',
    source: 'a timer that load postpones',
    harm: 'No hint is handed off while others arrive, so reads stay stale.',
    code: [
      patch(
        'impl/dynamo-store/spare.ts',
        'keepHint',
        'hasHints(state) ? [] : [handOffTimer]',
        '[handOffTimer]',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a query continues past the end of a truncated page',
    source: 'Cassandra: short read protection (CASSANDRA-2643)',
    harm: 'A query misses items, or lists deleted ones.',
    code: [
      patch(
        'impl/dynamo-store/query.ts',
        'mergePages',
        'lastOf(page) ?? [])',
        'lastOf({ ...page, isTruncated: false }) ?? [])',
      ),
    ],
    shownBy:
      'a short read: n1 has only tombstones in its page, and stale n3 does not answer alone for the next item',
    spec: brokenSpec('MCRangeQueryBrokenShortRead.cfg', 'ListingInv'),
  },
  {
    name: 'a strong query does not wait for its read repairs',
    source: 'Attiya, Bar-Noy and Dolev 1995: reads must write',
    harm: 'A later query returns an older value.',
    code: [
      patch('impl/dynamo-store/query-coordinator.ts', 'endQuery', 'open.repairs.size > 0', 'false'),
    ],
    shownBy: 'soak',
  },
  {
    name: 'an item is placed by its whole primary key',
    source: 'Elhemali et al. 2022, section 3: only the partition key is hashed',
    harm: 'A query misses items on other nodes.',
    code: [
      patch(
        'impl/dynamo-store/storage-node.ts',
        'rangeFor',
        'partitionOf(message.key)',
        'message.key',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'the ranges of a node share one anti-entropy timer',
    source: 'DeCandia et al. 2007, section 4.7: a Merkle tree for each range',
    harm: 'Some ranges are never repaired.',
    code: [
      patch(
        'impl/dynamo-store/storage-node.ts',
        'inRange',
        'step.effects.map(',
        "step.effects.filter((one) => one.kind !== 'setTimer' || [...node.ranges].every(([name, { behind }]) => name === range || behind.length === 0)).map(",
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'the hash of a large leaf keeps the entry that a write replaces',
    source: 'an incremental hash that depends on history',
    harm: 'Equal replicas never have equal roots, so tombstones stay and fill the disk.',
    code: [
      patch(merkle, 'withLeafEntry', ' ^ hashOfEntry(key, tree.entries.get(index)?.get(key))', ''),
    ],
    shownBy: 36,
  },
  {
    name: 'a leaf that becomes small keeps its incremental hash',
    source: 'a cache that is not invalidated',
    harm: 'Anti-entropy skips the leaf, so a replica stays stale.',
    code: [patch(merkle, 'withLeafEntry', 'without(tree.largeLeaves, index)', 'tree.largeLeaves')],
    shownBy: 37,
  },
  {
    name: 'a replica accepts the confirmation of a root that it no longer has',
    source: 'a stale reply',
    harm: 'Replicas that lack a write treat it as deleted, and never store it.',
    code: [patch(antiEntropy, 'learn', 'if (hash !== rootOf(state)) return undefined;', '')],
    shownBy: 'n2 and n3 confirm that they have the same as n1, but n1 has changed since',
    spec: brokenSpec('MCAntiEntropyBrokenStaleRoot.cfg', 'MerkleSoundInv'),
  },
  {
    name: 'a comparison descends into equal subtrees too',
    source: 'a Merkle tree that prunes nothing',
    harm: 'Repair traffic competes with the requests of clients.',
    code: [patch(antiEntropy, 'compare', 'differing.flatMap(', 'nodes.flatMap(')],
    shownBy: 'n1 and n2 have each missed something, and one exchange brings both up to date',
  },
];
