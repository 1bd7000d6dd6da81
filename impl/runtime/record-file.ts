/**
 * The records of `persist`. A record is durable when `append` returns. When the file is opened, a
 * torn last record is moved to a file of its own and reported; any other damage is refused before
 * anything is written.
 *
 * When the file has doubled in size, the program's compacted records replace it. They are written
 * beside it and renamed when they are durable, so a crash leaves one file or the other. If a
 * compaction fails, the old file stays in use.
 */
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import {
  type FileCalls,
  messageOf,
  openOrMake,
  readAll,
  readIfThere,
  syncFolder,
  uninterrupted,
  writeAll,
  writeDurably,
} from './file-calls.ts';
import { checkInPlace, checkSize } from './folder-place.ts';
import { frameOf } from './frame.ts';
import { DataFolderError } from './identity.ts';
import {
  countFileName,
  openRecordCount,
  type RecordCount,
  readRecordCount,
} from './record-count.ts';
import {
  damageIn,
  frameOfRecord,
  type IntactFrames,
  intactFrames,
  recordOf,
} from './record-frames.ts';

/** Damage that a crash cannot cause. An operator has to look at it. */
export class CorruptRecords extends DataFolderError {
  override readonly name = 'CorruptRecords';
}

export interface RecordFile {
  /** What was durable when the file was opened, oldest first. */
  readonly records: readonly unknown[];
  /** The number of records in the file now. */
  count(): number;
  /**
   * Throws DisplacedError or the system's error; then the record may be durable or not, and nothing
   * can be appended any more.
   */
  append(record: unknown): void;
  close(): void;
}

export interface Compaction {
  readonly compacted: (records: readonly unknown[]) => readonly unknown[];
  /** Smaller files stay as they are. */
  readonly bytesMin: number;
}

/** Throws CorruptRecords or the system's error. */
export function openRecords(
  folder: string,
  calls: FileCalls,
  compaction?: Compaction,
  onWarning: (text: string) => void = () => {},
): RecordFile {
  const path = join(folder, 'records');
  const bytes = readIfThere(calls, path) ?? Buffer.alloc(0);
  const intact = intactFrames(bytes);
  const damage = damageIn(bytes, intact);
  if (damage !== undefined)
    throw new CorruptRecords(`${path}: ${damage}; the intact records end at byte ${intact.end}`);
  const durable = readRecordCount(folder, calls);
  if (intact.contents.length < durable)
    throw new CorruptRecords(
      `${path}: only ${intact.contents.length} of ${durable} durable records are intact; deleting ${countFileName} accepts the loss`,
    );
  const found = decoded(intact, path);
  const tail = bytes.subarray(intact.end);
  if (tail.length > 0) {
    const kept = `${path}.cut-${intact.end}-${crc32(tail).toString(16)}`;
    writeDurably(calls, kept, tail);
    syncFolder(calls, folder);
    onWarning(
      `cut an incomplete last record of ${tail.length} bytes off ${path}; the bytes are kept in ${kept}`,
    );
  }
  const writer = new RecordWriter({ folder, calls, compaction, onWarning });
  try {
    writer.recover(intact);
    const records = writer.compactIfDue(() => found) ?? found;
    return {
      records,
      count: () => writer.count,
      append: (record) => writer.append(record),
      close: () => writer.close(),
    };
  } catch (error) {
    writer.close();
    throw error;
  }
}

function decoded({ contents }: IntactFrames, path: string): readonly unknown[] {
  return contents.map((content, index) => {
    try {
      return recordOf(content);
    } catch (error) {
      throw new CorruptRecords(
        `${path}: record ${index + 1} cannot be decoded: ${messageOf(error)}`,
      );
    }
  });
}

interface WriterOptions {
  readonly folder: string;
  readonly calls: FileCalls;
  readonly compaction: Compaction | undefined;
  readonly onWarning: (text: string) => void;
}

/** A compaction writes about this many bytes at a time. */
const pieceBytes = 2 ** 20;

class RecordWriter {
  readonly #options: WriterOptions;
  readonly #path: string;
  readonly #durable: RecordCount;
  #file: number | undefined;
  #end = 0;
  #count = 0;
  #compactAt: number;
  #isBroken = false;

  constructor(options: WriterOptions) {
    this.#options = options;
    this.#path = join(options.folder, 'records');
    this.#durable = openRecordCount(options.folder, options.calls);
    this.#compactAt = options.compaction?.bytesMin ?? Number.POSITIVE_INFINITY;
  }

