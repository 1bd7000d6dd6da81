/**
 * Reads the header fields and the body of a node:http message, for the listener and for the relay
 * to an origin.
 */
import type { IncomingMessage } from 'node:http';
import { type Field, type Fields, withoutHopByHop } from '../../lib/http-fields/fields.ts';

/**
 * The limit of a body. As a string of `Bytes` it then fits the 1 MiB that a value may have in
 * UTF-8.
 */
export const bodyBytesMax = 1 << 19;
/** The limit of the first line and all header fields. */
export const headerBytesMax = 1 << 14;

/** The end-to-end fields, in order and in their original case. */
export function headersOf({ rawHeaders }: IncomingMessage): Fields {
  const fields: Field[] = [];
  for (let at = 0; at < rawHeaders.length; at += 2)
    fields.push([rawHeaders[at] as string, rawHeaders[at + 1] as string]);
  return withoutHopByHop(fields);
}

/** The fields without those about framing, which the sender of a message sets itself. */
export function withoutFraming(fields: Fields): Fields {
  return withoutHopByHop(fields).filter(
    ([name]) => !/^(content-length|trailer|expect)$/i.test(name),
  );
}

/**
 * Resolves as soon as the body is complete, exceeds the limit, or is cut off. Excess bytes are
 * discarded.
 */
export function readBody(message: IncomingMessage): Promise<Buffer | 'too large' | 'incomplete'> {
  return new Promise((resolve) => {
    const pieces: Buffer[] = [];
    let bytes = 0;
    message.on('data', (piece: Buffer) => {
      bytes += piece.length;
      if (bytes > bodyBytesMax) resolve('too large');
      else pieces.push(piece);
    });
    message.on('end', () => resolve(Buffer.concat(pieces)));
    message.on('error', () => resolve('incomplete'));
    message.on('close', () => resolve('incomplete'));
  });
}
