/** Lets a file of memfs read its content from the real disk, until it is first changed. */
import fs from 'node:fs';
import type { Volume } from 'memfs';

export type Inode = Volume['_core']['inodes'][number];

/** Calls a function outside of the host, where `node:fs` is real. */
export type Outside = <T>(body: () => T) => T;

interface RealFile {
  readonly path: string;
  readonly size: number;
  readonly outside: Outside;
  /** Throws if the file may not be copied. */
  admit(): void;
  /** Called between the copy and the first change. */
  onCopy(): void;
}

/** The methods through which memfs changes a file's content. */
const changes = ['write', 'truncate', 'setBuffer', 'setString'] as const;

export function readThrough(inode: Inode, { path, size, outside, admit, onCopy }: RealFile): void {
  const read = (target: NodeJS.ArrayBufferView, at = 0, length = target.byteLength, from = 0) =>
    outside(() => {
      const descriptor = fs.openSync(path, 'r');
      try {
        return fs.readSync(descriptor, target, at, Math.min(length, target.byteLength - at), from);
      } finally {
        fs.closeSync(descriptor);
      }
    });
  const getBuffer = (): Buffer => outside(() => fs.readFileSync(path));
  const copy = (): void => {
    admit();
    for (const key of ['read', 'getBuffer', ...changes]) Reflect.deleteProperty(inode, key);
    inode.setBuffer(getBuffer());
    onCopy();
  };
  Object.assign(inode, { size, read, getBuffer });
  for (const key of changes)
    Reflect.set(inode, key, (...args: unknown[]): unknown => {
      copy();
      return Reflect.apply(inode[key], inode, args);
    });
}
