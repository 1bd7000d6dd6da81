import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { seededRandom } from '../../../harness/lib/random.ts';
import { apply } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { callsOf, openOperation, openOperations } from '../../../harness/simulation/history.ts';
import { withItem } from '../../../harness/simulation/long-lists.ts';
import { send } from '../../../harness/simulation/network.ts';
import { firstOfEachKind } from '../../../harness/simulation/sent-messages.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Envelope, Protocol } from '../../../impl/protocol.ts';

const note = (id: number) => ({ type: 'Note', source: 'a', dest: 'b', id });

/** A call stores and sends its number, and ends when the timer fires. */
const noting = {
  name: 'noting',
  nodes: ['a', 'b'],
  clients: ['a', 'b'],
  program: (self: string) => ({
    start: (_: string, records: readonly number[]) => ({
      state: structuredClone(records).length,
      effects: [],
    }),
    call: (state: number, id: number) => ({
      state,
      effects: [
        { kind: 'persist', record: id },
        { kind: 'send', message: { ...note(id), source: self } },
        { kind: 'setTimer', timer: 'end', ticks: 1 },
      ],
    }),
    timeout: (state: number) => ({
      state,
      effects: [{ kind: 'complete', outcome: { type: 'ok', output: 0 } }],
    }),
  }),
} as unknown as Protocol;

test('every world of a long run keeps its history, its records and its sent messages', () => {
  let world = createWorld(noting, { network: 'set' });
  const take = (event: Event): void => {
    world = apply(world, event) as World;
  };
  const waiting: World[] = [];
  for (let id = 0; id < 1300; id++) {
    // The calls of b stay open while many of a begin and end.
    if (id % 300 === 0) take({ type: 'call', node: 'b', operation: id });
    if (id % 300 === 299) take({ type: 'timer', node: 'b', timer: 'end' });
    take({ type: 'call', node: 'a', operation: id });
    waiting.push(world);
    take({ type: 'timer', node: 'a', timer: 'end' });
  }
  for (const id of [10, 1019, 1020, 1023, 1024, 1025, 1198, 1199, 1200, 1299]) {
    const past = waiting[id] as World;
    const callsOfB = Math.floor(id / 300) + 1;
    const open = id % 300 === 299 ? [id] : [id - (id % 300), id];
    const operations = (all: World['history']) => all.map(({ operation }) => operation);
    expect(past.nodes.get('a')?.records).toEqual([...Array(id + 1).keys()]);
    expect(past.network.everSent.length).toBe(id + 1 + callsOfB);
    expect(operations(past.history.filter(({ outcome }) => !outcome))).toEqual(open);
    expect(operations(openOperations(past))).toEqual(open);
    expect(openOperation(past, 'a')?.operation).toBe(id);
    expect(['a', 'b', 'c'].map((node) => callsOf(past, node))).toEqual([id + 1, callsOfB, 0]);
  }
  take({ type: 'crash', node: 'a' });
  take({ type: 'restart', node: 'a' });
  expect(world.nodes.get('a')?.state).toBe(1300);
});

test('a long history that grows in place, as in a soak, is read afresh each time', () => {
  const history = Array.from({ length: 1100 }, (_, invoke) => ({
    process: 'a',
    operation: 0,
    invoke,
  }));
  const world = { ...createWorld(noting, { network: 'set' }), history };
  expect(callsOf(world, 'b')).toBe(0);
  history.push({ process: 'b', operation: 7, invoke: 1100 });
  expect([callsOf(world, 'b'), openOperation(world, 'b')?.operation]).toEqual([1, 7]);
});

test("a model cannot change a node's records", () => {
  const world = apply(createWorld(noting, { network: 'set' }), {
    type: 'call',
    node: 'a',
    operation: 1,
  });
  expect(() => (world!.nodes.get('a')!.records as unknown[]).pop()).toThrow(TypeError);
});

test('a long list reads as an array does, in each of its versions, and cannot be changed', () => {
  const items = Array.from({ length: 33_000 }, (_, at) => [at]);
  const first = items.reduce<readonly number[][]>((all, item, at) => withItem(all, at, item), []);
  const second = withItem(first, 1234, [-1]);
  const readers: ((list: readonly number[][]) => unknown)[] = [
    (list) => [Array.isArray(list), list.length, list[1234], list[33_000], list.at(-1)],
    (list) => [5 in list, 33_000 in list, '01' in list],
    (list) => [...list],
    (list) => list,
    (list) => inspect(list),
    (list) => [[0]].concat(list),
    (list) => list.findLastIndex(([value]) => value === 1234),
    (list) => list.slice(1230, 1240),
    (list) => Object.values(list),
    (list) => Object.freeze(list).map(([value]) => value),
  ];
  expect(() => (first as number[][]).reverse()).toThrow(TypeError);
  for (const read of readers) {
    expect(JSON.stringify(read(first))).toBe(JSON.stringify(read(items)));
    expect(JSON.stringify(read(second))).toBe(JSON.stringify(read(items.with(1234, [-1]))));
  }
});

test('a long list of sent messages has each message once, on every branch of a search', () => {
  const world = createWorld(noting, { network: 'set' });
  const random = seededRandom(1);
  const everSent: Envelope[] = Array.from({ length: 510 }, (_, id) => note(id));
  const networks = [{ ...world.network, everSent: everSent as readonly Envelope[] }];
  for (let round = 0; round < 6000; round++) {
    const from = networks[Math.floor(random() ** 0.3 * networks.length)] as World['network'];
    const id = 480 + Math.floor(random() * (round % 2 === 0 ? 60 : 6000));
    const isKnown = from.everSent.some((each) => Reflect.get(each, 'id') === id);
    const next = send(world, from, note(id)) as World['network'];
    expect(next.everSent.length - from.everSent.length).toBe(isKnown ? 0 : 1);
    networks.push(next);
  }
});

test('the first message of each type on each link is known on every branch of a search', () => {
  const world = createWorld(noting, { network: 'set' });
  const everSent: readonly Envelope[] = Array.from({ length: 600 }, (_, id) => note(id));
  const sending = (...messages: readonly Envelope[]) =>
    messages.reduce((network, message) => send(world, network, message)!, {
      ...world.network,
      everSent,
    }).everSent;
  const back = { ...note(1), source: 'b', dest: 'a' };
  const other = { ...note(1), type: 'Other' };
  expect(firstOfEachKind(sending(back, note(600), other))).toEqual([note(0), back, other]);
  expect(firstOfEachKind(sending(other, note(600)))).toEqual([note(0), other]);
});
