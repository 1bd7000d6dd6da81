/**
 * A client with one open request, which it retransmits until it gets a reply or gives up. Every
 * attempt carries the same request number, so a server can deduplicate them (request-table.ts). An
 * operation ends as `ok`, as `fail` (it certainly had no effect) or as `info` (it may have had an
 * effect, or may still have one).
 *
 * `retryingClient` builds the whole program; impl/outbox-inbox/client.ts is a short example. If a
 * specification has actions for the client, write each as a tagged function that calls
 * `beginRequest`, `endRequest` or the like, and override the handler:
 * `{ ...retryingClient(definition), call: invoke }`.
 */
import type { Effect, Envelope, GiveUp, NodeId, Outcome, Program, Step } from '../../protocol.ts';
import {
  type CancelTimer,
  type Complete,
  cancelTimer,
  complete,
  optionalTimer,
  type SetTimer,
  send,
} from '../effects.ts';
import { type Backoff, backoffTicks, jitteredTicks } from './backoff.ts';
import { type BlockTaken, blockOf, lastNumber, takeBlock } from './request-numbers.ts';

/**
 * The state that every retrying client has. A protocol extends it, for example with the server that
 * it takes for the leader.
 */
export interface ClientState<Open> {
  readonly self: NodeId;
  /** The number of the last request. After a crash it is at least that number. */
  readonly number: number;
  /** The operation that awaits a reply. */
  readonly open: Open | undefined;
  /**
   * Retries of the open request. Each value multiplies the states that `refine` explores, so
   * retries are counted only while the count matters: up to `attemptsMax`, or until the backoff
   * reaches its cap. With neither it stays 0.
   */
  readonly retries: number;
  /** Whether a redirect was followed since the last timeout. */
  readonly redirected: boolean;
}

type AnyClient = ClientState<unknown>;
type OpenOf<State extends AnyClient> = Exclude<State['open'], undefined>;

/** When a client retries, and when it stops. By default it retries until its caller gives up. */
export interface RetryPolicy extends Backoff {
  /** The number of attempts, redirects not counted, after which the client gives up. */
  readonly attemptsMax?: number | undefined;
  /** The time from the call after which the client gives up. Its timer is named `deadline`. */
  readonly deadlineTicks?: number | undefined;
  /** The size of a block of request numbers; see request-numbers.ts. */
  readonly numbersAtOnce?: number | undefined;
  /**
   * The ticks of further timers, by name. They start with the call and stop with its outcome; the
   * protocol handles them.
   */
  readonly otherTimers?: ReadonlyMap<string, number>;
}

/** What a protocol supplies for sending its requests. */
export interface RequestRules<State extends AnyClient, Message extends Envelope>
  extends RetryPolicy {
  /** The message or messages of one attempt. */
  request(state: State, open: OpenOf<State>): Message | readonly Message[];
  /** Changes the state before each retry, typically to choose the next server. */
  failover?(state: State): State;
  /**
   * The outcome when the client or its caller gives up. The default is `info`; `fail` is right only
   * for a read.
   */
  unanswered?(open: OpenOf<State>): Outcome<never>;
}

/**
 * The effects of a retrying client. They fit any protocol's effects that include this message type
 * and `BlockTaken`.
 */
export type ClientEffect<Message extends Envelope> = Effect<Message, BlockTaken, never>;

const idle = { open: undefined, retries: 0, redirected: false } as const;

/** The state at the first start, and after a crash. */
export function startClient(
  self: NodeId,
  records: readonly BlockTaken[],
  numbersAtOnce?: number,
): ClientState<never> {
  return { self, number: lastNumber(records, numbersAtOnce), ...idle };
}

/** Opens a request under the next number, and sends its first attempt. */
export function beginRequest<State extends AnyClient, Message extends Envelope>(
  client: State,
  open: OpenOf<State>,
  rules: RequestRules<State, Message>,
): Step<State, ClientEffect<Message>> {
  const state = { ...client, ...idle, number: client.number + 1, open };
  const timers = callTimers(rules).flatMap(([timer, ticks]) => optionalTimer(timer, ticks));
  const attempt = sendRequest(state, rules, timers).effects;
  return { state, effects: [...takeBlock(state.number, rules.numbersAtOnce), ...attempt] };
}

/** The timers that run from the call to its outcome. */
function callTimers({
  deadlineTicks = Number.POSITIVE_INFINITY,
  otherTimers = new Map(),
}: Partial<RetryPolicy>): readonly (readonly [timer: string, ticks: number])[] {
  const others = [...otherTimers];
  return Number.isFinite(deadlineTicks) ? [['deadline', deadlineTicks], ...others] : others;
}

/**
 * Sends the open request, if any, and restarts the timer `retry`. A client with several phases
 * calls this for each phase.
 */
