/**
 * The client: asks one leader after another until one of them answers. It never guesses; an
 * operation that gets no answer is `info`, and a later query resolves it. The outcome is logged.
 */

import { completeOperation } from '../lib/client/complete.ts';
import { cancelTimer, complete, persist, send, setTimer } from '../lib/effects.ts';
import type { Actions, GiveUp, NodeId, Program, Step } from '../protocol.ts';
import {
  type CommitEffect,
  type Decision,
  type Message,
  type Transaction,
  ticks,
} from './message.ts';

export interface Client {
  readonly transaction: Transaction;
  readonly self: NodeId;
  readonly phase: 'waiting' | Decision;
  /** The operation that waits for an answer, if any. Forgotten in a crash, with its caller. */
  readonly open: ClientOperation['type'] | undefined;
  /** The leader that is asked next. */
  readonly leaderIndex: number;
}

/** `commit` asks for the commit; `query` only asks how it ended. Both return the decision. */
export interface ClientOperation {
  readonly type: 'commit' | 'query';
}

type ClientStep = Step<Client, CommitEffect>;

/** @spec PaxosCommit!LearnOutcome */
export function learnOutcome(
  state: Client,
  { decision }: ClientInputs['LearnOutcome'],
): ClientStep | undefined {
  if (state.phase !== 'waiting') return undefined;
  const effects: CommitEffect[] = [persist(decision)];
  if (state.open !== undefined) effects.push(answer(decision), cancelTimer('retry'));
  return { state: { ...state, phase: decision, open: undefined }, effects };
}

/** An operation begins. A known outcome needs no messages. */
function begin(state: Client, { type }: ClientOperation): ClientStep | undefined {
  if (state.phase !== 'waiting') return { state, effects: [answer(state.phase)] };
  return ask({ ...state, open: type });
}

/** Sends the request or the query to the next leader. */
function ask(state: Client): ClientStep | undefined {
  const { self: source, open, leaderIndex, transaction } = state;
  if (open === undefined) return undefined;
  const dest = transaction.leaders[leaderIndex] as NodeId;
  return {
    state: { ...state, leaderIndex: (leaderIndex + 1) % transaction.leaders.length },
    effects: [
      send({ type: open === 'commit' ? 'Request' : 'Inquiry', source, dest }),
      setTimer('retry', ticks.resend),
    ],
  };
}

/**
 * A query without an answer has not happened; a request may yet have its effect, so its outcome is
 * unknown.
 */
function giveUp(state: Client): ClientStep | undefined {
  const type = state.open === 'commit' ? 'info' : 'fail';
  return completeOperation(state, { type, reason: 'no answer' });
}

function answer(output: Decision): CommitEffect {
  return complete({ type: 'ok', output });
}

export type ClientProgram = Program<
  Client,
  Message,
  Decision,
  ClientOperation,
  GiveUp,
  CommitEffect
>;

export function clientProgram(transaction: Transaction): ClientProgram {
  return {
    start: (self, [decision]) => ({
      state: { transaction, self, phase: decision ?? 'waiting', open: undefined, leaderIndex: 0 },
      effects: [],
    }),
    receive(state, { type }) {
      switch (type) {
        case 'Commit':
          return learnOutcome(state, { decision: 'committed' });
        case 'Abort':
          return learnOutcome(state, { decision: 'aborted' });
        default:
          return undefined;
      }
    },
    timeout: (state) => ask(state),
    call: begin,
    input: (state) => giveUp(state),
  };
}

/** The action of the client, with its input. */
export interface ClientInputs {
  LearnOutcome: { readonly decision: Decision };
}

export const clientActions = { learnOutcome } satisfies Actions<ClientInputs, Client, CommitEffect>;
