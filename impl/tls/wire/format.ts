/**
 * The presentation language of RFC 8446, section 3. A structure is described once, and can then be
 * written and read. A length is compared with the bytes that are there before anything is made of
 * it.
 */
import type { Bytes } from '../../protocol.ts';
import { refuse } from './refusal.ts';

/** Bytes that are read from the front. */
export class Source {
  readonly #bytes: Bytes;
  #at = 0;

  constructor(bytes: Bytes) {
    this.#bytes = bytes;
  }

  get isEmpty(): boolean {
    return this.#at === this.#bytes.length;
  }

  take(length: number): Bytes {
    const end = this.#at + length;
    if (end > this.#bytes.length) refuse('decode_error');
    const taken = this.#bytes.slice(this.#at, end);
    this.#at = end;
    return taken;
  }
}

export interface Format<Value> {
  /** Throws RangeError for a value that does not fit, which is a bug of the caller. */
  write(value: Value): Bytes;
  /** Throws Refusal. */
  read(from: Source): Value;
}

/** Reads a value, and refuses trailing bytes. */
export function readAll<Value>(format: Format<Value>, bytes: Bytes): Value {
  const source = new Source(bytes);
  const value = format.read(source);
  if (!source.isEmpty) refuse('decode_error');
  return value;
}

/** `uint8`, `uint16` and so on. */
export function uint(size: number): Format<number> {
  return {
    write(value) {
      if (value >= 256 ** size) throw new RangeError(`${value} does not fit into ${size} bytes`);
      let bytes = '';
      for (let rest = value, at = 0; at < size; at++, rest = Math.floor(rest / 256)) {
        bytes = String.fromCharCode(rest % 256) + bytes;
      }
      return bytes;
    },
    read: (from) =>
      [...from.take(size)].reduce((value, byte) => value * 256 + byte.charCodeAt(0), 0),
  };
}

/** `opaque name[size]`. */
export function fixed(size: number): Format<Bytes> {
  return {
    write(bytes) {
      if (bytes.length !== size) throw new RangeError(`${bytes.length} bytes, and not ${size}`);
      return bytes;
    },
    read: (from) => from.take(size),
  };
}

/**
 * `opaque name<min..max>`. Its length stands before it, in as many bytes as the greatest one takes.
 */
export function opaque(min: number, max: number): Format<Bytes> {
  const length = uint(max < 2 ** 8 ? 1 : max < 2 ** 16 ? 2 : 3);
  const fits = (size: number) => size >= min && size <= max;
  return {
    write(bytes) {
      if (!fits(bytes.length))
        throw new RangeError(`${bytes.length} bytes, and not ${min} to ${max}`);
      return length.write(bytes.length) + bytes;
    },
    read(from) {
      const size = length.read(from);
      return fits(size) ? from.take(size) : refuse('decode_error');
    },
  };
}

/** `Item name<min..max>`: the bounds count bytes, not items. */
export function list<Item>(item: Format<Item>, min: number, max: number): Format<readonly Item[]> {
  const bytes = opaque(min, max);
  return {
    write: (items) => bytes.write(items.map((one) => item.write(one)).join('')),
    read(from) {
      const source = new Source(bytes.read(from));
      const items: Item[] = [];
      while (!source.isEmpty) items.push(item.read(source));
      return items;
    },
  };
}

/** `struct { ... } Name`. */
export function struct<Value extends object>(
  fields: {
    readonly [Name in keyof Value]: Format<Value[Name]>;
  },
): Format<Value> {
  const names = Object.keys(fields) as (keyof Value)[];
  return {
    write: (value) => names.map((name) => fields[name].write(value[name])).join(''),
    read: (from) =>
      Object.fromEntries(names.map((name) => [name, fields[name].read(from)])) as Value,
  };
}
