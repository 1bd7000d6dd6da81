/** Deletes the folders of a cluster's nodes, and the locks that killed nodes have left in them. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../impl/protocol.ts';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import { entryOf } from '../../impl/runtime/folder.ts';
import { type FolderLock, lockFolder } from '../../impl/runtime/folder-lock.ts';
import { readIdentity } from '../../impl/runtime/identity.ts';
import { CommandError } from '../command/command-error.ts';
import type { Evidence } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { removeOwnedIn } from '../command/owned-path.ts';
import { shortPath } from '../repository.ts';

/** Throws CommandError if the folder is in use, or cannot be locked. */
export async function lockOrRefuse(folder: string): Promise<FolderLock> {
  const lock = await lockFolder(folder, systemCalls).catch((error: Error) => {
    throw new CommandError(exitCodes.system, `cannot use ${shortPath(folder)}: ${error.message}`);
  });
  if (lock !== undefined) return lock;
  throw new CommandError(
    exitCodes.usage,
    `${shortPath(folder)} is in use by another process`,
    'It was left as it is. Stop the cluster or the node that runs in it.',
  );
}

/**
 * Deletes the folders of this protocol's nodes, and nothing else. `started` has the nodes that the
 * cluster's file lists, whose identity may be damaged or missing. Throws CommandError before it
 * deletes anything if a folder is in use.
 */
export async function removeNodeFolders(
  cluster: string,
  protocol: string,
  started: readonly NodeId[],
): Promise<void> {
  const parent = join(cluster, 'nodes');
  const own = foldersIn(parent).filter(
    (name) => started.map(entryOf).includes(name) || isFolderOfNode(parent, name, protocol),
  );
  const evidence: Evidence = { what: "a node's folder", holds: (path) => isFolder(path) };
  const locks: FolderLock[] = [];
  const release = (): void => {
    for (const lock of locks.splice(0)) lock.release();
  };
  try {
    for (const name of own) locks.push(await lockOrRefuse(join(parent, name)));
    // Windows cannot remove the file of a lock that is held.
    if (process.platform === 'win32') release();
    removeOwnedIn(parent, (name) => (own.includes(name) ? evidence : undefined));
  } finally {
    release();
  }
}

/** A killed node leaves the socket of its lock, which some programs cannot copy. */
export async function removeDeadLocks(folders: readonly string[]): Promise<void> {
  for (const folder of folders)
    (await lockFolder(folder, systemCalls).catch(() => undefined))?.release();
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function foldersIn(parent: string): readonly string[] {
  if (!existsSync(parent)) return [];
  return readdirSync(parent).filter((name) => isFolder(join(parent, name)));
}

/** A folder that the operator has renamed, such as `s1.old`, is not one. */
function isFolderOfNode(parent: string, name: string, protocol: string): boolean {
  try {
    const identity = readIdentity(join(parent, name), systemCalls);
    return identity?.protocol === protocol && entryOf(identity.node) === name;
  } catch {
    return false;
  }
}
