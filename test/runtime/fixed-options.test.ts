/**
 * A node refuses a folder or a peer with other fixed options, and accepts other changeable ones.
 */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { blobStore } from '../../impl/blob-store/blob-store.ts';
import { withOptions } from '../../impl/lib/option-classes.ts';
import type { Protocol } from '../../impl/protocol.ts';
import { raft } from '../../impl/raft/raft.ts';
import { fixedOptionsOf, optionChanges } from '../../impl/runtime/fixed-options.ts';
import type { NodeOptions } from '../../impl/runtime/node.ts';
import { protocolToServe } from '../../scripts/cluster/listen-scope.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { keeper, openKeeper, startKeeper } from './keeper.ts';
import { temporaryFolder } from './temporary-folder.ts';

type Options = Partial<NodeOptions>;

const soon = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });

const kept = (copies: unknown, batch = 1, spares: readonly string[] = []): Options => ({
  protocol: withOptions(
    keeper,
    { copies, batch, spares },
    { fixed: ['copies', 'spares'], changeable: ['batch'], growing: ['spares'] },
  ),
});
const store = (options: object): Options => ({
  protocol: raft({ servers: ['a', 'b'], clients: ['c'], ...options }),
});
const blobs = (options: object): Options => ({
  protocol: blobStore({
    managers: ['m'],
    extentNodes: ['a', 'b', 'c'],
    custodians: ['k'],
    clients: ['f'],
    ...options,
  }),
  changesNodes: true,
});
const timed: Protocol = { ...keeper, readsClock: true };

async function restart(folder: string, options: Options): Promise<void> {
  (await openKeeper(folder, options)).node.close();
}

test.each<[string, Options, Options]>([
  ['copies 2, not 3', blobs({ copies: 2 }), blobs({})],
  [
    'extentNodes ["a","b","c"], not ["a","b","c","d"]',
    blobs({}),
    blobs({ extentNodes: [...'abcd'] }),
  ],
  ['raft.sessionsMax 1000, not 2', blobs({}), blobs({ raft: { sessionsMax: 2 } })],
  ['sessionsMax 1000, not 2', store({}), store({ sessionsMax: 2 })],
  ['tickMillis 10, not 50', { protocol: timed }, { protocol: timed, tickMillis: 50 }],
  ['wallOriginMillis 0, not 7', { protocol: timed }, { protocol: timed, wallOriginMillis: 7 }],
  ['copies null, not "Infinity"', kept(undefined), kept(Number.POSITIVE_INFINITY)],
  ['copies [["x",1]], not [["x",2]]', kept(new Map([['x', 1]])), kept(new Map([['x', 2]]))],
  ['copies "sha256:', kept('x'.repeat(9_000)), kept('x'.repeat(9_001))],
  ['spares ["x"], not []', kept(1, 1, ['x']), kept(1)],
  ['spares ["x"], not ["y","x"]', kept(1, 1, ['x']), kept(1, 1, ['y', 'x'])],
])(
  'a folder that was written with %s is refused, and stays as it is',
  async (text, before, after) => {
    const folder = temporaryFolder();
    await restart(folder, before);
    const identity = readFileSync(join(folder, 'node.json'), 'utf8');
    await expect(restart(folder, after)).rejects.toThrow(`${folder} was written with ${text}`);
    expect(readFileSync(join(folder, 'node.json'), 'utf8')).toBe(identity);
    await restart(folder, before);
  },
);

test.each<[string, Options, Options]>([
  ['other timeouts and sizes', store({}), store({ heartbeatTicks: 5, batchMax: 64, segments: 3 })],
  ['a default that is spelled out', store({}), store({ sessionsMax: 1_000, voters: ['a', 'b'] })],
  ["Raft's servers in another order", store({}), store({ servers: ['b', 'a'] })],
  ['a further client', store({}), { ...store({ clients: ['c', 'd'] }), changesNodes: true }],
  ['fields in another order', kept({ x: 1, y: 2 }), kept({ y: 2, x: 1 })],
  ['another tick, if the protocol reads no clock', {}, { tickMillis: 50 }],
])('a folder opens with %s', async (_, before, after) => {
  const folder = temporaryFolder();
  await restart(folder, before);
  await expect(restart(folder, after)).resolves.toBeUndefined();
});

