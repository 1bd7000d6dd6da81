/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

/** The guard is that of the specification. The code never calls the function where it is false. */
const neverFalse = {
  'durability.ts logSynced: store.log.syncing === 0 => false':
    'it runs only at the end of a sync of the log, which beginLogSync has requested',
  "durability.ts pageSynced: store.mode !== 'running' => false":
    'a page is synced by a store that runs, and a crash forgets that it was',
  "recovery.ts segmentSynced: store.mode !== 'relogging' => false":
    'whole segments are synced in this mode alone',
  'log.ts append: isFull(options, log) => false': 'canAppend has checked it',
  "durability.ts logSynced: store.mode !== 'running' => false":
    'the log is synced by a store that runs, and a crash forgets that it was',
  "recovery.ts formatted: store.mode !== 'formatting' => false":
    'it runs only at the end of a sync that this mode requests',
  "transactions.ts abort: store.mode !== 'running' => false":
    'no transaction is active before the store runs: recovery leaves only losers, which are rolling back',
  "transactions.ts endAbort: store.st.get(tx) !== 'rolling back' => false":
    'an open transaction that is not rolling back has an update to undo, which the next guard checks',
  "session.ts commitReplies: before.st.get(tx) === 'committing' && !after.st.has(tx) => !after.st.has(tx)":
    'only commits end at the end of a sync',
  'log.ts entryAt: lsn - start => (lsn + start)':
    'for others who have the log alone (Raft); the store never asks',
  'log.ts entryAt: return entries[lsn - start]; => return undefined;':
    'for others who have the log alone (Raft); the store never asks',
} as const;

/** Another way to the same result. */
const sameResult = {
  'client.ts abortOld: 0 => 1': 'the step of this request is never read',
  "durability.ts logSynced: recordsOf(store, tx).filter(([, { type }]) => type === 'commit') => recordsOf(store, tx)":
    'the commit is the last of its records: if it is durable they are',
  'durability.ts logSynced: every => some': 'a transaction has one commit record',
  'durability.ts firstNeeded: !isChange && lsn > log.synced => lsn > log.synced':
    'of an unsynced change either the transaction is open, and all its records are needed, or its end is unsynced too',
  'store.ts committedNumbers: numbers.get(session) ?? 0 => 0':
    'within a session commits go up, so the last one is the largest',
  'bytes.ts table: crc >>> 0 => crc << 0':
    'entries are only combined bit by bit, and the sum is made unsigned at the end',
  'store.ts isLocked: return false; => return undefined;': '`some` takes both for no',
  'bytes.ts unsealed: block.length < size => false':
    'the checksum of a block that is too short is not there, and does not fit',
  "log.ts frameIn: return 'torn'; => return undefined;": 'the log ends there in any case',
  "log.ts frameIn: return 'torn'; => return undefined; #2": 'the same',
  'log.ts readLog: lsn < start + places.length => lsn <= start + places.length':
    'once round the ring the frame that is found is the first one again, with another LSN',
  'log.ts readLog: found.lsn <= missing => (found.lsn < missing)':
    'a frame knows of less than itself to be durable',
  "log.ts readLog: found === undefined || found === 'torn' || found.lsn <= missing => found === undefined || found === 'torn'":
    'the same',
  "durability.ts beginSync: store.mode !== 'running' => false":
    'a store sets no timer before it writes its log again, and from then on a sync is in progress',
  "durability.ts flush: store.mode !== 'running' => false":
    'until the store runs nothing in its log counts as durable, which the last guard checks',
  "durability.ts checkpoint: store.mode !== 'running' => false":
    'until the store runs nothing in its log counts as durable, so that all of it is needed',
  'transactions.ts endAbort: toUndo(store, tx).length > 0 => false':
    'undo is tried first, and handles all remaining updates',
  'transactions.ts endAbort: 0 => 1': 'the same',
  'durability.ts flush: 0 => 1': 'there is an LSN for every page',
  'durability.ts firstNeeded: 0 => 1': 'there is an LSN for every page',
  'store.ts committedNumbers: 0 => 1': 'the first transaction of a session has number 1',
  'store.ts committedNumbers: log.start + index >= before => (log.start + index > before)':
    'a truncation is never before a commit alone: where that is needed, the updates before it are',
  'session.ts serve: numberOf(other) < request.number => (numberOf(other) <= request.number)':
    'they are two transactions of one session, with two numbers',
  'log.ts newFile: 0 => 1': 'nothing is written there',
  'log.ts rewrite: durable: [] => nothing':
    'it is not read afterwards; what is forgotten makes no difference between stores',
  'log.ts readLog: 0 => 1': 'the value is never read for a slot without a frame',
  'log.ts slotsOf: 1 => 2':
    'of a longer piece the first block is read, or it looks torn and not empty: the log ends there in both cases',
  'record.ts decodeControl: 2 => 3 #3': 'nothing is behind the block in a control file',
  'write-ahead-log.ts valueBytesMax: bytes > 0 => (bytes >= 0)':
    'both 0 and -1 are refused as too small',
  'bytes.ts table: 256 => 257': 'no byte is 256',
} as const;

/** An order that is not guaranteed: of independent effects of one step, of sessions, or of nodes. */
const noOrder = {
  "session.ts put: ...step.effects, replyTo(request, { type: 'done' }) => replyTo(request, { type: 'done' }), ...step.effects":
    'done does not mean durable',
  'store-program.ts withReplies: ...effects, ...replies.map(send) => ...replies.map(send), ...effects':
    'the step that ends commits has no other effects',
  'write-ahead-log.ts writeAheadLog: storeName, ...clients => ...clients, storeName':
    'in which order nodes are listed is nothing that the store knows',
  'recovery.ts startFormatting: ...format(log), ...newFile(pageFile) => ...newFile(pageFile), ...format(log)':
    'they are empty files in one directory',
  "store-program.ts due: 'sync', 'checkpoint' => 'checkpoint', 'sync'":
    'of timers that are set in one step none is the first',
  'store-program.ts retime: ...was.filter((timer) => !is.includes(timer)).map(cancelTimer) => nothing':
    'a timer whose action is not enabled does nothing',
} as const;

/** Messages for the operator, which no code reads. */
const words = {
  "log.ts readLog: `frame ${missing} is corrupt: frame ${found.lsn} knew it to be durable` => ''":
    'any string is a refusal',
  "recovery.ts open: `page ${lost} is corrupt, and the log has no image of it` => ''": 'a reason',
  "store-program.ts syncEnded: `${tag}: ${outcome}` => ''": 'a reason',
} as const;

export const equivalents: Readonly<Record<string, string>> = {
  ...neverFalse,
  ...sameResult,
  ...noOrder,
  ...words,
};
