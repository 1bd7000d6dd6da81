/** Checked steps know who acted, and a limit or a mistake of `observe` is no violation. */
import { connect, createServer } from 'node:net';
import { describe, expect, test } from 'vitest';
import { client, type Env } from '../../concurrent/concurrent.ts';
import { check, specFile, summary } from './support.ts';

const file = specFile('Holder');

describe.each([{ unloggedMax: 0 }, { unloggedMax: 2 }])('with %j', (limits) => {
  const locking = (freesAny: boolean, nobody: string | undefined) => (env: Env) => ({
    holder: 'None' as string | undefined,
    async run(name: string) {
      if (this.holder === 'None' || this.holder === nobody) this.holder = name;
      await env.work();
      if (freesAny || this.holder === name) this.holder = nobody;
    },
  });
  const calls = { run: { client } };
  const spec = { file, observe: ({ holder }: { holder: unknown }) => ({ holder }), ...limits };
  const actions = {
    run: (name: string) =>
      [
        ['Take', name],
        ['Free', name],
      ] as const,
  };

  test('spec.actions ties a change to its caller, and an ok without it says so', async () => {
    const named = { calls, spec: { ...spec, actions } };
    expect(summary(await check({ ...named, create: locking(true, 'None') }))).toMatch(
      /^\[violation].*made for run\("c2"\) of c2.*allows only: Take\("c2"\), Free\("c2"\)/s,
    );
    expect(summary(await check({ ...named, create: locking(false, 'None') }))).toBe('[ok]');
    const { remarks } = await check({ calls, spec, create: locking(true, 'None') });
    expect(remarks?.join()).toContain('another caller would pass');
  });

  test.each([
    [false, /^\[violation].*env.step says that this change is Use/s],
    [true, /^\[ok]/],
  ])('a success that env.step names needs its step (atomic: %s)', async (isAtomic, report) => {
    const create = (env: Env) => {
      const subject = { uses: 0, act: () => use().then(() => env.step('Use')) };
      const use = async (): Promise<void> => {
        const { uses } = subject;
        await env.work();
        subject.uses = Math.max(subject.uses, (isAtomic ? subject.uses : uses) + 1);
      };
      return subject;
    };
    const observe = ({ uses }: { uses: number }) => ({ uses });
    const result = await check({ create, calls: { act: {} }, spec: { file, observe, ...limits } });
    expect(summary(result)).toMatch(report);
  });

  test.runIf(limits.unloggedMax === 0)('undefined for nobody is unknown', async () => {
    const result = await check({ calls, spec, create: locking(false, undefined) });
    expect(summary(result)).toMatch(/^\[unknown].*passes with another/);
  });
});

const counting = { file, observe: ({ uses }: { uses: number }) => ({ uses }), unloggedMax: 0 };

test('with microtasks: false only the ends of turns count, and otherwise the report names that', async () => {
  const create = (env: Env) => ({
    uses: 0,
    async act() {
      await env.work();
      this.uses += 5;
      await undefined;
      this.uses -= 4;
    },
  });
  const options = { create, calls: { act: {} }, spec: counting, runs: 10 };
  expect(summary(await check(options))).toMatch(/^\[violation].*set microtasks: false/s);
  expect(summary(await check({ ...options, microtasks: false }))).toBe('[ok]');
});

test.each([
  [1, /^\[ok]/],
  [2, /^\[violation]/],
])('a chunk allows one step for each message (the server takes %i)', async (steps, report) => {
  const create = async (env: Env) => {
    const subject = { uses: 0, act: () => env.work().then(() => void socket.write('x')) };
    const count = ({ length }: Buffer): number => (subject.uses += steps * length);
    await env.host('api', () => createServer((peer) => peer.on('data', count)).listen(70));
    const socket = connect(70, 'api');
    return subject;
  };
  const options = { create, calls: { act: {} }, spec: counting, runs: 20, shrink: false };
  expect(summary(await check(options))).toMatch(report);
});

test('a wrong type beside a hidden variable is unknown', async () => {
  const create = (env: Env) => ({
    batches: [] as number[][],
    async act() {
      await env.work();
      this.batches = [[0]];
    },
  });
  const spec = { ...counting, observe: ({ batches }: { batches: unknown }) => ({ batches }) };
  expect(summary(await check({ create, calls: { act: {} }, spec }))).toMatch(/only in type/);
});

test('a search that reaches its limit says what to observe or name', async () => {
  const create = (env: Env) => ({
    count: 0,
    async act() {
      this.count = await env.work().then(() => 2);
    },
  });
  const observe = ({ count }: { count: number }) => ({ count });
  const spec = { file: specFile('Secret'), observe, unloggedMax: 0 };
  const result = await check({ create, calls: { act: {} }, spec, millisMax: 1 });
  expect(summary(result)).toMatch(/^\[unknown].*observe more of the hidden.*spec\.actions/s);
});

test.each<[string, object]>([
  ['which the test does not call', { actions: { other: () => [] } }],
  ['must return a list', { actions: { act: () => 'Use' } }],
  ['Spin is not an action', { actions: { act: () => [['Spin']] } }],
  ['needs spec.observe', { actions: { act: () => [] }, observe: undefined }],
])('refused: %s', async (message, mistake) => {
  const create = () => ({
    uses: 0,
    act() {
      this.uses++;
    },
  });
  const spec = { ...counting, ...mistake };
  await expect(check({ create, calls: { act: {} }, spec })).rejects.toThrow(message);
});
