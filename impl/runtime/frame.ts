/**
 * A frame is a length, a checksum of length and content, and the content. Connections and the
 * record file use the same format, so that both detect truncated and corrupt frames.
 */
import { crc32 } from 'node:zlib';

/** A frame is corrupt or too large. */
export class FrameError extends Error {
  override readonly name = 'FrameError';
}

export const headBytes = 8;
/** The maximum size of a frame's content. */
export const contentBytesMax = 1 << 24;

/** Throws FrameError for more than a frame may carry. */
export function frameOf(content: Uint8Array): Buffer {
  if (content.length > contentBytesMax)
    throw new FrameError(`${content.length} bytes, and a frame carries ${contentBytesMax}`);
  const frame = Buffer.allocUnsafe(headBytes + content.length);
  frame.writeUInt32BE(content.length, 0);
  frame.set(content, headBytes);
  frame.writeUInt32BE(checksum(frame), 4);
  return frame;
}

function checksum(frame: Buffer): number {
  return crc32(frame.subarray(headBytes), crc32(frame.subarray(0, 4)));
}

/**
 * The content of the frame at this offset; `short` if it is truncated, and `damaged` if it is
 * corrupt.
 */
export function frameAt(bytes: Buffer, at: number): Buffer | 'short' | 'damaged' {
  if (bytes.length - at < headBytes) return 'short';
  const length = bytes.readUInt32BE(at);
  if (length > contentBytesMax) return 'damaged';
  const end = at + headBytes + length;
  if (end > bytes.length) return 'short';
  const frame = bytes.subarray(at, end);
  return checksum(frame) === frame.readUInt32BE(4) ? frame.subarray(headBytes) : 'damaged';
}

/** The offset after the frame with this content. */
export function frameEnd(at: number, content: Uint8Array): number {
  return at + headBytes + content.length;
}

/** Reassembles frames from the chunks of a stream. */
export class FrameReader {
  #pieces: Buffer[] = [];
  #size = 0;
  #wanted = headBytes;

  /**
   * Returns the contents of the frames that this chunk completes. Throws FrameError, after which
   * the stream is unusable.
   */
  read(piece: Buffer): readonly Buffer[] {
    this.#pieces.push(piece);
    this.#size += piece.length;
    if (this.#size < this.#wanted) return [];
    const bytes = this.#pieces.length === 1 ? piece : Buffer.concat(this.#pieces, this.#size);
    const contents: Buffer[] = [];
    let at = 0;
    for (;;) {
      const content = frameAt(bytes, at);
      if (content === 'damaged') throw new FrameError('what came is no frame');
      if (content === 'short') break;
      contents.push(content);
      at = frameEnd(at, content);
    }
    const rest = bytes.subarray(at);
    this.#pieces = [rest];
    this.#size = rest.length;
    this.#wanted = headBytes + (rest.length < headBytes ? 0 : rest.readUInt32BE(0));
    return contents;
  }
}
