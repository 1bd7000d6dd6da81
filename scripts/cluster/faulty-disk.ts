/**
 * A disk with injectable failures: the next sync returns EIO, and the file's writes since the last
 * sync are lost, as when a kernel drops pages that it could not write. All other calls go to the
 * real disk, and so do those of the runtime's checksums, whose failure the protocol would not see.
 */
import { basename } from 'node:path';
import { checksumFileName } from '../../impl/runtime/checksum-log.ts';
import { type FileCalls, systemCalls, writeAll } from '../../impl/runtime/file-calls.ts';

/** The contents of a file range before a write. */
interface Before {
  readonly size: number;
  readonly offset: number;
  readonly bytes: Buffer;
}

function contentsOf(file: number, offset: number, length: number): Before {
  const { size } = systemCalls.fstatSync(file);
  const bytes = Buffer.alloc(Math.max(0, Math.min(size - offset, length)));
  systemCalls.readSync(file, bytes, 0, bytes.length, offset);
  return { size, offset, bytes };
}

export interface FaultyDisk {
  readonly calls: FileCalls;
  /** `records`: fail only a sync of the record log, not one that the protocol requested itself. */
  breakNext(what: 'any' | 'records'): void;
}

export function faultyDisk(): FaultyDisk {
  let broken: 'nothing' | 'any' | 'records' = 'nothing';
  const unsynced = new Map<number, Before[]>();
  const spared = new Set<number>();
  const remember = (file: number, offset: number, length: number): void => {
    const changes = unsynced.get(file) ?? [];
    changes.push(contentsOf(file, offset, length));
    unsynced.set(file, changes);
  };
  const lose = (file: number): Error => {
    broken = 'nothing';
    for (const { size, offset, bytes } of (unsynced.get(file) ?? []).reverse()) {
      writeAll(systemCalls, file, bytes, offset);
      systemCalls.ftruncateSync(file, size);
    }
    unsynced.delete(file);
    return Object.assign(new Error('EIO: injected disk failure'), { code: 'EIO' });
  };
  const calls: Partial<FileCalls> = {
    openSync(path, flags) {
      const file = systemCalls.openSync(path, flags);
      if (basename(`${path}`) === checksumFileName) spared.add(file);
      return file;
    },
    closeSync(file) {
      spared.delete(file);
      unsynced.delete(file);
      systemCalls.closeSync(file);
    },
    ftruncateSync(file, size) {
      remember(file, size ?? 0, Number.POSITIVE_INFINITY);
      systemCalls.ftruncateSync(file, size);
    },
    fsyncSync(file) {
      if (broken !== 'nothing' && !spared.has(file)) throw lose(file);
      systemCalls.fsyncSync(file);
      unsynced.delete(file);
    },
  };
  const writeSync = (file: number, bytes: Buffer, from: number, length: number, offset: number) => {
    remember(file, offset, length);
    return systemCalls.writeSync(file, bytes, from, length, offset);
  };
  const fsync = (file: number, onEnd: (error: Error | null) => void): void => {
    // Changes to directory entries cannot be undone here, so directory syncs never fail.
    if (broken === 'any' && !spared.has(file) && !systemCalls.fstatSync(file).isDirectory()) {
      const error = lose(file);
      setImmediate(() => onEnd(error));
      return;
    }
    // Later writes need another sync.
    unsynced.delete(file);
    systemCalls.fsync(file, onEnd);
  };
  return {
    calls: { ...systemCalls, ...calls, writeSync, fsync } as FileCalls,
    breakNext(what) {
      broken = what;
    },
  };
}
