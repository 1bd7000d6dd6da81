/**
 * Concurrency bugs that were published on npm and later fixed. Each test names methods, options and
 * a property, and no order of calls. The packages are development dependencies, under aliases with
 * their versions.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  blocked,
  checkConcurrent,
  client,
  driveBySpec,
  type Options,
} from '../../concurrent/concurrent.ts';
import { cases } from '../effort.ts';
import { specFile, summary } from './support.ts';

// biome-ignore lint/suspicious/noExplicitAny: several of these versions have no types.
type Untyped = any;

async function load(name: string): Promise<Untyped> {
  const module = await import(name);
  return { ...module.default, ...module };
}

/**
 * DirtyHairy/async-mutex #27: once the lock has been handed to a waiter, `release()` does nothing.
 */
const mutexTest = ({ Mutex }: Untyped): Options<Untyped> => ({
  create() {
    const mutex = new Mutex();
    return { acquire: () => mutex.acquire().then(() => {}), release: () => mutex.release() };
  },
  calls: { acquire: {}, release: {} },
  object: specFile('BlockingMutex'),
});

/**
 * sindresorhus/p-memoize #34: two calls both miss an asynchronous cache, and the function runs
 * twice.
 */
const memoizeTest = ({ default: memoize }: Untyped): Options<Untyped> => ({
  create(env) {
    let version = 0;
    const compute = env.wrap('compute', async () => ++version);
    return { lookUp: memoize(compute, { cache: env.wrap('cache', new Map()) }) };
  },
  calls: { lookUp: { key: fc.constant('k') } },
  object: class ComputedOnce {
    lookUp = () => 1;
  },
});

/** coopernurse/node-pool #159: `clear()` returns while a resource is still being created. */
const poolTest = ({ createPool }: Untyped): Options<Untyped> => ({
  create(env) {
    let open = 0;
    const factory = env.wrap('factory', {
      create: () => ({ number: ++open }),
      destroy: () => void open--,
    });
    const pool = createPool(factory, { min: 1, max: 2 });
    const shutDown = async () => {
      await pool.drain();
      await pool.clear();
      env.assert(open === 0, 'a resource is open after clear()');
    };
    let shutdown: Promise<void> | undefined;
    return { use: () => pool.use(() => env.work()), shutDown: () => (shutdown ??= shutDown()) };
  },
  calls: { use: {}, shutDown: {} },
  refusals: /pool is draining/,
});

const breakerOptions = { errorThresholdPercentage: 1, resetTimeout: 250 };

/** nodeshift/opossum #382: a late success closes an open breaker. */
const breakerTest = ({ default: Breaker }: Untyped): Options<Untyped> => ({
  create(env) {
    const breaker = new Breaker(async (caller: string, isHealthy: boolean) => {
      env.step('Admit', caller);
      await env.work('request', caller);
      if (isHealthy) return caller;
      throw new Error('unavailable');
    }, breakerOptions);
    // The specification has no timeouts, and the constructor replaces 0 with its default.
    breaker.options.timeout = 0;
    breaker.on('success', (caller: string) => env.step('Succeed', caller));
    breaker.on('failure', (...event: Untyped[]) => env.step('Fail', event[2][0]));
    breaker.on('reject', () => env.step('Reject'));
    breaker.on('halfOpen', () => env.step('CoolDown'));
    return breaker;
  },
  calls: { fire: { caller: client, isHealthy: fc.boolean() } },
  refusals: /unavailable|Breaker is open/,
  spec: { file: specFile('Circuit') },
});

/**
 * isaacs/node-lru-cache #389: with `ignoreFetchAbort`, a value that arrives after its caller gave
 * up is lost.
 */
const lruTest = ({ LRUCache }: Untyped): Options<Untyped> => ({
  create(env) {
    const fetched: string[] = [];
    const origin = env.wrap('origin', (key: string) => fetched.push(key));
    const cache = new LRUCache({
      max: 5,
      ignoreFetchAbort: true,
      allowStaleOnFetchAbort: true,
      fetchMethod: (key: string) => origin(key),
    });
    const fetch = (key: string) => cache.fetch(key, { signal: AbortSignal.timeout(20) });
    return { cache, fetched, fetch };
  },
  calls: { fetch: { key: fc.constantFrom('a', 'b') } },
  atEnd: ({ cache, fetched }) => fetched.every((key: string) => cache.has(key)),
});

