/**
 * Records (RFC 8446, section 5): how long they may be, and what they hold. Messages may be cut, and
 * share a record.
 */
import type { Bytes } from '../../protocol.ts';
import type { Content, TlsRecord } from '../message.ts';
import { readAlert, writeAlert } from './alerts.ts';
import { opaque, readAll, struct, uint } from './format.ts';
import { codes, readHandshake, writeHandshake } from './handshake.ts';
import type { WireFields } from './hello.ts';
import { Pieces } from './pieces.ts';
import { refuse } from './refusal.ts';

export const contentTypes = { changeCipherSpec: 20, alert: 21, handshake: 22, data: 23 } as const;

/** The limit of a record's plaintext. */
export const recordBytesMax = 2 ** 14;
/** The limit of the expansion by encryption. */
const sealBytesMax = 256;
/** The longest message that we wait for: a chain of certificates may take so much. */
const messageBytesMax = 2 ** 16;
/** A longer ticket would leave no room in a hello, so it is passed over. */
const ticketBytesMax = 2 ** 13;

const legacyVersion = 0x0303;
const record = struct({
  type: uint(1),
  legacyVersion: uint(2),
  fragment: opaque(0, recordBytesMax + sealBytesMax),
});

/** The records in a stream of bytes. */
export const recordPieces = () =>
  new Pieces(5, (header) => {
    const type = header.charCodeAt(0);
    if (type < contentTypes.changeCipherSpec || type > contentTypes.data)
      refuse('unexpected_message');
    const size = readAll(uint(2), header.slice(3));
    const max = type === contentTypes.data ? recordBytesMax + sealBytesMax : recordBytesMax;
    return size > max ? refuse('record_overflow') : size;
  });

/** The legacy version is ignored, but the AEAD covers it. */
export function readRecord(bytes: Bytes): { readonly type: number; readonly fragment: Bytes } {
  const { type, fragment, legacyVersion: given } = readAll(record, bytes);
  if (type === contentTypes.data && given !== legacyVersion) refuse('bad_record_mac');
  return { type, fragment };
}

const recordOf = (type: number, fragment: Bytes) => record.write({ type, legacyVersion, fragment });

const changeCipherSpec = recordOf(contentTypes.changeCipherSpec, '\x01');

export function writeRecord(message: TlsRecord, wireFields: WireFields): Bytes {
  if (message.type === 'sealed') return recordOf(contentTypes.data, message.sealed);
  if (message.type === 'alert') return recordOf(contentTypes.alert, writeAlert(message.alert));
  return writeHello(writeHandshake(message, wireFields), wireFields);
}

export function writeHello(hello: Bytes, { changesCipher }: WireFields): Bytes {
  return recordOf(contentTypes.handshake, hello) + (changesCipher ? changeCipherSpec : '');
}

/** What is sealed: the contents, and their type behind them (section 5.2). */
export function writeContents(contents: readonly Content[], wireFields: WireFields): Bytes {
  const [first] = contents;
  const type = String.fromCharCode(
    first?.type === 'data'
      ? contentTypes.data
      : first?.type === 'alert'
        ? contentTypes.alert
        : contentTypes.handshake,
  );
  const bytes = contents.map((content) => {
    if (content.type === 'data') return content.bytes;
    return content.type === 'alert'
      ? writeAlert(content.alert)
      : writeHandshake(content, wireFields);
  });
  return bytes.join('') + type;
}

/** These messages precede a key change, so they must end their record (section 5.1). */
const lastOfKey: ReadonlySet<number> = new Set([
  codes.ClientHello,
  codes.ServerHello,
  codes.EndOfEarlyData,
  codes.Finished,
  codes.KeyUpdate,
]);

/** Of one direction of a connection. Throws Refusal. */
export class ContentReader {
  readonly #messages = new Pieces(4, (header) => {
    const size = readAll(uint(3), header.slice(1));
    return size > messageBytesMax ? refuse('decode_error') : size;
  });

  /** Reads a decrypted record, which may be padded with zeros. */
  readSealed(inner: Bytes): readonly Content[] {
    let end = inner.length;
    while (inner.charCodeAt(end - 1) === 0) end -= 1;
    if (end === 0) refuse('unexpected_message');
    if (end - 1 > recordBytesMax) refuse('record_overflow');
    return this.read(inner.charCodeAt(end - 1), inner.slice(0, end - 1));
  }

  read(type: number, fragment: Bytes): readonly Content[] {
    if (type === contentTypes.handshake) return this.#readMessages(fragment);
    if (!this.#messages.isEmpty) refuse('unexpected_message');
    if (type === contentTypes.data) return [{ type: 'data', bytes: fragment }];
    if (type !== contentTypes.alert) refuse('unexpected_message');
    const alert = readAlert(fragment);
    // It only says why `close_notify` follows.
    return alert === 'user_canceled' ? [] : [{ type: 'alert', alert }];
  }

  #readMessages(fragment: Bytes): readonly Content[] {
    if (fragment === '') refuse('unexpected_message');
    const messages: Content[] = [];
    this.#messages.add(fragment);
    for (let wire = this.#messages.next(); wire !== undefined; wire = this.#messages.next()) {
      if (lastOfKey.has(wire.charCodeAt(0)) && !this.#messages.isEmpty)
        refuse('unexpected_message');
      const message = readHandshake(wire);
      const isTooLong =
        message.type === 'NewSessionTicket' && message.identity.length > ticketBytesMax;
      if (!isTooLong) messages.push(message);
    }
    return messages;
  }
}
