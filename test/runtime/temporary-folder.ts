/** A folder for one test, and calls of the system that go wrong as a test wants it. */
import { cpSync, lstatSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type FileCalls, systemCalls } from '../../impl/runtime/file-calls.ts';

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-runtime-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Copies a folder in which a node may be running. Node cannot copy the socket of its lock. */
export function copyFolder(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
}

export function systemError(code: string): Error {
  return Object.assign(new Error(`${code}: as the test wants it`), { code });
}

/** For tests without a power failure, which then need not wait for the disk. */
export const withoutSyncs = {
  ...systemCalls,
  fsyncSync() {},
  fsync: (_: number, onEnd: (error: null) => void) => void setImmediate(onEnd, null),
} as unknown as FileCalls;

/** Each write is cut to so many bytes, and each call is interrupted once before it is done. */
export function hesitantCalls(bytesMax: number): FileCalls {
  let isInterrupted = false;
  const interrupted = <T>(call: () => T): T => {
    isInterrupted = !isInterrupted;
    if (isInterrupted) throw systemError('EINTR');
    return call();
  };
  const { readSync, writeSync, fsyncSync } = systemCalls;
  return {
    ...systemCalls,
    fsyncSync: (file) => interrupted(() => fsyncSync(file)),
    readSync: ((file: number, bytes: Buffer, at: number, length: number, from: number) =>
      interrupted(() =>
        readSync(file, bytes, at, Math.min(length, bytesMax), from),
      )) as FileCalls['readSync'],
    writeSync: ((file: number, bytes: Buffer, at: number, length: number, to: number) =>
      interrupted(() =>
        writeSync(file, bytes, at, Math.min(length, bytesMax), to),
      )) as FileCalls['writeSync'],
  };
}

/** A disk on which so many more bytes have room. */
export function fullDisk(room: number): FileCalls {
  let left = room;
  const write = (file: number, bytes: Buffer, at: number, length: number, to: number): number => {
    if (left === 0) throw systemError('ENOSPC');
    const written = systemCalls.writeSync(file, bytes, at, Math.min(length, left), to);
    left -= written;
    return written;
  };
  return { ...systemCalls, writeSync: write as FileCalls['writeSync'] };
}
