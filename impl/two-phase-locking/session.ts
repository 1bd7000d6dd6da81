/**
 * Requests of clients, as actions of the store. A session has one transaction at a time, and each request is carried out
 * once, however often it comes. A client whose transaction waits for a lock is answered when it has the lock.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { type Request, type Result, replyTo } from '../lib/transactions/message.ts';
import { type Tx, txOf } from '../lib/transactions/names.ts';
import { answerTo, carryOut, wait } from './accesses.ts';
import { abort, breakDeadlock, commit } from './ends.ts';
import {
  type Session,
  type Store,
  type StoreStep,
  type Transaction,
  withTransaction,
} from './store.ts';

/** Undefined: no answer now. */
export function serve(store: Store, request: Request): StoreStep | undefined {
  const { source, number } = request;
  const session = store.sessions.get(source);
  if (session?.number === number && session.end === 'committed')
    return answer(store, request, { type: 'committed' });
  if (request.type === 'Begin') return begin(store, request);
  const tx = meantBy(store, request);
  const transaction = store.transactions.get(tx);
  // Also after a crash of the store: it will never commit what it does not know.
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

/** An abort ends the open transaction, whatever its number: a client that comes back after a crash no longer knows it. */
export function meantBy({ sessions }: Store, { type, source, number }: Request): Tx {
  const session = sessions.get(source);
  return txOf(source, type === 'Abort' && session?.end === 'open' ? session.number : number);
}

/** A new number ends what the session had begun before; then the request waits until it comes again. */
function begin(store: Store, request: Request): StoreStep | undefined {
  const { source, number } = request;
  const tx = txOf(source, number);
  const session = store.sessions.get(source);
  if (store.transactions.has(tx)) return answer(store, request, { type: 'begun' });
  // It had begun, and the store has ended it since.
  if (session !== undefined && number <= session.number)
    return answer(store, request, { type: 'gone' });
  if (session?.end === 'open') return abort(store, { tx: txOf(source, session.number) });
  const opened: Session = { number, end: 'open' };
  const sessions = withEntry(store.sessions, source, opened);
  const transaction = { writes: new Map(), steps: 0, waits: null };
  const state = withTransaction({ ...store, sessions }, tx, transaction);
  return answer(state, request, { type: 'begun' });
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
  return carryOut(store, tx, wanted) ?? wait(store, waiting) ?? breakDeadlock(store, { tx });
}

function answer(state: Store, { type, source, number }: Request, result: Result): StoreStep {
  const step = type === 'Begin' ? 'begin' : 'end';
  return { state, effects: [replyTo(source, number, step, result)] };
}
