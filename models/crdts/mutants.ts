/** Known bugs of replicated data types, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const store = 'impl/crdts/store.ts';
const replica = 'impl/crdts/replica.ts';
const register = 'impl/crdts/lww-register.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a replica confuses removed with never seen',
    source:
      'sets without tombstones or contexts, as in the shopping cart of Dynamo (DeCandia et al., SOSP 2007, section 4.4)',
    harm: 'A removed element comes back.',
    code: [
      patch(store, 'joinStores', 'seenIn(b, object));', 'seenIn({ ...b, context: {} }, object));'),
    ],
    shownBy: 'an old backup is restored, and a removed element stays removed',
    spec: brokenSpec('MCCrdtCoreBrokenNoContext.cfg', 'AbstractInv'),
  },
  {
    name: 'a replica keeps its old incarnation after a restore from an old backup',
    source:
      'a node that was restored from a backup with its old identity: tags are given twice (the reason of per-key actor epochs in Riak 2.1)',
    harm: 'A new update is mistaken for an old one, and lost.',
    code: [
      patch(
        replica,
        'begin',
        'state: { ...replica, incarnation }',
        'state: { ...replica, incarnation: Math.min(incarnation, 1) }',
      ),
    ],
    shownBy: 'an old backup is restored, and no click is lost',
    spec: brokenSpec('MCCrdtCoreBrokenSameIncarnation.cfg', 'SecInv'),
  },
  {
    name: 'merging keeps a removal only if both sides know it',
    source: 'intersection in place of union, as students write the merge of a 2P-Set',
    harm: 'A removal is undone.',
    code: [
      patch(
        store,
        'joinStores',
        'context: joinVectors(a.context, b.context) }',
        `context: Object.fromEntries(
      Object.entries(a.context).map(([actor, n]) => [actor, Math.min(n, b.context[actor] ?? 0)]),
    ) }`,
      ),
    ],
    shownBy: 'tombstones are discarded once all replicas have seen the deletion',
    spec: brokenSpec('MCCrdtCoreBrokenIntersection.cfg', 'AbstractInv'),
  },
  {
    name: 'of two writes with the same time each replica keeps its own',
    source: 'ties that are not broken: Roshi, Cassandra with equal timestamps (CASSANDRA-6123)',
    harm: 'Replicas disagree forever.',
    code: [
      patch(
        register,
        'isBefore',
        'a.time === b.time ? a.actor < b.actor : a.time < b.time',
        'a.time < b.time',
      ),
    ],
    shownBy: 'two clocks disagree about the last write',
    spec: brokenSpec('MCCrdtCoreBrokenTie.cfg', 'AbstractInv'),
  },
  {
    name: 'a write trusts a slow clock, and loses against what it replaces',
    source: 'Kingsbury, Call me maybe: Cassandra, 2013',
    harm: 'An acknowledged write has no effect.',
    code: [
      patch(
        register,
        'stampAfter',
        'state === null ? clock : Math.max(clock, state.time + 1)',
        'state === null ? clock : clock',
      ),
    ],
    shownBy: 'two clocks disagree about the last write',
    spec: brokenSpec('MCCrdtCoreBrokenWallClock.cfg', 'AbstractInv'),
  },
  {
    name: 'a deleted letter is discarded before its deletion is stable',
    source: 'collection before causal stability: Baquero, Almeida and Shoker, DAIS 2014',
    harm: 'A concurrent insertion has no place in the list.',
    code: [
      patch(
        replica,
        'isStable',
        'return contains(seen, dot) && isWithin(seen, replica.store.context);',
        'return contains(replica.store.context, dot) || contains(seen, dot);',
      ),
    ],
    shownBy: 'a tombstone stays, since its deletion is not causally stable',
    spec: brokenSpec('MCCrdtCoreBrokenGcTooSoon.cfg', 'GcSafeInv'),
  },
  {
    name: 'a delta is merged before its causal dependencies',
    source: 'the causal delta-merging condition left out: Almeida et al., JPDC 2018, section 6.2',
    harm: 'A client sees an update without its causes.',
    // The code's deltas lack their dependencies only if an old backup invalidates a peer's reported context.
    code: [
      patch(
        replica,
        'mergeDeltas',
        'if (!isWithin(since, replica.store.context)) return ignored;',
        'if (!isWithin(since, since)) return ignored;',
      ),
    ],
    shownBy: 'an old backup lacks the causal dependencies of a delta',
    spec: brokenSpec('MCCrdtCoreBrokenDeltaAnywhere.cfg', 'CausalInv'),
  },
  {
    name: 'a restored host counts on in its old entry',
    source: 'counters after the restore of a node',
    harm: 'Increments are lost.',
    code: [
      patch('impl/crdts/g-counter.ts', 'mutate', '{ actor })', '{ actor: life })'),
      patch(
        'impl/crdts/g-counter.ts',
        'mutate',
        'return {',
        "const actor = `${life.slice(0, life.lastIndexOf('#'))}#1`;\n    return {",
      ),
    ],
    shownBy: 'an old backup is restored, and no click is lost',
  },
  {
    name: 'a removal takes away only one of several additions',
    source: 'Shapiro et al., INRIA RR-7506, 2011, specification 15: a removal sends all pairs',
    harm: 'A removed element stays.',
    code: [
      patch(
        'impl/crdts/or-set.ts',
        'mutate',
        '?? [])];',
        `?? [])].slice(0, type === 'add' ? undefined : 1);`,
      ),
    ],
    shownBy: 'two replicas have added an element, one removes it, and it is gone',
  },
  {
    name: 'an update is confirmed before it is on the disk',
    source: 'every store that answers first and syncs in the background',
    harm: 'A crash loses an acknowledged update.',
    code: [
      patch(
        'impl/crdts/replica-program.ts',
        'call',
        'effects: [...step.effects, succeed({ saw, dot })]',
        'effects: [succeed({ saw, dot }), ...step.effects]',
      ),
    ],
    shownBy: 1,
  },
  {
    name: 'a replica keeps all of its records',
    source: 'a log without compaction',
    harm: 'Each merged state adds a copy of the whole store, until the disk is full.',
    code: [
      patch(
        'impl/crdts/replica-program.ts',
        'compacted',
        '[snapshotOf(recover(schema, records))]',
        'records',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'deltas are sent although an earlier one was evicted',
    source: 'Almeida et al., JPDC 2018, algorithm 2: the whole state replaces missing deltas',
    harm: 'A replica skips an update forever.',
    code: [
      patch(replica, 'canDelta', 'group.length < missing', 'group.length === 0 && missing > 0'),
    ],
    spec: brokenSpec('MCDeltaBufferBrokenGap.cfg', 'GaplessInv'),
  },
  {
    name: 'deltas are kept for as long as a peer is down',
    source: 'an unbounded outbox',
    harm: 'One failed replica exhausts the memory of the others.',
    code: [patch(replica, 'evict', 'excess <= 0', 'true')],
    shownBy: 'soak',
  },
  {
    name: 'a peer that is down is sent all of its deltas in every period',
    source: 'retransmission without backoff',
    harm: 'Traffic grows with the length of an outage, and slows every client.',
    code: [patch('impl/crdts/sync.ts', 'synchronize', 'count >= options.unansweredMax', 'false')],
    shownBy: 'soak',
  },
  {
    name: 'writes are stamped with the monotonic clock',
    source: 'a clock that restarts with its process',
    harm: 'The writes of a restarted replica lose against older concurrent ones.',
    code: [
      patch(
        'impl/crdts/replica-program.ts',
        'replicaProgram',
        '(now as Time).wall',
        '(now as Time).monotonic',
      ),
    ],
    shownBy: 'soak',
  },
];
