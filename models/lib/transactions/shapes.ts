/**
 * Transactions of two to four accesses, in shapes that conflict: reading one key and writing the
 * next, reading a range and writing into it, appending to two lists. In one world all of them are
 * about lists, or all about registers.
 */
import type { TransactionalHistory } from 'lockstep/model';
import type { Operation } from '../../../impl/lib/transactions/client.ts';
import type { Key, Range } from '../../../impl/lib/transactions/keys.ts';
import type { Access } from '../../../impl/lib/transactions/message.ts';

interface Writing {
  readonly keys: readonly Key[];
  readonly ranges: readonly Range[];
  /** The client's place among all clients: each begins with another key. */
  readonly at: number;
  /** The value that it writes, which is unique. */
  readonly value: string;
  /** Undefined before the first write, which decides it. */
  readonly kind: TransactionalHistory['model'] | undefined;
}

const writes = { 'list-append': 'append', 'rw-register': 'write' } as const;

const read = (key: Key): Access => ({ type: 'read', key });
const scan = (ranges: readonly Range[], index: number): Access => ({
  type: 'scan',
  ...(ranges[index % ranges.length] as Range),
});

export function readingOperations(
  keys: readonly Key[],
  ranges: readonly Range[],
): readonly Operation[] {
  const [x, y, z] = keys as [Key, Key, Key];
  return [[read(x), read(y), read(z)], [scan(ranges, 2)], [read(z), scan(ranges, 0)]].map(
    (accesses) => ({ accesses }),
  );
}

export function writingOperations(writing: Writing): readonly Operation[] {
  const { keys, ranges, at, value, kind } = writing;
  const one = keys[at % keys.length] as Key;
  const two = keys[(at + 1) % keys.length] as Key;
  const kinds = kind === undefined ? (['append', 'write'] as const) : [writes[kind]];
  return kinds.flatMap((type) => {
    const write = (key: Key): Access => ({ type, key, value });
    const shapes = [
      [read(one), write(two)],
      [read(one), read(two), write(one)],
      [scan(ranges, at), write(two)],
      [write(one), write(two)],
      [write(two), read(one), scan(ranges, at + 1)],
      [read(two), write(two)],
    ];
    return shapes.map((accesses) => ({ accesses }));
  });
}

/** Transactions that access a key several times, and so must see their own writes. */
export function repeatingOperations(writing: Writing): readonly Operation[] {
  const { keys, ranges, at, value, kind = 'list-append' } = writing;
  const one = keys[at % keys.length] as Key;
  const write = (suffix: string): Access => ({
    type: writes[kind],
    key: one,
    value: value + suffix,
  });
  const shapes = [
    [write('i'), write('ii'), read(one)],
    [write('i'), scan(ranges, 2), scan(ranges, at)],
    [scan(ranges, at), scan(ranges, 2), write('i'), read(one)],
    [read(one), read(one), write('i')],
  ];
  return shapes.map((accesses) => ({ accesses }));
}
