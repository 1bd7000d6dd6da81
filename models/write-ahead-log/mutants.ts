/** Known bugs of write-ahead logs, in the code and in the specification. Each source ends with the harm to clients. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const transactions = 'impl/write-ahead-log/transactions.ts';
const durability = 'impl/write-ahead-log/durability.ts';
const recovery = 'impl/write-ahead-log/recovery.ts';
const log = 'impl/write-ahead-log/log.ts';
const program = 'impl/write-ahead-log/store-program.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a page is flushed before its log record is durable',
    source: 'the write-ahead rule itself: Gray 1978; Mohan et al. 1992, section 1.1',
    harm: 'Half a transaction survives a crash.',
    code: [patch(durability, 'flush', 'if (image.lsn > store.log.synced) return undefined;', '')],
    shownBy: 'a crash in the middle of a transaction leaves none of its pages',
    spec: brokenSpec('MCWriteAheadLogBrokenFlushTooSoon.cfg', 'AtomicInv'),
  },
  {
    name: 'a commit is acknowledged before it is synced',
    source:
      'asynchronous commit, switched on for speed; Mohan et al. 1992, section 1.1: the commit record is forced first',
    harm: 'A crash loses an acknowledged commit.',
    code: [
      patch(
        transactions,
        'commit',
        `withPhase(store.st, tx, 'committing')`,
        `withPhase(store.st, tx, 'idle')`,
      ),
    ],
    shownBy: 'a client moves on, and its open transaction is rolled back',
    spec: brokenSpec('MCWriteAheadLogBrokenAckTooSoon.cfg', 'DurableInv'),
  },
  {
    name: 'recovery does not undo losers',
    source: 'redo-only recovery on top of pages that may be stolen; Mohan et al. 1992, section 1.2',
    harm: 'Clients read uncommitted writes.',
    code: [patch(recovery, 'losers', `type === 'update' || type === 'undo'`, 'type.length === 0')],
    shownBy: 'a client moves on, and its open transaction is rolled back',
    spec: brokenSpec('MCWriteAheadLogBrokenNoUndo.cfg', 'AtomicInv'),
  },
  {
    name: 'recovery does not redo winners',
    source: 'undo-only recovery without forcing pages at commit; Mohan et al. 1992, section 1.2',
    harm: 'A crash loses an acknowledged commit.',
    code: [
      patch(
        recovery,
        'redo',
        `if (record.type !== 'update' && record.type !== 'undo') continue;`,
        `if (record.type !== 'undo') continue;`,
      ),
    ],
    shownBy: 'a client moves on, and its open transaction is rolled back',
    spec: brokenSpec('MCWriteAheadLogBrokenNoRedo.cfg', 'RefinesDurableMap'),
  },
  {
    name: 'new frames in a reused file are mistaken for durable',
    source: 'a segment of a ring that is used again while its end is not synced yet',
    harm: 'A crash loses an acknowledged commit.',
    code: [
      patch(
        log,
        'beginLogSync',
        'Math.min(lastLsn(log), segmentEnd(ring, first))',
        `locationOf(ring, lastLsn(log)).segment === locationOf(ring, first).segment
          ? lastLsn(log) : segmentEnd(ring, first)`,
      ),
    ],
    spec: brokenSpec('MCWriteAheadLogBrokenNewerSynced.cfg', 'DurableInv'),
  },
  {
    name: 'a failed sync is retried, and its success is trusted',
    source: 'PostgreSQL fsyncgate, 2018; Rebello et al. 2020',
    harm: 'An acknowledged commit was never written.',
    code: [
      patch(
        program,
        'syncEnded',
        `return { state: store, effects: [{ kind: 'halt', reason: \`\${tag}: \${outcome}\` }] };`,
        `return { state: store, effects: [{ kind: 'sync', file: tag === logSync ? 'log.1' : tag === pageSync ? 'pages' : '/', tag }] };`,
      ),
    ],
    shownBy: 3,
    spec: brokenSpec('MCWriteAheadLogBrokenRetriedSync.cfg', 'NoGarbageReplayedInv'),
  },
  {
    name: 'the control file is renamed, but its folder is not synced',
    source: 'Pillai et al. 2014: a rename is assumed to be durable',
    harm: 'Recovery reads a log that was overwritten.',
    code: [
      patch(
        'impl/lib/control-file.ts',
        'nameControlFile',
        `{ kind: 'sync', file: '/', tag: controlNameSync }`,
        `{ kind: 'sync', file: controlFile, tag: controlNameSync }`,
      ),
    ],
    shownBy: 'a client moves on, and its open transaction is rolled back',
    spec: brokenSpec('MCWriteAheadLogBrokenDirectoryNotSynced.cfg', 'AtomicInv'),
  },
  {
    name: 'the log is truncated before the pages of its records are durable',
    source:
      'the WAL-reset class: a new start or salt that is durable before old frames are checkpointed (SQLite)',
    harm: 'Committed values revert after a crash.',
    code: [
      patch(
        durability,
        'firstNeeded',
        'if (isChange && lsn > (home.get(record.page) ?? 0)) need(lsn);',
        '',
      ),
    ],
    shownBy: 'every message is lost once, and each write happens once',
    spec: brokenSpec('MCWriteAheadLogBrokenTruncateDirty.cfg', 'ReadsInv'),
  },
  {
    name: 'the log is truncated before a rollback is durable',
    source: 'the abort record is assumed to be durable when it is written',
    harm: 'An aborted write survives a crash.',
    code: [
      patch(
        durability,
        'firstNeeded',
        'if (!isChange && lsn > log.synced)\n      for (const [early] of recordsOf(store, record.tx)) need(early);',
        '',
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCWriteAheadLogBrokenTruncateRollback.cfg', 'AtomicInv'),
  },
  {
    name: 'a checkpoint forgets which transactions have committed',
    source: 'exactly-once tables that are kept in the log alone, and truncated with it',
    harm: 'A repeated transaction commits twice.',
    code: [
      patch(durability, 'checkpoint', 'ended: committedNumbers(store, start)', 'ended: new Map()'),
    ],
    shownBy: 'every message is lost once, and each write happens once',
    spec: brokenSpec('MCWriteAheadLogBrokenCommitsNotRecorded.cfg', 'AtomicInv'),
  },
  {
    name: 'frames that survived behind a hole are left there',
    source: 'a torn tail that is skipped and not erased: the next crash finds it in the log',
    harm: 'A lost write comes back.',
    code: [
      patch(
        log,
        'rewrite',
        "const bytes = places.slice(first, first + options.segmentFrames).join('');",
        `const held = places.slice(first, first + options.segmentFrames);
    while (held.length > 0 && held.at(-1) === zeros(options.frameBytes)) held.pop();
    const bytes = held.join('');`,
      ),
    ],
    shownBy: 'a flipped bit in the log',
    spec: brokenSpec('MCWriteAheadLogBrokenNotErased.cfg', 'NoGarbageReplayedInv'),
  },
  {
    name: 'a client that has crashed counts its operations from 1 again',
    source: 'Liskov and Cowling 2012: a client that recovers continues with larger numbers',
    harm: 'A write is acknowledged and never executed.',
    code: [patch('impl/lib/client/request-numbers.ts', 'lastNumber', 'records.length * size', '0')],
    shownBy: 'a restarted client gets no acknowledgement for a commit from before its crash',
  },
  {
    name: 'recovery assumes that the data it reads is durable',
    source: 'Rebello et al. 2020: what is read after a failed fsync is in the page cache alone',
    harm: 'A value that was read is lost.',
    code: [
      patch(
        log,
        'rewrite',
        `return { log: { ...log, durable: [], syncing: 1 }, effects: [...writes, syncOf(1)] };`,
        `return { log: { ...log, durable: [], syncing: 1 }, effects: [...writes.slice(0, 0), syncOf(1)] };`,
      ),
    ],
    shownBy: 'the power fails during recovery, and nothing durable is lost',
    spec: brokenSpec('MCWriteAheadLogBrokenNotRewritten.cfg', 'RefinesDurableMap'),
  },
  {
    name: 'an embedded transaction may use the log space that is reserved for rollbacks',
    source: 'SQL Server, error 9002: the transaction log is full',
    harm: 'The log fills with open transactions, none of them can end, and no restart frees it.',
    code: [patch(program, 'decide', 'step && canEnd(options, step.state)', 'step')],
    shownBy: 49,
  },
  {
    name: 'the store has no idle timeout',
    source: 'PostgreSQL without idle_in_transaction_session_timeout',
    harm: 'After a lost Abort, other clients wait for its locks forever.',
    code: [patch(program, 'progressOf', "phase === 'active' &&", 'false &&')],
    shownBy: 'an abort is lost, and the idle timeout releases the locks',
    spec: brokenSpec('MCIdleTimeoutBrokenNoTimeout.cfg', 'LocksReleasedProp'),
  },
];
