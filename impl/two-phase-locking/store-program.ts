/**
 * What a store does and when: messages and timers to actions. A transaction has a timer while its client is expected to
 * speak, and each request winds it up again. Every guard is in the actions.
 */

import { sortedMap } from '../lib/collections/sorted-map.ts';
import { cancelTimer, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Key, Value } from '../lib/transactions/keys.ts';
import type { Message, Request } from '../lib/transactions/message.ts';
import { numberOf, sessionOf, type Tx, txOf } from '../lib/transactions/names.ts';
import type { NodeId, Program } from '../protocol.ts';
import { expire } from './ends.ts';
import { noLocks } from './locks.ts';
import { serve } from './session.ts';
import type { Isolation, LogRecord, Session, Store, StoreEffect, StoreStep } from './store.ts';

/** Several times as long as a client waits before it asks again. */
const expireTicks = 100;

/** A program in the same process makes its requests as inputs, and finds the answers in the state. */
export function storeProgram(
  clients: readonly NodeId[],
  isolation: Isolation,
): Program<Store, Message, LogRecord, never, Request, StoreEffect> {
  const request = (store: Store, message: Request) =>
    timed(store, serve(store, message), txOf(message.source, message.number));
  const sent = (step: StoreStep | undefined) =>
    step && {
      state: step.state,
      effects: step.effects.filter(
        (effect) => effect.kind !== 'send' || clients.includes(effect.message.dest),
      ),
    };
  return {
    start: (_self, records) => ({ state: restart(records, isolation), effects: [] }),
    compacted: (_self, records) => compacted(records),
    receive: (store, message) =>
      message.type === 'Reply' ? undefined : sent(request(store, message)),
    timeout: (store, timer) => sent(timed(store, expire(store, { tx: timerParts(timer)[1] }))),
    input: (store, message) => sent(request(store, message)),
  };
}

const keptUnder = { serializable: ['read', 'write'], 'read committed': ['write'] } as const;

/**
 * After a crash the log is carried out. Transactions that had not committed are forgotten, with all locks. A session remembers
 * its last commit, so that a client that asks again is told the truth.
 * @spec TwoPhaseLocking!Restart
 */
export function restart(records: readonly LogRecord[], isolation: Isolation): Store {
  const data = records.flatMap(({ writes }): readonly [Key, Value][] => [...writes]);
  const sessions = records.map(({ tx }): readonly [string, Session] => [
    sessionOf(tx),
    { number: numberOf(tx), end: 'committed' },
  ]);
  return {
    data: sortedMap(data),
    locks: { ...noLocks, kept: keptUnder[isolation] },
    transactions: new Map(),
    sessions: sortedMap(sessions),
  };
}

/** Of each session its last commit. The first of them gets all that is stored. */
function compacted(records: readonly LogRecord[]): readonly LogRecord[] {
  const data = new Map(records.flatMap(({ writes }) => [...writes]));
  const last = new Map(records.map(({ tx }) => [sessionOf(tx), tx]));
  return [...last.values()].map((tx, index) => ({ tx, writes: index === 0 ? data : new Map() }));
}

function timed(before: Store, step: StoreStep | undefined, heard?: Tx): StoreStep | undefined {
  if (step === undefined) return undefined;
  const { state, effects } = step;
  const was = expected(before);
  const is = expected(state);
  const sets = is
    .filter((tx) => tx === heard || !was.includes(tx))
    .map((tx) => setTimer(`expire ${tx}`, expireTicks));
  const cancels = was.filter((tx) => !is.includes(tx)).map((tx) => cancelTimer(`expire ${tx}`));
  return { state, effects: [...effects, ...sets, ...cancels] };
}

/** Those whose clients should speak next. */
function expected({ transactions }: Store): readonly Tx[] {
  return [...transactions].filter(([, { waits }]) => waits === null).map(([tx]) => tx);
}
