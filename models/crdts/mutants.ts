/** Bugs with a history: the ways in which replicated types are got wrong, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const store = 'impl/crdts/store.ts';
const replica = 'impl/crdts/replica.ts';
const register = 'impl/crdts/lww-register.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a replica confuses removed with never seen',
    source:
      'sets without tombstones or contexts, as in the shopping cart of Dynamo (DeCandia et al., SOSP 2007, section 4.4)',
    code: [
      patch(store, 'joinStores', 'seenIn(b, object));', 'seenIn({ ...b, context: {} }, object));'),
    ],
    shownBy: 'an old backup is restored, and what was removed stays away',
    spec: brokenSpec('MCCrdtCoreBrokenNoContext.cfg', 'AbstractInv'),
  },
  {
    name: 'a replica goes on under its old name after an old backup',
    source:
      'a node that was restored from a backup with its old identity: tags are given twice (the reason of per-key actor epochs in Riak 2.1)',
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
    source: 'intersection in the place of union, as students write the merge of a 2P-Set',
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
    shownBy: 'deleted letters are cleaned up, once everybody knows',
    spec: brokenSpec('MCCrdtCoreBrokenIntersection.cfg', 'AbstractInv'),
  },
  {
    name: 'of two writes with the same time each replica keeps its own',
    source: 'ties that are not broken: Roshi, Cassandra with equal timestamps (CASSANDRA-6123)',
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
    name: 'a deleted letter is cleaned up before everybody knows',
    source: 'collection before causal stability: Baquero, Almeida and Shoker, DAIS 2014',
    code: [
      patch(
        replica,
        'isStable',
        'return contains(seen, dot) && isWithin(seen, replica.store.context);',
        'return contains(replica.store.context, dot) || contains(seen, dot);',
      ),
    ],
    shownBy: 'a deleted letter stays, since some news is missing',
    spec: brokenSpec('MCCrdtCoreBrokenGcTooSoon.cfg', 'GcSafeInv'),
  },
  {
    name: 'a delta is merged before what it builds on',
    source: 'the causal delta-merging condition left out: Almeida et al., JPDC 2018, section 6.2',
    // The code's deltas lack their past only where an old backup makes what is known of a peer untrue.
    code: [
      patch(
        replica,
        'mergeDeltas',
        'if (!isWithin(since, replica.store.context)) return ignored;',
        'if (!isWithin(since, since)) return ignored;',
      ),
    ],
    shownBy: 'an old backup lacks what a delta builds on',
    spec: brokenSpec('MCCrdtCoreBrokenDeltaAnywhere.cfg', 'CausalInv'),
  },
  {
    name: 'a restored host counts on in its old entry',
    source: 'counters after the restore of a node: lost increments (CASSANDRA-4071)',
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
    code: [
      patch(
        'impl/crdts/or-set.ts',
        'mutate',
        '?? [])];',
        `?? [])].slice(0, type === 'add' ? undefined : 1);`,
      ),
    ],
    shownBy: 'two have added it, one removes it, and it is gone',
  },
  {
    name: 'an update is confirmed before it is on the disk',
    source: 'every store that answers first and syncs in the background',
    code: [
      patch(
        'impl/crdts/replica-program.ts',
        'call',
        'effects: [...step.effects, complete({ saw, dot })]',
        'effects: [complete({ saw, dot }), ...step.effects]',
      ),
    ],
    shownBy: 1,
  },
  {
    name: 'a replica keeps all of its records',
    source:
      'a log without compaction: each merged state adds a copy of the whole store to the disk',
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
];
