/** Known bugs of replicated stores, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const antiEntropy = 'impl/dynamo-store/anti-entropy.ts';
const coordinator = 'impl/dynamo-store/coordinator.ts';
const entry = 'impl/dynamo-store/entry.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a read returns the first answer',
    source: 'the naive design: read from any replica',
    harm: 'A read misses a confirmed write.',
    code: [
      patch(
        coordinator,
        'receiveAnswer',
        'answers.size <',
        "operation.type === 'put' && answers.size <",
      ),
    ],
    demonstration: 'Bob hears only from the replica that has missed a write, and waits',
  },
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
    demonstration:
      'the new value, and then the old one: Bob waits until Carol cannot miss what he has read',
    spec: brokenSpec('MCDynamoQuorumBrokenAsyncRepair.cfg', 'AtomicReadInv'),
  },
  {
    name: 'a hint counts for a strong write',
    source: 'DeCandia et al. 2007, section 4.6: a sloppy quorum need not overlap a read quorum',
    harm: 'A strong read misses an acknowledged write.',
    code: [patch(coordinator, 'hints', ' || operation.strong', '')],
    spec: brokenSpec('MCDynamoQuorumBrokenSloppy.cfg', 'RegularReadInv'),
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
    spec: brokenSpec('MCDynamoQuorumBrokenBlind.cfg', 'AtomicReadInv'),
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
    demonstration: 'the deleted item that comes back: n3 was down when it was deleted',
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
    demonstration:
      'two carts: Alice and Bob write at the same time, and both carts stay until Carol merges them',
    spec: brokenSpec('MCDynamoQuorumBrokenLastWriter.cfg', 'NoLostSiblingInv'),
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
    spec: brokenSpec('MCDynamoQuorumBrokenHint.cfg', 'DurableInv'),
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
    spec: brokenSpec('MCRangeQueryBrokenShortRead.cfg', 'ListingInv'),
  },
];
