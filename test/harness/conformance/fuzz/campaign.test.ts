/**
 * Campaigns alone find the flaws that need a file, a clock, an ordered link or a crash, and pass
 * the same protocols without those flaws. requirement-matrix.test.ts has each kind of requirement.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { model as replication } from '../../../../examples/viewstamped-replication/model.ts';
import { Campaign } from '../../../../harness/conformance/fuzz/campaign.ts';
import { Fuzzer } from '../../../../harness/conformance/fuzz/fuzzer.ts';
import { Walk } from '../../../../harness/conformance/fuzz/walk.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import {
  clusterInvariant,
  defineModel,
  defineSettings,
  input,
  type Program,
  type World,
} from '../../../../harness/model-api.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import type { Effect, Envelope } from '../../../../impl/protocol.ts';

const spec = await loadFor({ specs: '' }, noConfig);

/** The node `a` counts inputs and announces its count. The node `b` has the last that it heard. */
interface Counter {
  readonly count: number;
  readonly hasSkipped?: boolean;
}
type Counting = Program<Counter, Envelope & Counter, number, never, unknown, Effect>;
type Scope = Partial<Model['replay']>;

function announce(count: number): Effect {
  const message = { type: 'Count', source: 'a', dest: 'b', count };
  return { kind: 'send', message };
}

const counting = (effectsOf: (count: number) => readonly Effect[]): Counting => ({
  start: (_, records, files) => ({
    state: { count: records.at(-1) ?? files.get('log')?.length ?? 0 },
    effects: [],
  }),
  input: ({ count }) => ({ state: { count: count + 1 }, effects: effectsOf(count + 1) }),
  synced: (state, tag) => {
    const [synced, count] = tag.split(' ');
    const syncData: Effect = { kind: 'sync', file: 'log', tag: `data ${count}` };
    return { state, effects: [synced === 'directory' ? syncData : announce(Number(count))] };
  },
  receive: (state, { count }) => ({
    state: { count, hasSkipped: count !== state.count + 1 },
    effects: [],
  }),
});

function modelOf(
  program: Counting,
  scope: Scope,
  isBad: (a: Counter, b: Counter, world: World) => boolean,
): Model {
  const holds = (world: World): boolean => {
    const [a, b] = ['a', 'b'].map((node) => world.nodes.get(node)?.state as Counter | undefined);
    return a === undefined || b === undefined || !isBad(a, b, world);
  };
  return defineModel({
    name: 'counter',
    replay: {
      protocol: { name: 'counter', nodes: ['a', 'b'], clients: [], program: () => program },
      workload: () => [input('a', 'count')],
      faults: [],
      crashable: ['a'],
      ...scope,
    },
    invariants: [clusterInvariant('no bad state', (_, world) => holds(world))],
  });
}

function searched(model: Model, events: number, seed = 1): Fuzzer {
  const fuzzer = new Fuzzer(model, spec, { seed });
  while (fuzzer.counts.events < events && !fuzzer.failing) fuzzer.next(['campaigns']);
  return fuzzer;
}

const isForgotten = (a: Counter, b: Counter): boolean => a.count < b.count;
const persist = (record: number): Effect => ({ kind: 'persist', record });
const append = (count: number): readonly Effect[] => [
  { kind: 'write', file: 'log', offset: count - 1, bytes: 'x' },
  { kind: 'sync', file: '/', tag: `directory ${count}` },
];
const volatile = counting((count) => [announce(count)]);
const connection = () => ({ order: 'fifo', lossy: false, duplicating: false }) as const;

/** The timer of `a` is shorter than that of `b`, and each counts once. */
const racing: Counting = {
  start: (self) => ({
    state: { count: 0 },
    effects: [{ kind: 'setTimer', timer: 'end', ticks: self === 'a' ? 100 : 110 }],
  }),
  timeout: () => ({ state: { count: 1 }, effects: [] }),
  receive: () => undefined,
};

