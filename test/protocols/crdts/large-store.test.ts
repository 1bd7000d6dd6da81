/**
 * With more entries than the models reach: deltas give what joins give, and records stay small and
 * recover the same store.
 */
import { expect, test } from 'vitest';
import { keyOf } from '../../../harness/simulation/key.ts';
import { storeFrom, storeMessage } from '../../../impl/crdts/message.ts';
import { type Replica, type ReplicaEffect, recover } from '../../../impl/crdts/replica.ts';
import { replicaProgram } from '../../../impl/crdts/replica-program.ts';
import { readObject } from '../../../impl/crdts/store.ts';
import type { Step } from '../../../impl/protocol.ts';
import { toBytes } from '../../../impl/runtime/cbor.ts';

const schema = { labels: 'OrSet', text: 'Rga' } as const;
const program = replicaProgram(schema, ['a', 'b']);

/**
 * Replica a adds 200 labels and letters and removes every other one. After each update both
 * synchronize and collect garbage.
 */
function run(): { readonly a: Replica; readonly b: Replica; readonly effectsOfA: ReplicaEffect[] } {
  const states = new Map(
    ['a', 'b'].map((name) => [name, program.start(name, [], new Map()).state]),
  );
  const effectsOfA: ReplicaEffect[] = [];
  const take = (
    name: string,
    handler: (state: Replica) => Step<Replica, ReplicaEffect> | undefined,
  ) => {
    const { state, effects } = handler(states.get(name) as Replica) as Step<Replica, ReplicaEffect>;
    states.set(name, state);
    if (name === 'a') effectsOfA.push(...effects);
    for (const effect of effects)
      if (effect.kind === 'send')
        take(effect.message.dest, (other) => program.receive(other, effect.message));
  };
  const update = (object: string, change: unknown) => {
    take('a', (state) => program.input?.(state, { type: 'update', object, update: change }));
    take('a', (state) => program.timeout?.(state, 'sync b'));
    take('b', (state) => program.timeout?.(state, 'sync a'));
    for (const name of ['a', 'b']) take(name, (state) => program.timeout?.(state, 'gc'));
  };
  take('a', (state) => program.input?.(state, { type: 'begin', incarnation: 1 }));
  for (let n = 1; n <= 200; n++) update('text', { type: 'insert', after: '', elem: `e${n}` });
  for (let n = 1; n <= 200; n++) update('labels', { type: 'add', elem: `e${n}` });
  for (let n = 1; n <= 200; n += 2) {
    update('text', { type: 'delete', target: `a#1.${n}` });
    update('labels', { type: 'remove', elem: `e${n}` });
  }
  return { a: states.get('a') as Replica, b: states.get('b') as Replica, effectsOfA };
}

const { a, b, effectsOfA } = run();
const records = effectsOfA.flatMap((effect) => (effect.kind === 'persist' ? [effect.record] : []));

test('replicas converge, and the index of a set is that of its additions', () => {
  const left = Array.from({ length: 100 }, (_, index) => `e${200 - 2 * index}`);
  expect(readObject(schema, b.store, 'text')).toEqual(left);
  expect(readObject(schema, b.store, 'labels')).toEqual(left.toSorted());
  expect(keyOf(b.store)).toBe(keyOf(storeFrom(schema, storeMessage(a.store))));
});

test('no record grows with the store, and the records recover it', () => {
  expect(Math.max(...records.map((record) => toBytes(record).length))).toBeLessThan(200);
  expect(keyOf(recover(schema, records))).toBe(keyOf({ store: a.store, buffer: a.buffer }));
});

test('the whole state of a large store is sent less often, and its deltas are not', () => {
  const ticksOf = (timer: string) =>
    program.timeout?.(a, timer)?.effects.find((one) => one.kind === 'setTimer')?.ticks ?? 0;
  expect(ticksOf('state b')).toBeGreaterThan(3 * ticksOf('sync b'));
});
