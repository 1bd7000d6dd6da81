/** The state machine by itself: commands are executed once, and sessions expire. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { encode } from '../../../impl/lib/codec/cbor.ts';
import { plain } from '../../../impl/raft/codec.ts';
import type { Operation, SessionRequest } from '../../../impl/raft/command.ts';
import { applyOperation } from '../../../impl/raft/key-value.ts';
import { applied, firstMachine, hasSession, type Machine } from '../../../impl/raft/machine.ts';

/** The machine after these commands, from index 1 on. */
const machineAfter = (commands: readonly SessionRequest[], sessionsMax = 2): Machine =>
  commands.reduce(
    (machine, command, i) =>
      applied(machine, command, { index: i + 1, sessionsMax, apply: applyOperation }),
    firstMachine,
  );
const append = (client: string, number: number, opened = 0): SessionRequest => ({
  client,
  number,
  opened,
  operation: { type: 'append', key: 'x', value: client },
});

describe('a session', () => {
  test('executes a command once, however often it is in the log', () => {
    const twice = machineAfter([append('a', 1), append('a', 2), append('a', 2), append('a', 1)]);
    expect([...twice.store]).toEqual([['x', 'aa']]);
    expect(twice.sessions.get('a')).toEqual({ number: 2, answer: null, used: 2 });
  });

  test('expires when there are too many, the least recently used first', () => {
    const machine = machineAfter([append('a', 1), append('b', 1), append('a', 2), append('c', 1)]);
    expect([...machine.sessions.keys()]).toEqual(['a', 'c']);
    expect(machine.ended).toBe(2);
  });

  test('that has expired is not reopened by a late request', () => {
    const full = [append('a', 1), append('b', 1), append('c', 1)];
    expect(machineAfter(full).store.get('x')).toBe('abc');
    expect(machineAfter([...full, append('a', 1)]).store.get('x')).toBe('abc'); // the same request once more
    expect(hasSession(machineAfter(full), append('a', 2))).toBe(false);
  });

  test('is reopened by a client that knows of the expiry', () => {
    const full = [append('a', 1), append('b', 1), append('c', 1)];
    const { ended } = machineAfter(full);
    const again = machineAfter([
      ...full,
      append('a', 2, ended),
      append('a', 1),
      append('a', 2, ended),
    ]);
    expect(again.store.get('x')).toBe('abca');
  });
});

describe('operations', () => {
  const run = (...operations: readonly Operation[]) =>
    machineAfter(
      operations.map((operation, i) => ({ client: 'a', number: i + 1, opened: 0, operation })),
    );

  test('compare-and-set writes only if the value is the expected one', () => {
    const set = { type: 'cas', key: 'x', from: null, to: '1' } as const;
    const found = ({ store, sessions }: Machine) => [store.get('x'), sessions.get('a')?.answer];
    expect(found(run(set))).toEqual(['1', true]);
    expect(found(run(set, set))).toEqual(['1', false]);
  });

  const field = fc.constantFrom<unknown>('x', '', 5, null, true, [], { toString: 1 });
  const type = fc.constantFrom('get', 'put', 'append', 'cas', 'delete');
  const fields = { type, key: field, value: field, from: field, to: field };
  const malformed = fc.oneof(fc.record(fields, { requiredKeys: [] }), field);
  test.prop([fc.array(malformed)], { seed: 1, numRuns: 500 })(
    'malformed ones do not throw, leave other keys alone, and leave a machine that can be saved',
    (operations) => {
      const machine = run({ type: 'put', key: 'kept', value: '1' }, ...(operations as Operation[]));
      expect(machine.store.get('kept')).toBe('1');
      expect(encode(plain(machine))).toContain('kept');
    },
  );

  test('a put of null deletes', () => {
    const put = (value: string | null) => ({ type: 'put', key: 'x', value }) as const;
    expect(run(put('1'), put(null)).store.size).toBe(0);
  });
});