test.each<[string, (isFlawed: boolean) => Model]>([
  [
    'a crash',
    (isFlawed) =>
      modelOf(
        isFlawed ? volatile : counting((count) => [persist(count), announce(count)]),
        { faults: ['crash'] },
        isForgotten,
      ),
  ],
  [
    'a crash between two effects',
    (isFlawed) =>
      modelOf(
        counting((count) => [announce(count), persist(count)]),
        { faults: isFlawed ? ['crash', 'crash in the middle of a step'] : ['crash'] },
        isForgotten,
      ),
  ],
  [
    'a crash before the sync of a file',
    (isFlawed) =>
      modelOf(
        counting((count) => [...append(count), ...(isFlawed ? [announce(count)] : [])]),
        { faults: ['crash'] },
        isForgotten,
      ),
  ],
  [
    'a completed sync',
    (isFlawed) => modelOf(counting(append), {}, (_, b) => isFlawed && b.count > 1),
  ],
  [
    'six messages on an ordered link',
    (isFlawed) =>
      modelOf(
        volatile,
        { faults: ['loss', 'reordering'], options: { link: connection } },
        (_, b) => (isFlawed ? b.count >= 6 : b.hasSkipped === true),
      ),
  ],
  [
    'a loss on an ordered link',
    (isFlawed) =>
      modelOf(volatile, { faults: isFlawed ? ['loss'] : [] }, (_, b) => b.hasSkipped === true),
  ],
  [
    'clocks that drift',
    (isFlawed) =>
      modelOf(
        racing,
        { faults: ['clock drift'], clock: { share: 1, drift: isFlawed ? 0.2 : 0.01 } },
        isForgotten,
      ),
  ],
  [
    'the clock that only some runs have',
    (isFlawed) =>
      modelOf(racing, { clock: { share: isFlawed ? 0.1 : 0 } }, (a, _, { clock }) =>
        Boolean(clock && a.count),
      ),
  ],
  [
    'a drawn setting',
    (isFlawed) => {
      const scope = () => ({ workload: () => [input(isFlawed ? 'b' : 'a', 'count')] });
      const settings = defineSettings({ draw: (fc) => fc.constant(1), scope });
      return modelOf(volatile, { settings }, isForgotten);
    },
  ],
])('campaigns find a flaw that needs %s, and pass the correct model', (_, modelWith) => {
  expect(searched(modelWith(true), 100_000).failing?.run.found).toMatchObject({
    name: 'no bad state',
  });
  expect(searched(modelWith(false), 8_000)).toMatchObject({
    failing: undefined,
    counts: { unconfirmed: 0 },
  });
});

test('every event of a campaign is counted', () => {
  const take = vi.spyOn(Walk.prototype, 'take');
  onTestFinished(() => void vi.restoreAllMocks());
  const { counts } = searched(replication, 3_000);
  expect(take.mock.results.filter(({ value }) => value !== undefined)).toHaveLength(counts.events);
});

test('a seed determines the campaigns', () => {
  const [first, again, other] = [1, 1, 2].map((seed) => searched(replication, 5_000, seed).counts);
  expect(first).toEqual(again);
  expect(first).not.toEqual(other);
});

test('campaigns get few of the events of a short search, and many of a longer one', () => {
  const explore = vi.spyOn(Campaign.prototype, 'explore');
  onTestFinished(() => void vi.restoreAllMocks());
  const fuzzer = new Fuzzer(replication, spec, { seed: 1 });
  const shareOf = (events: number): number => {
    const end = fuzzer.counts.events + events;
    let own = 0;
    while (fuzzer.counts.events < end) {
      const before = fuzzer.counts.events;
      explore.mockClear();
      fuzzer.next();
      if (explore.mock.calls.length > 0) own += fuzzer.counts.events - before;
    }
    return own / events;
  };
  const short = shareOf(10_000);
  expect(short).toBeGreaterThan(0.02);
  expect(short).toBeLessThan(0.15);
  expect(shareOf(20_000)).toBeGreaterThan(0.3);
});
