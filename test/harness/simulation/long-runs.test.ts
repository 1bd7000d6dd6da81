import { expect, test } from 'vitest';
import { seededRandom } from '../../../harness/lib/random.ts';
import { type Applied, applyDetailed } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { send } from '../../../harness/simulation/network.ts';
import { PastWorlds } from '../../../harness/simulation/past-worlds.ts';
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
    start: () => ({ state: 0, effects: [] }),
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

const listsOf = ({ history, network, nodes }: World) =>
  [history, network.everSent, nodes.get('a')?.records ?? []] as const;

test('past worlds share their long lists, and keep their content', () => {
  const past = new PastWorlds();
  const steps: Applied[] = [];
  const originals: (readonly (readonly unknown[])[])[] = [];
  let world = createWorld(noting, { network: 'set' });
  const take = (event: Event): void => {
    originals.push(listsOf(world));
    const step = applyDetailed(world, event) as Applied;
    steps.push(step);
    world = step.after;
    past.follow(world);
  };
  for (let id = 0; id < 1200; id++) {
    // The calls of b stay open while many of a begin and end.
    if (id % 300 === 0) take({ type: 'call', node: 'b', operation: id });
    if (id % 300 === 299) take({ type: 'timer', node: 'b', timer: 'end' });
    take({ type: 'call', node: 'a', operation: id });
    if (id !== 1000) take({ type: 'timer', node: 'a', timer: 'end' });
    else {
      take({ type: 'crash', node: 'a' });
      take({ type: 'rollBack', node: 'a', records: 900 });
      take({ type: 'restart', node: 'a' });
    }
  }
  const same = (one: readonly unknown[], other: readonly unknown[] = []): boolean =>
    one.length === other.length && one.every((item, at) => item === other[at]);
  const pairs = steps.map(({ before }, at) => [listsOf(before), originals[at] ?? []] as const);
  expect(pairs.every(([now, then]) => now.every((list, at) => same(list, then[at])))).toBe(true);
  const [now, then] = pairs[1800] as (typeof pairs)[number];
  expect(now.map((list, at) => list === then[at])).toEqual([false, false, false]);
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
