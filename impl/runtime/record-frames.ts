/**
 * The format of the file `records`: a numbered frame for each record. A record is not begun before
 * the one before it is durable, so a crash leaves at most one torn record, the last. This file
 * tells such a tail from damage.
 */
import { fromBytes, toBytes } from './cbor.ts';
import { contentBytesMax, frameAt, frameEnd, frameOf, headBytes } from './frame.ts';

const numberBytes = 4;
const prefixBytes = headBytes + numberBytes;
const sectorBytes = 512;

/**
 * Records are numbered from 1. Throws for a record that is not plain data or does not fit into a
 * frame.
 */
export function frameOfRecord(number: number, record: unknown): Buffer {
  const bytes = toBytes(record);
  const content = Buffer.allocUnsafe(numberBytes + bytes.length);
  content.writeUInt32BE(number, 0);
  content.set(bytes, numberBytes);
  return frameOf(content);
}

export function recordOf(content: Buffer): unknown {
  return fromBytes(content.subarray(numberBytes));
}

export interface IntactFrames {
  readonly contents: readonly Buffer[];
  /** The offset after the last of them. */
  readonly end: number;
}

/** The frames up to the first one that is torn, damaged or out of sequence. */
export function intactFrames(bytes: Buffer): IntactFrames {
  const contents: Buffer[] = [];
  let end = 0;
  for (;;) {
    const content = contentAt(bytes, end);
    if (content?.readUInt32BE(0) !== contents.length + 1) return { contents, end };
    contents.push(content);
    end = frameEnd(end, content);
  }
}

/** Why the bytes behind the intact frames cannot be one torn record; undefined if they can. */
export function damageIn(bytes: Buffer, { contents, end }: IntactFrames): string | undefined {
  const next = contents.length + 1;
  const tailBytes = bytes.length - end;
  if (tailBytes < prefixBytes) return undefined;
  const later = laterRecord(bytes, end, next);
  if (later !== undefined) return `record ${next} is damaged, and record ${later} behind it is not`;
  const length = bytes.readUInt32BE(end);
  const number = bytes.readUInt32BE(end + headBytes);
  if (next === 1 && (length > contentBytesMax || number > 1))
    return 'the file is not in the format of records';
  // A crash writes or loses whole sectors, so a header within one sector has the true length.
  const isLengthKnown = number === next && (end % sectorBytes) + prefixBytes <= sectorBytes;
  const excess = tailBytes - headBytes - (isLengthKnown ? length : contentBytesMax);
  return excess > 0 ? `record ${next} is damaged, and ${excess} more bytes follow it` : undefined;
}

function laterRecord(bytes: Buffer, from: number, next: number): number | undefined {
  const numberMax = next + (bytes.length - from) / prefixBytes;
  for (let at = from; at + prefixBytes < bytes.length; at++) {
    // The number is tested first: a checksum at each offset would take quadratic time.
    const number = bytes.readUInt32BE(at + headBytes);
    if (number > next && number <= numberMax && contentAt(bytes, at) !== undefined) return number;
  }
  return undefined;
}

function contentAt(bytes: Buffer, at: number): Buffer | undefined {
  const content = frameAt(bytes, at);
  return typeof content === 'string' || content.length <= numberBytes ? undefined : content;
}
