/**
 * A client whose operations are transactions of several puts, or reads. It repeats each request
 * until it is answered. If the store lost the puts or rolled them back, the client repeats them
 * under the same number, so the transaction commits at most once. An operation can fail only as
 * long as `Commit` was never sent.
 *
 * A restarted client asks the store to roll back its open transaction.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  beginRequest,
  type ClientState,
  endRequest,
  sendRequest,
  startClient,
} from '../lib/client/retrying-client.ts';
import { cancelTimer, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { GiveUp, NamedValues, NodeId, Outcome, Program, Step } from '../protocol.ts';
import type { Message, Reply, WalEffect } from './message.ts';
import type { Page, Value } from './record.ts';

export type Operation =
  | { readonly type: 'write'; readonly values: NamedValues<Value> }
  | { readonly type: 'read'; readonly pages: readonly Page[] };

export interface Client extends ClientState<Operation> {
  readonly store: NodeId;
  /**
   * The highest number that the client may have used before its last crash; 0 if it has not
   * crashed.
   */
  readonly old: number;
  /** How many of its puts are made. */
  readonly step: number;
  readonly askedToCommit: boolean;
}

type ClientStep = Step<Client, WalEffect>;

/** In ticks. */
const retryTicks = 30;
const rules = { retryTicks, request: requestOf };
const idle = { step: 0, askedToCommit: false };

export function clientProgram(
  store: NodeId,
  numbersAtOnce: number,
): Program<Client, Message, BlockTaken, Operation, GiveUp, WalEffect> {
  return {
    start(self, records) {
      const started = startClient(self, records, numbersAtOnce);
      const state: Client = { ...started, store, old: started.number, ...idle };
      return state.old === 0 ? { state, effects: [] } : abortOld(state);
    },
    call(client, operation) {
      if (client.open !== undefined) return undefined;
      if (operation.type === 'read' || putsOf(operation).length > 0)
        return beginRequest(client, operation, { ...rules, numbersAtOnce });
      // The store would not know of a transaction that has changed nothing.
      const silent = { numbersAtOnce, retryTicks: Number.POSITIVE_INFINITY, request: () => [] };
      const begun: ClientStep = beginRequest(client, operation, silent);
      return andThen(begun, (state) => end(state, { type: 'ok', output: null }));
    },
    receive: (client, message) =>
      message.type === 'Reply' ? receiveReply(client, message) : undefined,
    timeout: (client, timer) => (timer === abortTimer ? abortOld(client) : ask(client)),
    input: giveUp,
  };
}

const abortTimer = 'abort';

/**
 * Releases the locks of the transaction from before the crash, sooner than the store's idle
 * timeout.
 */
function abortOld(client: Client): ClientStep {
  const { self: source, store: dest, old: number } = client;
  const request = send({ type: 'AbortOld', source, dest, number, step: 0 });
  return { state: client, effects: [request, setTimer(abortTimer, retryTicks)] };
}

function putsOf(operation: Operation | undefined): readonly (readonly [Page, Value])[] {
  return operation?.type === 'write' ? Object.entries(operation.values ?? {}) : [];
}

function requestOf(
  { self: source, store: dest, number, step }: Client,
  operation: Operation,
): Message {
  const envelope = { source, dest, number, step };
  if (operation.type === 'read') return { type: 'Read', ...envelope, pages: operation.pages };
  const puts = putsOf(operation);
  const [page, value] = puts[step] ?? [];
  if (page === undefined || value === undefined)
    return { type: 'Commit', ...envelope, writes: puts.length };
  return { type: 'Put', ...envelope, page, value };
}

function ask(client: Client): ClientStep {
  const isCommit = client.open !== undefined && requestOf(client, client.open).type === 'Commit';
  return sendRequest(isCommit ? { ...client, askedToCommit: true } : client, rules);
}

function receiveReply(client: Client, { number, step, result }: Reply): ClientStep | undefined {
  if (result.type === 'ended') {
    if (number !== client.old) return undefined;
    return { state: client, effects: [cancelTimer(abortTimer)] };
  }
  if (client.open === undefined || number !== client.number) {
    // A late put has started a transaction that this client has abandoned.
    return result.type === 'done' ? requestAbort(client, number) : undefined;
  }
  if (result.type === 'committed') return end(client, { type: 'ok', output: null });
  if (step !== client.step) return undefined;
  switch (result.type) {
    case 'values':
      return end(client, { type: 'ok', output: result.values });
    case 'done':
      return ask({ ...client, step: step + 1 });
    case 'gone':
      return ask({ ...client, step: 0 });
    case 'refused':
      return abandon(client, result.reason);
    case 'locked':
      // An earlier `Commit` may still arrive, so the operation cannot fail. It releases its locks
      // and retries later.
      return client.askedToCommit ? requestAbort(client, number) : abandon(client, 'locked');
  }
}

/**
 * Asks the store to roll the transaction back. If the request is lost, the store's idle timeout
 * does it.
 */
function requestAbort(client: Client, number: number): ClientStep {
  const { self: source, store: dest, step } = client;
  return { state: client, effects: [send({ type: 'Abort', source, dest, number, step })] };
}

function giveUp(client: Client): ClientStep | undefined {
  if (client.open === undefined) return undefined;
  if (!client.askedToCommit) return abandon(client, 'given up');
  return end(client, { type: 'info', reason: 'no answer' });
}

function abandon(client: Client, reason: string): ClientStep | undefined {
  const fail = (state: Client) => end(state, { type: 'fail', reason });
  return client.open?.type === 'read'
    ? fail(client)
    : andThen(requestAbort(client, client.number), fail);
}

function end(client: Client, outcome: Outcome): ClientStep | undefined {
  return endRequest({ ...client, ...idle }, outcome);
}
