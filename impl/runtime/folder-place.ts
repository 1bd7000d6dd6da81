/**
 * Where a folder is. A deleted or replaced file still takes writes and syncs through its
 * descriptor, but no later start reads them. So a node compares its open files with their paths
 * after each sync, as SQLite does.
 */
import { createHash } from 'node:crypto';
import { type BigIntStats, realpathSync, statSync } from 'node:fs';
import type { FileCalls } from './file-calls.ts';

export const dataLost = 'this node has lost its data';

/** A path no longer has the file or folder that the running node has written. */
export class DisplacedError extends Error {
  override readonly name = 'DisplacedError';

  constructor(path: string) {
    super(`${dataLost}: ${path} was deleted, moved or replaced while it ran`);
  }
}

/** An ID that differs in a copy of the folder, and after a move. A disk snapshot keeps it. */
export function placeOf(folder: string): string {
  const { ino, birthtimeNs } = statSync(folder, { bigint: true });
  const text = `${ino} ${birthtimeNs} ${realpathSync(folder)}`;
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

/** Throws DisplacedError unless the path still names this open file. */
export function checkInPlace(calls: FileCalls, file: number, path: string): void {
  checkSameFile(calls.fstatSync(file, { bigint: true }), path);
}

/** Throws DisplacedError if a log has not the size that its node gave it, as after `cp` onto it. */
export function checkSize(
  calls: FileCalls,
  file: number,
  { path, size }: { readonly path: string; readonly size: number },
): void {
  if (calls.fstatSync(file).size !== size) throw new DisplacedError(path);
}

/** Returns a function that throws DisplacedError once the path names another folder, or none. */
export function watchFolder(path: string): () => void {
  const opened = statSync(path, { bigint: true });
  return () => checkSameFile(opened, path);
}

function checkSameFile(opened: BigIntStats, path: string): void {
  const named = statSync(path, { bigint: true, throwIfNoEntry: false });
  if (named?.ino !== opened.ino || named.dev !== opened.dev) throw new DisplacedError(path);
}
