/**
 * Each way to state a requirement fails when it is false, under each way to run, and nothing that
 * was declared and never tried passes. The tables have a row for every option and every member of
 * `Env`, so a new one does not compile without it.
 */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Requirement } from '../../concurrent/accounts.ts';
import {
  assertConcurrent,
  driveBySpec,
  type Env,
  type Options,
  register,
} from '../../concurrent/concurrent.ts';
import { allFaults, allHostFaults } from '../../concurrent/fault-tables.ts';
import { check, sleep, specFile, summary } from './support.ts';

type Subject = Record<'read' | 'last', () => Promise<unknown>>;
type Variant = Partial<Options<Subject>> &
  Partial<Record<'body' | 'result', (env: Env) => unknown>>;
type Name = keyof Options<Subject> | `env.${keyof Env}`;

const fail = (): never => {
  throw new Error('wrong');
};
const failures = [() => false, () => 'too many', () => '', () => new Error('wrong'), fail];
const deny = (_: unknown, env: Env) => env.assert(false, 'wrong');
const spec = { file: specFile('Coin') };
const read = { type: 'read' } as const;

/** The kind of violation, and the false requirements that must give it. Every call returns 7. */
const requirements = {
  object: [
    'not linearizable',
    [
      { object: register() },
      {
        object: class {
          read = () => 8;
        },
      },
      { object: 'specs/lib/objects/Register.tla' },
    ],
  ],
  spec: ['spec', [{ spec, body: (env) => [env.step('Collect'), env.step('Collect')] }]],
  'env.step': ['spec', [{ spec, atEnd: (_, env) => [env.step('Collect'), env.step('Collect')] }]],
  always: ['always', failures.map((always) => ({ always }))],
  atEnd: ['atEnd', failures.flatMap((atEnd) => [{ atEnd }, { atEnd: async () => atEnd() }])],
  finalCalls: [
    'not linearizable',
    [
      {
        finalCalls: [{ type: 'last' }],
        object: class {
          read = () => 7;
          last = () => 8;
        },
      },
    ],
  ],
  'env.assert': [
    'assert wrong',
    [{ body: (env) => deny(0, env) }, { always: deny }, { atEnd: deny }, { cleanup: deny }],
  ],
  refusals: ['unexpected error', [{ refusals: /other/, body: fail }]],
  indeterminate: ['unexpected error', [{ indeterminate: /other/, body: fail }]],
  stepsMax: ['hang', [{ stepsMax: 100, body: () => new Promise(() => {}) }]],
  recoveryMillis: ['hang', [{ recoveryMillis: 100, earlyTimersMax: 0, body: () => sleep(101) }]],
} satisfies Record<Requirement, unknown> & Partial<Record<Name, [string, Variant[]]>>;

type Through = (env: Env) => Promise<() => Promise<unknown>>;
const working: Through = async (env) => () => env.work();

function testOf(
  { body, result = () => 7, ...options }: Variant,
  through = working,
): Options<Subject> {
  return {
    async create(env) {
      const wait = await through(env);
      const call = () =>
        wait()
          .then(() => body?.(env))
          .then(() => result(env));
      return { read: call, last: call };
    },
    ...(options.scenario ? {} : { calls: { read: {} }, runs: 5 }),
    shrink: false,
    ...options,
  };
}

const using = (more: Variant, through?: Through) => (variant: Variant) =>
  testOf({ ...variant, ...more }, through);

/** Every other name is a way to run, or says why it is not. */
const ways: Record<
  Exclude<Name, keyof typeof requirements>,
  string | ((variant: Variant) => Options<Subject> | Promise<Options<Subject>>)
> = {
  calls: using({}),
  scenario: using({ scenario: [[read], [read]] }),
  replay: async (variant) => testOf({ ...variant, replay: (await check(testOf(variant))).token! }),
  strategy: using({ strategy: 'uniform' }),
  shrink: using({ shrink: true }),
  microtasks: using({ microtasks: false, strategy: 'ranks' }),
  clients: using({ clients: 1 }),
  callsMax: using({ callsMax: 1 }),
  runs: using({ runs: 1 }),
  millisMax: using({ millisMax: 1 }),
  seed: using({ seed: 2 }),
  faultsMax: using({ faultsMax: 0 }),
  downMax: using({ downMax: 1 }),
  isRecovering: 'it only narrows downMax',
  sometimes: using({ sometimes: { always: () => true } }),
  knownFailures: using({ knownFailures: /another failure/ }),
  earlyTimersMax: using({ earlyTimersMax: 0 }),
  cleanup: (variant) => testOf({ cleanup() {}, ...variant }),
  'env.wrap': using({}, async (env) =>
    env.wrap('db', async () => {}, { faults: ['error after effect'] }),
  ),
  'env.host': using({}, async (env) => {
    const host = await env.host('api', () => {}, { faults: ['crash'] });
    return () => host.call(() => env.work());
  }),
  'env.database': 'it runs as env.host does, and needs a server',
  'env.work': 'the other rows use it',
  create: 'the other rows use it',
  timeoutMillis: 'it only limits real time',
};

