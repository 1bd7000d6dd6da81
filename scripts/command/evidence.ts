/**
 * Evidence that an existing path is Lockstep's to remove or replace (owned-path.ts). It is always
 * positive: a mark that says "temporary", or content that the same command writes. A name or a
 * location alone is not evidence.
 */
import { lstatSync, mkdtempSync, readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { readBytes, readSource, readStart } from '../../harness/files.ts';

export interface Evidence {
  /** What the path must be. It completes the message "... is not". */
  readonly what: string;
  /** Called only for a path that exists and is not empty. */
  holds(path: string): boolean;
}

const temporaryFolders = new Set<string>();

/** Creates a folder in the system's temporary folder, for which `temporary` holds. */
export function temporaryFolder(purpose: string): string {
  const folder = resolve(mkdtempSync(join(tmpdir(), `lockstep-${purpose}-`)));
  temporaryFolders.add(folder);
  return folder;
}

/** A folder that this process has from `temporaryFolder`, or a path in one. */
export const temporary: Evidence = {
  what: 'a temporary file of this command',
  holds: (path) =>
    [...temporaryFolders].some((folder) => (resolve(path) + sep).startsWith(folder + sep)),
};

/** For a file that is only ever created. */
export const nothing: Evidence = { what: 'empty', holds: () => false };

/** A file whose start shows that the command wrote it, so that a truncated one qualifies too. */
export function fileStarting(what: string, start: RegExp | ((text: string) => boolean)): Evidence {
  const accepts = start instanceof RegExp ? (text: string) => start.test(text) : start;
  return { what, holds: (path) => statSync(path).isFile() && accepts(readStart(path)) };
}

/** A file with exactly this content: one that the command has read and now edits, or a copy. */
export function fileWith(what: string, content: string | Uint8Array): Evidence {
  return {
    what,
    holds: (path) =>
      typeof content === 'string'
        ? readSource(path) === content
        : Buffer.from(content).equals(readBytes(path, path)),
  };
}

/** A folder in which each entry has evidence of its own. Links are not followed. */
export function folderOf(what: string, entry: (name: string) => Evidence | undefined): Evidence {
  const holdsFor = (path: string, evidence: Evidence | undefined): boolean =>
    evidence !== undefined && (isEmpty(path) || evidence.holds(path));
  return {
    what,
    holds: (path) =>
      lstatSync(path).isDirectory() &&
      readdirSync(path).every((name) => holdsFor(join(path, name), entry(name))),
  };
}

/** Whether nothing is lost with this path: it is missing, or an empty file or folder. */
export function isEmpty(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return true;
  return stats.isDirectory() ? readdirSync(path).length === 0 : stats.isFile() && stats.size === 0;
}
