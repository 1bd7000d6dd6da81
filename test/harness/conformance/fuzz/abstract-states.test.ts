/** What the search can tell apart: the entries of tables, timers, members, and `sometimes`. */
import { expect, test } from 'vitest';
import { AbstractStates } from '../../../../harness/conformance/fuzz/abstract-states.ts';
import { Explorer } from '../../../../harness/conformance/fuzz/explorer.ts';
import { Fuzzer } from '../../../../harness/conformance/fuzz/fuzzer.ts';
import { restore, stored } from '../../../../harness/conformance/fuzz/stored-corpus.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import { createRandom } from '../../../../harness/conformance/run/random.ts';
import { defineModel, input, type Program, type World } from '../../../../harness/model-api.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';

const nodes = ['a', 'b', 'c', 'd', 'e'];
type States = (node: string) => unknown;

/** Only the node `a` has the timers. */
function worldOf(states: States, timers: readonly string[] = []): World {
  const start = (self: string) => ({
    state: states(self),
    effects: (self === 'a' ? timers : []).map(
      (timer) => ({ kind: 'setTimer', timer, ticks: 1 }) as const,
    ),
  });
  const program = () => ({ start, receive: () => undefined });
  return createWorld({ name: 'still', nodes, clients: [], program });
}

function abstracted(initial: States, states: States, timers?: readonly string[]): Set<string> {
  const before = worldOf(initial);
  const world = worldOf(states, timers);
  const found = new Set<string>();
  const place = { world, trail: undefined, pasts: new Map(), delayed: [], reached: [] };
  const abstract = new AbstractStates(before);
  const onState = (view: string, state: number) => found.add(`${view} ${state}`);
  abstract.ofPlace(place, before, onState);
  abstract.ofTables(world, before, onState);
  return found;
}

type Entries = readonly (readonly [string, unknown])[];

test.each<[string, (entries: Entries) => unknown]>([
  ['a map', (entries) => new Map(entries)],
  ['an object', (entries) => Object.fromEntries(entries)],
  ['a map of maps', (entries) => new Map([[7, new Map(entries)]])],
])('the entries of %s count by their status and order, not by key or magnitude', (_, tableOf) => {
  const having = (key: string, atA: object, elsewhere: object) =>
    abstracted(
      () => ({ table: tableOf([]) }),
      (node) => ({ table: tableOf([[key, node === 'a' ? atA : elsewhere]]) }),
    );
  const entry = (status: string, ballot: number) => ({ status, ballot });
  const ahead = having('k1', entry('accepted', 2), entry('accepted', 1));
  expect(having('k2', entry('accepted', 9), entry('accepted', 5))).toEqual(ahead);
  expect(having('k1', entry('accepted', 1), entry('accepted', 1))).not.toEqual(ahead);
  expect(having('k1', entry('chosen', 2), entry('accepted', 1))).not.toEqual(ahead);
});

test('a timer counts by its kind, and by the entry that it names', () => {
  const states = () => ({ seen: new Map(Object.entries({ b: 'suspect', c: 'alive' })) });
  const having = (...timers: string[]) => abstracted(() => ({ seen: new Map() }), states, timers);
  expect(having('doubt b 1')).toEqual(having('doubt b 2'));
  expect(having('doubt b 1')).not.toEqual(having('doubt c 1'));
  expect(having('probe')).not.toEqual(having());
});

test('quorums are counted among changed members, and not among the senders of replies', () => {
  const having = (first: readonly string[], longest: readonly string[]) =>
    abstracted(
      () => ({ names: first, size: 0 }),
      (node) => ({ names: ['c', 'd', 'e'], size: longest.includes(node) ? 2 : 1 }),
    );
  const members = ['a', 'b', 'c'];
  expect(having(members, ['a', 'c'])).toEqual(having(members, ['b', 'e']));
  expect(having(members, ['a', 'c'])).not.toEqual(having(members, ['c', 'd']));
  expect(having([], ['a', 'c'])).toEqual(having([], ['c', 'd']));
});

/** A combination lock. Its state is a text of digits, in which the abstract states see nothing. */
const code = '3141592';
const lock: Program<string, never, never, never, number> = {
  start: () => ({ state: '#', effects: [] }),
  receive: () => undefined,
  input: (state, digit) => ({
    state: `#${code}`.startsWith(state + digit) ? state + digit : '#',
    effects: [],
  }),
};
const has = (digits: number) => (world: World) =>
  String(world.nodes.get('a')?.state).length > digits;
const locked: Model = defineModel({
  name: 'lock',
  replay: {
    protocol: { name: 'lock', nodes: ['a'], clients: [], program: () => lock },
    workload: () => [1, 2, 3, 4, 5, 9].map((digit) => input('a', digit)),
    faults: [],
    settled: (world) => !has(code.length)(world),
  },
});
const steered: Model = {
  ...locked,
  sometimes: Object.fromEntries([2, 4, 5, 6, 7].map((digits) => [`${digits} digits`, has(digits)])),
};

test('the search continues from the predicates of `sometimes`, and counts its walks there', async () => {
  const spec = await loadFor({ specs: '' }, noConfig);
  const searched = (model: Model): Fuzzer => {
    const fuzzer = new Fuzzer(model, spec, { seed: 1 });
    while (fuzzer.counts.runs < 6000 && !fuzzer.failing) fuzzer.next(['fixed']);
    return fuzzer;
  };
  expect(searched(locked).failing).toBeUndefined();
  const { failing, ledger } = searched(steered);
  expect(failing?.run.found?.kind).toBe('settled');
  const accounts = ledger.total().filter(({ kind }) => kind === 'sometimes');
  expect(accounts.map(({ count }) => count > 0)).toEqual(Array(5).fill(true));
});

test('a stored corpus keeps the way to a predicate', () => {
  const [first, second] = [1, 2].map((seed) => new Explorer(steered, createRandom(seed))) as [
    Explorer,
    Explorer,
  ];
  for (let walk = 0; walk < 3000; walk++) first.explore();
  expect([...restore(stored(first), second)].filter(Boolean)).toEqual([]);
  expect(second.predicates.endRun()).toContain('4 digits');
});
