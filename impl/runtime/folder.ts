/**
 * The files of one node, confined to one folder. `write`, `truncate`, `rename` and `remove` take
 * effect when they return, and are durable after a later successful `sync`. A failed write does not
 * stop the node. The next sync of the file reports it, as the operating system does for a failed
 * writeback.
 */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Bytes, FileName, StorageEffect, SyncOutcome } from '../protocol.ts';
import type { Range } from './byte-ranges.ts';
import {
  canSyncFolders,
  codeOf,
  type FileCalls,
  openOrMake,
  readAll,
  readInto,
  uninterrupted,
  writeAll,
} from './file-calls.ts';
import { checkInPlace, DisplacedError } from './folder-place.ts';

export type Change = Exclude<StorageEffect, { readonly kind: 'sync' | 'halt' }>;

/**
 * A file stays open, because the system reports a writeback error only on descriptors that were
 * open at the time.
 */
interface OpenFile {
  readonly file: number;
  /** The number of syncs in progress. */
  syncs: number;
  /** The file has no name any more, and is closed after its last sync. */
  isGone: boolean;
  /** The error of a write that failed since the last sync. */
  failure: SyncOutcome;
  /** The size after this node's last change. */
  size: number;
  /** Another program has shortened the file. A later write would hide that behind a hole. */
  wasCut: boolean;
}

export class Folder {
  readonly #path: string;
  readonly #calls: FileCalls;
  readonly #open = new Map<FileName, OpenFile>();
  readonly #names: OpenFile;

  /** The folder must exist. */
  constructor(path: string, calls: FileCalls) {
    this.#path = path;
    this.#calls = calls;
    this.#names = opened(calls.openSync(path, 'r'));
  }

  /** A program cannot create a folder, so one such as `lost+found` is not its own. */
  names(): readonly FileName[] {
    return readdirSync(this.#path, { withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map(({ name }) => fileNameOf(name))
      .sort();
  }

  bytesAt(name: FileName, [from, to]: Range): Buffer {
    return readInto(this.#calls, this.#fileOf(name).file, Buffer.allocUnsafe(to - from), from);
  }

  /** Syncs a file, and returns its content. */
  readDurably(name: FileName): Buffer {
    const { file } = this.#fileOf(name);
    uninterrupted(() => this.#calls.fsyncSync(file));
    return readAll(this.#calls, file);
  }

  /** The current content of every file. */
  read(): ReadonlyMap<FileName, Bytes> {
    const names = this.names();
    return new Map(
      names.map((name) => [name, readAll(this.#calls, this.#fileOf(name).file).toString('latin1')]),
    );
  }

  /** Throws the system's error for a failed directory operation or a missing file. */
  change(effect: Change): void {
    switch (effect.kind) {
      case 'write': {
        const { file, bytes, offset } = effect;
        return this.#tried(file, (open) =>
          writeAll(this.#calls, open, Buffer.from(bytes, 'latin1'), offset),
        );
      }
      case 'truncate':
        return this.#tried(effect.file, (open) => this.#calls.ftruncateSync(open, effect.size));
      case 'rename':
        return this.#rename(effect.from, effect.to);
      case 'remove':
        return this.#remove(effect.file);
    }
  }

  /** Syncs a file, or the directory for `/`. Throws if the file does not exist. */
  sync(name: FileName, onEnd: (outcome: SyncOutcome) => void): void {
    if (name === '/' && !canSyncFolders()) return void setImmediate(() => onEnd('ok'));
    const open = name === '/' ? this.#names : this.#fileOf(name, 'r+');
    const { failure } = open;
    open.failure = 'ok';
    open.syncs += 1;
    this.#calls.fsync(open.file, (error) => {
      open.syncs -= 1;
      this.#closeIfDone(open);
      onEnd(failure === 'ok' ? outcomeOf(error) : failure);
    });
  }

  /**
   * Throws DisplacedError if another program has deleted, replaced or cut the file, or the
   * directory for `/`.
   */
  checkInPlace(name: FileName): void {
    if (name === '/') return checkInPlace(this.#calls, this.#names.file, this.#path);
    const open = this.#fileOf(name);
    checkInPlace(this.#calls, open.file, this.#pathOf(name));
    if (this.#isCut(open)) throw new DisplacedError(this.#pathOf(name));
  }

  /** Syncs in progress still complete. */
  close(): void {
    for (const open of [...this.#open.values(), this.#names]) this.#forget(open);
    this.#open.clear();
  }

  #fileOf(name: FileName, flags: number | string = openOrMake): OpenFile {
    const known = this.#open.get(name);
    if (known !== undefined) return known;
    const open = opened(this.#calls.openSync(this.#pathOf(name), flags));
    this.#open.set(name, open);
    open.size = this.#sizeOf(open);
    return open;
  }

  #sizeOf({ file }: OpenFile): number {
    return this.#calls.fstatSync(file).size;
  }

  #isCut(open: OpenFile): boolean {
    return open.wasCut || this.#sizeOf(open) < open.size;
  }

  #tried(name: FileName, change: (file: number) => void): void {
    const open = this.#fileOf(name);
    open.wasCut = this.#isCut(open);
    try {
      change(open.file);
    } catch (error) {
      open.failure = outcomeOf(error);
    }
    open.size = this.#sizeOf(open);
  }

  #rename(from: FileName, to: FileName): void {
    const moved = this.#open.get(from);
    const replaced = this.#open.get(to);
    // Windows does not replace a file that is open.
    if (replaced !== undefined && from !== to) {
      this.#open.delete(to);
      this.#forget(replaced);
    }
    this.#calls.renameSync(this.#pathOf(from), this.#pathOf(to));
    this.#open.delete(from);
    if (moved !== undefined) this.#open.set(to, moved);
  }

  /** A missing file is not an error, so that recovery can be idempotent. */
  #remove(name: FileName): void {
    const open = this.#open.get(name);
    this.#open.delete(name);
    if (open !== undefined) this.#forget(open);
    try {
      this.#calls.unlinkSync(this.#pathOf(name));
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error;
    }
  }

  #forget(open: OpenFile): void {
    open.isGone = true;
    this.#closeIfDone(open);
  }

  #closeIfDone({ isGone, syncs, file }: OpenFile): void {
    if (isGone && syncs === 0) this.#calls.closeSync(file);
  }

  #pathOf(name: FileName): string {
    return join(this.#path, entryOf(name));
  }
}

function opened(file: number): OpenFile {
  return { file, syncs: 0, isGone: false, failure: 'ok', size: 0, wasCut: false };
}

function outcomeOf(error: unknown): SyncOutcome {
  if (error === null || error === undefined) return 'ok';
  return ['ENOSPC', 'EDQUOT'].includes(codeOf(error) ?? '') ? 'no space' : 'io error';
}

/**
 * Encodes any string as a distinct file name. Lower-case letters, digits and `-_.` are kept, and
 * everything else is escaped. That includes capitals, because some file systems are
 * case-insensitive.
 */
export function entryOf(name: string): string {
  if (name === '') return '%';
  return name.replace(/^\.|[^a-z0-9._-]/g, (unit) => {
    return `%${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
}

function fileNameOf(entry: string): FileName {
  if (entry === '%') return '';
  return entry.replace(/%([0-9a-f]{4})/g, (_, code) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
}
