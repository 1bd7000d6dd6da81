/**
 * Plain data as bytes, in the deterministic encoding of CBOR (RFC 8949, section 4.2): null,
 * booleans, integers from 0 on, texts, lists, and records with their names in order; a map is
 * written as a record, and read as one. For what an implementation writes on its disk and sends in
 * pieces: equal data has equal bytes on every server. The runtime, which speaks with strangers, has
 * a library (impl/runtime).
 */
import type { Bytes } from '../../protocol.ts';
import { fromUtf8, toUtf8 } from './utf8.ts';

export type Data =
  | null
  | boolean
  | number
  | string
  | readonly Data[]
  | { readonly [name: string]: Data }
  | ReadonlyMap<string, Data>;

const kind = { number: 0, negative: 1, text: 3, list: 4, record: 5 } as const;
const simple = { false: 0xf4, true: 0xf5, null: 0xf6, float64: 0xfb } as const;

/** Throws RangeError for numbers that are not among those above. */
export function encode(data: Data): Bytes {
  return write(data, (number) => head(kind.number, number));
}

/**
 * The same bytes as `encode`, and also for negative integers and, always in 64 bits, for other
 * numbers.
 */
export function encodeJson(data: Data): Bytes {
  return write(data, anyNumber);
}

function write(data: Data, writeNumber: (number: number) => Bytes): Bytes {
  if (data === null) return String.fromCharCode(simple.null);
  if (typeof data === 'boolean') return String.fromCharCode(data ? simple.true : simple.false);
  if (typeof data === 'number') return writeNumber(data);
  if (typeof data === 'string') {
    const bytes = toUtf8(data);
    return head(kind.text, bytes.length) + bytes;
  }
  const part = (item: Data): Bytes => write(item, writeNumber);
  if (Array.isArray(data)) return head(kind.list, data.length) + data.map(part).join('');
  const named = data instanceof Map ? [...data] : Object.entries(data);
  const fields = named
    .filter(([, item]) => item !== undefined)
    .map(([name, item]) => [part(name), part(item)] as const);
  // In the order of the encoded names: shorter ones first.
  fields.sort(([a], [b]) => (a < b ? -1 : 1));
  return head(kind.record, fields.length) + fields.map(([name, item]) => name + item).join('');
}

function anyNumber(number: number): Bytes {
  if (Number.isSafeInteger(number))
    return number < 0 ? head(kind.negative, -1 - number) : head(kind.number, number);
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, number);
  return String.fromCharCode(simple.float64, ...bytes);
}

function head(major: number, size: number): Bytes {
  if (!Number.isSafeInteger(size) || size < 0) throw new RangeError(`${size} has no encoding here`);
  if (size < 24) return String.fromCharCode((major << 5) | size);
  for (const [width, bytes] of [1, 2, 4, 8].entries()) {
    if (size >= 256 ** bytes) continue;
    return String.fromCharCode((major << 5) | (24 + width)) + bigEndian(size, bytes);
  }
  throw new RangeError(`${size} has no encoding here`);
}

function bigEndian(number: number, bytes: number): Bytes {
  let text = '';
  for (let rest = number, i = 0; i < bytes; i++, rest = Math.floor(rest / 256)) {
    text = String.fromCharCode(rest % 256) + text;
  }
  return text;
}

/**
 * Undefined: the bytes are no encoding of anything, or of more than one thing. Nothing is thrown.
 */
export function decode(bytes: Bytes): Data | undefined {
  return readAll({ bytes, hasAnyNumber: false });
}

/** The same for what `encodeJson` writes. */
export function decodeJson(bytes: Bytes): Data | undefined {
  return readAll({ bytes, hasAnyNumber: true });
}

interface Input {
  readonly bytes: Bytes;
  readonly hasAnyNumber: boolean;
}

function readAll(input: Input): Data | undefined {
  try {
    const { data, end } = read(input, 0);
    return end === input.bytes.length ? data : undefined;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

interface Found {
  readonly data: Data;
  readonly end: number;
}

function read(input: Input, at: number): Found {
  const { bytes, hasAnyNumber } = input;
  // Else a list that says it has 2^40 items would go on behind the end.
  if (at >= bytes.length) throw new RangeError('it ends too soon');
  const first = bytes.charCodeAt(at);
  if (first === simple.null) return { data: null, end: at + 1 };
  if (first === simple.true || first === simple.false) {
    return { data: first === simple.true, end: at + 1 };
  }
  if (hasAnyNumber && first === simple.float64) {
    const float = Uint8Array.from(bytes.slice(at + 1, at + 9), (char) => char.charCodeAt(0));
    return { data: new DataView(float.buffer).getFloat64(0), end: at + 9 };
  }
  const { size, end } = readSize(bytes, at);
  if (hasAnyNumber && first >> 5 === kind.negative) return { data: -1 - size, end };
  switch (first >> 5) {
    case kind.number:
      return { data: size, end };
    case kind.text: {
      if (end + size > bytes.length) throw new RangeError('the text ends too soon');
      const text = fromUtf8(bytes.slice(end, end + size));
      if (text === undefined) throw new RangeError('the text is not UTF-8');
      return { data: text, end: end + size };
    }
    case kind.list:
      return readList(input, end, size);
    case kind.record: {
      const { data, end: last } = readList(input, end, 2 * size);
      const items = data as readonly Data[];
      const fields = Array.from({ length: size }, (_, i) => [
        String(items[2 * i]),
        items[2 * i + 1],
      ]);
      return { data: Object.fromEntries(fields) as Data, end: last };
    }
    default:
      throw new RangeError(`byte ${first} begins nothing that is known here`);
  }
}

function readList(input: Input, at: number, length: number): Found {
  const items: Data[] = [];
  let next = at;
  for (let i = 0; i < length; i++) {
    const { data, end } = read(input, next);
    items.push(data);
    next = end;
  }
  return { data: items, end: next };
}

function readSize(bytes: Bytes, at: number): { readonly size: number; readonly end: number } {
  const short = bytes.charCodeAt(at) & 31;
  if (short < 24) return { size: short, end: at + 1 };
  const count = [1, 2, 4, 8][short - 24];
  const end = at + 1 + (count ?? 0);
  if (count === undefined || end > bytes.length) throw new RangeError('no size');
  let size = 0;
  for (let i = at + 1; i < end; i++) size = size * 256 + bytes.charCodeAt(i);
  if (!Number.isSafeInteger(size)) throw new RangeError('too large');
  return { size, end };
}
