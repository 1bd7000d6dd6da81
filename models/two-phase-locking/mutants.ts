/** Known bugs of lock managers, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const locks = 'impl/two-phase-locking/locks.ts';
const accesses = 'impl/two-phase-locking/accesses.ts';
const wounds = 'impl/two-phase-locking/wound-wait-store.ts';
const program = 'impl/two-phase-locking/store-program.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'read locks are released after the read',
    source: 'Gray et al. 1976: degree 2; the default of many databases, as read committed',
    harm: 'Two transactions read and then write one key, and one of the updates is lost.',
    code: [
      patch(
        locks,
        'lock',
        'const isLongDuration = locks.longDuration.includes(mode);',
        "const isLongDuration = mode === 'write';",
      ),
    ],
    spec: brokenSpec('MCLockingHistoryBrokenReadsReleased.cfg', 'SerializableInv'),
    demonstration: 'two readers both want to write: a deadlock',
  },
  {
    name: 'reads take no lock',
    source: 'Berenson et al. 1995: degree 1, and NOLOCK hints',
    harm: 'Two transactions each act on a value that the other changes, and both commit (write skew).',
    code: [
      patch(
        accesses,
        'read',
        'const locks = lock(store.locks, lockFor(tx, access));',
        'const locks = store.locks;',
      ),
    ],
    spec: brokenSpec('MCLockingHistoryBrokenNoReadLock.cfg', 'SerializableInv'),
    demonstration: 'write skew: two doctors go off call',
  },
  {
    name: 'a scan locks only the rows that it found',
    source: 'Eswaran et al. 1976',
    harm: 'A scan misses a concurrent insert, a phantom.',
    code: [
      patch(
        accesses,
        'read',
        'const locks = lock(store.locks, lockFor(tx, access));',
        `const found = access.type === 'scan'
    ? [...store.data.keys()].filter((key) => access.from <= key && key < access.to)
    : [access.key];
  const locks = found.reduce<Store['locks'] | undefined>(
    (all, key) => all && lock(all, lockFor(tx, { type: 'read', key })),
    store.locks,
  );`,
      ),
    ],
    spec: brokenSpec('MCLockingHistoryBrokenPhantom.cfg', 'SerializableInv'),
    demonstration: 'a phantom: two bookings for one free week',
  },
  {
    name: 'the deadlock of two upgrades is overlooked',
    source: 'a wait-for graph without the holders of shared locks',
    harm: 'Two deadlocked clients wait forever.',
    code: [
      patch(
        locks,
        'isDeadlocked',
        'for (const tx of waitsFor(locks, one)) {',
        `const writers = [...locks.held].filter(([, held]) => held.some(({ mode }) => mode === 'write'));
    for (const tx of waitsFor({ ...locks, held: new Map(writers) }, one)) {`,
      ),
    ],
    spec: brokenSpec('MCTwoPhaseLockingBrokenUpgraders.cfg', 'NoDeadlockInv'),
  },
  {
    name: 'readers overtake a waiting writer',
    source: 'Courtois, Heymans and Parnas 1971: the first readers-writers problem',
    harm: 'While readers keep arriving, a writer never gets its lock.',
    code: [
      patch(locks, 'requestsBefore', 'place < 0 ?', "place < 0 ? request.mode === 'read' ? 0 :"),
    ],
    spec: brokenSpec('MCTwoPhaseLockingBrokenStarvation.cfg', 'WaitEndsProp'),
  },
  {
    name: 'a vanished client keeps its locks',
    source: 'PostgreSQL without idle_in_transaction_session_timeout',
    harm: 'Other clients wait forever.',
    code: [
      patch(
        program,
        'progressOf',
        '[...transactions].filter(([, { waits }]) => waits === null)',
        '[...transactions].slice(0, 0)',
      ),
    ],
    spec: brokenSpec('MCTwoPhaseLockingBrokenNoIdleTimeout.cfg', 'WaitEndsProp'),
  },
  {
    name: 'a late copy of Begin reopens a transaction after a restart',
    source: 'a delayed duplicate, which the three-way handshake of TCP is for',
    harm: 'The client is told that its transaction has committed, but its earlier writes are missing.',
    code: [
      patch(
        'impl/lib/transactions/incarnations.ts',
        'withIncarnations',
        '!isReopened(state, message)',
        'true',
      ),
    ],
    spec: brokenSpec('MCIncarnationsBrokenLateBegin.cfg', 'CommitsWholeProp'),
  },
  {
    name: 'a wounded transaction retries with a new timestamp',
    source: 'Rosenkrantz et al. 1978: a restart keeps its timestamp',
    harm: 'The transaction is wounded again and again, and its client can starve.',
    code: [patch(wounds, 'withPriority', 'store.wounded.get(sessionOf(tx)) ?? ', '')],
    spec: brokenSpec('MCWoundWaitBrokenNewTimestamp.cfg', 'NoStarvationProp'),
  },
];
