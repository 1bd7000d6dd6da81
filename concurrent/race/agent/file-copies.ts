/**
 * The private copies of the files that one run writes. The run's requests share them, and read from
 * them what they have written. The next run starts from the real files again.
 */
import { constants, copyFileSync, mkdtempSync, rmSync, type Stats, statSync } from 'node:fs';
import { devNull } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';

/** The real functions, which are saved before files.ts patches them. */
const fs = { copyFileSync, mkdtempSync, rmSync, statSync };
/** A file is copied for each run, so it must not be large. */
const fileBytesMax = 64 << 20;

/** The status of a path, or undefined if it cannot be reached. */
function statusOf(path: string): Stats | undefined {
  try {
    return fs.statSync(path);
  } catch {
    return undefined;
  }
}

export const isFolder = (path: string): boolean => statusOf(path)?.isDirectory() === true;

export class FileCopies {
  /** The descriptors that the run has opened. Writes to all others are dropped. */
  readonly descriptors = new Set<number>();
  readonly #parent: string;
  /** The copy of each real path. The copy of a folder also stands for everything in it. */
  readonly #copies = new Map<string, string>();
  #folder: string | undefined;
  #count = 0;

  /** The copies are kept in a new folder inside `parent`. */
  constructor(parent: string) {
    this.#parent = parent;
  }

  /** The path that stands for this absolute path, or undefined if the run has not written there. */
  find(path: string): string | undefined {
    if (this.#folder === undefined) return undefined;
    if (path.startsWith(this.#folder + sep)) return path;
    for (let at = path; at !== dirname(at); at = dirname(at)) {
      const copy = this.#copies.get(at);
      if (copy !== undefined) return join(copy, relative(at, path));
    }
    return undefined;
  }

  /**
   * The path to which a write must go. Undefined if no copy can be made, because the path is an
   * existing folder, a device or a very large file.
   */
  forWriting(path: string): string | undefined {
    const known = this.find(path);
    if (known !== undefined || path === devNull) return known ?? path;
    const status = statusOf(path);
    if (status !== undefined && (!status.isFile() || status.size > fileBytesMax)) return undefined;
    // The copy replaces the outermost missing folder, so that the run can create that folder too.
    let outermost = path;
    while (dirname(outermost) !== outermost && statusOf(dirname(outermost)) === undefined)
      outermost = dirname(outermost);
    const copy = this.newPath();
    if (status !== undefined) fs.copyFileSync(path, copy, constants.COPYFILE_FICLONE);
    this.#copies.set(outermost, copy);
    return this.find(path);
  }

  /** A private path at which nothing exists yet. */
  newPath(): string {
    this.#folder ??= fs.mkdtempSync(join(this.#parent, 'files-'));
    return join(this.#folder, String(++this.#count));
  }

  /** Deletes the copies. A request that goes on after its run gets new ones. */
  discard(): void {
    const folder = this.#folder;
    this.#folder = undefined;
    this.#copies.clear();
    this.descriptors.clear();
    if (folder === undefined) return;
    try {
      fs.rmSync(folder, { recursive: true, force: true });
    } catch {
      // Windows keeps a file that is open. The command removes the parent folder at its end.
    }
  }
}
