/**
 * The client library, which coordinates its own operations (Dynamo, section 6.4). It sends each
 * request to all replicas of the key and continues when a quorum has answered, so it does not wait
 * for a slow one.
 */
import type { CausalContext } from '../crdts/causal-context.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { beginRequest, endRequest, startClient } from '../lib/client/retrying-client.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import type { GiveUp, NodeId, Program } from '../protocol.ts';
import {
  type Answers,
  ask,
  type Client,
  type ClientStep,
  keyOf,
  type Open,
  type Phase,
  rulesOf,
} from './client.ts';
import { foundIn, hasAll, join, seenIn } from './entry.ts';
import type {
  ItemOperation,
  Message,
  MessageOf,
  Operation,
  Put,
  Setting,
  StoreEffect,
} from './message.ts';
import type { Placement, PreferenceList } from './placement.ts';
import { countRepair, receivePage } from './query-coordinator.ts';

type Replicating = Phase<'spread'>;

/** @spec DynamoQuorum!Begin */
export function begin(client: Client, operation: Operation, nodes: PreferenceList): ClientStep {
  const open: Open =
    operation.type === 'query'
      ? { phase: 'scan', operation, pages: new Map() }
      : { phase: 'ask', operation, answers: new Map() };
  return beginRequest({ ...client, nodes }, open, rulesOf(client));
}

/**
 * Only the last answer of each replica counts. A weak put needs one replica, which then creates the
 * version.
 */
function receiveAnswer(
  state: Client,
  { source, known }: MessageOf<'Known'>,
): ClientStep | undefined {
  const { open, setting } = state;
  if (open?.phase !== 'ask') return undefined;
  const { operation } = open;
  const answers = withEntry(open.answers, source, known);
  if (operation.type === 'put' && !operation.strong)
    return write(state, operation, { context: operation.context ?? {}, author: source });
  if (answers.size < setting.readQuorum)
    return { state: { ...state, open: { ...open, answers } }, effects: [] };
  return gather(state, operation, { answers, last: source });
}

/**
 * Enough replicas have answered. If one of them lacks something, a `get` sends it: read repair. A
 * strong `get` also waits until W replicas have what it returns, or the next one could miss it.
 * @spec DynamoQuorum!Gather
 */
export function gather(
  state: Client,
  operation: ItemOperation,
  { answers, last: author }: { readonly answers: Answers; readonly last: NodeId },
): ClientStep {
  const known = [...answers.values()].reduce(join);
  if (operation.type === 'put') return write(state, operation, { context: seenIn(known), author });
  const whole = [...answers].filter(([, answer]) => hasAll(answer, known));
  const kept = new Map(whole.map(([replica]) => [replica, replica]));
  const open: Replicating = { phase: 'spread', operation, known, kept, fallback: 0 };
  const next = { ...state, open };
  const ended = end(next, open);
  if (whole.length === answers.size && ended.state.open === undefined) return ended;
  return { state: ended.state, effects: [...ask(next), ...ended.effects] };
}

function write(
  state: Client,
  operation: Put,
  { context, author }: { readonly context: CausalContext; readonly author: NodeId },
): ClientStep {
  const next = { ...state, open: { phase: 'write', operation, context, author } as const };
  return { state: next, effects: ask(next) };
}

/** The author has created and stored the version. The other replicas get it now. */
function replicate(state: Client, { source, known }: MessageOf<'Written'>): ClientStep | undefined {
  const { open } = state;
  if (open?.phase !== 'write') return undefined;
  const { operation } = open;
  const kept = new Map([[source, source]]);
  const next = {
    ...state,
    open: { phase: 'spread', operation, known, kept, fallback: 0 } as const,
  };
  const ended = end(next, next.open);
  return { state: ended.state, effects: [...ask(next), ...ended.effects] };
}

