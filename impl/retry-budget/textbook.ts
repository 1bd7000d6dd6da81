/**
 * Timeouts, retries and a retry budget: specs/retry-budget/TextbookRetry.tla as code. A client
 * retries a failed attempt after a backoff, if that is safe and it has the tokens for it. It makes
 * one call at a time. Nodes do not crash, and the network must not duplicate requests.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { cancelTimer, complete, send, setTimer } from '../lib/effects.ts';
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { Effect, Envelope, NodeId, Outcome, Program, Protocol, Step } from '../protocol.ts';

export interface Policy {
  /** How long to wait for the response to one attempt. */
  readonly timeoutTicks: number;
  /** The limit of the first backoff. It doubles with each attempt, up to `backoffTicksMax`. */
  readonly backoffTicks: number;
  readonly backoffTicksMax: number;
  /** The attempts of one call, with the first. */
  readonly attemptsMax: number;
  /** The tokens that a retry costs. Each call earns one, so 10 allows 10 % extra load. */
  readonly retryCost: number;
  /** The capacity of the bucket. Without one, a calm week would pay for a storm of retries. */
  readonly tokensMax: number;
}

export interface Request extends Envelope {
  readonly type: 'Request';
  readonly call: number;
  readonly attempt: number;
  readonly isIdempotent: boolean;
}

interface Response extends Envelope {
  readonly type: 'Ok' | 'Refused';
  readonly call: number;
  readonly attempt: number;
}

export interface Operation {
  readonly type: 'call';
  /** Whether executing the call twice has the same effect as executing it once. */
  readonly isIdempotent: boolean;
}

// The client

interface Client {
  readonly self: NodeId;
  readonly policy: Policy;
  /** The number of the latest call, or 0. */
  readonly call: number;
  readonly isIdempotent: boolean;
  /** The number of that call's attempt. It is 0 once the call has ended. */
  readonly attempt: number;
  /** The retry budget. */
  readonly tokens: number;
  /** How the attempt has failed, or null while the client waits for its response. */
  readonly failure: Failure | null;
}

type Failure = 'refused' | 'timeout';

/**
 * The first attempt is free, and earns a token.
 * @spec TextbookRetry!Call
 */
function call(client: Client, { isIdempotent }: Operation): Step<Client> {
  const tokens = Math.min(client.tokens + 1, client.policy.tokensMax);
  return sendAttempt({ ...client, call: client.call + 1, isIdempotent, attempt: 1, tokens });
}

/**
 * The backoff is over. `mayRetry`, which has the guards of this action, was true before it began.
 * @spec TextbookRetry!Retry
 */
function retry(client: Client): Step<Client> {
  const tokens = client.tokens - client.policy.retryCost;
  return sendAttempt({ ...client, attempt: client.attempt + 1, tokens });
}

/** Without a timeout, one lost message would block the caller for ever. */
function sendAttempt(client: Client): Step<Client> {
  const { self, call, attempt, isIdempotent, policy } = client;
  const dest = 'server';
  const request: Request = { type: 'Request', source: self, dest, call, attempt, isIdempotent };
  return {
    state: { ...client, failure: null },
    effects: [send(request), setTimer('timeout', policy.timeoutTicks)],
  };
}

function receiveResponse(client: Client, response: Response): Step<Client> | undefined {
  // The refusal of an earlier attempt says nothing about this one.
  if (response.call !== client.call || response.attempt !== client.attempt) return undefined;
  if (client.failure !== null) return undefined;
  if (response.type === 'Ok') return finish(client, { type: 'ok', output: null });
  return backOffOrGiveUp({ ...client, failure: 'refused' });
}

function backOffOrGiveUp(client: Client): Step<Client> {
  if (!mayRetry(client)) return finish(client, errorOf(client));
  return { state: client, effects: [cancelTimer('timeout'), setTimer('backoff', backoff(client))] };
}

