/**
 * Convergence for inputs that the models do not generate: odd names, objects as values, huge counts
 * and wide lists.
 */
import { expect, test } from 'vitest';
import { settle } from '../../../harness/simulation/settle.ts';
import { crdts } from '../../../impl/crdts/crdts.ts';
import { gCounter } from '../../../impl/crdts/g-counter.ts';
import { mvRegister } from '../../../impl/crdts/mv-register.ts';
import { pnCounter } from '../../../impl/crdts/pn-counter.ts';
import type { Replica } from '../../../impl/crdts/replica.ts';
import { type RgaNode, root, visibleDots } from '../../../impl/crdts/rga.ts';
import { readObject } from '../../../impl/crdts/store.ts';
import { fromBytes, toBytes } from '../../../impl/runtime/cbor.ts';
import { add, begin, update } from '../../../models/crdts/moves.ts';
import { Stage } from './stage.ts';

const schema = { labels: 'OrSet' } as const;

test('replicas whose names have spaces converge', () => {
  const stage = new Stage(crdts(schema, ['east 1', 'east 2']));
  stage.play(begin('east 1'), update('east 1', 'labels', add('A')));
  const { nodes } = settle(stage.world, { eventsMax: 100 }).world;
  const { state } = nodes.get('east 2') ?? {};
  expect(readObject(schema, (state as Replica).store, 'labels')).toEqual(['A']);
});

test('concurrent objects in an MV register are in the same order before and after they were encoded', () => {
  const written = [{ b: 1, a: 2 }, { a: 3 }, { a: 2, b: 1 }];
  const read = (values: readonly unknown[]) =>
    mvRegister.value(new Map(values.map((value, index) => [`r${index}#1.1`, value])));
  expect(read(written)).toEqual(read(fromBytes(toBytes(written)) as unknown[]));
  expect(read(written)).toHaveLength(2);
  expect(read([['x'], { 0: 'x' }])).toHaveLength(2);
});

test('a counter beyond 2^53 has the same value in whichever order its entries arrived', () => {
  const counts = [
    ['a#1', 2 ** 53],
    ['b#1', 1],
    ['c#1', 1],
  ] as const;
  expect(gCounter.value(new Map(counts))).toBe(gCounter.value(new Map(counts.toReversed())));
  const ups = counts.map(([actor, up]) => [actor, { up, down: 0 }] as const);
  expect(pnCounter.value(new Map(ups))).toBe(pnCounter.value(new Map(ups.toReversed())));
});

test('a list can be read after 150,000 insertions behind one element', () => {
  const node = (time: number): RgaNode => ({
    parent: time === 1 ? root : 'a#1.1',
    time,
    elem: '',
    deleted: [],
  });
  const list = new Map(Array.from({ length: 150_000 }, (_, n) => [`a#1.${n + 1}`, node(n + 1)]));
  expect(visibleDots(list).slice(0, 2)).toEqual(['a#1.1', 'a#1.150000']);
});

test.each([{ periodTicks: 0 }, { bufferMax: 0 }, { unansweredMax: Number.NaN }])(
  'the option %j is refused',
  (option) => expect(() => crdts(schema, ['a', 'b'], option)).toThrow(RangeError),
);
