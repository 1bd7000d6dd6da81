/** The state of a client, and the messages that each phase of an operation sends. */
import type { CausalContext } from '../crdts/causal-context.ts';
import { type ClientState, type RequestRules, sendRequest } from '../lib/client/retrying-client.ts';
import type { NodeId, Step } from '../protocol.ts';
import type { Known } from './entry.ts';
import { itemKey } from './items.ts';
import {
  type ItemOperation,
  type Listing,
  type Message,
  type Page,
  type Put,
  type Query,
  type Setting,
  type StoreEffect,
  ticks,
} from './message.ts';
import type { PreferenceList } from './placement.ts';
import type { Merged } from './query.ts';

export type Answers = ReadonlyMap<NodeId, Known>;

/**
 * A get or a put waits for a read quorum, a put then for its new version, and both until enough
 * nodes have stored the result. A query waits for the pages of a read quorum, and then until its
 * read repairs are stored.
 */
export type Open =
  | { readonly phase: 'ask'; readonly operation: ItemOperation; readonly answers: Answers }
  | {
      readonly phase: 'write';
      readonly operation: Put;
      readonly context: CausalContext;
      /**
       * The only replica that is asked to create the version. A second one would create a second
       * version.
       */
      readonly author: NodeId;
    }
  | {
      readonly phase: 'spread';
      readonly operation: ItemOperation;
      readonly known: Known;
      /**
       * By replica, the node that has stored the version for it: the replica itself, or a fallback
       * node with a hint.
       */
      readonly kept: ReadonlyMap<NodeId, NodeId>;
      /**
       * The index of the fallback node that gets the next hint. It moves on with each retry, since
       * that node may be down too.
       */
      readonly fallback: number;
    }
  | { readonly phase: 'scan'; readonly operation: Query; readonly pages: ReadonlyMap<NodeId, Page> }
  | {
      readonly phase: 'repair';
      readonly operation: Query;
      readonly listing: Listing;
      /** By item key, the items that some replicas lack. */
      readonly repairs: ReadonlyMap<string, Merged>;
    };

export type Phase<Name extends Open['phase']> = Extract<Open, { phase: Name }>;

export interface Client extends ClientState<Open> {
  readonly setting: Setting;
  /** The preference list of the last operation's partition key. */
  readonly nodes: PreferenceList;
}

export type ClientStep = Step<Client, StoreEffect>;

export function rulesOf({ setting: { numbersAtOnce } }: Client): RequestRules<Client, Message> {
  return { retryTicks: ticks.retry, numbersAtOnce, request: requests };
}

/** Sends the messages of the current phase, at first and with each retry. */
export function ask(client: Client): readonly StoreEffect[] {
  return sendRequest(client, rulesOf(client)).effects;
}

export function limitOf({ setting: { pageMax } }: Client, { limit = pageMax }: Query): number {
  return Math.min(limit, pageMax);
}

function requests(client: Client, open: Open): readonly Message[] {
  const { self: source, number } = client;
  const { replicas } = client.nodes;
  const stores = (key: string, known: Known, holders: readonly NodeId[]): readonly Message[] =>
    replicas
      .filter((replica) => !holders.includes(replica))
      .map((dest) => ({ type: 'Store', source, dest, key, number, known }));
  switch (open.phase) {
    case 'ask': {
      const key = keyOf(open.operation);
      return replicas.map((dest) => ({ type: 'Read', source, dest, key, number }));
    }
    case 'write': {
      const { author: dest, context, operation } = open;
      const key = keyOf(operation);
      return [{ type: 'Write', source, dest, key, number, value: operation.value, context }];
    }
    case 'spread':
      return stores(keyOf(open.operation), open.known, [...open.kept.keys()]);
    case 'scan': {
      const { key: partition, from = '', to = null } = open.operation;
      const range = { partition, from, to, limit: limitOf(client, open.operation) };
      return replicas.map((dest) => ({ type: 'Query', source, dest, number, ...range }));
    }
    case 'repair':
      return [...open.repairs].flatMap(([key, { known, holders }]) => stores(key, known, holders));
  }
}

export function keyOf({ key, sort }: ItemOperation): string {
  return itemKey(key, sort);
}
