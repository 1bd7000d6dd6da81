/**
 * The workloads for external systems. fast-check draws the requests from a seed. Every value is
 * written once, so that a read identifies its write, and keys retire after some writes, so that the
 * check of each stays cheap.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import type { MicroOperation, SystemInput } from '../../../harness/system.ts';
import type { Client } from './client.ts';

export interface Workload {
  /** The value of `judge --object`; absent for transactions. */
  readonly object?: string;
  /** Sends one client's next request, or a short sequence of them. */
  step(client: Pick<Client, 'name' | 'call'>): Promise<unknown>;
  /**
   * The requests that read everything that was ever written. A `dequeue` is repeated until the
   * queue is empty.
   */
  finalReads(): readonly SystemInput[];
}

export type CreateWorkload = (seed: number) => Workload;

const batchSize = 500;

/** An endless sequence of values. */
function drawn<T>(arbitrary: fc.Arbitrary<T>, seed: number): () => T {
  let batch: T[] = [];
  let batches = 0;
  return () => {
    if (batch.length === 0)
      batch = fc.sample(arbitrary, {
        seed: (seed ^ Math.imul(batches++, 0x9e3779b9)) | 0,
        numRuns: batchSize,
        unbiased: true,
      });
    return batch.pop()!;
  };
}

/** A few keys are in use at a time. Keys count from 0, and the values of each key from 1. */
class KeyPool {
  readonly #slots: { key: number; writes: number }[];
  readonly #writesMax: number;
  #count: number;

  constructor(size: number, writesMax: number) {
    this.#slots = Array.from({ length: size }, (_, key) => ({ key, writes: 0 }));
    this.#writesMax = writesMax;
    this.#count = size;
  }

  get slot(): fc.Arbitrary<number> {
    return fc.nat(this.#slots.length - 1);
  }

  toRead(slot: number): number {
    return this.#slots[slot]!.key;
  }

  toWrite(slot: number): readonly [key: number, value: number] {
    if (this.#slots[slot]!.writes === this.#writesMax)
      this.#slots[slot] = { key: this.#count++, writes: 0 };
    return [this.toRead(slot), ++this.#slots[slot]!.writes];
  }

  /**
   * Includes retired keys: a key may retire while a server is down, and nothing else would show
   * what it lost.
   */
  all(): readonly number[] {
    return Array.from({ length: this.#count }, (_, key) => key);
  }
}

const transactions =
  (write: 'append' | 'w'): CreateWorkload =>
  (seed) => {
    const keys = new KeyPool(5, 16);
    const next = drawn(
      fc.array(fc.tuple(fc.boolean(), keys.slot), { minLength: 1, maxLength: 4 }),
      seed,
    );
    const access = ([isRead, slot]: [boolean, number]): MicroOperation =>
      isRead ? ['r', keys.toRead(slot), null] : [write, ...keys.toWrite(slot)];
    return {
      step: (client) => client.call({ type: 'txn', accesses: next().map(access) }),
      finalReads: () => keys.all().map((key) => ({ type: 'txn', accesses: [['r', key, null]] })),
    };
  };

const registers =
  (...types: ('get' | 'put' | 'cas')[]): CreateWorkload =>
  (seed) => {
    const keys = new KeyPool(3, 40);
    const next = drawn(fc.tuple(fc.constantFrom(...types), keys.slot), seed);
    // The last value seen for each key, so that many comparisons succeed.
    const seen = new Map<string, number>();
    return {
      object: 'kv',
      async step(client) {
        const [type, slot] = next();
        const [number, value = 0] = type === 'get' ? [keys.toRead(slot)] : keys.toWrite(slot);
        const key = `k${number}`;
        const inputs = {
          get: { type: 'get', key },
          put: { type: 'put', key, value },
          cas: { type: 'cas', key, from: seen.get(key) ?? 0, to: value },
        } as const;
        const result = await client.call(inputs[type]);
        const current = type === 'get' ? result?.output : value;
        if (result?.outcome === 'ok' && result.output !== false && typeof current === 'number')
          seen.set(key, current);
      },
      finalReads: () => keys.all().map((key) => ({ type: 'get', key: `k${key}` })),
    };
  };

/**
 * Reads become rarer as the set grows, so that the history's size stays proportional to its length.
 */
const set: CreateWorkload = (seed) => {
  const next = drawn(fc.nat(2 ** 30), seed);
  let size = 0;
  return {
    object: 'set',
    step: (client) =>
      client.call(
        next() % (10 + Math.floor(size / 100)) === 0
          ? { type: 'members' }
          : { type: 'add', value: ++size },
      ),
    finalReads: () => [{ type: 'members' }],
  };
};

export const counter =
  (...amounts: number[]): CreateWorkload =>
  (seed) => {
    const next = drawn(fc.tuple(fc.nat(3), fc.constantFrom(...amounts)), seed);
    return {
      object: 'counter',
      step(client) {
        const [choice, amount] = next();
        return client.call(choice === 0 ? { type: 'read' } : { type: 'add', amount });
      },
      finalReads: () => [{ type: 'read' }],
    };
  };

/** Slightly more is enqueued than dequeued, so that the queue has elements to lose. */
const queue: CreateWorkload = (seed) => {
  const next = drawn(fc.nat(99), seed);
  let value = 0;
  return {
    object: 'queue',
    step: (client) =>
      client.call(next() < 55 ? { type: 'enqueue', value: ++value } : { type: 'dequeue' }),
    finalReads: () => [{ type: 'dequeue' }],
  };
};

/**
 * Milliseconds for which a lock is held. A few holders stall, as in a long garbage collection, and
 * outlast a short lease.
 */
const holdMillis = fc.nat(29).map((choice) => (choice === 0 ? 400 : 2));

const lock: CreateWorkload = (seed) => {
  const next = drawn(holdMillis, seed);
  // After a request that did not succeed, a client may hold the lock without knowing it.
  const mayHold = new Set<string>();
  return {
    object: 'lock',
    async step(client) {
      const owner = client.name;
      const acquired = await client.call({ type: 'acquire', owner });
      if (acquired?.outcome === 'info') mayHold.add(owner);
      if (acquired?.output) await sleep(next());
      else if (!mayHold.has(owner)) return;
      const released = await client.call({ type: 'release', owner });
      if (released?.outcome !== 'ok') mayHold.add(owner);
    },
    finalReads: () => [],
  };
};

const fencingLock: CreateWorkload = (seed) => {
  const next = drawn(holdMillis, seed);
  let value = 0;
  return {
    object: 'fencing-lock',
    async step(client) {
      const owner = client.name;
      const { output = null } = (await client.call({ type: 'acquire', owner })) ?? {};
      if (output === null || output === false) return;
      const token = Number(output);
      await sleep(next());
      await client.call({ type: 'write', token, value: ++value });
      await client.call({ type: 'read' });
      await client.call({ type: 'release', owner, token });
    },
    finalReads: () => [{ type: 'read' }],
  };
};

export const workloads = {
  register: registers('get', 'put'),
  'cas-register': registers('get', 'get', 'put', 'cas'),
  set,
  counter: counter(1, 2, 3),
  queue,
  lock,
  'fencing-lock': fencingLock,
  'unique-ids': () => ({
    object: 'unique-ids',
    step: (client) => client.call({ type: 'generate' }),
    finalReads: () => [],
  }),
  'list-append': transactions('append'),
  'rw-register': transactions('w'),
} satisfies Record<string, CreateWorkload>;
