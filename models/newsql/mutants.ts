/** Each rule of the protocol, removed from the code and from the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/newsql/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'no commit wait',
    source: 'the naive design, which trusts its clocks: Corbett et al. 2012, section 4.1.2',
    harm: 'A read misses a commit that had finished before the read began.',
    code: [patch(file('coordinator'), 'commit', 'ticks > 0', 'false')],
    spec: brokenSpec('MCNewSqlBrokenNoCommitWait.cfg', 'RefinesStrictSerializability'),
    demonstration: names.commitWait,
  },
  {
    name: 'the commit timestamp ignores now().latest',
    source: 'Corbett et al. 2012, section 4.1.2',
    harm: 'A reader sees only the later of two commits (a causal reverse).',
    code: [patch(file('coordinator'), 'chooseTimestamp', 'time.latest, ', '')],
    spec: brokenSpec('MCNewSqlBrokenLocalClock.cfg', 'ExternalConsistencyInv'),
  },
  {
    name: 'a read does not close its timestamp',
    source: 'Jepsen, CockroachDB beta-20160829: the timestamp cache',
    harm: "A later commit slips below the read's timestamp, and the reader sees half of it.",
    code: [patch(file('snapshot-reads'), 'safeTime', 'let safe = closed;', 'let safe = 1e9;')],
    spec: brokenSpec('MCNewSqlBrokenNotClosed.cfg', 'SnapshotAtomicInv'),
  },
  {
    name: 'a snapshot read ignores prepared transactions',
    source: 'Corbett et al. 2012, section 4.1.3',
    harm: "A reader sees a transaction's writes on one shard and misses them on another.",
    code: [patch(file('snapshot-reads'), 'safeTime', 'if (conflicts)', 'if (false)')],
    spec: brokenSpec('MCNewSqlBrokenIgnoresPrepared.cfg', 'SnapshotAtomicInv'),
    demonstration: names.inDoubt,
  },
  {
    name: 'reads take no locks',
    source: 'Berenson et al. 1995',
    harm: 'Two transactions each act on a value that the other changes, and both commit (write skew).',
    code: [patch(file('participant'), 'receiveRead', 'readLocks(work)', '[]')],
    spec: brokenSpec('MCNewSqlBrokenNoReadLocks.cfg', 'SerializableInv'),
    demonstration: names.writeSkew,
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
    spec: brokenSpec('MCNewSqlBrokenLostLocks.cfg', 'SerializableInv'),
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
    demonstration: names.ambiguous,
  },
  {
    name: 'a coordinator forgets a commit at once',
    source: 'Mohan, Lindsay and Obermarck 1986',
    harm: 'A participant presumes an abort, and half of a commit is lost.',
    code: [patch(file('shard-state'), 'resolve', 'shards.length > 1', 'false')],
    spec: brokenSpec('MCNewSqlBrokenPresumedAbort.cfg', 'AtomicInv'),
  },
];
