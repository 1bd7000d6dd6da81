/**
 * Iterative resolution: specs/dns-resolution/TextbookDns.tla as code. The resolver follows
 * referrals from the root to the zone of a name, and caches what it learns. Each zone has one
 * server, which has the zone's name. Nodes do not crash, and no message is lost.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { complete, send } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step, Time } from '../protocol.ts';

/** A real record carries its own TTL. Delegations change less often than addresses. */
export const addressTtlTicks = 4;
export const referralTtlTicks = 12;

interface Query extends Envelope {
  readonly type: 'Query';
  readonly id: number;
  readonly name: string;
}

interface Referral extends Envelope {
  readonly type: 'Referral';
  readonly id: number;
  readonly zone: string;
}

/** The number of a version stands for the address. */
interface Answer extends Envelope {
  readonly type: 'Answer';
  readonly id: number;
  readonly version: number;
}

/** The zones from a name up to the root: `shop.com`, `com` and `root`. */
function pathOf(name: string): readonly string[] {
  const labels = name.split('.');
  return [...labels.map((_, index) => labels.slice(index).join('.')), 'root'];
}

// The root, or a top-level domain

/**
 * A server above the name knows only which of its children leads there.
 * @spec TextbookDns!Refer
 */
function refer({ dest: self, id, name }: Query): Step<null> | undefined {
  const path = pathOf(name);
  const zone = path[path.indexOf(self) - 1];
  if (zone === undefined) return undefined;
  const referral: Referral = { type: 'Referral', source: self, dest: 'resolver', id, zone };
  return { state: null, effects: [send(referral)] };
}

const parentProgram: Program<null> = {
  start: () => ({ state: null, effects: [] }),
  receive: (_, query: Query) => refer(query),
};

// The authoritative server of a name

export interface Authority {
  /** The time of each version of its address. The length is the current version. */
  readonly published: readonly number[];
}

/**
 * No resolver is told. They learn of the new address when the old one expires.
 * @spec TextbookDns!Publish
 */
function publish(server: Authority, now: number): Step<Authority> {
  const published = [...server.published, now];
  return { state: { published }, effects: [complete({ type: 'ok', output: published.length })] };
}

/** @spec TextbookDns!Answer */
function answer(server: Authority, { dest: self, id, name }: Query): Step<Authority> | undefined {
  if (name !== self) return undefined;
  const version = server.published.length;
  const response: Answer = { type: 'Answer', source: self, dest: 'resolver', id, version };
  return { state: server, effects: [send(response)] };
}

const authorityProgram: Program<Authority> = {
  start: () => ({ state: { published: [0] }, effects: [] }),
  call: (server, _, now: Time) => publish(server, now.monotonic),
  receive: answer,
};

// The resolver

interface Address {
  readonly version: number;
  readonly expires: number;
}

export interface Resolver {
  readonly addresses: ReadonlyMap<string, Address | null>;
  /** For each zone, the time until which the resolver knows its server. */
  readonly referrals: ReadonlyMap<string, number>;
  /** The query that it waits for. */
  readonly query: { readonly name: string; readonly zone: string; readonly at: number } | null;
  /** How many queries it has sent, which is also the number of the latest. */
  readonly asked: number;
}

/** A hit changes nothing, so the specification has no action for it. */
function hit(resolver: Resolver, name: string, now: number): Step<Resolver> | undefined {
  const address = resolver.addresses.get(name) ?? null;
  if (address === null || now >= address.expires) return undefined;
  return { state: resolver, effects: [complete({ type: 'ok', output: address.version })] };
}

function ask(resolver: Resolver, query: NonNullable<Resolver['query']>): Step<Resolver> {
  const id = resolver.asked + 1;
  const { name, zone } = query;
  const message: Query = { type: 'Query', source: 'resolver', dest: zone, id, name };
  return { state: { ...resolver, query, asked: id }, effects: [send(message)] };
}

/**
 * The lookup begins at the lowest zone that the resolver knows. It always knows the root.
 * @spec TextbookDns!BeginLookup
 */
function beginLookup(resolver: Resolver, name: string, now: number): Step<Resolver> {
  const zone = pathOf(name).find((each) => now < (resolver.referrals.get(each) ?? 0)) ?? 'root';
  return ask(resolver, { name, zone, at: now });
}

/**
 * The referral is cached, and saves a query in later lookups of any name in that zone.
 * @spec TextbookDns!FollowReferral
 */
function followReferral(
  resolver: Resolver,
  { id, zone }: Referral,
  now: number,
): Step<Resolver> | undefined {
  const { query } = resolver;
  if (query === null || id !== resolver.asked) return undefined;
  const referrals = new Map(resolver.referrals).set(zone, query.at + referralTtlTicks);
  return ask({ ...resolver, referrals }, { name: query.name, zone, at: now });
}

/**
 * The delay of the answer is unknown, so its TTL counts from the query.
 * @spec TextbookDns!FinishLookup
 */
function finishLookup(resolver: Resolver, { id, version }: Answer): Step<Resolver> | undefined {
  const { query } = resolver;
  if (query === null || id !== resolver.asked) return undefined;
  const address = { version, expires: query.at + addressTtlTicks };
  const addresses = new Map(resolver.addresses).set(query.name, address);
  return {
    state: { ...resolver, addresses, query: null },
    effects: [complete({ type: 'ok', output: version })],
  };
}

function resolverProgram(names: readonly string[]): Program<Resolver> {
  const addresses = new Map(names.map((name) => [name, null]));
  const zones = names.flatMap(pathOf).filter((zone) => zone !== 'root');
  const referrals = new Map(zones.map((zone) => [zone, 0]));
  return {
    start: () => ({ state: { addresses, referrals, query: null, asked: 0 }, effects: [] }),
    call: (resolver, { key: name }: { readonly key: string }, { monotonic: now }: Time) =>
      hit(resolver, name, now) ?? beginLookup(resolver, name, now),
    receive(resolver, message: Referral | Answer, now: Time) {
      if (message.type === 'Answer') return finishLookup(resolver, message);
      return followReferral(resolver, message, now.monotonic);
    },
  };
}

/**
 * The resolver's call looks up the name in its `key`. The call of a name's server changes its
 * address. Both return the version.
 */
export function textbookDns(names: readonly string[]): Protocol {
  const programs = new Map<NodeId, Program<unknown>>();
  programs.set('resolver', resolverProgram(names));
  for (const zone of names.flatMap((name) => pathOf(name).toReversed()))
    programs.set(zone, names.includes(zone) ? authorityProgram : parentProgram);
  const clients = ['resolver', ...names];
  return { ...protocolOf('dns-resolution/textbook', programs, clients), readsClock: true };
}
