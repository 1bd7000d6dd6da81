/** Known bugs of lock managers, in the code and in the specification. Each source ends with the harm to clients. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const locks = 'impl/two-phase-locking/locks.ts';
const accesses = 'impl/two-phase-locking/accesses.ts';
const ends = 'impl/two-phase-locking/commit-abort.ts';
const session = 'impl/two-phase-locking/session.ts';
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
    shownBy: 'two readers both want to write: a deadlock',
    spec: brokenSpec('MCLockingHistoryBrokenReadsReleased.cfg', 'SerializableInv'),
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
    shownBy: 'write skew: two doctors go off call',
    spec: brokenSpec('MCLockingHistoryBrokenNoReadLock.cfg', 'SerializableInv'),
  },
  {
    name: 'write locks are released before the commit',
    source: 'Eswaran et al. 1976: not two-phase',
    harm: 'One commit overwrites another.',
    code: [
      patch(
        locks,
        'lock',
        'const isLongDuration = locks.longDuration.includes(mode);',
        "const isLongDuration = mode === 'read';",
      ),
    ],
    shownBy: 'asking to write at once avoids the deadlock',
    spec: brokenSpec('MCLockingHistoryBrokenWritesReleased.cfg', 'SerializableInv'),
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
    shownBy: 'a phantom: two bookings for one free week',
    spec: brokenSpec('MCLockingHistoryBrokenPhantom.cfg', 'SerializableInv'),
  },
  {
    name: 'locks are handed over before the write is visible',
    source: 'a release that comes before the page is changed',
    harm: 'The next holder reads a stale value.',
    code: [
      patch(
        ends,
        'commit',
        "const step = ended({ ...store, data }, tx, 'committed');",
        `const early = ended(store, tx, 'committed');
  const step = { ...early, state: { ...early.state, data } };`,
      ),
    ],
    shownBy: 'asking to write at once avoids the deadlock',
    spec: brokenSpec('MCLockingHistoryBrokenEarlyGrant.cfg', 'RepeatableReadInv'),
  },
  {
    name: 'the store does not detect deadlocks',
    source: 'a store that leaves them to a timeout, and has none for waiting transactions',
    harm: 'Two deadlocked clients wait forever.',
    code: [
      patch(
        locks,
        'enqueue',
        'return isDeadlocked(after, request) ? undefined : after;',
        'return after;',
      ),
    ],
    shownBy: 'two readers both want to write: a deadlock',
    spec: brokenSpec('MCTwoPhaseLockingBrokenDeadlockLiveness.cfg', 'WaitEndsProp'),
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
    shownBy: 'two readers both want to write: a deadlock',
    spec: brokenSpec('MCTwoPhaseLockingBrokenUpgraders.cfg', 'NoDeadlockInv'),
  },
  {
    name: 'readers overtake a waiting writer',
    source: 'Courtois, Heymans and Parnas 1971: the first readers-writers problem',
    harm: 'While readers keep arriving, a writer never gets its lock.',
    code: [
      patch(
        locks,
        'requestsBefore',
        'const isFirst = upgrades(locks, request);',
        "const isFirst = (place < 0 && request.mode === 'read') || upgrades(locks, request);",
      ),
    ],
    shownBy: 'readers queue behind a waiting writer',
    spec: brokenSpec('MCTwoPhaseLockingBrokenStarvation.cfg', 'WaitEndsProp'),
  },
  {
    name: 'only one waiter is woken',
    source: 'signal instead of broadcast',
    harm: 'A reader waits for a lock that is free.',
    code: [patch(ends, 'grantUnblocked', 'return access ?', 'return access && state === store ?')],
    shownBy: 'readers queue behind a waiting writer',
    spec: brokenSpec('MCTwoPhaseLockingBrokenLostWakeup.cfg', 'NoLostWakeupInv'),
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
    shownBy: 'a client vanishes with its locks',
    spec: brokenSpec('MCTwoPhaseLockingBrokenNoIdleTimeout.cfg', 'WaitEndsProp'),
  },
  {
    name: 'a commit is confirmed before it is durable',
    source: 'Gray and Reuter 1992: force the log at the commit',
    harm: 'A crash loses an acknowledged commit.',
    code: [
      patch(
        ends,
        'commit',
        'effects: [...(writes.size === 0 ? [] : [record]), reply, ...step.effects]',
        'effects: [reply, ...step.effects, ...(writes.size === 0 ? [] : [record])]',
      ),
    ],
    shownBy: 'the store crashes before it can confirm a commit',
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
    shownBy: 'soak',
    spec: brokenSpec('MCIncarnationsBrokenLateBegin.cfg', 'CommitsWholeProp'),
  },
  {
    name: 'requests without progress restart the idle timeout',
    source: 'a keepalive counts as progress',
    harm: 'A client that cannot receive blocks all others forever.',
    code: [
      patch(
        'impl/lib/idle-timeout.ts',
        'idleTimers',
        '.filter((tx) => after.get(tx) !== before.get(tx))',
        '',
      ),
    ],
  },
  {
    name: 'a late Abort ends a later transaction',
    source: 'a delayed duplicate',
    harm: 'The client loses a transaction that had no conflict.',
    code: [patch(session, 'transactionOf', 'Math.min(session.number, number)', 'session.number')],
  },
  {
    name: 'a wounded transaction retries with a new timestamp',
    source: 'Rosenkrantz et al. 1978: a restart keeps its timestamp',
    harm: 'The transaction is wounded again and again, and its client can starve.',
    code: [patch(wounds, 'withPriority', 'store.wounded.get(sessionOf(tx)) ?? ', '')],
    shownBy: 'soak',
    spec: brokenSpec('MCWoundWaitBrokenNewTimestamp.cfg', 'NoStarvationProp'),
  },
  {
    name: 'only the holders of exclusive locks are wounded',
    source: 'wound-wait without shared locks',
    harm: 'Two clients that upgrade a lock wait forever.',
    code: [
      patch(
        'impl/two-phase-locking/wound-wait.ts',
        'woundAndEnqueue',
        'conflictingHolders(locks, request)',
        "conflictingHolders(locks, { ...request, mode: 'read' })",
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCWoundWaitBrokenReadersSpared.cfg', 'WaitsForOlderInv'),
  },
];
