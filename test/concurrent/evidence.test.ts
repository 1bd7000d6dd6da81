/** An ok says what never ran, and a mistake of the test is not blamed on the code. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { Cache, MemoryStore } from '../../examples/concurrent/cache.ts';
import { asStore, check, sleep, summary } from './support.ts';

/**
 * Runs the program in a new process, beside `code.mjs`, and returns the JSON lines that it prints.
 */
function run(code: string, program: string): readonly unknown[] {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-inspector-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const url = (path: string): string => new URL(path, import.meta.url).href;
  const entry = `import { checkConcurrent } from '${url('../../concurrent/concurrent.ts')}';`;
  writeFileSync(join(folder, 'code.mjs'), code);
  writeFileSync(join(folder, 'main.mjs'), entry + program);
  const env = { ...process.env, LOCKSTEP_COVERAGE: '', NODE_V8_COVERAGE: '' };
  const args = ['--import', url('../read-typescript.js'), 'main.mjs'];
  const output = execFileSync(process.execPath, args, { cwd: folder, env, timeout: 120_000 });
  return String(output)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

test('each check of a process lists the branches that its own runs did not take', () => {
  const code = `export async function send(request, onError) {
      try { switch (onError) { case String: break; default: }
        return await request();
      } catch (error) {
        return onError(error);
      }
    }
    export class Limits { static { Limits.retries = 3; } }`;
  const program = `import { send } from './code.mjs';
    const assertSane = (now) => { if (now < 0) { throw new Error('never'); } };
    for (const faults of [[], ['error before effect'], []]) {
      const { neverRan, remarks = [] } = await checkConcurrent({
        create: (env) => ({ act: send.bind(null, env.wrap('db', async () => {}, { faults }), String) }),
        calls: { act: {} },
        atEnd: () => Date.now() > 0 || 'never',
        always: () => assertSane(Date.now()),
        runs: 100,
      });
      console.log(JSON.stringify([neverRan, remarks]));
    }`;
  const untaken = [['code.mjs:4'], ['These branches never ran: code.mjs:4.']];
  expect(run(code, program)).toEqual([untaken, [[], []], untaken]);
});

describe("a module's variable", () => {
  const code = `const seen = new Set();
    export const changing = () => () => seen.add({}).size;
    export const own = (keys = new Set()) => () => keys.add({}).size;
    const sizes = [1, 2];
    export const reading = () => (env) => env.work().then(() => sizes[0]);
    let busy = false;
    export const locking = () => async (env) => { busy = true; await env.work(); busy = false; };
    export function sign(number) { if (number < 0) { return '-'; } return '+'; }`;
  const hosts = `import { changing, locking, own, reading, sign } from './code.mjs';
    async function hosts(main, { faults = [], names = ['a'], calmRuns = 0 }) {
      let runs = 0;
      const { verdict, story, remarks } = await checkConcurrent({
        async create(env) {
          const all = [];
          for (const name of names) all.push(await env.host(name, main, { faults }));
          const act = () => env.work().then(() => all[0].call((use) => use(env)));
          const reboots = calmRuns > 0 && ++runs > calmRuns;
          const atEnd = () => { if (reboots) { all[0].inject('crash'); all[0].recover(); } };
          return { act, atEnd };
        },
        calls: { act: {} },
        atEnd: ({ atEnd }) => atEnd(),
        runs: calmRuns + 30,
      });
      console.log(JSON.stringify([verdict, story ?? remarks?.join()]));
    }`;
  const kept = ['unknown', expect.stringMatching(/variable seen .* its changes when a crashes/)];

  test('must not be changed by replicas, nor survive a crash', () => {
    const program = `${hosts}
      const names = ['a', 'b'];
      await hosts(() => own(), { names, faults: ['crash'] });
      await hosts(reading, { names, faults: ['crash'] });
      await hosts(locking, { names });
      await hosts(changing, { faults: ['crash'] });`;
    expect(run(code, program)).toEqual([
      ['ok', null],
      ['ok', null],
      ['unknown', expect.stringMatching(/variable busy .* the replicas share its changes/)],
      kept,
    ]);
  });

  test('is compared even if the first crash comes after many runs', () => {
    const program = `${hosts}
      process.env.LOCKSTEP_COVERAGE = '0';
      await hosts(changing, { calmRuns: 150 });`;
    expect(run(code, program)).toEqual([kept]);
  });

  test("is compared while another tool measures coverage, and that tool's counts stay", () => {
    const program = `import { Session } from 'node:inspector/promises';
      const tool = new Session();
      tool.connect();
      await tool.post('Profiler.enable');
      await tool.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
      ${hosts}
      sign(1);
      await hosts(changing, { faults: ['crash'] });
      await checkConcurrent({ create: (env) => ({ act: () => env.work() }), calls: { act: {} }, runs: 100 });
      sign(1);
      const { result } = await tool.post('Profiler.takePreciseCoverage');
      const { functions } = result.find(({ url }) => url.endsWith('code.mjs'));
      const { ranges } = functions.find(({ functionName }) => functionName === 'sign');
      console.log(JSON.stringify(ranges.map(({ count }) => count)));`;
    expect(run(code, program)).toEqual([kept, [2, 0]]);
  });

  test('leaves a crash undecided if there is no inspector', () => {
    const program = `${hosts}
      process.getBuiltinModule('node:inspector').Session.prototype.connect = () => { throw new Error('denied'); };
      await hosts(() => own(), {});
      await hosts(() => own(), { faults: ['crash'] });`;
    expect(run(code, program)).toEqual([
      ['ok', null],
      ['unknown', expect.stringContaining("without V8's inspector")],
    ]);
  });
});

test('a test that wraps nothing is vacuous, unless it is about microtasks or awaits nothing', async () => {
  const create = () => {
    const store = new MemoryStore();
    return { get: async (key: string) => await store.get(key), put: store.put.bind(store) };
  };
  const cached = { ...asStore, create: () => new Cache(new MemoryStore()), runs: 20 };
  expect(summary(await check(cached))).toMatch(/^\[vacuous].*env\.wrap/);
  expect(summary(await check({ ...asStore, create, microtasks: true }))).toBe('[ok]');
  expect(summary(await check({ ...asStore, create: () => new MemoryStore() }))).toBe('[ok]');
});

test("'serial' says if no result ever differed", async () => {
  const create = (env: Env) => ({ act: () => env.work().then(() => 'done') });
  const { remarks } = await check({ create, calls: { act: {} }, object: 'serial', runs: 10 });
  expect(remarks?.join()).toContain('would not see a lost update');
});

test("'serial' is vacuous if the results hide what a dependency answers", async () => {
  const create = (env: Env) => {
    let row = 0;
    const db = env.wrap('db', {
      load: async () => row,
      save: async (value: number) => (row = value),
    });
    return { deposit: async () => Boolean(await db.save((await db.load()) + 1)) };
  };
  const result = await check({ create, calls: { deposit: {} }, object: 'serial' });
  expect(summary(result)).toMatch(/^\[vacuous].*would not see a lost update/);
});

describe('sometimes', () => {
  /** Each level needs three answers in one order. */
  const climbing = (env: Env) => {
    const subject = {
      level: 0,
      async act() {
        for (let round = 0; round < 8; round++) {
          const order: number[] = [];
          await Promise.all([1, 2, 3].map((one) => env.work().then(() => order.push(one))));
          if (order.join('') !== '321') return;
          subject.level++;
        }
      },
    };
    return subject;
  };
  const options = { create: climbing, calls: { act: {} }, clients: 1, callsMax: 1 };
  type Subject = ReturnType<typeof climbing>;

  test('counts the runs that reach a state, and none is vacuous', async () => {
    const sometimes = { begun: () => true, top: ({ level }: Subject) => level > 8 };
    expect(await check({ ...options, sometimes, runs: 10 })).toMatchObject({
      verdict: 'vacuous',
      story: expect.stringContaining("no run reached 'top'"),
      accounts: { 'sometimes begun': 10, 'sometimes top': 0 },
    });
  });

  test('leads the search to a state that it otherwise misses', async () => {
    const deep = {
      ...options,
      always: ({ level }: Subject) => level < 8,
      runs: 1500,
      shrink: false,
    };
    const levels = [1, 2, 3, 4, 5, 6, 7].map((at) => [at, ({ level }: Subject) => level === at]);
    expect((await check(deep)).verdict).not.toBe('violation');
    expect((await check({ ...deep, sometimes: Object.fromEntries(levels) })).kind).toBe('always');
  });

  test('refuses a predicate that returns no boolean', async () => {
    const sometimes = { late: (async () => false) as never };
    await expect(check({ ...options, sometimes })).rejects.toThrow("'late' returned a promise");
  });
});

describe('the mistake is named', () => {
  const calls = { act: {} };

  test('for a wrapped method that is synchronous', async () => {
    const create = (env: Env) => {
      const client = env.wrap('client', { isClosed: () => false });
      return { act: () => env.assert(!client.isClosed(), 'closed') };
    };
    expect(summary(await check({ create, calls }))).toMatch(/^\[unknown] client.isClosed returns/);
  });

  test('for a fixture with a real date', async () => {
    const expiry = Date.now() + 3_600_000;
    const create = (env: Env) => ({
      act: () => env.assert(Math.abs(Date.now() - expiry) < 7_200_000, 'expired'),
    });
    expect(summary(await check({ create, calls }))).toMatch(/^\[unknown].*starts in 2030/);
  });

  test('for a lock that an earlier run has left held', async () => {
    let tail: Promise<unknown> = Promise.resolve();
    const exclusively = (millis: number) => (tail = tail.then(() => sleep(millis)));
    const refresh = (): unknown => exclusively(50).then(refresh);
    const create = async (env: Env) => {
      await env.host('api', () => void refresh());
      return { act: (millis: number) => exclusively(millis) };
    };
    const result = await check({ create, calls: { act: { millis: fc.constant(1) } } });
    expect(summary(result)).toMatch(/^\[unknown].*kept outside of create/);
  });
});
