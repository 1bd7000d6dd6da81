/**
 * Message authentication: HMAC-SHA-256 (RFC 2104) with a key for each pair of nodes. Equal messages
 * have equal bytes, regardless of the order of their fields.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { type Data, encode } from '../lib/codec/cbor.ts';
import type { Envelope, NodeId } from '../protocol.ts';

/**
 * The key that two nodes share, in either order, or undefined if they have none. It should be 32
 * random bytes.
 */
export type KeyOf = (one: NodeId, other: NodeId) => Uint8Array | undefined;

/** Messages hold what impl/lib/codec/cbor.ts can write. A message with anything else has no tag. */
export function hmacKeys(keyOf: KeyOf) {
  const digest = (message: Envelope): Buffer => {
    const key = keyOf(message.source, message.dest);
    if (key === undefined)
      throw new RangeError(`${message.source} and ${message.dest} share no key`);
    const bytes = Buffer.from(encode(message as unknown as Data), 'latin1');
    return createHmac('sha256', key).update(bytes).digest();
  };
  return {
    /** Throws RangeError where there is no key. */
    tagOf: (message: Envelope): string => digest(message).toString('base64'),
    /** Compares in constant time. */
    isTagOf(message: Envelope, tag: unknown): boolean {
      if (typeof tag !== 'string') return false;
      const given = Buffer.from(tag, 'base64');
      try {
        const right = digest(message);
        return given.length === right.length && timingSafeEqual(given, right);
      } catch (error) {
        if (error instanceof RangeError) return false;
        throw error;
      }
    },
  };
}
