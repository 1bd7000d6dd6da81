/** Each rule of the protocol, removed from the code and from the specification. `source` says what a client then loses. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/newsql/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'no commit wait',
    source: 'Corbett et al. 2012, section 4.1.2',
    harm: 'A read misses a commit that had finished before the read began.',
    code: [patch(file('coordinator'), 'commit', 'ticks > 0', 'false')],
    shownBy: names.commitWait,
    spec: brokenSpec('MCNewSqlBrokenNoCommitWait.cfg', 'RefinesStrictSerializability'),
  },
  {
    name: 'the commit timestamp ignores now().latest',
    source: 'Corbett et al. 2012, section 4.1.2',
    harm: 'A reader sees only the later of two commits (a causal reverse).',
    code: [patch(file('coordinator'), 'chooseTimestamp', 'time.latest, ', '')],
    shownBy: names.startRule,
    spec: brokenSpec('MCNewSqlBrokenLocalClock.cfg', 'ExternalConsistencyInv'),
  },
  {
    name: 'the read timestamp is now().earliest',
    source: 'Corbett et al. 2012, section 4.1.4',
    harm: 'A read misses a commit that had finished before the read began.',
    code: [
      patch(
        file('snapshot-reads'),
        'readTimestamp',
        'time.latest - request.staleTicks',
        'time.earliest - request.staleTicks',
      ),
    ],
    shownBy: names.commitWait,
    spec: brokenSpec('MCNewSqlBrokenOldSnapshot.cfg', 'SnapshotFreshInv'),
  },
  {
    name: 'the commit timestamp is below a prepare timestamp',
    source: 'Corbett et al. 2012, section 4.2.1',
    harm: 'A reader sees half of a transaction (a fractured read).',
    code: [patch(file('coordinator'), 'chooseTimestamp', ', ...votes.values()', '')],
    shownBy: names.closed,
    spec: brokenSpec('MCNewSqlBrokenBelowPrepare.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'a read does not close its timestamp',
    source: 'Jepsen, CockroachDB beta-20160829: the timestamp cache',
    harm: "A later commit slips below the read's timestamp, and the reader sees half of it.",
    code: [patch(file('snapshot-reads'), 'safeTime', 'let safe = closed;', 'let safe = 1e9;')],
    shownBy: names.closed,
    spec: brokenSpec('MCNewSqlBrokenNotClosed.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'a snapshot read ignores prepared transactions',
    source: 'Corbett et al. 2012, section 4.1.3',
    harm: "A reader sees a transaction's writes on one shard and misses them on another.",
    code: [patch(file('snapshot-reads'), 'safeTime', 'if (conflicts)', 'if (false)')],
    shownBy: names.inDoubt,
    spec: brokenSpec('MCNewSqlBrokenIgnoresPrepared.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'reads take no locks',
    source: 'Berenson et al. 1995',
    harm: 'Two transactions each act on a value that the other changes, and both commit (write skew).',
    code: [patch(file('participant'), 'receiveRead', 'readLocks(work)', '[]')],
    shownBy: names.writeSkew,
    spec: brokenSpec('MCNewSqlBrokenNoReadLocks.cfg', 'SerializableInv'),
  },
  {
    name: "a new leader accepts reads under its predecessor's locks",
    source: 'Corbett et al. 2012, section 4.1.1, where disjoint leases prevent it',
    harm: 'A transaction commits on a value that has changed since it was read, so an update is lost.',
    code: [
      patch(
        file('participant'),
        'receivePrepare',
        'grant !== null && grant !== known?.grant',
        'false',
      ),
    ],
    shownBy: names.lostLocks,
    spec: brokenSpec('MCNewSqlBrokenLostLocks.cfg', 'SerializableInv'),
  },
  {
    name: 'a new leader does not take the locks of prepared transactions',
    source: 'Corbett et al. 2012, section 4.2.1',
    harm: 'Another transaction overwrites the keys of a prepared one, so an update is lost.',
    code: [
      patch(
        file('participant'),
        'recover',
        '[...readLocks(work), ...writeLocks(work)]',
        '([] as Lock[])',
      ),
    ],
    shownBy: names.recovery,
    spec: brokenSpec('MCNewSqlBrokenNoRecovery.cfg', 'SerializableInv'),
  },
  {
    name: 'a client executes a transaction again when its commit is not answered',
    source: 'Jepsen, CockroachDB beta-20160829',
    harm: 'One insert happens twice.',
    code: [
      patch(
        file('client'),
        'clientProgram',
        'timeout: (client) => sendRequest(',
        "timeout: (client) => client.phase === 'committing' ? begin(settings, client, client.open as Operation) : sendRequest(",
      ),
    ],
    shownBy: names.ambiguous,
  },
  {
    name: 'a coordinator forgets a commit at once',
    source: 'Mohan, Lindsay and Obermarck 1986',
    harm: 'A participant presumes an abort, and half of a commit is lost.',
    code: [patch(file('shard-state'), 'resolve', 'shards.length > 1', 'false')],
    shownBy: names.remembered,
    spec: brokenSpec('MCNewSqlBrokenPresumedAbort.cfg', 'AtomicInv'),
  },
  {
    name: 'a deposed leader acknowledges a commit because it has no prepare record',
    source: 'Ongaro 2014, section 6.4',
    harm: 'The coordinator forgets too early, and half of a commit is lost.',
    code: [
      patch(
        file('participant'),
        'receiveOutcome',
        'outcomeOf(context.state, tx) === undefined',
        'context.state.prepared.has(tx)',
      ),
    ],
    shownBy: names.deposed,
  },
  {
    name: 'a coordinator waits for votes for ever',
    source: 'Corbett et al. 2012, section 4.2.1',
    harm: 'The keys of a client that dies stay locked.',
    code: [
      patch(
        file('coordinator'),
        'resendAsCoordinator',
        'deadline <= context.now.monotonic',
        'false',
      ),
    ],
    shownBy: 'the locks of a client that dies are released, and its half-prepared commit aborts',
    spec: brokenSpec('MCNewSqlBrokenNoTimeout.cfg', 'EveryTransactionEndsProp'),
  },
  {
    name: 'a leader waits for a close that Raft has refused',
    source: 'a pending request that is not cleared when it is refused',
    harm: 'A read-only transaction on an idle shard is never answered.',
    code: [patch(file('shard-server'), 'withdrawn', ', closing: 0', '')],
    shownBy: names.closed,
  },
  {
    name: 'a grant does not contain the term',
    source: 'a grant without an epoch',
    harm: 'A re-elected leader admits a late copy of a Read, and an update is lost.',
    code: [patch(file('participant'), 'admit', 'leader.clock.epoch', 'leader.self')],
    shownBy: names.lostLocks,
  },
  {
    name: 'the safe time includes a prepare timestamp',
    source: 'Corbett et al. 2012, section 4.1.3',
    harm: 'A reader sees half of a transaction that commits at exactly that timestamp.',
    code: [patch(file('snapshot-reads'), 'safeTime', 'timestamp - 1', 'timestamp')],
  },
  {
    name: 'a client that gives up while it aborts reports a failure',
    source: 'a timeout taken for a failure',
    harm: 'A transaction that was reported as failed commits.',
    code: [
      patch(
        file('client'),
        'giveUp',
        "client.phase === 'reading'",
        "client.phase !== 'committing'",
      ),
    ],
  },
  {
    name: 'a reply may have rows of any size',
    source: 'a missing size limit',
    harm: 'A scan whose reply is too large to send is never answered.',
    code: [patch(file('versions'), 'rowsAt', 'bytes > bytesMax', 'false')],
    shownBy: 25,
  },
];
