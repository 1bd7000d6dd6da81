/**
 * Where a cluster's folder is without --data. Temporary disks are in out/run/, and lasting ones in
 * lockstep-data/, because users delete out/. Versions up to 0.3.0 kept both in out/run/: such a
 * folder stays in use, and that path is a link to a new one.
 */
import { existsSync, mkdirSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { nothing } from '../command/evidence.ts';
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

/** Throws CommandError if a cluster runs in either default folder, or both hold lasting data. */
export async function defaultFolder(word: string, use: FolderUse): Promise<string> {
  const [temporary, lasting] = defaultFolders(word);
  for (const folder of [temporary, lasting]) await refuseRunningCluster(folder);
  if (!use.isKept) {
    // The link may have outlived its folder.
    if (!existsSync(temporary)) removeOwned(temporary, nothing);
    return temporary;
  }
  if (!holdsLastingData(temporary, use) || isSameFolder(temporary, lasting)) {
    mkdirSync(lasting, { recursive: true });
    if (!existsSync(temporary)) tryToLink(temporary, lasting);
    return lasting;
  }
  const [from, to] = [temporary, lasting].map(shortPath);
  if (holdsLastingData(lasting, use))
    throw new CommandError(
      exitCodes.usage,
      `both ${from} and ${to} hold the disks of a cluster`,
      'Choose one with --data, or move the other away.',
    );
  print(plain(`${from} holds lasting data; move it to ${to}, so that out/ can be deleted`));
  return temporary;
}

function isSameFolder(one: string, other: string): boolean {
  return existsSync(other) && realpathSync(one) === realpathSync(other);
}

/** Lockstep does not need the link, and some file systems have none. */
function tryToLink(path: string, target: string): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(relative(dirname(path), target), path, 'junction');
  } catch {}
}
