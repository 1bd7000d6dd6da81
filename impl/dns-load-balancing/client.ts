/**
 * A client caches a record set for its TTL, and connects as in Happy Eyeballs (RFC 8305, section
 * 5): it tries the addresses in turn without abandoning earlier attempts, and takes the first that
 * accepts.
 */
import type { DnsRecord } from '../dns-resolution/message.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  beginRequest,
  type ClientState,
  endRequest,
  type RequestRules,
  type RetryingClient,
  retryingClient,
  sendRequest,
} from '../lib/client/retrying-client.ts';
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Effect, NodeId, Step } from '../protocol.ts';
import type { Message, MessageOf, Plan } from './message.ts';
import type { Settings } from './options.ts';

/**
 * `resolve` always asks the name server, as dig does. `connect` asks only if the name is not
 * cached.
 */
export type Operation =
  | { readonly type: 'resolve'; readonly name: string }
  | { readonly type: 'connect'; readonly name: string };

export interface Connection {
  readonly address: string;
  readonly generation: number;
}

type Output = readonly DnsRecord[] | Connection;

/**
 * `candidates` is set once the name is resolved. Its first address is that of the latest attempt.
 */
type Open = Operation & { readonly candidates?: Plan };

export interface Client extends ClientState<Open> {
  readonly cache: ReadonlyMap<string, Plan>;
}

type ClientStep = Step<Client, Effect<Message, BlockTaken, Output>>;
type Rules = RequestRules<Client, Message> & { readonly settings: Settings };

function rulesOf(settings: Settings): Rules {
  const nodeAt = new Map([...settings.endpoints].map(([node, address]) => [address, node]));
  return {
    settings,
    retryTicks: settings.attemptTicks,
    deadlineTicks: settings.deadlineTicks,
    request({ self: source, number }, { name, candidates }) {
      const [address] = candidates?.addresses ?? [];
      if (address !== undefined)
        return { type: 'Connect', source, dest: nodeAt.get(address) as NodeId, number };
      const dest = settings.nameServer;
      return { type: 'Question', source, dest, id: `${number}`, port: source, name };
    },
    failover(client) {
      const { open } = client;
      if (open?.candidates === undefined) return client;
      const { generation, addresses: tried } = open.candidates;
      const addresses = [...tried.slice(1), ...tried.slice(0, 1)];
      return { ...client, open: { ...open, candidates: { generation, addresses } } };
    },
    unanswered: () => ({ type: 'fail', reason: 'timed out' }),
  };
}

/** @spec DnsPlanEnactor!Query */
export function query(rules: Rules, client: Client, { type, name }: Operation): ClientStep {
  const candidates = type === 'connect' ? client.cache.get(name) : undefined;
  return beginRequest(client, { type, name, ...(candidates && { candidates }) }, rules);
}

/**
 * An answer without addresses is not cached.
 * @spec DnsPlanEnactor!Resolve
 */
export function resolve(
  rules: Rules,
  client: Client,
  { id, records }: MessageOf<'Answer'>,
): ClientStep | undefined {
  const { open } = client;
  if (open === undefined || open.candidates !== undefined) return undefined;
  if (id !== `${client.number}`) return undefined;
  const [first] = records;
  const fail = (reason: string) => endRequest(client, { type: 'fail', reason }, rules);
  if (first === undefined) return fail('the name has no addresses');
  const done = (state: Client) => endRequest(state, { type: 'ok', output: records }, rules);
  if (first.content.type === 'none')
    return open.type === 'resolve' ? done(client) : fail('no such name');
  const addresses = records.flatMap(({ content }) => ('value' in content ? [content.value] : []));
  const candidates = { generation: first.serial, addresses };
  const cached: ClientStep = {
    state: { ...client, cache: withEntry(client.cache, open.name, candidates) },
    effects: [setTimer(`expire ${open.name}`, first.ttl * rules.settings.secondTicks)],
  };
  return andThen(cached, (state) =>
    open.type === 'resolve'
      ? done(state)
      : sendRequest({ ...state, open: { ...open, candidates } }, rules),
  );
}

function connect(
  rules: Rules,
  client: Client,
  { source, number }: MessageOf<'Accept'>,
): ClientStep | undefined {
  const candidates = client.open?.candidates;
  if (candidates === undefined || number !== client.number) return undefined;
  const address = rules.settings.endpoints.get(source) as string;
  const output = { address, generation: candidates.generation };
  return endRequest(client, { type: 'ok', output }, rules);
}

/** @spec DnsPlanEnactor!Expire */
export function expire(client: Client, name: string): ClientStep {
  return { state: { ...client, cache: without(client.cache, name) }, effects: [] };
}

export function clientProgram(settings: Settings): RetryingClient<Client, Message, Output> {
  const rules = rulesOf(settings);
  const base = retryingClient<Client, Message, Output>({ ...rules, initial: { cache: new Map() } });
  return {
    ...base,
    call: (client, operation) => query(rules, client, operation),
    receive: (client, message) =>
      message.type === 'Answer'
        ? resolve(rules, client, message)
        : connect(rules, client, message as MessageOf<'Accept'>),
    timeout(client, timer) {
      const [what, name] = timerParts(timer);
      return what === 'expire' ? expire(client, name) : base.timeout(client, timer);
    },
  };
}