describe.each([
  {
    buggy: 'async-mutex-0.2.4',
    fixed: 'async-mutex-0.2.6',
    build: mutexTest,
    kind: 'hang',
    calls: 5,
  },
  {
    buggy: 'p-memoize-6.0.2',
    fixed: 'p-memoize-7.0.0',
    build: memoizeTest,
    kind: 'not linearizable',
    calls: 2,
  },
  {
    buggy: 'generic-pool-3.5.0',
    fixed: 'generic-pool-3.6.1',
    build: poolTest,
    kind: 'assert a resource is open after clear()',
    calls: 1,
  },
  { buggy: 'opossum-4.1.0', fixed: 'opossum-4.2.0', build: breakerTest, kind: 'spec', calls: 3 },
  { buggy: 'lru-cache-11.2.4', fixed: 'lru-cache-11.2.5', build: lruTest, kind: 'atEnd', calls: 2 },
])('$buggy', ({ buggy, fixed, build, kind, calls }) => {
  test('has a bug that every seed finds', async () => {
    const options = build(await load(buggy));
    for (let seed = 1; seed <= cases(20, 2); seed++) {
      const result = await checkConcurrent({ ...options, seed, shrink: false });
      expect(result.kind, `seed ${seed}: ${summary(result)}`).toBe(kind);
      expect(result.verdict).toBe('violation');
    }
  });

  test(`shrinks to ${calls} calls, whose token fails there and passes in ${fixed}`, async () => {
    const options = build(await load(buggy));
    const result = await checkConcurrent(options);
    expect(result.calls, result.story).toBe(calls);
    const replay = result.token ?? '';
    expect((await checkConcurrent({ ...options, replay })).story).toBe(result.story);
    expect(summary(await checkConcurrent({ ...build(await load(fixed)), replay }))).toBe('[ok]');
  });

  test(`is fixed in ${fixed}`, async () => {
    const result = await checkConcurrent({ ...build(await load(fixed)), runs: cases(2000, 100) });
    expect(summary(result)).toBe('[ok]');
  });
});

test('a class that returns blocked tells a hang from a call that is right to wait', async () => {
  class Model {
    #isHeld = false;
    acquire() {
      if (this.#isHeld) return blocked;
      this.#isHeld = true;
      return undefined;
    }
    release() {
      this.#isHeld = false;
    }
  }
  const verdictOn = async (name: string) =>
    summary(
      await checkConcurrent({
        ...mutexTest(await load(name)),
        object: Model,
        runs: 300,
        shrink: false,
      }),
    );
  expect(await verdictOn('async-mutex-0.2.4')).toMatch(/^\[violation].*Model would answer/s);
  expect(await verdictOn('async-mutex-0.2.6')).toBe('[ok]');
});

describe('nodeshift/opossum #385: a failure while the breaker is open cancels its timer', () => {
  async function drive(name: string, cover: 'paths' | 'edges') {
    const { default: Breaker } = await load(name);
    const create = (pass: (millis: number) => Promise<void>) => {
      const inFlight = new Map<string, (isHealthy: boolean) => void>();
      const request = async (caller: string) => {
        const isHealthy = await new Promise((resolve) => inFlight.set(caller, resolve));
        inFlight.delete(caller);
        if (!isHealthy) throw new Error('unavailable');
      };
      const breaker = new Breaker(request, breakerOptions);
      const fire = (caller = 'rejected') => breaker.fire(caller).catch(() => {});
      return {
        actions: {
          Admit: fire,
          Reject: fire,
          Succeed: (caller: string) => inFlight.get(caller)?.(true),
          Fail: (caller: string) => inFlight.get(caller)?.(false),
          CoolDown: () => pass(breakerOptions.resetTimeout),
        },
        state() {
          const halfOpen = breaker.pendingClose ? 'ready' : 'trial';
          const circuit = breaker.closed ? 'closed' : breaker.opened ? 'open' : halfOpen;
          return { circuit, inFlight: new Set(inFlight.keys()) };
        },
      };
    };
    return driveBySpec(specFile('Circuit'), create, { cover, depth: 5 });
  }

  test('driveBySpec finds it in 4.2.0, and not in 4.2.1', async () => {
    expect((await drive('opossum-4.2.0', 'paths')).story).toBe(
      'After Admit(c1), Admit(c2), Fail(c1), Fail(c2), CoolDown:\n\ncircuit: "ready" in Circuit, "open" in the code',
    );
    expect((await drive('opossum-4.2.1', 'paths')).verdict).toBe('ok');
  });

  test('playing each transition once misses it', async () => {
    expect((await drive('opossum-4.2.0', 'edges')).verdict).toBe('ok');
  });
});
