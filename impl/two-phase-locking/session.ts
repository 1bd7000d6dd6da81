/**
 * Maps the requests of clients to actions of the store. A session has one transaction at a time,
 * and each request is executed at most once. A client whose transaction waits for a lock is
 * answered when it has the lock.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { type Request, type Result, replyTo } from '../lib/transactions/message.ts';
import { type Tx, txOf } from '../lib/transactions/names.ts';
import { answerTo, execute, wait } from './accesses.ts';
import { abort, breakDeadlock, commit } from './commit-abort.ts';
import {
  type Session,
  type Store,
  type StoreStep,
  type Transaction,
  withTransaction,
} from './store.ts';
import { acquire, withPriority } from './wound-wait-store.ts';

/** Returns undefined if the request is ignored. The client will repeat it. */
export function serve(store: Store, request: Request): StoreStep | undefined {
  const { source, number } = request;
  const session = store.sessions.get(source);
  if (session?.number === number && session.end === 'committed')
    return answer(store, request, { type: 'committed' });
  if (request.type === 'Begin') return begin(store, request);
  const tx = transactionOf(store, request);
  const transaction = store.transactions.get(tx);
  // The transaction was aborted, or lost in a crash. It will never commit.
  if (transaction === undefined) return answer(store, request, { type: 'gone' });
  switch (request.type) {
    case 'Access':
      return access(store, request, tx, transaction);
    case 'Commit':
      return commit(store, { tx });
    case 'Abort':
      return abort(store, { tx });
  }
}

/**
 * The transaction of a request. An abort also ends an earlier one, because a restarted client no
 * longer knows its number.
 */
export function transactionOf({ sessions }: Store, { type, source, number }: Request): Tx {
  const session = sessions.get(source);
  const isAbort = type === 'Abort' && session?.end === 'open';
  return txOf(source, isAbort ? Math.min(session.number, number) : number);
}

/**
 * A higher number first aborts the session's open transaction. The client then repeats the request.
 */
function begin(store: Store, request: Request): StoreStep | undefined {
  const { source, number } = request;
  const tx = txOf(source, number);
  const session = store.sessions.get(source);
  if (store.transactions.has(tx)) return answer(store, request, { type: 'begun' });
  // The transaction has already ended.
  if (session !== undefined && number <= session.number)
    return answer(store, request, { type: 'gone' });
  if (session?.end === 'open') return abort(store, { tx: txOf(source, session.number) });
  const opened: Session = { number, end: 'open' };
  const sessions = withEntry(store.sessions, source, opened);
  const transaction = { writes: new Map(), steps: 0, waits: null };
  const state = withTransaction({ ...store, sessions }, tx, transaction);
  const isWoundWait = store.deadlocks === 'wound-wait';
  return answer(isWoundWait ? withPriority(state, tx) : state, request, { type: 'begun' });
}

function access(
  store: Store,
  request: Extract<Request, { type: 'Access' }>,
  tx: Tx,
  { steps, waits }: Transaction,
): StoreStep | undefined {
  const { step, access: wanted } = request;
  if (waits !== null) return undefined;
  if (step < steps) return { state: store, effects: [answerTo(store, tx, step, wanted)] };
  const waiting = { tx, access: wanted };
  if (store.deadlocks === 'wound-wait') return acquire(store, waiting);
  return execute(store, tx, wanted) ?? wait(store, waiting) ?? breakDeadlock(store, { tx });
}

function answer(state: Store, { type, source, number }: Request, result: Result): StoreStep {
  const step = type === 'Begin' ? 'begin' : 'end';
  return { state, effects: [replyTo(source, number, step, result)] };
}
