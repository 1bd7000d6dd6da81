/**
 * Reads BSON (https://bsonspec.org/spec.html). A driver's reader would do, but its versions differ,
 * and none tells where in the bytes a value is. Malformed bytes throw a RangeError.
 */

export interface Element {
  readonly name: string;
  readonly type: number;
  /** A view of the value's bytes, and of the whole element. */
  readonly value: Buffer;
  readonly bytes: Buffer;
}

export type Document = Record<string, unknown>;

export const documentType = 3;
export const arrayType = 4;

/** The length of each type's value, or else how many bytes it has besides those that it counts. */
const fixedBytes: Readonly<Record<number, number>> = {
  1: 8,
  6: 0,
  7: 12,
  8: 1,
  9: 8,
  10: 0,
  16: 4,
  17: 8,
  18: 8,
  19: 16,
  127: 0,
  255: 0,
};
const uncountedBytes: Readonly<Record<number, number>> = {
  2: 4,
  3: 0,
  4: 0,
  5: 5,
  12: 16,
  13: 4,
  14: 4,
  15: 0,
};
const regExpType = 11;
const uuidSubtype = 4;

function lengthOf(type: number, rest: Buffer): number {
  if (type === regExpType) return rest.indexOf(0, rest.indexOf(0) + 1) + 1;
  const length = fixedBytes[type] ?? rest.readUInt32LE(0) + (uncountedBytes[type] ?? Infinity);
  if (length > rest.length) throw new RangeError('malformed BSON');
  return length;
}

export function* elementsOf(document: Buffer): Generator<Element> {
  for (let at = 4; at < document.length - 1; ) {
    const type = document[at]!;
    const start = document.indexOf(0, at + 1) + 1;
    if (start === 0) throw new RangeError('malformed BSON');
    const end = start + lengthOf(type, document.subarray(start));
    const name = document.toString('utf8', at + 1, start - 1);
    yield { name, type, value: document.subarray(start, end), bytes: document.subarray(at, end) };
    at = end;
  }
}

export function elementOf(document: Buffer, name: string): Element | undefined {
  for (const element of elementsOf(document)) if (element.name === name) return element;
  return undefined;
}

/** As coefficient and exponent, by IEEE 754's binary integer encoding. */
function decimalOf(value: Buffer): string {
  const high = value.readBigUInt64LE(8);
  if (((high >> 61n) & 3n) === 3n) return value.toString('hex');
  const coefficient = (BigInt.asUintN(49, high) << 64n) | value.readBigUInt64LE(0);
  return `${high >> 63n ? '-' : ''}${coefficient}e${BigInt.asUintN(14, high >> 49n) - 6176n}`;
}

function binaryOf(value: Buffer): string {
  const hex = value.toString('hex', 5);
  return value[4] === uuidSubtype ? hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') : hex;
}

const exactly = (number: bigint): unknown =>
  Number.isSafeInteger(Number(number)) ? Number(number) : String(number);

const readers: Readonly<Record<number, (value: Buffer) => unknown>> = {
  1: (value) =>
    Number.isFinite(value.readDoubleLE()) ? value.readDoubleLE() : `${value.readDoubleLE()}`,
  2: (value) => value.toString('utf8', 4, value.length - 1),
  3: (value) => decode(value),
  4: (value) => [...elementsOf(value)].map(plainOf),
  5: binaryOf,
  6: () => null,
  8: (value) => value[0] !== 0,
  9: (value) => new Date(Number(value.readBigInt64LE())).toJSON() ?? value.toString('hex'),
  10: () => null,
  11: (value) => `/${String(value).split('\0', 2).join('/')}`,
  16: (value) => value.readInt32LE(),
  18: (value) => exactly(value.readBigInt64LE()),
  19: decimalOf,
  127: () => 'MaxKey',
  255: () => 'MinKey',
};

const plainOf = ({ type, value }: Element): unknown =>
  type in readers ? readers[type]!(value) : value.toString('hex');

/** As plain JSON: a date is ISO text, and an ObjectId has 24 hexadecimal digits. */
export function decode(document: Buffer): Document {
  return Object.fromEntries([...elementsOf(document)].map((one) => [one.name, plainOf(one)]));
}