describe.each(Object.entries<[string, Variant[]]>(requirements))(
  'a false %s',
  (_, [kind, variants]) => {
    for (const [name, way] of Object.entries(ways)) {
      if (typeof way === 'string') continue;
      test(`fails with ${name}`, async () => {
        for (const variant of variants)
          expect(await check(await way(variant))).toMatchObject({ verdict: 'violation', kind });
      });
    }
  },
);

test.each(['calls', 'scenario', 'replay', 'shrink', 'env.wrap', 'env.host'] as const)(
  "a false 'serial' fails with %s",
  async (name) => {
    const way = ways[name];
    if (typeof way === 'string') throw new Error(way);
    const counts = new WeakMap<Env, number>();
    const result = async (env: Env) => {
      const count = counts.get(env) ?? 0;
      await env.work();
      return counts.set(env, count + 1).get(env);
    };
    expect((await check(await way({ object: 'serial', runs: 100, result }))).kind).toBe(
      'not serial',
    );
  },
);

test('the same tests pass with true requirements, and count them', async () => {
  const result = await check(testOf({ always: () => true, atEnd() {} }));
  expect(result).toMatchObject({ verdict: 'ok', accounts: { always: 5, atEnd: 5, 'read()': 5 } });
  expect(result.remarks).toBeUndefined();
});

const beside =
  (declare: (env: Env) => unknown): Through =>
  async (env) => {
    await declare(env);
    return env.wrap('db', async () => {}, { faults: ['error after effect'] });
  };

test.each<[string, Options<Subject>]>([
  [
    "'error after effect' of mail was never",
    testOf(
      {},
      beside((env) => env.wrap('mail', () => {}, { faults: ['error after effect'] })),
    ),
  ],
  [
    "'disconnect' of api was never",
    testOf(
      {},
      beside((env) => env.host('api', () => {}, { faults: ['disconnect'] })),
    ),
  ],
  [
    'of db was never injected. faultsMax is 0',
    testOf(
      { faultsMax: 0, scenario: [[read], [read]] },
      beside(() => {}),
    ),
  ],
  ['was never called', testOf({ calls: { read: {}, last: {} }, runs: 1, clients: 1, callsMax: 1 })],
  [
    'finalCalls never',
    {
      ...testOf({ finalCalls: [{ type: 'last' }], refusals: /wrong/ }),
      create: (env) => ({ read: () => env.work(), last: fail }),
    },
  ],
])('vacuous: %s', async (text, options) => {
  expect(await check(options)).toMatchObject({
    verdict: 'vacuous',
    story: expect.stringContaining(text),
  });
});

test('an action of a driver that is never played is vacuous', async () => {
  const driver = () => ({
    actions: { Toss() {}, Collect() {}, Melt() {} },
    state: () => ({ side: 'tails' }),
  });
  expect((await driveBySpec(spec.file, driver, { depth: 1 })).story).toMatch(/Never played.*Melt/);
});

test('a few runs have every fault of every target', async () => {
  const through: Through = async (env) => {
    const faults = allHostFaults.filter((fault) => !/^(disconnect|loss|duplication)$/.test(fault));
    for (const name of ['a', 'b', 'c']) await env.host(name, () => {}, { faults });
    env.wrap(`generated ${Math.random()}`, () => {}, { faults: ['error after effect'] });
    return env.wrap('db', async () => {}, { faults: allFaults.slice(0, 3) });
  };
  for (const seed of [1, 2, 3])
    expect(summary(await check(testOf({ runs: 25, seed }, through)))).toBe('[ok]');
});

test('a large scenario varies its first steps from the start', async () => {
  const create = (env: Env) => {
    let calls = 0;
    return { read: () => env.work(`${calls++}`), last: async () => env.assert(calls, 'first') };
  };
  const scenario = [Array(5).fill(read), Array(5).fill(read), [{ type: 'last' }]];
  expect((await check({ create, scenario, runs: 100 })).kind).toBe('assert first');
});

test('an ok says what it did not check', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  await assertConcurrent(testOf({}));
  await assertConcurrent(testOf({ spec, replay: (await check(testOf({ atEnd: fail }))).token! }));
  expect(log.mock.calls.join('\n')).toMatch(/^\[ok].*no requirement.*\n\[ok].*did not check spec/);
});
