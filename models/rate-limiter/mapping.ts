/**
 * The mapping to specs/rate-limiter/SharedLimit.tla, which describes the first key of the workload.
 */
import {
  defineSignature,
  type Event,
  type MappedOf,
  type MappingContext,
  setupOf,
  stutter,
  type World,
} from 'lockstep/model';
import type { Counted, Message, Take, Tokens } from '../../impl/rate-limiter/message.ts';
import { mapOf } from '../lib/collections.ts';
import { answerIn } from './exact.ts';
import { limiterIn, type Setup, storeIn } from './scopes.ts';

const spec = defineSignature({
  module: 'SharedLimit',
  variables: ['spent', 'own', 'waiting', 'reports', 'refill', 'missing', 'disk'],
  actions: {
    Take: ['l', 'n'],
    TakeAlone: ['l', 'n'],
    Report: ['l'],
    Refill: ['l'],
    FailOpen: ['l'],
    Crash: ['l'],
    Count: ['l', 'i'],
    Fill: [],
    Restart: [],
  },
});

type Mapped = MappedOf<typeof spec>;
type Delivery = MappingContext<Extract<Event, { type: 'deliver' }>>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { limiters, alone } = setupOf<Setup>(world);
    const watched = watchedIn(world);
    const ofEach = <T>(value: (limiter: string) => T) => mapOf(limiters, value);
    return {
      spent: ofEach((limiter) => limiterIn(world, limiter)?.spent.get(watched) ?? 0),
      own: ofEach((limiter) => {
        const own = limiterIn(world, limiter)?.fallback;
        return own === undefined ? 0 : alone - (own.get(watched) ?? 0);
      }),
      waiting: new Set(limiters.filter((limiter) => limiterIn(world, limiter)?.open)),
      reports: ofEach((limiter) =>
        uncounted(world, limiter).map(({ tokens }) => ofKey(watched, tokens)),
      ),
      refill: ofEach((limiter) => {
        const last = answerTo(world, limiter);
        const isAwaited = last && limiterIn(world, limiter)?.open?.number === last.number;
        return isAwaited ? ofKey(watched, last.tokens) : 0;
      }),
      missing: missingIn(world),
      disk: onDisk(world),
    };
  },

  actions: {
    call: ({ node, event, before, after, effects }) => {
      const { key, tokens } = event.operation as Take;
      if (!isShared(before, node)) return stutter;
      // A limiter may report before its period ends.
      const reports = effects.some(({ kind }) => kind === 'send')
        ? [['Report', node] as const]
        : [];
      if (key !== watchedIn(before) || answerIn(effects) !== 'passed') return reports;
      const spent = limiterIn(before, node)?.spent.get(key) ?? 0;
      const isAlone = spent + tokens > setupOf<Setup>(after).share;
      return [[isAlone ? 'TakeAlone' : 'Take', node, tokens], ...reports];
    },
    deliver: delivered,
    timer: ({ node, before, after, effects }) => {
      if (node === 'store') return fills(before, storeIn(after)?.now);
      // A local limiter sends nothing.
      if (!effects.some(({ kind }) => kind === 'send')) return stutter;
      return [limiterIn(before, node)?.open === undefined ? 'Report' : 'FailOpen', node];
    },
    crash: ({ node, before }) => {
      if (node === 'store') return ['Restart'];
      return isShared(before, node) ? ['Crash', node] : stutter;
    },
    restart: stutter,
  },
});

function delivered({ node, event, before, after, effects }: Delivery): Mapped {
  const { source, number } = event.message as Message;
  if (node !== 'store')
    return limiterIn(before, node)?.open?.number === number ? ['Refill', node] : stutter;
  if (!effects.some(({ kind }) => kind === 'persist')) return stutter;
  const numbers = uncounted(before, source).map((report) => report.number);
  const filled = fills(before, recordsOf(after).at(-1)?.now);
  return [...filled, ['Count', source, numbers.indexOf(number) + 1]];
}

/** One action for each tick until `now` in which the bucket was not full. */
function fills(world: World, now = 0): readonly (readonly ['Fill'])[] {
  const needed = Math.ceil(missingIn(world) / setupOf<Setup>(world).rate.tokens);
  return Array.from({ length: Math.min(needed, now - (storeIn(world)?.now ?? 0)) }, () => ['Fill']);
}

const isShared = (world: World, node: string): boolean =>
  setupOf<Setup>(world).limiters.includes(node);
const watchedIn = (world: World): string => setupOf<Setup>(world).keys[0] as string;

function ofKey(watched: string, tokens: Tokens): number {
  return tokens.find(([key]) => key === watched)?.[1] ?? 0;
}

function recordsOf({ nodes }: World): readonly Counted[] {
  return (nodes.get('store')?.records ?? []) as readonly Counted[];
}

function answerTo(world: World, limiter: string): Message | undefined {
  return recordsOf(world)
    .flatMap(({ refills }) => refills)
    .findLast(({ dest }) => dest === limiter);
}

/** The reports of a limiter that the store would still count, oldest first. */
function uncounted(world: World, limiter: string): readonly Message[] {
  const counted = answerTo(world, limiter)?.number ?? 0;
  return (world.network.everSent as readonly Message[]).filter(
    ({ type, source, number }) => type === 'Report' && source === limiter && number > counted,
  );
}

function missingAt(world: World, fullAt: number, now: number): number {
  return Math.max(0, fullAt - now * setupOf<Setup>(world).rate.tokens);
}

function missingIn(world: World): number {
  const store = storeIn(world);
  return store === undefined
    ? onDisk(world)
    : missingAt(world, store.buckets.get(watchedIn(world)) ?? 0, store.now);
}

function onDisk(world: World): number {
  const records = recordsOf(world);
  const buckets = new Map(records.flatMap((record) => record.buckets));
  return missingAt(world, buckets.get(watchedIn(world)) ?? 0, records.at(-1)?.now ?? 0);
}
