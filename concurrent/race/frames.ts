/**
 * A frame tells the proxy which request has made a statement. The agent wraps each write to a
 * database socket in one:
 *
 *     | magic: 4 bytes | owner's length: 1 byte | payload's length: 4 bytes | owner | payload |
 *
 * Native code and TLS bypass the agent, so their bytes arrive without a frame.
 */
import type { Backlog } from '../services/databases/server.ts';

const magic = Buffer.from([0xa5, 0x4c, 0x53, 0xfe]);
const ownerLengthAt = 4;
const payloadLengthAt = 5;
const headerLength = 9;

/** The owner of bytes that came without a frame. */
export const noOwner = '';

export interface Frame {
  /** The id of a request, `<agent>.` for a write outside any request, or `noOwner`. */
  readonly owner: string;
  readonly bytes: Buffer;
}

export function framed(owner: string, bytes: Uint8Array): Buffer {
  const header = Buffer.alloc(headerLength);
  magic.copy(header);
  header.writeUInt8(owner.length, ownerLengthAt);
  header.writeUInt32BE(bytes.length, payloadLengthAt);
  return Buffer.concat([header, Buffer.from(owner), bytes]);
}

/** Whether the bytes begin with the magic bytes, as far as they have arrived. */
function mayBeginFrame(bytes: Buffer): boolean {
  const start = bytes.subarray(0, magic.length);
  return start.equals(magic.subarray(0, start.length));
}

/**
 * Takes the complete frames out of the backlog, and leaves an incomplete frame there. Bytes without
 * a frame are returned with `noOwner`. The caller must then set `isUnframed` for the rest of the
 * connection, because later bytes could look like a frame by chance.
 */
export function* framesOf(backlog: Backlog, isUnframed: boolean): Generator<Frame> {
  while (backlog.bytes.length > 0) {
    const { bytes } = backlog;
    if (isUnframed || !mayBeginFrame(bytes)) {
      yield { owner: noOwner, bytes: backlog.take(bytes.length) };
      return;
    }
    if (bytes.length < headerLength) return;
    const payloadAt = headerLength + bytes.readUInt8(ownerLengthAt);
    const frameLength = payloadAt + bytes.readUInt32BE(payloadLengthAt);
    if (bytes.length < frameLength) return;
    const frame = backlog.take(frameLength);
    const owner = frame.toString('latin1', headerLength, payloadAt);
    yield { owner, bytes: frame.subarray(payloadAt) };
  }
}
