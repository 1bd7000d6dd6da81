/**
 * The entries that a node's folder must have. A missing one is never taken for an empty one, unless
 * another entry shows that it was empty.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { checksumFileName, readChecksums } from './checksum-log.ts';
import type { FileCalls } from './file-calls.ts';
import { DataFolderError, type Identity, identityFileName } from './identity.ts';
import { PeerPositions, peerFileName } from './peer-positions.ts';
import { countFileName, wasOpenedByOlderVersion } from './record-count.ts';

interface EntryOptions {
  readonly folder: string;
  readonly calls: FileCalls;
  readonly onWarning: (text: string) => void;
}

export const seeBackups = 'see "Backup and restore" in impl/runtime/README.md';

/**
 * Whether a version up to 0.2.0 has opened the folder last. It leaves `checksums` and `peers`
 * stale.
 */
export function isOutdated(folder: string, calls: FileCalls, found: Identity | undefined): boolean {
  return (found?.format ?? 1) === 1 && wasOpenedByOlderVersion(folder, calls);
}

/** Throws DataFolderError for an incomplete folder, and warns of a check that is lost. */
export function checkEntries(found: Identity | undefined, options: EntryOptions): void {
  const { folder, calls, onWarning } = options;
  const lacks = (name: string): boolean => !existsSync(join(folder, name));
  const refuse = (name: string, advice: string): never => {
    throw new DataFolderError(`${folder} is damaged: "${name}" is missing; ${advice}`);
  };
  const peers = new PeerPositions(folder, calls);
  if (found === undefined) {
    // A node meets its peers only after it has an identity.
    if (!peers.isBlank) refuse(identityFileName, seeBackups);
    const hasOnlyFiles =
      lacks('records') && !lacks('files') && readdirSync(join(folder, 'files')).length > 0;
    if (peers.isUnrecognised || hasOnlyFiles)
      throw new DataFolderError(
        `${folder} has no ${identityFileName}, but has "${hasOnlyFiles ? 'files' : peerFileName}", which the node would change; give the node a folder of its own`,
      );
    return;
  }
  if (lacks('records')) refuse('records', seeBackups);
  if (lacks('files') && !hadNoFiles(found, options))
    refuse('files', 'if it was an empty folder, create it');
  if (found.format === 1) return;
  if (lacks(peerFileName)) refuse(peerFileName, seeBackups);
  if (!peers.isIntact)
    onWarning(
      `${join(folder, peerFileName)} is empty or torn, so a peer that has gone back to an older copy goes unnoticed`,
    );
  for (const name of [countFileName, checksumFileName].filter(lacks))
    onWarning(`${join(folder, name)} is missing, so the data is accepted as it is`);
}

/** Git and object stores leave empty folders out of a backup. */
function hadNoFiles(found: Identity, { folder, calls }: EntryOptions): boolean {
  if (found.timeline.length === 0 || isOutdated(folder, calls, found)) return false;
  const sums = readChecksums(folder, calls);
  // In format 1, the checksums began with the first sync of a file.
  return sums === undefined ? found.format === 1 : sums.files.size === 0;
}
