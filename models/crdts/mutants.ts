/** Known bugs of replicated data types, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const store = 'impl/crdts/store.ts';
const replica = 'impl/crdts/replica.ts';
const register = 'impl/crdts/lww-register.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a counter is one number, and the larger one wins',
    source: 'the naive design: replicas exchange their values',
    harm: 'Of two concurrent increments, one is lost.',
    code: [
      patch(
        'impl/crdts/g-counter.ts',
        'mutate',
        '[actor, (state.get(actor)',
        "['all', (state.get('all')",
      ),
    ],
    demonstration: 'two replicas count at the same time',
  },
  {
    name: 'a replica confuses removed with never seen',
    source:
      'sets without tombstones or contexts, as in the shopping cart of Dynamo (DeCandia et al., SOSP 2007, section 4.4)',
    harm: 'A removed element comes back.',
    code: [
      patch(store, 'joinStores', 'seenIn(b, object));', 'seenIn({ ...b, context: {} }, object));'),
    ],
    demonstration: 'an old backup is restored, and a removed element stays removed',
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
    demonstration: 'an old backup is restored, and no click is lost',
    spec: brokenSpec('MCCrdtCoreBrokenSameIncarnation.cfg', 'SecInv'),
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
    demonstration: 'two clocks disagree about the last write',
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
    spec: brokenSpec('MCCrdtCoreBrokenGcTooSoon.cfg', 'GcSafeInv'),
  },
  {
    name: 'a delta is merged before its causal dependencies',
    source: 'the causal delta-merging condition left out: Almeida et al., JPDC 2018, section 6.2',
    harm: 'A client sees an update without its causes.',
    // The code's deltas lack their dependencies only if an old backup invalidates a peer's reported
    // context.
    code: [
      patch(
        replica,
        'mergeDeltas',
        'if (!isWithin(since, replica.store.context)) return ignored;',
        'if (!isWithin(since, since)) return ignored;',
      ),
    ],
    spec: brokenSpec('MCCrdtCoreBrokenDeltaAnywhere.cfg', 'CausalInv'),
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
  },
];
