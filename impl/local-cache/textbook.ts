/**
 * A cache in front of a database: specs/local-cache/TextbookLocalCache.tla as code. It has a time
 * to live, evicts the least recently used entry, and turns concurrent misses into one load. The
 * clients stand for threads of the cache's process. Nodes do not crash, and no message is lost.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { complete, send } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step, Time } from '../protocol.ts';

export const capacity = 2;
export const ttlTicks = 6;

interface Read extends Envelope {
  readonly type: 'Read';
  readonly key: string;
}

/** The number of a version stands for the content of the row. */
interface Reply extends Envelope {
  readonly type: 'Reply';
  readonly version: number;
}

interface Load extends Envelope {
  readonly type: 'Load';
  readonly id: number;
  readonly key: string;
}

interface Row extends Envelope {
  readonly type: 'Row';
  /** The number of the load. */
  readonly id: number;
  readonly version: number;
}

interface Operation {
  readonly key: string;
}

// The database

export interface Database {
  /** For each key, the time of each version. The length is the current version. */
  readonly written: ReadonlyMap<string, readonly number[]>;
}

/**
 * The cache is not told.
 * @spec TextbookLocalCache!Write
 */
function write(db: Database, key: string, now: number): Step<Database> {
  const times = [...(db.written.get(key) ?? []), now];
  return {
    state: { written: new Map(db.written).set(key, times) },
    effects: [complete({ type: 'ok', output: times.length })],
  };
}

/** @spec TextbookLocalCache!ReadRow */
function readRow(db: Database, { id, key }: Load): Step<Database> {
  const version = db.written.get(key)?.length ?? 0;
  const row: Row = { type: 'Row', source: 'db', dest: 'cache', id, version };
  return { state: db, effects: [send(row)] };
}

function databaseProgram(keys: readonly string[]): Program<Database> {
  return {
    start: () => ({ state: { written: new Map(keys.map((key) => [key, [0]])) }, effects: [] }),
    call: (db, { key }: Operation, now: Time) => write(db, key, now.monotonic),
    receive: readRow,
  };
}

// The cache

interface Entry {
  readonly key: string;
  readonly version: number;
  readonly expires: number;
}

interface OpenLoad {
  readonly id: number;
  readonly key: string;
  readonly at: number;
  readonly waiters: ReadonlySet<NodeId>;
}

export interface Cache {
  /** The least recently used entry is first. lru.ts does the same in constant time. */
  readonly entries: readonly Entry[];
  readonly loads: ReadonlySet<OpenLoad>;
  /** How many loads it has begun, which is also the number of the latest. */
  readonly asked: number;
}

function reply(dest: NodeId, version: number): Reply {
  return { type: 'Reply', source: 'cache', dest, version };
}

function without({ entries }: Cache, key: string): readonly Entry[] {
  return entries.filter((entry) => entry.key !== key);
}

/** The entry becomes the most recently used one, and may displace the least recently used one. */
function using(cache: Cache, entry: Entry): readonly Entry[] {
  const all = [...without(cache, entry.key), entry];
  return all.length > capacity ? all.slice(1) : all;
}

/**
 * A hit protects the entry from eviction, but does not extend its life.
 * @spec TextbookLocalCache!Hit
 */
function hit(cache: Cache, { source, key }: Read, now: number): Step<Cache> | undefined {
  const entry = cache.entries.find((each) => each.key === key);
  if (entry === undefined || now >= entry.expires) return undefined;
  return {
    state: { ...cache, entries: using(cache, entry) },
    effects: [send(reply(source, entry.version))],
  };
}

/**
 * A read that misses waits for the load that is in flight, if there is one.
 * @spec TextbookLocalCache!Coalesce
 */
function coalesce(cache: Cache, { source, key }: Read): Step<Cache> | undefined {
  const load = [...cache.loads].find((each) => each.key === key);
  if (load === undefined) return undefined;
  const joined = { ...load, waiters: new Set([...load.waiters, source]) };
  const loads = new Set([...cache.loads].map((each) => (each === load ? joined : each)));
  return { state: { ...cache, loads }, effects: [] };
}

/** @spec TextbookLocalCache!StartLoad */
function startLoad(cache: Cache, { source, key }: Read, now: number): Step<Cache> {
  const id = cache.asked + 1;
  const loads = new Set([...cache.loads, { id, key, at: now, waiters: new Set([source]) }]);
  const load: Load = { type: 'Load', source: 'cache', dest: 'db', id, key };
  return { state: { entries: without(cache, key), loads, asked: id }, effects: [send(load)] };
}

/**
 * The row may be as old as its load, so the TTL counts from there.
 * @spec TextbookLocalCache!FinishLoad
 */
function finishLoad(cache: Cache, { id, version }: Row): Step<Cache> | undefined {
  const load = [...cache.loads].find((each) => each.id === id);
  if (load === undefined) return undefined;
  const entries = using(cache, { key: load.key, version, expires: load.at + ttlTicks });
  const loads = new Set([...cache.loads].filter((each) => each !== load));
  return {
    state: { ...cache, entries, loads },
    effects: [...load.waiters].map((client) => send(reply(client, version))),
  };
}

/**
 * The application can drop an entry itself, for example to free memory.
 * @spec TextbookLocalCache!Evict
 */
function evict(cache: Cache, { key }: Operation): Step<Cache> {
  return { state: { ...cache, entries: without(cache, key) }, effects: [] };
}

const cacheProgram: Program<Cache> = {
  start: () => ({ state: { entries: [], loads: new Set(), asked: 0 }, effects: [] }),
  receive(cache, message: Read | Row, { monotonic: now }: Time) {
    if (message.type === 'Row') return finishLoad(cache, message);
    return hit(cache, message, now) ?? coalesce(cache, message) ?? startLoad(cache, message, now);
  },
  input: evict,
};

// A client

const clientProgram: Program<{ readonly self: NodeId }> = {
  start: (self) => ({ state: { self }, effects: [] }),
  call(state, { key }: Operation) {
    const read: Read = { type: 'Read', source: state.self, dest: 'cache', key };
    return { state, effects: [send(read)] };
  },
  receive: (state, { version }: Reply) => ({
    state,
    effects: [complete({ type: 'ok', output: version })],
  }),
};

/** A client's call reads a key, and the database's overwrites a key. Both return the version. */
export function textbookLocalCache(clients: readonly NodeId[], keys: readonly string[]): Protocol {
  const programs = new Map<NodeId, Program<unknown>>();
  for (const client of clients) programs.set(client, clientProgram);
  programs.set('cache', cacheProgram).set('db', databaseProgram(keys));
  return { ...protocolOf('local-cache/textbook', programs, [...clients, 'db']), readsClock: true };
}
