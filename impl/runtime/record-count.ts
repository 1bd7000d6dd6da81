/**
 * The file `records.count` holds a lower bound on the number of durable records. It is raised after
 * a record's sync and is not synced itself, so it costs no wait for the disk and is never too high.
 * Fewer intact records than that cannot come from a crash. A zero byte follows the number. Versions
 * up to 0.2.0 write none, which shows that one of them has opened the folder last.
 */
import { join } from 'node:path';
import { type FileCalls, openOrMake, readIfThere, uninterrupted, writeAll } from './file-calls.ts';
import { frameAt, frameOf } from './frame.ts';

export const countFileName = 'records.count';

function contentOf(folder: string, calls: FileCalls): Buffer {
  const content = frameAt(readIfThere(calls, join(folder, countFileName)) ?? Buffer.alloc(0), 0);
  return typeof content === 'string' ? Buffer.alloc(0) : content;
}

/** 0 if the file is missing or torn. */
export function readRecordCount(folder: string, calls: FileCalls): number {
  const content = contentOf(folder, calls);
  return content.length < 4 ? 0 : content.readUInt32BE(0);
}

/** Such a version changes `files/` without their checksums. */
export function wasOpenedByOlderVersion(folder: string, calls: FileCalls): boolean {
  return contentOf(folder, calls).length === 4;
}

export interface RecordCount {
  /** Never throws: if the write fails, the earlier bound still holds. */
  raise(count: number): void;
  /**
   * Sets the bound durably: at a start, and before a file with fewer records replaces the present
   * one.
   */
  set(count: number): void;
  close(): void;
}

export function openRecordCount(folder: string, calls: FileCalls): RecordCount {
  const file = calls.openSync(join(folder, countFileName), openOrMake);
  const write = (count: number): void => {
    const content = Buffer.alloc(5);
    content.writeUInt32BE(count);
    writeAll(calls, file, frameOf(content), 0);
  };
  return {
    raise(count) {
      try {
        write(count);
      } catch {}
    },
    set(count) {
      write(count);
      uninterrupted(() => calls.fsyncSync(file));
    },
    close: () => calls.closeSync(file),
  };
}