/** One more replica has stored the version, or an item of a query. */
function countStored(state: Client, message: MessageOf<'Stored'>): ClientStep | undefined {
  const { open } = state;
  if (open?.phase === 'repair') return countRepair(state, open, message);
  return open?.phase === 'spread'
    ? count(state, open, [message.source, message.source])
    : undefined;
}

/**
 * A fallback node counts for one replica only, so that a write quorum consists of distinct nodes.
 */
function countHint(
  state: Client,
  { source, replica }: MessageOf<'Hinted'>,
): ClientStep | undefined {
  const { open } = state;
  if (open?.phase !== 'spread') return undefined;
  if (open.kept.has(replica) || [...open.kept.values()].includes(source)) return undefined;
  return count(state, open, [replica, source]);
}

function count(
  state: Client,
  before: Replicating,
  [replica, holder]: readonly [NodeId, NodeId],
): ClientStep {
  const open = { ...before, kept: withEntry(before.kept, replica, holder) };
  return end({ ...state, open }, open);
}

/** Ends the operation if enough nodes have it. */
function end(state: Client, open: Replicating): ClientStep {
  const ended = open.operation.type === 'get' ? endRead(state, open) : endWrite(state, open);
  return ended ?? { state, effects: [] };
}

/** @spec DynamoQuorum!EndRead */
export function endRead(state: Client, open: Replicating): ClientStep | undefined {
  const { operation, known, kept } = open;
  if (operation.strong && kept.size < state.setting.writeQuorum) return undefined;
  return endRequest(state, { type: 'ok', output: foundIn(known) });
}

/** @spec DynamoQuorum!EndWrite */
export function endWrite(state: Client, { kept }: Replicating): ClientStep | undefined {
  if (kept.size < state.setting.writeQuorum) return undefined;
  return endRequest(state, { type: 'ok', output: null });
}

/** A put that got no answer may have happened, or may still happen. */
function giveUp(state: Client): ClientStep | undefined {
  return endRequest(state, { type: 'info', reason: 'no answer' });
}

/**
 * A sloppy quorum: for each replica that has not answered in time, another fallback node keeps the
 * version. Strong puts wait for the replicas themselves, because readers do not ask fallback nodes.
 */
function hints(state: Client, open: Open): ClientStep {
  const { operation } = open;
  if (open.phase !== 'spread' || operation.strong) return { state, effects: [] };
  const { self: source, number } = state;
  const { replicas, fallbacks } = state.nodes;
  const { kept, known, fallback } = open;
  const key = keyOf(open.operation);
  const free = [...fallbacks.slice(fallback), ...fallbacks.slice(0, fallback)].filter(
    (node) => ![...kept.values()].includes(node),
  );
  const missing = replicas.filter((replica) => !kept.has(replica));
  const effects = missing.flatMap((replica, index) => {
    const dest = free[index];
    if (dest === undefined) return [];
    return send({ type: 'Hint', source, dest, key, number, known, replica });
  });
  const next = fallback + 1 < fallbacks.length ? fallback + 1 : 0;
  return { state: { ...state, open: { ...open, fallback: next } }, effects };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, StoreEffect>;

export function clientProgram(setting: Setting, placement: Placement): ClientProgram {
  const nodes = { replicas: [], fallbacks: [] };
  return {
    start: (self, records) => ({
      state: { setting, nodes, ...startClient(self, records, setting.numbersAtOnce) },
      effects: [],
    }),
    call: (state, operation) => begin(state, operation, placement(operation.key)),
    timeout(client) {
      if (client.open === undefined) return undefined;
      const { state, effects } = hints(client, client.open);
      return { state, effects: [...effects, ...ask(state)] };
    },
    input: giveUp,
    receive(state, message) {
      if (!('number' in message) || message.number !== state.number) return undefined;
      switch (message.type) {
        case 'Known':
          return receiveAnswer(state, message);
        case 'Written':
          return replicate(state, message);
        case 'Stored':
          return countStored(state, message);
        case 'Hinted':
          return countHint(state, message);
        case 'Page':
          return receivePage(state, message);
        default:
          return undefined;
      }
    },
  };
}
