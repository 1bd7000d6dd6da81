/**
 * The mapping to CnameChain.tla. Of the requests of a stub that wait for a lookup, it follows the
 * newest.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type { Entry } from '../../impl/dns-resolution/cache.ts';
import type { Message } from '../../impl/dns-resolution/message.ts';
import type { Resolver } from '../../impl/dns-resolution/resolver.ts';
import { messageReaders } from '../lib/step-io.ts';
import { fixed, resolverOf, ticksIn } from './setup.ts';

const spec = defineSignature({
  module: 'CnameChain',
  variables: ['chain'],
  actions: { Follow: ['s', 'ttl', 'age'], Tick: [], Drop: ['s'], Reply: ['s', 'ttls'], Crash: [] },
});
type Actions = readonly ActionOf<typeof spec>[];

const { received, sent } = messageReaders<Message>();

/** Newest first. A retransmitted request can wait for several lookups. */
function waitersOf(world: World, stub: NodeId) {
  return [...(resolverOf(world)?.lookups.values() ?? [])]
    .flatMap(({ waiters }) => waiters.get(stub) ?? [])
    .sort((one, other) => other.number - one.number || other.aliases.length - one.aliases.length);
}

const chainOf = (world: World, stub: NodeId): readonly Entry[] =>
  waitersOf(world, stub)[0]?.aliases ?? [];

function recordOf(world: World, { record: { ttl }, until }: Entry) {
  const left = Math.max(0, until - (resolverOf(world) as Resolver).now);
  return { ttl, left, age: ttl - left };
}

/** The TTLs with which the followed request is answered, if the reply is certain to be its own. */
function repliedTtls(context: MappingContext, stub: NodeId): readonly number[] | undefined {
  const [waiter, other] = waitersOf(context.before, stub);
  if (waiter === undefined || waiter.number === other?.number) return undefined;
  if (received(context, 'Resolve') !== undefined) return undefined;
  const reply = sent(context, 'Resolved').find(
    ({ dest, number, records }) => dest === stub && number === waiter.number && records.length > 0,
  );
  return reply?.records.slice(0, waiter.aliases.length).map(({ ttl }) => ttl);
}

function stubActions(context: MappingContext, stub: NodeId): Actions {
  const was = chainOf(context.before, stub);
  const is = chainOf(context.after, stub);
  const follow = (entries: readonly Entry[]): Actions =>
    entries
      .map((entry) => recordOf(context.after, entry))
      .map(({ ttl, age }) => ['Follow', stub, ttl, age]);
  if (was.every((entry, index) => entry === is[index])) return follow(is.slice(was.length));
  const ttls = repliedTtls(context, stub);
  return [ttls === undefined ? ['Drop', stub] : ['Reply', stub, ttls], ...follow(is)];
}

function steps(context: MappingContext): Actions {
  if (context.node !== fixed.resolver || resolverOf(context.after) === undefined) return [];
  return [...ticksIn(context), ...fixed.stubs.flatMap((stub) => stubActions(context, stub))];
}

export const chainMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({
    chain: new Map(
      fixed.stubs.map((stub) => [stub, chainOf(world, stub).map((one) => recordOf(world, one))]),
    ),
  }),
  actions: {
    deliver: steps,
    timer: steps,
    crash: ({ node }) => (node === fixed.resolver ? ['Crash'] : stutter),
  },
});
