/**
 * Where a cluster's folder is without --data. It is in lockstep-data/, because users delete out/.
 * Only a protocol that cannot restart has its temporary disks in out/run/. Versions up to 0.5.0 had
 * other clusters there too, and such a folder stays in use.
 */
import { existsSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { isEmpty, nothing } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { plain, print } from '../command/output.ts';
import { removeOwned } from '../command/owned-path.ts';
import { fileNameOf } from '../replay/failure-file.ts';
import { outFolder, shortPath } from '../repository.ts';
import {
  type ClusterFile,
  type FolderUse,
  holdsLastingData,
  isClusterProcessAlive,
  readClusterFile,
  refuseRunningCluster,
  takeFolder,
} from './data-folder.ts';

function defaultFolders(word: string): readonly [temporary: string, lasting: string] {
  return [join(outFolder('run'), fileNameOf(word)), resolve('lockstep-data', fileNameOf(word))];
}

/**
 * The file of the cluster that `call` asks: the one in --data, or else one whose process is alive.
 */
export function clusterToCall(word: string, data: string | undefined): ClusterFile | undefined {
  if (data !== undefined) return readClusterFile(resolve(data));
  const files = defaultFolders(word).map(readClusterFile);
  return files.find((file) => file !== undefined && isClusterProcessAlive(file));
}

/**
 * With --fresh, disks in the old folder are deleted. Throws CommandError if a cluster runs in
 * either default folder, or both hold lasting data.
 */
export async function defaultFolder(word: string, use: FolderUse): Promise<string> {
  const [temporary, lasting] = defaultFolders(word);
  for (const folder of [temporary, lasting]) await refuseRunningCluster(folder);
  if (!use.isKept) {
    // Versions up to 0.5.0 made a link here, which may have outlived its folder.
    if (!existsSync(temporary)) removeOwned(temporary, nothing);
    return temporary;
  }
  if (!hasDisks(temporary) || isSameFolder(temporary, lasting)) return lasting;
  const isLasting = holdsLastingData(temporary, use);
  // A temporary cluster ran on one machine, so it is no part of a cluster on several.
  if (!isLasting && (use.here !== undefined || hasDisks(lasting))) return lasting;
  const [from, to] = [temporary, lasting].map(shortPath);
  if (hasDisks(lasting))
    throw new CommandError(
      exitCodes.usage,
      `both ${from} and ${to} hold the disks of a cluster`,
      'Choose one with --data, or move the other away.',
    );
  if (use.isFresh) {
    (await takeFolder(temporary, use)).lock.release();
    return lasting;
  }
  print(plain(`${from} holds lasting data; move it to ${to}, so that out/ can be deleted`));
  return temporary;
}

function hasDisks(folder: string): boolean {
  return !isEmpty(join(folder, 'nodes'));
}

function isSameFolder(one: string, other: string): boolean {
  return existsSync(other) && realpathSync(one) === realpathSync(other);
}