  get count(): number {
    return this.#count;
  }

  /** Makes exactly these frames durable. */
  recover({ contents, end }: IntactFrames): void {
    const { calls, folder } = this.#options;
    calls.ftruncateSync(this.#opened(), end);
    // If the sync of the last record had failed, it can be read but no later sync makes it durable.
    // So it is written again.
    const last = contents.at(-1);
    const frame = last === undefined ? Buffer.alloc(0) : frameOf(last);
    this.#write(frame, end - frame.length);
    syncFolder(calls, folder);
    this.#nowHolds(contents.length, end);
    this.#durable.set(contents.length);
  }

  append(record: unknown): void {
    if (this.#isBroken) throw new Error('an earlier record could not be written');
    this.#isBroken = true;
    const frame = frameOfRecord(this.#count + 1, record);
    checkSize(this.#options.calls, this.#opened(), { path: this.#path, size: this.#end });
    this.#write(frame, this.#end);
    this.#nowHolds(this.#count + 1, this.#end + frame.length);
    this.compactIfDue(() => this.#readAgain());
    this.#isBroken = false;
  }

  /**
   * Returns the new records if they have replaced the old ones. Throws only if the old file is
   * damaged or no longer in place.
   */
  compactIfDue(read: () => readonly unknown[]): readonly unknown[] | undefined {
    const { compaction, calls, folder, onWarning } = this.#options;
    if (compaction === undefined || this.#end < this.#compactAt) return undefined;
    const all = read();
    let replaced: { readonly records: readonly unknown[]; readonly end: number } | undefined;
    try {
      const records = compaction.compacted(all);
      const end = this.#replaceBy(records);
      if (end !== undefined) replaced = { records, end };
    } catch (error) {
      onWarning(`compaction failed, and ${this.#path} stays in use: ${messageOf(error)}`);
    }
    if (replaced === undefined) {
      try {
        calls.unlinkSync(`${this.#path}.new`);
      } catch {}
    } else syncFolder(calls, folder);
    this.#nowHolds(replaced?.records.length ?? this.#count, replaced?.end ?? this.#end);
    this.#compactAt = Math.max(compaction.bytesMin, 2 * this.#end);
    return replaced?.records;
  }

  close(): void {
    this.#isBroken = true;
    this.#closeFile();
    this.#durable.close();
  }

  /** Returns the size of the new file, or undefined if it would not be smaller. */
  #replaceBy(records: readonly unknown[]): number | undefined {
    const { calls } = this.#options;
    const file = calls.openSync(`${this.#path}.new`, 'w+');
    let end = 0;
    try {
      for (const piece of piecesOf(records)) {
        if (end + piece.length >= this.#end) return undefined;
        writeAll(calls, file, piece, end);
        end += piece.length;
      }
      uninterrupted(() => calls.fsyncSync(file));
    } finally {
      calls.closeSync(file);
    }
    this.#durable.set(0);
    // Windows does not replace a file that is open.
    this.#closeFile();
    calls.renameSync(`${this.#path}.new`, this.#path);
    return end;
  }

  #readAgain(): readonly unknown[] {
    const intact = intactFrames(readAll(this.#options.calls, this.#opened()));
    if (intact.contents.length === this.#count) return decoded(intact, this.#path);
    throw new CorruptRecords(`${this.#path}: record ${intact.contents.length + 1} is damaged`);
  }

  #write(frame: Buffer, at: number): void {
    const { calls } = this.#options;
    const file = this.#opened();
    writeAll(calls, file, frame, at);
    uninterrupted(() => calls.fsyncSync(file));
    checkInPlace(calls, file, this.#path);
  }

  #nowHolds(count: number, end: number): void {
    this.#count = count;
    this.#end = end;
    this.#durable.raise(count);
  }

  #opened(): number {
    this.#file ??= this.#options.calls.openSync(this.#path, openOrMake);
    return this.#file;
  }

  #closeFile(): void {
    const file = this.#file;
    this.#file = undefined;
    if (file !== undefined) this.#options.calls.closeSync(file);
  }
}

function* piecesOf(records: readonly unknown[]): Generator<Buffer> {
  let frames: Buffer[] = [];
  let size = 0;
  for (const [index, record] of records.entries()) {
    const frame = frameOfRecord(index + 1, record);
    frames.push(frame);
    size += frame.length;
    if (size < pieceBytes && index < records.length - 1) continue;
    yield Buffer.concat(frames, size);
    frames = [];
    size = 0;
  }
}
