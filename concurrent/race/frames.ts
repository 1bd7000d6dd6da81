/**
 * An agent wraps each write to the database in a frame that names the request which made it. Bytes
 * without a frame come from native code or from TLS, and so does everything after them.
 */
import type { Backlog } from '../services/databases/server.ts';

const magic = Buffer.from([0xa5, 0x4c, 0x53, 0xfe]);
/** The magic bytes, the length of the owner, and that of the payload. */
const headerLength = 9;

export interface Frame {
  /** The id of a request, `<agent>.` outside any request, or empty for bytes without a frame. */
  readonly owner: string;
  readonly bytes: Buffer;
}

export function framed(owner: string, bytes: Uint8Array): Buffer {
  const header = Buffer.alloc(headerLength);
  magic.copy(header);
  header.writeUInt8(owner.length, 4);
  header.writeUInt32BE(bytes.length, 5);
  return Buffer.concat([header, Buffer.from(owner), bytes]);
}

export function* framesOf(backlog: Backlog, isRaw: boolean): Generator<Frame> {
  for (let { bytes } = backlog; bytes.length > 0; { bytes } = backlog) {
    const start = bytes.subarray(0, magic.length);
    if (isRaw || !start.equals(magic.subarray(0, start.length)))
      return yield { owner: '', bytes: backlog.take(bytes.length) };
    if (bytes.length < headerLength) return;
    const payloadAt = headerLength + bytes.readUInt8(4);
    const length = payloadAt + bytes.readUInt32BE(5);
    if (bytes.length < length) return;
    const frame = backlog.take(length);
    const owner = frame.toString('latin1', headerLength, payloadAt);
    yield { owner, bytes: frame.subarray(payloadAt) };
  }
}