function mayRetry(client: Client): boolean {
  if (!isSafeToRetry(client)) return false;
  if (client.attempt >= client.policy.attemptsMax) return false;
  return client.tokens >= client.policy.retryCost;
}

/**
 * A refused attempt was not executed. One that timed out may have been, or may still be: the client
 * cannot tell a lost request from a lost or slow response.
 */
function isSafeToRetry({ isIdempotent, failure }: Client): boolean {
  return isIdempotent || failure === 'refused';
}

/**
 * Capped exponential backoff with full jitter. The growing limit gives the server time to recover.
 * The random share keeps clients that failed together from coming back together. A hash stands in
 * for the random number, so that a run can be repeated.
 */
function backoff({ self, call, attempt, policy }: Client): number {
  const limit = Math.min(policy.backoffTicks * 2 ** (attempt - 1), policy.backoffTicksMax);
  const random = murmur3(`${self} ${call} ${attempt}`) / 2 ** 32;
  return Math.floor(random * limit);
}

/** `fail` means that the call was not executed, and `info` that the client does not know. */
function errorOf({ isIdempotent, attempt, failure }: Client): Outcome {
  // An earlier attempt of an idempotent call may have timed out.
  const wereAllRefused = failure === 'refused' && (attempt === 1 || !isIdempotent);
  if (wereAllRefused) return { type: 'fail', reason: 'the server is overloaded' };
  return { type: 'info', reason: 'no attempt is known to have succeeded' };
}

/** @spec TextbookRetry!Finish */
function finish(client: Client, outcome: Outcome): Step<Client> {
  return { state: { ...client, attempt: 0 }, effects: [cancelTimer('timeout'), complete(outcome)] };
}

function clientProgram(
  policy: Policy,
): Program<Client, Request | Response, unknown, Operation, unknown, Effect> {
  return {
    // The bucket starts empty, or restarting clients in an outage would add retries.
    start: (self) => ({
      state: { self, policy, call: 0, isIdempotent: false, attempt: 0, tokens: 0, failure: null },
      effects: [],
    }),
    call,
    receive: receiveResponse,
    timeout: (client, timer) =>
      timer === 'backoff' ? retry(client) : backOffOrGiveUp({ ...client, failure: 'timeout' }),
  };
}

// The server. It does not recognise a retry: each attempt is a new request.

export interface Server {
  /** The requests that it has executed. They stand for the application's work. */
  readonly executed: ReadonlySet<Request>;
  /** Other clients change this at any time. The specification just lets the server refuse. */
  readonly isOverloaded: boolean;
}

/** @spec TextbookRetry!Execute */
function execute(server: Server, request: Request): Step<Server> {
  const executed = new Set([...server.executed, request]);
  return { state: { ...server, executed }, effects: [send(responseTo(request, 'Ok'))] };
}

/** @spec TextbookRetry!Refuse */
function refuse(server: Server, request: Request): Step<Server> {
  return { state: server, effects: [send(responseTo(request, 'Refused'))] };
}

function responseTo({ source, dest, call, attempt }: Request, type: Response['type']): Response {
  return { type, source: dest, dest: source, call, attempt };
}

const serverProgram: Program<Server> = {
  start: () => ({ state: { executed: new Set(), isOverloaded: false }, effects: [] }),
  receive: (server, request: Request) =>
    server.isOverloaded ? refuse(server, request) : execute(server, request),
  input: (server, { isOverloaded }: { readonly isOverloaded: boolean }) => ({
    state: { ...server, isOverloaded },
    effects: [],
  }),
};

type Role = ReturnType<typeof clientProgram> | typeof serverProgram;

/** Two nodes, named `client` and `server`. */
export function textbookRetry(policy: Policy): Protocol<Role> {
  const programs = new Map<NodeId, Role>([
    ['client', clientProgram(policy)],
    ['server', serverProgram],
  ]);
  return protocolOf('retry-budget/textbook', programs, ['client']);
}
