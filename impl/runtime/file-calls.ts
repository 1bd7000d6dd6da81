/**
 * File system calls, with helpers for short writes and interrupted calls. Tests inject their own
 * calls to simulate full disks and short writes.
 */
import * as fs from 'node:fs';
import { dirname } from 'node:path';

export type FileCalls = Pick<
  typeof fs,
  | 'closeSync'
  | 'fstatSync'
  | 'fsync'
  | 'fsyncSync'
  | 'ftruncateSync'
  | 'openSync'
  | 'readSync'
  | 'renameSync'
  | 'unlinkSync'
  | 'writeSync'
>;

export const systemCalls: FileCalls = fs;

/** Opens for reading and writing, creates the file if needed, and does not truncate it. */
export const openOrMake = fs.constants.O_RDWR | fs.constants.O_CREAT;

/** Retries a call while it fails with EINTR. */
export function uninterrupted<T>(call: () => T): T {
  for (;;) {
    try {
      return call();
    } catch (error) {
      if (codeOf(error) !== 'EINTR') throw error;
    }
  }
}

/** `ENOSPC`, `EIO`, ...; undefined for an error without a code. */
export function codeOf(error: unknown): string | undefined {
  return error instanceof Error && 'code' in error ? String(error.code) : undefined;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The message, after the kind of the error. */
export function wordsOf(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}

/**
 * Writes all bytes at this offset. Throws the system's error, after which a part may have been
 * written.
 */
export function writeAll(calls: FileCalls, file: number, bytes: Buffer, offset: number): void {
  for (let done = 0; done < bytes.length; ) {
    const left = bytes.length - done;
    const written = uninterrupted(() => calls.writeSync(file, bytes, done, left, offset + done));
    if (written === 0)
      throw new Error('the system wrote none of the bytes, and no reason is known');
    done += written;
  }
}

/** The whole file as it is now. */
export function readAll(calls: FileCalls, file: number): Buffer {
  return readInto(calls, file, Buffer.alloc(calls.fstatSync(file).size), 0);
}

/** Fills the buffer from this offset on, and returns as much of it as the file has. */
export function readInto(calls: FileCalls, file: number, bytes: Buffer, offset: number): Buffer {
  let size = 0;
  while (size < bytes.length) {
    const read = uninterrupted(() =>
      calls.readSync(file, bytes, size, bytes.length - size, offset + size),
    );
    if (read === 0) break;
    size += read;
  }
  return bytes.subarray(0, size);
}

/** The whole file; undefined if there is none. */
export function readIfThere(calls: FileCalls, path: string): Buffer | undefined {
  let file: number;
  try {
    file = calls.openSync(path, 'r');
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw error;
  }
  try {
    return readAll(calls, file);
  } finally {
    calls.closeSync(file);
  }
}

/** Replaces the content of a file and syncs it. Its name is durable only after `syncFolder`. */
export function writeDurably(calls: FileCalls, path: string, bytes: Buffer): void {
  const file = calls.openSync(path, 'w+');
  try {
    writeAll(calls, file, bytes, 0);
    uninterrupted(() => calls.fsyncSync(file));
  } finally {
    calls.closeSync(file);
  }
}

/** Replaces a file atomically and durably. */
export function replaceDurably(calls: FileCalls, path: string, bytes: Buffer): void {
  writeDurably(calls, `${path}.new`, bytes);
  calls.renameSync(`${path}.new`, path);
  syncFolder(calls, dirname(path));
}

/**
 * Windows refuses to sync a folder, with EPERM. There the file system's own journal has to keep the
 * names.
 */
export function canSyncFolders(): boolean {
  return process.platform !== 'win32';
}

/** Makes the names in a folder durable, or throws. */
export function syncFolder(calls: FileCalls, folder: string): void {
  if (!canSyncFolders()) return;
  const file = calls.openSync(folder, 'r');
  try {
    uninterrupted(() => calls.fsyncSync(file));
  } finally {
    calls.closeSync(file);
  }
}
