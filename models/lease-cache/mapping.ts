/**
 * The mapping to specs/lease-cache/LeaseCache.tla. The code has many keys; the specification
 * describes one.
 */
import {
  defineSignature,
  inferred,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Cache, Entry } from '../../impl/lease-cache/cache.ts';
import type { LogRecord, Message, MessageOf, Value } from '../../impl/lease-cache/message.ts';
import { messagesIn } from '../lib/step-io.ts';
import { keysOf } from './settings.ts';

const spec = defineSignature({
  module: 'LeaseCache',
  variables: ['newest', 'cached', 'lease', 'leases', 'rows', 'hits', 'cleared'],
  actions: {
    Hit: ['r'],
    Grant: ['r'],
    Fill: ['token', 'value'],
    Invalidate: ['write'],
    Write: [],
    Load: ['token'],
    Expire: [],
    Evict: [],
  },
});
type Mapped = MappedOf<typeof spec>;

/** The key that the specification describes. */
const watched = (world: World): string => keysOf(world)[0] as string;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const entry = entryOf(world);
    const isLoading = entry !== undefined && entry.value === undefined;
    return {
      newest: writesOf(world).length,
      cached: entry?.value === undefined ? 'Nothing' : versionOf(world, entry.value),
      lease: isLoading ? numberOf(world, entry.token) : 0,
      leases: sent(world, 'Lease').map(readOf),
      rows: new Set(
        sent(world, 'Row').map(({ token, value }) => ({
          token: numberOf(world, token),
          value: versionOf(world, value),
        })),
      ),
      hits: new Set(sent(world, 'Hit').map(readOf)),
      cleared: Math.max(0, ...sent(world, 'Invalidated').map((named) => positionOf(world, named))),
    };
  },

  actions: {
    deliver: (context) => received(context, context.event.message as Message),
    timer: (context) =>
      typesSent(context).includes('Lease') ? [['Expire'], ['Grant', inferred]] : lost(context),
    input: lost,
    crash: lost,
    // The specification has no client state, only the replies that clients get.
    call: stutter,
    restart: stutter,
    // Network faults need no rule: a lost reply is one that is never received.
  },
});

function received(context: MappingContext, message: Message): Mapped {
  const { effects, after } = context;
  // Another key may displace this one. If the step ends in a crash, the rule for the crash accounts
  // for that.
  if (message.key !== watched(after)) return cacheOf(after) === undefined ? stutter : lost(context);
  const types = typesSent(context);
  switch (message.type) {
    case 'Get':
      if (types.includes('Hit')) return ['Hit', message.source];
      return types.includes('Lease') ? ['Grant', message.source] : stutter;
    case 'Fill':
      return ['Fill', numberOf(after, message.token), versionOf(after, message.value)];
    case 'Invalidate':
      return types.includes('Invalidated') ? ['Invalidate', positionOf(after, message)] : stutter;
    case 'Write':
      return effects.some(({ kind }) => kind === 'persist') ? ['Write'] : stutter;
    case 'Load':
      return types.includes('Row') ? ['Load', numberOf(after, message.token)] : stutter;
    default:
      return stutter;
  }
}

/**
 * The cache loses the key. A step that a crash interrupts may have removed it already, or granted a
 * lease.
 */
function lost(context: MappingContext): Mapped {
  const types = typesSent(context);
  if (types.includes('Lease')) return ['Expire'];
  const entry = entryOf(context.before);
  if (entry === undefined || entryOf(context.after) !== undefined) return stutter;
  if (types.includes('Invalidated')) return stutter;
  return entry.value === undefined ? ['Expire'] : ['Evict'];
}

/** The types of the messages about the key that the step has sent. */
function typesSent({ effects, after }: MappingContext): readonly string[] {
  return messagesIn<Message>(effects).flatMap((message) =>
    message.key === watched(after) ? [message.type] : [],
  );
}

/** All reads of a client count as one: the specification asks who reads, and not how often. */
function readOf({ dest }: MessageOf<'Hit' | 'Lease'>): string {
  return dest;
}

/** Undefined while the cache is down. */
export function cacheOf({ nodes }: World): Cache | undefined {
  return nodes.get('cache')?.state as Cache | undefined;
}

function entryOf(world: World): Entry | undefined {
  return cacheOf(world)?.entries.get(watched(world));
}

type Committed = Extract<LogRecord, { type: 'committed' }>;

/** The writes of the key in the database, in order. */
export function writesOf(world: World, key = watched(world)): readonly Committed[] {
  const records = (world.nodes.get('database')?.records ?? []) as readonly LogRecord[];
  return records.filter(
    (record): record is Committed => record.type === 'committed' && record.key === key,
  );
}

/**
 * The number of the write that a value is from. Every write of the workload has a value of its own.
 */
function versionOf(world: World, value: Value): number {
  if (value === null) return 0;
  return writesOf(world).findIndex((write) => write.value === value) + 1 || -1;
}

export function positionOf(
  world: World,
  { key, writer, number }: MessageOf<'Invalidate' | 'Invalidated'>,
) {
  const isNamed = (write: Committed) => write.writer === writer && write.number === number;
  return writesOf(world, key).findIndex(isNamed) + 1;
}

function sent<Type extends Message['type']>(world: World, type: Type) {
  const key = watched(world);
  const messages = world.network.everSent as readonly Message[];
  return messages.filter(
    (message): message is MessageOf<Type> => message.type === type && message.key === key,
  );
}

/** The specification numbers the leases of the key in order. */
function numberOf(world: World, token: string): number {
  return sent(world, 'Lease').findIndex((lease) => lease.token === token) + 1;
}
