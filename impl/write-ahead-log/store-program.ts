/**
 * The program of the store: it maps messages, timers and completed syncs to actions. A timer is set
 * exactly while its action is enabled. The guards are in the actions.
 */

import { controlFileSync, controlNameSync } from '../lib/control-file.ts';
import { cancelTimer, send, setTimer } from '../lib/effects.ts';
import { idleTimers, type Progress } from '../lib/idle-timeout.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program, Step, SyncOutcome } from '../protocol.ts';
import {
  beginSync,
  checkpoint,
  controlSynced,
  controlWritten,
  flush,
  logSynced,
  pageSynced,
} from './durability.ts';
import { capacity, logSync, segmentSync } from './log.ts';
import type { Message, WalEffect } from './message.ts';
import { type Page, sessionOf, type Tx, type Value } from './record.ts';
import { formatted, restart, segmentSynced } from './recovery.ts';
import { commitReplies, serve } from './session.ts';
import {
  canEnd,
  loggedPages,
  pageSync,
  type Store,
  type StoreOptions,
  updatesOf,
} from './store.ts';
import { abort, commit, endAbort, undo, update } from './transactions.ts';

/** Transactions of a program in the store's own process, without a session. */
export type StoreInput =
  | { readonly type: 'update'; readonly tx: Tx; readonly page: Page; readonly value: Value }
  | { readonly type: 'commit' | 'abort'; readonly tx: Tx };

type ProgramStep = Step<Store, WalEffect>;

/**
 * In ticks: a commit waits for others to share its sync, but not long; flushes and checkpoints can
 * wait.
 */
const ticks = { sync: 2, undo: 1, flush: 12, checkpoint: 20 } as const;

export function storeProgram(
  options: StoreOptions,
): Program<Store, Message, never, never, StoreInput, WalEffect> {
  const { clients } = options;
  const idle = (store: Store) => progressOf(store, clients);
  const timed = (before: Store, step: ProgramStep | undefined, fired?: string) =>
    step && {
      state: step.state,
      effects: [
        ...step.effects,
        ...retime(options, before, step.state, fired),
        ...idleTimers(idle(before), idle(step.state), options.idleTicks),
      ],
    };
  return {
    start: (_self, _records, files) => {
      const step = restart(options, files);
      return { state: step.state, effects: [...step.effects] };
    },
    receive: (store, message) =>
      message.type === 'Reply' ? undefined : timed(store, serve(options, store, message)),
    timeout: (store, timer) => timed(store, timeout(options, store, timer), timer),
    synced: (store, tag, outcome) => {
      const step = syncEnded(options, store, tag, outcome);
      return timed(store, step && withReplies(store, step, clients));
    },
    input: (store, input) => timed(store, decide(options, store, input)),
  };
}

/**
 * The active transactions of remote clients. An `Abort` may be lost, and a late `Put` may start one
 * that no client knows of.
 */
function progressOf(store: Store, clients: readonly NodeId[]): Progress {
  const idle = [...store.st].filter(
    ([tx, phase]) => phase === 'active' && clients.includes(sessionOf(tx)),
  );
  return new Map(idle.map(([tx]) => [tx, updatesOf(store, tx).length]));
}

function timeout(options: StoreOptions, store: Store, timer: string) {
  const [what, name] = timerParts(timer);
  switch (what) {
    case 'sync':
      return beginSync(store, { options });
    case 'flush':
      return flush(store, { options, page: name });
    case 'checkpoint':
      return checkpoint(store);
    case 'expire':
      return abort(store, { tx: name });
    default:
      return undo(store, { options, tx: name }) ?? endAbort(store, { options, tx: name });
  }
}

/**
 * After a failed sync the process halts and does not retry: the next fsync could succeed although
 * the data was discarded (PostgreSQL's fsyncgate, 2018; Rebello et al., ATC 2020).
 */
function syncEnded(
  options: StoreOptions,
  store: Store,
  tag: string,
  outcome: SyncOutcome,
): ProgramStep | undefined {
  if (outcome !== 'ok')
    return { state: store, effects: [{ kind: 'halt', reason: `${tag}: ${outcome}` }] };
  switch (tag) {
    case logSync:
      return logSynced(store);
    case pageSync:
      return pageSynced(store, { options });
    case segmentSync:
      return segmentSynced(store, { options });
    case controlFileSync:
      return controlWritten(store);
    case controlNameSync:
      return controlSynced(store, { options });
    default:
      return formatted(store, { options });
  }
}

function withReplies(
  before: Store,
  { state, effects }: ProgramStep,
  clients: readonly NodeId[],
): ProgramStep {
  const replies = commitReplies(before, state, storeName).filter(({ dest }) =>
    clients.includes(dest),
  );
  return { state, effects: [...effects, ...replies.map(send)] };
}
export const storeName: NodeId = 'store';

function decide(options: StoreOptions, store: Store, input: StoreInput) {
  const { tx } = input;
  switch (input.type) {
    case 'update': {
      // Like a client's put, it must leave room for every open transaction to end.
      const step = update(store, { options, tx, page: input.page, value: input.value });
      return step && canEnd(options, step.state) ? step : undefined;
    }
    case 'commit':
      return commit(store, { options, tx });
    case 'abort':
      return abort(store, { tx });
  }
}

/** The timers of the actions that are enabled now and were not, and of those that are no longer. */
function retime(
  options: StoreOptions,
  before: Store,
  after: Store,
  fired: string | undefined,
): readonly WalEffect[] {
  const was = due(options, before).filter((timer) => timer !== fired);
  const is = due(options, after);
  // Every update of a page cancels its timer, so a hot page would not be flushed until the log is
  // full.
  const isHalfFull = 2 * after.log.entries.length > capacity(options.log);
  const isBehind = loggedPages(after.log).length > options.backlogMax;
  const sets = is
    .filter((timer) => !was.includes(timer))
    .map((timer) => setTimer(timer, ticksOf(timer, isBehind || isHalfFull)));
  return [...sets, ...was.filter((timer) => !is.includes(timer)).map(cancelTimer)];
}

function ticksOf(timer: string, isBehind: boolean): number {
  const what = timerParts(timer)[0] as keyof typeof ticks;
  return what === 'flush' && isBehind ? 0 : ticks[what];
}

function due(options: StoreOptions, store: Store): readonly string[] {
  const timers = [
    'sync',
    'checkpoint',
    ...loggedPages(store.log).map((page) => `flush ${page}`),
    ...[...store.st.keys()].map((tx) => `undo ${tx}`),
  ];
  return timers.filter((timer) => timeout(options, store, timer) !== undefined);
}
