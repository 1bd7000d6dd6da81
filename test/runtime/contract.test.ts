/**
 * What impl/protocol.ts promises to programs, asked of the simulated machine and of the real one
 * alike: else the simulator would prove things about a world that there is not.
 */
import fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Effect, Outcome, StorageEffect } from '../../impl/protocol.ts';
import { cases } from '../effort.ts';
import { type Machine, realMachine, type Say, simulatedMachine } from './machines.ts';

const done: Effect<Say> = { kind: 'complete', outcome: { type: 'ok', output: 'done' } };
const persist = (record: unknown): Effect<Say> => ({ kind: 'persist', record });
const say = (text: string, dest = 'b'): Effect<Say> => ({
  kind: 'send',
  message: { type: 'Say', source: 'a', dest, text },
});
const write = (file: string, bytes: string, offset = 0): StorageEffect => ({
  kind: 'write',
  file,
  offset,
  bytes,
});

describe.each([
  ['the simulated machine', simulatedMachine, 'in order'],
  ['the real machine', () => realMachine(), 'in order'],
  ['datagrams', () => realMachine({ isDatagram: () => true }), 'in any order'],
])('on %s', (_name, begin, order) => {
  const started = async (): Promise<Machine> => {
    const machine = await begin();
    onTestFinished(() => machine.end());
    return machine;
  };

  test('what was persisted is there after a crash, in its order', async () => {
    const machine = await started();
    const outcome: Outcome = { type: 'ok', output: 'done' };
    expect(await machine.call('a', [persist(1), persist({ two: [2] }), done])).toEqual(outcome);
    expect(await machine.call('a', [persist('three'), done])).toEqual(outcome);
    await machine.restart('a');
    expect((await machine.state('a')).records).toEqual([1, { two: [2] }, 'three']);
  });

  test('effects are carried out in their order, up to a halt and not behind it', async () => {
    const machine = await started();
    const halt: Effect<Say> = { kind: 'halt', reason: 'enough' };
    const before = [persist(1), write('f', 'old'), say('one')];
    await machine.call('a', [...before, halt, persist(2), write('f', 'new'), say('two'), done]);
    expect(machine.isUp('a')).toBe(false);
    await machine.restart('a');
    const { records, files } = await machine.state('a');
    expect([records, [...files]]).toEqual([[1], [['f', 'old']]]);
    await machine.call('a', [say('three'), done]);
    const { heard } = await machine.state('b', ({ heard: all }) => all.includes('three'));
    expect(heard).not.toContain('two');
  });

  test(`messages between two that live arrive once and ${order}, also to oneself`, async () => {
    const machine = await started();
    const texts = Array.from({ length: 50 }, (_, index) => `${index}`);
    const isAll = ({ heard }: { readonly heard: readonly string[] }) => heard.length >= 50;
    for (const dest of ['a', 'b']) {
      await machine.call('a', [...texts.map((text) => say(text, dest)), done]);
      const { heard } = await machine.state(dest, isAll);
      expect(
        order === 'in order' ? heard : heard.toSorted((a, b) => Number(a) - Number(b)),
      ).toEqual(texts);
    }
  });

  test('a timer fires once, not if it was cancelled, and anew if it was set again', async () => {
    const machine = await started();
    const set = (timer: string, ticks: number): Effect<Say> => ({ kind: 'setTimer', timer, ticks });
    const timers = [set('never', 1), set('twice', 1), set('once', 20), set('last', 60)];
    const cancel: Effect<Say> = { kind: 'cancelTimer', timer: 'never' };
    await machine.call('a', [...timers, cancel, set('twice', 40), done]);
    const { heard } = await machine.state('a', (state) => state.heard.includes('timer last'));
    expect(heard).toEqual(['timer once', 'timer twice', 'timer last']);
  });

  test('timers do not outlive a crash', async () => {
    const machine = await started();
    await machine.call('a', [{ kind: 'setTimer', timer: 'old', ticks: 10 }, done]);
    await machine.restart('a');
    await machine.call('a', [{ kind: 'setTimer', timer: 'new', ticks: 30 }, done]);
    const { heard } = await machine.state('a', (state) => state.heard.length > 0);
    expect(heard).toEqual(['timer new']);
  });

  test('every sync is answered, also two of one tag, and of the names', async () => {
    const machine = await started();
    const sync = (file: string, tag: string): Effect<Say> => ({ kind: 'sync', file, tag });
    const syncs = [sync('f', 'x'), sync('f', 'x'), sync('/', 'names')];
    await machine.call('a', [write('f', 'text'), ...syncs, done]);
    const { synced } = await machine.state('a', (state) => state.synced.length >= 3);
    expect(synced).toEqual(['names ok', 'x ok', 'x ok']);
  });

  test('what the program refuses has not happened', async () => {
    const machine = await started();
    expect(await machine.call('a', [])).toBe(undefined);
    expect(await machine.call('a', [persist(1)])).toBe('open');
    expect(await machine.call('a', [persist(2), done])).toBe(undefined);
    await machine.restart('a');
    expect((await machine.state('a')).records).toEqual([1]);
  });
});

const file = fc.constantFrom('f', 'g', 'A/../b');
const size = fc.nat({ max: 9 });
const bytes = fc.string({ unit: fc.constantFrom('a', 'b', '\0', '\xff'), maxLength: 6 });
const change = fc.oneof(
  fc.record({ kind: fc.constant('write' as const), file, offset: size, bytes }),
  fc.record({ kind: fc.constant('truncate' as const), file, size }),
  fc.record({ kind: fc.constant('remove' as const), file }),
  fc.record({ kind: fc.constant('rename' as const), from: file, to: file }),
);

/** To rename what is not there is a mistake of the program. */
function possible(changes: readonly StorageEffect[]): readonly StorageEffect[] {
  const there = new Set<string>();
  return changes.filter((effect) => {
    if (effect.kind === 'rename') {
      if (!there.has(effect.from)) return false;
      there.delete(effect.from);
      there.add(effect.to);
    } else if (effect.kind === 'remove') there.delete(effect.file);
    else if ('file' in effect) there.add(effect.file);
    return true;
  });
}

test('both machines read the same files back, whatever was done to them', async () => {
  const lists = fc.array(change, { minLength: 1, maxLength: 12 }).map(possible);
  const machines = [await simulatedMachine(), await realMachine()] as const;
  onTestFinished(() => machines[1].end());
  const forget: StorageEffect[] = ['f', 'g', 'A/../b'].map((name) => ({
    kind: 'remove',
    file: name,
  }));
  await fc.assert(
    fc.asyncProperty(lists, async (changes) => {
      const read = async (machine: Machine) => {
        await machine.call('a', [...forget, ...changes, done]);
        await machine.restart('a');
        return [...(await machine.state('a')).files];
      };
      expect(await read(machines[1])).toEqual(await read(machines[0]));
    }),
    { seed: 7, numRuns: cases(60, 15) },
  );
});