test.each<[string, Options, Options]>([
  ['a folder without options', {}, kept(2)],
  ['changesOptions', kept(1), { ...kept(2), changesOptions: ['copies'] }],
  ['a growing list', kept(1), kept(1, 1, ['x'])],
])('%s takes new values, which are then fixed', async (_, before, after) => {
  const folder = temporaryFolder();
  await restart(folder, before);
  await restart(folder, after);
  await expect(restart(folder, kept(1))).rejects.toThrow('was written with');
});

test('properties that a protocol does not know are no options', () => {
  const unknown = { self: 'a', secret: 'sixteen characters' };
  expect(store(unknown).protocol?.options).toEqual(store({}).protocol?.options);
  expect(blobs({ port: 7, raft: unknown }).protocol?.options).toEqual(blobs({}).protocol?.options);
});

test('a secret that version 0.2.0 recorded as an option is removed at the next start', async () => {
  const folder = temporaryFolder();
  const options = store({ secret: 'sixteen characters' });
  const fixed = { ...options.protocol?.options?.fixed, secret: 'sixteen characters' };
  await restart(folder, { protocol: { ...(options.protocol as Protocol), options: { fixed } } });
  const identity = () => readFileSync(join(folder, 'node.json'), 'utf8');
  expect(identity()).toContain('sixteen characters');
  await restart(folder, options);
  expect(identity()).not.toContain('sixteen characters');
});

test('peers with other fixed options refuse each other by name, until the new one is corrected', async () => {
  const a = await startKeeper(temporaryFolder(), kept(2));
  const folder = temporaryFolder();
  const wrong = await startKeeper(folder, { ...kept(3), self: 'b' });
  a.node.lead(new Map([['b', wrong.node.port]]));
  await a.node.call('early');
  await soon(() => expect(a.warnings).toEqual(['refuses b, which runs with copies 3, not 2']));
  expect(wrong.warnings).toEqual(['refuses a, which runs with copies 2, not 3']);
  expect([wrong.node.state, wrong.halts, a.halts]).toEqual([[], [], []]);

  wrong.node.close();
  rmSync(folder, { recursive: true });
  const b = await startKeeper(folder, { ...kept(2, 99), self: 'b' });
  a.node.lead(new Map([['b', b.node.port]]));
  await a.node.call('late');
  await soon(() => expect(b.node.state).toEqual(['late']));
});

test('a long list that was recorded as fixed may grow', () => {
  const spares = ['x'.repeat(600)];
  const protocol = withOptions(keeper, { spares }, { fixed: ['spares'], changeable: [] });
  const fits = (ours: string[]) =>
    !optionChanges(fixedOptionsOf({ protocol }), { spares: ours }, ['spares']);
  expect([spares, [...spares, 'y'], ['y', ...spares]].map(fits)).toEqual([true, true, false]);
});

/**
 * What `lockstep run` of version 0.2.0 records in users' folders. Add a new protocol, but never
 * change a value.
 */
const recorded: Record<string, Record<string, unknown>> = JSON.parse(
  readFileSync(join(import.meta.dirname, 'data-folders', 'recorded', 'fixed-options.json'), 'utf8'),
);

test.each(Object.entries(recorded))(
  'the cluster of %s keeps its fixed options, also with --listen',
  async (name, options) => {
    const model = await locateModel(name);
    for (const listening of [undefined, { secret: 'x'.repeat(43), origin: undefined }]) {
      const protocol = protocolToServe(model, { tickMillis: 10, listening });
      expect(protocol.options).toBeDefined();
      const ours = fixedOptionsOf({ protocol });
      expect(optionChanges(options, ours, protocol.options?.growing)).toBeUndefined();
      expect(Object.keys(ours)).toEqual(expect.arrayContaining(Object.keys(options)));
      expect(ours.tickMillis).toBe(options.tickMillis);
    }
  },
);
