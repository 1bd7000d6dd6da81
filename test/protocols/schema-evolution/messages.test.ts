/** The codec and the compatibility rules, checked against each other. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import type { Data } from '../../../impl/lib/codec/cbor.ts';
import {
  type Field,
  type MessageSchema,
  readMessage,
  writeMessage,
} from '../../../impl/schema-evolution/messages/codec.ts';
import {
  brokenBy,
  incompatibilities,
} from '../../../impl/schema-evolution/messages/compatibility.ts';
import { cases } from '../../effort.ts';

/** Two of them are also parts of the names of types. */
const members = ['red', 'e', 'b'];
const type = fc.oneof(
  fc.constantFrom('text' as const, 'number' as const, 'boolean' as const),
  fc.subarray(members, { minLength: 1 }),
);
const presence = fc.constantFrom('needed' as const, 'written' as const, 'optional' as const);
const field = fc.record({ number: fc.integer({ min: 0, max: 3 }), type, presence });
/** Field names differ between schemas, so only the numbers match. */
const schemas = fc
  .uniqueArray(field, { selector: ({ number }) => number, maxLength: 4 })
  .map((fields): MessageSchema => new Map(fields.map((one, at) => [`f${at}`, one])));

/** All values that could tell two types apart. */
function valuesOf({ type: of }: Field): readonly Data[] {
  if (typeof of !== 'string') return of;
  return { text: ['red', 'any text', ''], number: [0, 7], boolean: [true, false] }[of];
}

/** Every message that a program with this schema may write, as far as types can tell. */
function messagesOf(schema: MessageSchema): readonly ReadonlyMap<string, Data>[] {
  return [...schema].reduce<readonly ReadonlyMap<string, Data>[]>(
    (all, [name, one]) => [
      ...(one.presence === 'optional' ? all : []),
      ...all.flatMap((known) => valuesOf(one).map((value) => new Map(known).set(name, value))),
    ],
    [new Map()],
  );
}

test.prop([schemas, schemas], { seed: 1, numRuns: cases(500, 125) })(
  'the rules name an incompatibility exactly if there is a message that the reader refuses',
  (reader, writer) => {
    const refused = messagesOf(writer).some(
      (known) =>
        readMessage(reader, writeMessage(writer, { known, unknown: new Map() })) === undefined,
    );
    expect(incompatibilities(reader, writer).length > 0).toBe(refused);
  },
);

const text = { type: 'text' } as const;
const needed = { ...text, presence: 'needed' } as const;

test.each<[change: string, before: Field, after: Field, newReaders: string, oldReaders: string]>([
  [
    'a field becomes needed',
    { number: 1, ...text, presence: 'optional' },
    { number: 1, ...needed },
    'f may be missing',
    '',
  ],
  [
    'a needed field gets another number',
    { number: 1, ...needed },
    { number: 2, ...needed },
    'f is never written',
    'f is never written',
  ],
  [
    'a choice is taken away',
    { number: 1, ...needed, type: members },
    { number: 1, ...needed, type: ['red'] },
    'f may have a value that is not expected',
    '',
  ],
  [
    'a choice is added',
    { number: 1, ...needed, type: ['red'] },
    { number: 1, ...needed, type: members },
    '',
    'f may have a value that is not expected',
  ],
])('%s', (_change, before, after, newReaders, oldReaders) => {
  const broken = brokenBy(new Map([['f', before]]), new Map([['f', after]]));
  expect(broken.newReaders.join()).toBe(newReaders);
  expect(broken.oldReaders.join()).toBe(oldReaders);
});

test.each(['', 'no message', '\u0001', '\u0080', '\ud83d', '\u00bb\u00ff\u00ff'])(
  'bytes that are no message are refused: %j',
  (bytes) => {
    expect(readMessage(new Map([['name', { number: 1, ...needed }]]), bytes)).toBeUndefined();
  },
);

test('a message that breaks its own schema is not written', () => {
  const schema = new Map([['name', { number: 1, ...needed }]]);
  const write = (known: ReadonlyMap<string, Data>) => () =>
    writeMessage(schema, { known, unknown: new Map() });
  expect(write(new Map())).toThrow('name is missing');
  expect(write(new Map([['name', 7]]))).toThrow('name cannot be 7');
});
