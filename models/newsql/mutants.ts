/** Each rule of the protocol, removed from the code and from the specification. `source` says what a client then loses. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/newsql/${name}.ts`;
const paper = 'Corbett et al. 2012, section';

export const mutants: readonly Mutant[] = [
  {
    name: 'no commit wait',
    source: `${paper} 4.1.2: a stale read, which misses a commit that has finished`,
    code: [patch(file('coordinator'), 'commit', 'ticks > 0', 'false')],
    shownBy: names.commitWait,
    spec: brokenSpec('MCNewSqlBrokenNoCommitWait.cfg', 'RefinesStrictSerializability'),
  },
  {
    name: 'the commit timestamp ignores now().latest',
    source: `${paper} 4.1.2: a causal reverse, in which a reader sees only the later of two commits`,
    code: [patch(file('coordinator'), 'chooseTimestamp', 'time.latest, ', '')],
    shownBy: names.startRule,
    spec: brokenSpec('MCNewSqlBrokenLocalClock.cfg', 'ExternalConsistencyInv'),
  },
  {
    name: 'the read timestamp is now().earliest',
    source: `${paper} 4.1.4: a stale read`,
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
    source: `${paper} 4.2.1: a fractured read, which sees half of a transaction`,
    code: [patch(file('coordinator'), 'chooseTimestamp', ', ...votes.values()', '')],
    shownBy: names.closed,
    spec: brokenSpec('MCNewSqlBrokenBelowPrepare.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'a read does not close its timestamp',
    source: 'Jepsen, CockroachDB beta-20160829: without the timestamp cache, a fractured read',
    code: [patch(file('snapshot-reads'), 'safeTime', 'let safe = closed;', 'let safe = 1e9;')],
    shownBy: names.closed,
    spec: brokenSpec('MCNewSqlBrokenNotClosed.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'a snapshot read ignores prepared transactions',
    source: `${paper} 4.1.3: a fractured read`,
    code: [patch(file('snapshot-reads'), 'safeTime', 'if (conflicts)', 'if (false)')],
    shownBy: names.inDoubt,
    spec: brokenSpec('MCNewSqlBrokenIgnoresPrepared.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'reads take no locks',
    source: 'Berenson et al. 1995: write skew',
    code: [patch(file('participant'), 'receiveRead', 'readLocks(work)', '[]')],
    shownBy: names.writeSkew,
    spec: brokenSpec('MCNewSqlBrokenNoReadLocks.cfg', 'SerializableInv'),
  },
  {
    name: "a new leader accepts reads under its predecessor's locks",
    source: `${paper} 4.1.1, where disjoint leases prevent it: a lost update`,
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
    source: `${paper} 4.2.1: a lost update`,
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
    source: 'Jepsen, CockroachDB beta-20160829: one insert happens twice',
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
    source:
      'Mohan, Lindsay and Obermarck 1986: a participant presumes an abort, and half of a commit is lost',
    code: [patch(file('shard-state'), 'resolve', 'shards.length > 1', 'false')],
    shownBy: names.remembered,
    spec: brokenSpec('MCNewSqlBrokenPresumedAbort.cfg', 'AtomicInv'),
  },
  {
    name: 'a deposed leader acknowledges a commit because it has no prepare record',
    source:
      'Ongaro 2014, section 6.4: the coordinator forgets too early, and half of a commit is lost',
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
    source: `${paper} 4.2.1: the keys of a client that dies stay locked`,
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
    source: 'Code review: a read-only transaction on an idle shard is never answered',
    code: [patch(file('shard-server'), 'withdrawn', ', closing: 0', '')],
    shownBy: names.closed,
  },
  {
    name: 'a grant does not contain the term',
    source: 'Code review: a lost update, when a re-elected leader admits a late copy of a Read',
    code: [patch(file('participant'), 'admit', 'leader.clock.epoch', 'leader.self')],
    shownBy: names.lostLocks,
  },
  {
    name: 'the safe time includes a prepare timestamp',
    source: `${paper} 4.1.3: a fractured read, if the transaction commits at exactly that timestamp`,
    code: [patch(file('snapshot-reads'), 'safeTime', 'timestamp - 1', 'timestamp')],
  },
  {
    name: 'a client that gives up while it aborts reports a failure',
    source: 'Code review: a transaction that was reported as failed commits',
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
    source: 'Code review: a scan whose reply is too large to send is never answered',
    code: [patch(file('versions'), 'rowsAt', 'bytes > bytesMax', 'false')],
  },
];
