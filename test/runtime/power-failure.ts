/**
 * File calls that remember what was synced, so that a test can write out what a power failure might
 * leave of a node's folder.
 */
import {
  closeSync,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { type FileCalls, readAll, systemCalls } from '../../impl/runtime/file-calls.ts';

export interface VolatileDisk {
  readonly calls: FileCalls;
  /** Asynchronous syncs in progress. Calling one completes it. */
  readonly syncs: (() => void)[];
  /** Each name, size and sector has its synced or its present state, as `isLost` chooses. */
  leave(target: string, isLost: () => boolean): void;
  close(): void;
}

const sectorBytes = 4;

function mixed(synced: Buffer, present: Buffer, isLost: () => boolean): Buffer {
  const bytes = Buffer.alloc((isLost() ? synced : present).length);
  for (let at = 0; at < bytes.length; at += sectorBytes)
    (isLost() ? synced : present).subarray(at, at + sectorBytes).copy(bytes, at);
  return bytes;
}

/** `beforeSync` is called at each blocking sync, when the most is at stake. */
export function volatileDisk(folder: string, beforeSync: () => void): VolatileDisk {
  const folders = [folder, join(folder, 'files')];
  mkdirSync(join(folder, 'files'), { recursive: true });
  /** By inode. A descriptor keeps a removed file readable, and its number in use. */
  const held = new Map<number, number>();
  const contents = new Map<number, Buffer>();
  const listings = new Map<string, ReadonlyMap<string, number>>();
  const list = (path: string): ReadonlyMap<string, number> => {
    const files = readdirSync(path).filter((name) => statSync(join(path, name)).isFile());
    return new Map(files.map((name) => [name, statSync(join(path, name)).ino]));
  };
  let begun = 0;
  const latest = new Map<number, number>();
  const beginSync = (file: number): (() => void) => {
    const { ino } = fstatSync(file);
    const order = ++begun;
    const path = folders.find((each) => statSync(each).ino === ino);
    const listing = path && list(path);
    const bytes = held.has(ino) && readAll(systemCalls, file);
    return () => {
      if (order < (latest.get(ino) ?? 0)) return;
      latest.set(ino, order);
      if (path && listing) listings.set(path, listing);
      if (bytes) contents.set(ino, bytes);
    };
  };
  const syncs: (() => void)[] = [];
  const calls = {
    ...systemCalls,
    openSync(path: string, flags: number) {
      const file = openSync(path, flags);
      const stats = fstatSync(file);
      if (stats.isFile() && !held.has(stats.ino)) held.set(stats.ino, openSync(path, 'r'));
      return file;
    },
    fsyncSync(file: number) {
      beforeSync();
      beginSync(file)();
    },
    fsync(file: number, onEnd: (error: null) => void) {
      const end = beginSync(file);
      syncs.push(() => {
        end();
        onEnd(null);
      });
    },
  } as FileCalls;
  const leave: VolatileDisk['leave'] = (target, isLost) => {
    mkdirSync(join(target, 'files'), { recursive: true });
    for (const path of folders) {
      const synced = listings.get(path);
      const present = list(path);
      for (const name of new Set([...(synced?.keys() ?? []), ...present.keys()])) {
        const ino = (isLost() ? synced : present)?.get(name);
        if (ino === undefined) continue;
        const now = readAll(systemCalls, held.get(ino) as number);
        const old = contents.get(ino) ?? Buffer.alloc(0);
        // The format of records relies on sectors of 512 bytes, and record-file.test.ts tears
        // those.
        const bytes = name === 'records' ? (isLost() ? old : now) : mixed(old, now, isLost);
        writeFileSync(join(target, relative(folder, path), name), bytes);
      }
    }
  };
  return { calls, syncs, leave, close: () => [...held.values()].map((file) => closeSync(file)) };
}
