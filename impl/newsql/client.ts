/**
 * A client, which drives its transactions as Spanner's does. A read-write transaction reads under
 * locks, buffers its writes, and then asks all its shards to prepare. A read-only one gets a
 * timestamp from its first shard, and reads the others at that. A transaction is executed again
 * only after it has certainly aborted.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  beginRequest,
  type ClientState,
  endRequest,
  sendRequest,
  startClient,
} from '../lib/client/retrying-client.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import type { Output } from '../lib/transactions/client.ts';
import { sizeOf } from '../lib/validation/shape.ts';
import type { Effect, GiveUp, Outcome, Program, Step, Time } from '../protocol.ts';
import {
  type Body,
  clockSetBack,
  type Message,
  type MessageOf,
  type Row,
  txOf,
} from './message.ts';
import type { Settings } from './options.ts';
import { evaluate, isReadOnly, type Operation, readsByShard } from './plan.ts';
import { addressed, type Leaders, shardOfKey, shardOfServer, withLeader } from './routing.ts';

export interface Client extends ClientState<Operation> {
  readonly leaders: Leaders;
  readonly attempts: number;
  /** The wall clock at the call. A wrong one is only unfair. */
  readonly priority: number;
  /** From `committing` on, only the coordinator knows the outcome. */
  readonly phase: 'reading' | 'committing' | 'aborting';
  /** A shard has refused to prepare because of its clock, so another attempt would fail too. */
  readonly hasClockFault: boolean;
  /** Of a read-only transaction, once it is known. */
  readonly timestamp: number | null;
  readonly replies: ReadonlyMap<
    number,
    { readonly rows: readonly Row[]; readonly grant: string | null }
  >;
}

type ClientEffect = Effect<Message, BlockTaken, Output>;
type ClientStep = Step<Client, ClientEffect>;
type Request = { readonly shard: number; readonly body: Body };

const fresh = {
  phase: 'reading',
  hasClockFault: false,
  timestamp: null,
  replies: new Map(),
} as const;
const idle = { ...fresh, attempts: 0, priority: 0 };

export function clientProgram(
  settings: Settings,
): Program<Client, Message, BlockTaken, Operation, GiveUp, ClientEffect> {
  return {
    start(self, records) {
      return { state: { ...startClient(self, records), ...idle, leaders: new Map() }, effects: [] };
    },
    call: (client, operation, now: Time) =>
      begin(settings, { ...client, priority: now.wall }, operation),
    receive(client, message) {
      const isCurrent = message.tx === txOf(client.self, client.number);
      return isCurrent && client.open ? receive(settings, client, message) : undefined;
    },
    timeout: (client) => sendRequest({ ...client, leaders: new Map() }, rulesOf(settings)),
    input: (client) => (client.open === undefined ? undefined : giveUp(settings, client)),
  };
}

function rulesOf(settings: Settings) {
  return {
    retryTicks: settings.retryTicks,
    request: (client: Client) => messagesOf(settings, client, requestsOf(settings, client)),
  };
}

function messagesOf(settings: Settings, client: Client, requests: readonly Request[]): Message[] {
  return requests.flatMap((request) => addressed(settings.shards, client, request));
}

const planOf = ({ shards }: Settings, { open }: Client) => readsByShard(shards, open as Operation);

const resultOf = ({ open, replies }: Client) =>
  evaluate(
    open as Operation,
    [...replies.values()].flatMap(({ rows }) => rows),
  );

/** What the client waits for in its phase. */
function requestsOf(settings: Settings, client: Client): readonly Request[] {
  const { priority, timestamp, replies } = client;
  const tx = txOf(client.self, client.number);
  const operation = client.open as Operation;
  const plan = planOf(settings, client);
  const shards = [...plan.keys()];
  if (client.phase === 'aborting')
    return [{ shard: shards[0] as number, body: { type: 'Abort', tx } }];
  if (client.phase === 'committing') {
    const all = resultOf(client).writes;
    return [...plan].map(([shard, reads]) => {
      const writes = all.filter(([key]) => shardOfKey(settings.shards, key) === shard);
      const grant = replies.get(shard)?.grant ?? null;
      const work = { priority, shards, reads, writes };
      return { shard, body: { type: 'Prepare', tx, grant, work } };
    });
  }
  const unread = [...plan].filter(([shard, reads]) => reads.length > 0 && !replies.has(shard));
  if (!isReadOnly(operation))
    return unread.map(([shard, reads]) => ({ shard, body: { type: 'Read', tx, priority, reads } }));
  // A shard with a hot key keeps only recent versions, and would refuse an equally old timestamp
  // again.
  const staleTicks = client.attempts > 1 ? 0 : (operation.staleTicks ?? 0);
  return (timestamp === null ? unread.slice(0, 1) : unread).map(([shard, reads]) => ({
    shard,
    body: { type: 'SnapshotRead', tx, reads, timestamp, staleTicks },
  }));
}

