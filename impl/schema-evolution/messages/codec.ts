/**
 * A codec for messages that programs of different versions read and write. As in Protocol Buffers,
 * fields are identified by number, and a program preserves unknown fields when it writes a message
 * back. Never reuse a field number: the codec cannot detect that.
 */
import { type Data, decode, encode } from '../../lib/codec/cbor.ts';
import type { Bytes } from '../../protocol.ts';

/** A list is an enumeration of its strings. */
export type FieldType = 'text' | 'number' | 'boolean' | readonly string[];

export interface Field {
  readonly number: number;
  readonly type: FieldType;
  /**
   * `needed`: required for reading, and always written. `written`: always written, but optional for
   * reading, which is how a new field starts and an old one ends.
   */
  readonly presence: 'needed' | 'written' | 'optional';
}

/** Fields by the names that the program has for them. */
export type MessageSchema = ReadonlyMap<string, Field>;

export interface Decoded {
  /** By name. */
  readonly known: ReadonlyMap<string, Data>;
  /** By number. */
  readonly unknown: ReadonlyMap<string, Data>;
}

function fits(type: FieldType, value: Data): boolean {
  if (typeof type !== 'string') return typeof value === 'string' && type.includes(value);
  return typeof value === (type === 'text' ? 'string' : type);
}

/** Returns undefined for bytes that are not a message, or that violate the schema. */
export function readMessage(schema: MessageSchema, bytes: Bytes): Decoded | undefined {
  const data = decode(bytes);
  if (typeof data !== 'object' || data === null || Array.isArray(data)) return undefined;
  const unknown = new Map<string, Data>(Object.entries(data));
  const known = new Map<string, Data>();
  for (const [name, { number, type, presence }] of schema) {
    const value = unknown.get(String(number));
    if (value === undefined && presence === 'needed') return undefined;
    if (value === undefined) continue;
    if (!fits(type, value)) return undefined;
    known.set(name, value);
    unknown.delete(String(number));
  }
  return { known, unknown };
}

/** Throws RangeError for a message that breaks its own schema. */
export function writeMessage(schema: MessageSchema, { known, unknown }: Decoded): Bytes {
  const fields = new Map(unknown);
  for (const [name, { number, type, presence }] of schema) {
    const value = known.get(name);
    if (value === undefined && presence !== 'optional') throw new RangeError(`${name} is missing`);
    if (value === undefined) continue;
    if (!fits(type, value)) throw new RangeError(`${name} cannot be ${JSON.stringify(value)}`);
    fields.set(String(number), value);
  }
  return encode(fields);
}