export function sendRequest<State extends AnyClient, Message extends Envelope>(
  state: State,
  rules: RequestRules<State, Message>,
  laterTimers: readonly SetTimer[] = [],
): Step<State, ClientEffect<Message>> {
  const { self, number, open, retries } = state;
  if (open === undefined) return { state, effects: [] };
  const messages = [rules.request(state, open as OpenOf<State>)].flat() as Message[];
  const ticks = jitteredTicks(rules, retries, `${self} ${number}`);
  const timers = [...optionalTimer('retry', ticks), ...laterTimers];
  return { state, effects: [...messages.map(send), ...timers] };
}

/** Handles the timer `retry`: sends the next attempt, or gives up after the last one. */
export function retryRequest<State extends AnyClient, Message extends Envelope>(
  client: State,
  rules: RequestRules<State, Message>,
): Step<State, ClientEffect<Message>> | undefined {
  if (client.open === undefined) return undefined;
  const { attemptsMax = Number.POSITIVE_INFINITY } = rules;
  const next = client.retries + 1;
  if (next >= attemptsMax) return abandonRequest(client, rules);
  const isCounted =
    Number.isFinite(attemptsMax) ||
    backoffTicks(rules, next) !== backoffTicks(rules, client.retries);
  const state = { ...client, retries: isCounted ? next : client.retries, redirected: false };
  return sendRequest(rules.failover?.(state) ?? state, rules);
}

/**
 * Sends the request at once to the server that a redirect named; the caller has put that server
 * into `state`. Only one redirect is followed between two timeouts, since two servers may name each
 * other.
 */
export function followRedirect<State extends AnyClient, Message extends Envelope>(
  state: State,
  rules: RequestRules<State, Message>,
): Step<State, ClientEffect<Message>> | undefined {
  if (state.redirected) return undefined;
  return sendRequest({ ...state, redirected: state.open !== undefined }, rules);
}

/**
 * Completes the open operation and cancels its timers. Returns undefined if none is open, as for a
 * duplicate reply.
 */
export function endRequest<State extends AnyClient, Output = never>(
  state: State,
  outcome: Outcome<Output>,
  policy: Partial<RetryPolicy> = {},
): Step<State, Complete<Output> | CancelTimer> | undefined {
  if (state.open === undefined) return undefined;
  const timers = ['retry', ...callTimers(policy).map(([timer]) => timer)].map(cancelTimer);
  return { state: { ...state, ...idle }, effects: [complete(outcome), ...timers] };
}

/** Gives up the open operation without a reply. */
export function abandonRequest<State extends AnyClient, Message extends Envelope>(
  state: State,
  rules: RequestRules<State, Message>,
): Step<State, ClientEffect<Message>> | undefined {
  if (state.open === undefined) return undefined;
  const outcome = rules.unanswered?.(state.open as OpenOf<State>);
  return endRequest(state, outcome ?? { type: 'info', reason: 'no answer' }, rules);
}

/** The server after `server`, round robin. Useful for `failover`. */
export function nextServer(servers: readonly NodeId[], server: NodeId): NodeId {
  return servers[(servers.indexOf(server) + 1) % servers.length] ?? server;
}

export interface ClientDefinition<State extends AnyClient, Message extends Envelope, Output>
  extends RequestRules<State, Message> {
  /** The initial values of the fields that `State` adds to `ClientState`. */
  readonly initial: Omit<State, keyof AnyClient>;
  /**
   * The outcome that a message gives the open operation. Undefined ignores the message, which is
   * right for a reply with another request number, and for "try again later".
   */
  outcome?(state: State, message: Message): Outcome<Output> | undefined;
  /** If the message redirects the last request: the state with the new server. */
  redirect?(state: State, message: Message): State | undefined;
}

export type RetryingClient<
  State extends AnyClient,
  Message extends Envelope,
  Output = unknown,
> = Required<
  Pick<
    Program<State, Message, BlockTaken, OpenOf<State>, GiveUp, Effect<Message, BlockTaken, Output>>,
    'start' | 'call' | 'receive' | 'timeout' | 'input'
  >
>;

/**
 * The program of a retrying client. Throws RangeError if `numbersAtOnce` is not a positive integer.
 */
export function retryingClient<State extends AnyClient, Message extends Envelope, Output = unknown>(
  definition: ClientDefinition<State, Message, Output>,
): RetryingClient<State, Message, Output> {
  const block = blockOf(definition.numbersAtOnce);
  return {
    start: (self, records) => ({
      state: { ...definition.initial, ...startClient(self, records, block) } as AnyClient as State,
      effects: [],
    }),
    call: (state, operation) => beginRequest(state, operation, definition),
    receive(state, message) {
      const redirected = definition.redirect?.(state, message);
      if (redirected !== undefined) return followRedirect(redirected, definition);
      const outcome = definition.outcome?.(state, message);
      return outcome && endRequest(state, outcome, definition);
    },
    timeout: (state, timer) =>
      timer === 'deadline' ? abandonRequest(state, definition) : retryRequest(state, definition),
    input: (state) => abandonRequest(state, definition),
  };
}