/**
 * Each attempt is a transaction with a number of its own.
 * @spec NewSql!Begin
 */
export function begin(settings: Settings, client: Client, operation: Operation): ClientStep {
  const state: Client = { ...client, ...fresh, attempts: client.attempts + 1 };
  const begun = beginRequest(state, operation, rulesOf(settings));
  const next = afterReads(settings, begun.state);
  return next === undefined ? begun : { ...next, effects: [...begun.effects, ...next.effects] };
}

/** Undefined while a read is unanswered. */
function afterReads(settings: Settings, client: Client): ClientStep | undefined {
  if (requestsOf(settings, client).length > 0) return undefined;
  if (isReadOnly(client.open as Operation)) return succeed(client);
  const committing: Client = { ...client, phase: 'committing' };
  const sizes = requestsOf(settings, committing).map(({ body }) => sizeOf(body));
  if (Math.max(...sizes) > settings.workBytesMax) return abandon(settings, client, 'too large');
  return sendRequest(committing, rulesOf(settings));
}

function receive(settings: Settings, before: Client, message: Message): ClientStep | undefined {
  const leaders = withLeader(settings.shards, before.leaders, message.source);
  const client = { ...before, leaders };
  switch (message.type) {
    case 'ReadReply':
      return receiveRows(settings, client, message);
    case 'SnapshotReply': {
      const { timestamp, isLeader } = message;
      return receiveRows(settings, { ...(isLeader ? client : before), timestamp }, message);
    }
    case 'Outcome':
      if (message.timestamp !== null) return succeed(client);
      return abandon(settings, client, client.hasClockFault ? clockSetBack : 'aborted');
    case 'Refused':
      if (before.phase === 'reading') return abandon(settings, before, message.reason);
      if (before.phase === 'aborting') return undefined;
      return sendRequest<Client, Message>(
        { ...before, phase: 'aborting', hasClockFault: message.reason === clockSetBack },
        rulesOf(settings),
      );
    default:
      return undefined;
  }
}

/** Only a shard's first reply counts. A second one may have other locks, or another timestamp. */
function receiveRows(
  settings: Settings,
  client: Client,
  message: MessageOf<'ReadReply' | 'SnapshotReply'>,
): ClientStep | undefined {
  const shard = shardOfServer(settings.shards, message.source);
  if (client.replies.has(shard)) return undefined;
  const grant = message.type === 'ReadReply' ? message.grant : null;
  const replies = withEntry(client.replies, shard, { rows: message.rows, grant });
  const state = { ...client, replies };
  const hasNewTimestamp = message.type === 'SnapshotReply' && replies.size === 1;
  const waiting = hasNewTimestamp ? sendRequest(state, rulesOf(settings)) : { state, effects: [] };
  return afterReads(settings, state) ?? waiting;
}

function succeed(client: Client): ClientStep {
  return end(client, { type: 'ok', output: resultOf(client).output });
}

function end(client: Client, outcome: Outcome<Output>): ClientStep {
  return endRequest<Client, Output>({ ...client, ...idle }, outcome) as ClientStep;
}

/**
 * The attempt has certainly not committed. Its locks are released, and the next attempt begins if
 * there is one.
 */
function abandon(settings: Settings, client: Client, reason: string): ClientStep {
  const operation = client.open as Operation;
  const body = { type: 'Release', tx: txOf(client.self, client.number) } as const;
  const locked = isReadOnly(operation) ? [] : [...planOf(settings, client).keys()];
  const releases = locked.map((shard) => ({ shard, body }));
  const isFinal =
    ['too large', 'given up', clockSetBack].includes(reason) ||
    client.attempts >= settings.attemptsMax;
  const next = isFinal ? end(client, { type: 'fail', reason }) : begin(settings, client, operation);
  return sentFirst(messagesOf(settings, client, releases), next);
}

/**
 * After a request to prepare, the transaction may commit even though the client asks for an abort.
 */
function giveUp(settings: Settings, client: Client): ClientStep {
  if (client.phase === 'reading') return abandon(settings, client, 'given up');
  const aborts = rulesOf(settings).request({ ...client, phase: 'aborting' });
  return sentFirst(aborts, end(client, { type: 'info', reason: 'no answer' }));
}

function sentFirst(messages: readonly Message[], { state, effects }: ClientStep): ClientStep {
  return { state, effects: [...messages.map((message) => send(message)), ...effects] };
}
