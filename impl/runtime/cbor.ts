/**
 * Messages and records as bytes: CBOR (RFC 8949) with the deterministic encoding of its section
 * 4.2, so that equal data has equal bytes. `fromBytes(toBytes(v))` equals `v`, or `toBytes` throws.
 * Plain data is null, undefined, booleans, numbers, bigints, strings, Uint8Arrays, arrays, objects,
 * and Maps and Sets (tags 259 and 258). A string with an unpaired surrogate, which UTF-8 cannot
 * hold, is WTF-8 (tag 273). Two things are not kept: a field that is undefined is left out, as in
 * JSON, and fields, entries and elements are sorted by their bytes. The simulator imports this
 * file, so it must run in a browser.
 */
import { decode, encode, Tagged, Token, Tokenizer, Type } from 'cborg';
import {
  bigIntDecoder,
  bigNegIntDecoder,
  mapDecoder,
  negativeZeroEncoder,
  setDecoder,
  structBigIntEncoder,
} from 'cborg/taglib';
import { fromUtf8, toUtf8 } from '../lib/codec/utf8.ts';

/** The bytes are not a valid encoding. */
export class WireError extends Error {
  override readonly name = 'WireError';
}

/** The longest encoding that is written or read: the content of one frame (frame.ts). */
export const encodedBytesMax = 1 << 24;
/** Deeper values could be encoded and then overflow the stack of the decoder. */
const depthMax = 1000;
/** The library converts a bigint in quadratic time. */
const bigintBytesMax = 1024;

/**
 * Throws TypeError for what is not plain data, and RangeError for what is too large or too deep.
 */
export function toBytes(value: unknown): Uint8Array {
  const bytes = encode(ordered(value, 0), encoding);
  if (bytes.length <= encodedBytesMax) return bytes;
  throw new RangeError(`${bytes.length} bytes, and a frame carries ${encodedBytesMax}`);
}

const encoding = {
  // The library would keep the order of a Set, and sort a Map by the first part of each key.
  mapSorter: () => 0,
  // Without these, 1n would come back as 1, and -0 as 0.
  typeEncoders: { bigint: structBigIntEncoder, number: negativeZeroEncoder },
};

/** The value as the library is to encode it. */
function ordered(value: unknown, depth: number): unknown {
  if (typeof value === 'string') {
    if (!unpairedSurrogate.test(value)) return value;
    return new Tagged(
      273,
      Uint8Array.from(toUtf8(value), (byte) => byte.charCodeAt(0)),
    );
  }
  if (typeof value === 'bigint' && BigInt.asIntN(8 * bigintBytesMax, value) !== value)
    throw new RangeError(`a bigint has more than ${bigintBytesMax} bytes`);
  if (typeof value === 'function' || typeof value === 'symbol')
    throw new TypeError(`a ${typeof value} is not plain data`);
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (depth === depthMax) throw new RangeError(`the value has more than ${depthMax} levels`);
  if (Array.isArray(value)) return value.map((item) => ordered(item, depth + 1));
  if (value instanceof Set)
    return new Tagged(
      258,
      sorted(value.entries(), depth).map(([key]) => key),
    );
  if (value instanceof Map) return new Tagged(259, mapOf(value, depth));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    throw new TypeError(`an instance of ${value.constructor?.name} is not plain data`);
  return mapOf(
    Object.entries(value).filter(([, field]) => field !== undefined),
    depth,
  );
}

const unpairedSurrogate = /\p{Surrogate}/u;

type Entry = readonly [key: unknown, item: unknown];

function mapOf(entries: Iterable<Entry>, depth: number): ReadonlyMap<unknown, unknown> {
  const map = new Map<unknown, unknown>();
  for (const [key, item] of sorted(entries, depth)) map.set(key, ordered(item, depth + 1));
  return map;
}

/** The entries with their keys ready to be encoded, in the order of the keys' bytes. */
function sorted(entries: Iterable<Entry>, depth: number): readonly Entry[] {
  const ready = [...entries].map(([key, item]): Entry => [ordered(key, depth + 1), item]);
  // The bytes of ASCII strings sort by length first. Most keys are field names, and need not be
  // encoded twice.
  if (ready.every((entry): entry is readonly [string, unknown] => isAscii(entry[0])))
    return ready.sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
  return ready
    .map((entry) => ({ entry, bytes: encode(entry[0], encoding) }))
    .sort((a, b) => compare(a.bytes, b.bytes))
    .map(({ entry }) => entry);
}

function isAscii(key: unknown): boolean {
  return typeof key === 'string' && !/[\u0080-\uffff]/.test(key);
}

/** No encoding is a prefix of another. */
function compare(a: Uint8Array, b: Uint8Array): number {
  const at = a.findIndex((byte, index) => byte !== b[index]);
  return at < 0 ? 0 : (a[at] as number) - (b[at] as number);
}

/** The content of tag 273. */
function wtf8Decoder(decodeBytes: () => unknown): string {
  const bytes = decodeBytes();
  const text =
    bytes instanceof Uint8Array
      ? fromUtf8(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
      : undefined;
  // Other text has a simpler encoding, and equal data has equal bytes.
  if (text !== undefined && unpairedSurrogate.test(text)) return text;
  throw new Error('tag 273 holds no text with an unpaired surrogate');
}

function bounded(decoder: typeof bigIntDecoder): typeof bigIntDecoder {
  return (decodeBytes) => {
    const bytes = decodeBytes();
    if (!(bytes instanceof Uint8Array) || bytes.length > bigintBytesMax)
      throw new Error(`a bigint must be at most ${bigintBytesMax} bytes`);
    return decoder(Object.assign(() => bytes, decodeBytes));
  };
}

/**
 * The library's TextDecoder takes U+FEFF at the start of a string for a byte order mark, and drops
 * it. This puts it back.
 */
class ExactTokenizer extends Tokenizer {
  override next(): Token {
    const start = this.pos();
    const token = super.next();
    if (token.type !== Type.string || this.pos() - start < 4) return token;
    const { data } = this;
    const size = (data[start] as number) & 31;
    const at = start + 1 + (size < 24 ? 0 : 2 ** (size - 24));
    if (data[at] !== 0xef || data[at + 1] !== 0xbb || data[at + 2] !== 0xbf) return token;
    return new Token(Type.string, `\ufeff${token.value}`, token.encodedLength);
  }
}

const decoding = {
  strict: true,
  allowIndefinite: false,
  allowBigInt: true,
  rejectDuplicateMapKeys: true,
  tags: {
    2: bounded(bigIntDecoder),
    3: bounded(bigNegIntDecoder),
    258: setDecoder,
    259: mapDecoder,
    273: wtf8Decoder,
  },
};

/** Keys may come in any order. Throws WireError. */
export function fromBytes(bytes: Uint8Array): unknown {
  if (bytes.length > encodedBytesMax)
    throw new WireError(`${bytes.length} bytes, more than ${encodedBytesMax}`);
  // A Buffer's `slice` does not copy, so decoded bytes would change with it.
  const data = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  try {
    return decode(data, { ...decoding, tokenizer: new ExactTokenizer(data, decoding) });
  } catch (error) {
    if (error instanceof Error) throw new WireError(error.message);
    throw error;
  }
}
