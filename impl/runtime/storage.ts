/**
 * A node's folder while the node runs: locked, checked against its identity before any write, with
 * its records and files open.
 */
import { chmodSync, existsSync, mkdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { NodeId } from '../protocol.ts';
import { checksumsOf, damageOf } from './byte-ranges.ts';
import { CheckedFolder } from './checked-folder.ts';
import { acceptsLoss, ChecksumLog, type Checksums, readChecksums } from './checksum-log.ts';
import { type FileCalls, messageOf, readIfThere, syncFolder } from './file-calls.ts';
import { type FixedOptions, optionsToRecord } from './fixed-options.ts';
import { entryOf, Folder } from './folder.ts';
import { checkEntries, isOutdated, seeBackups } from './folder-entries.ts';
import { lockFolder } from './folder-lock.ts';
import { dataLost, placeOf, watchFolder } from './folder-place.ts';
import {
  DataFolderError,
  haveSameNodes,
  type Identity,
  newIdentity,
  type Owner,
  readIdentity,
  writeIdentity,
} from './identity.ts';
import { PeerPositions, peerFileName } from './peer-positions.ts';
import { readRecordCount } from './record-count.ts';
import { type Compaction, openRecords, type RecordFile } from './record-file.ts';
import { intactFrames } from './record-frames.ts';
import { type Timeline, withNewStart, withWrites } from './timeline.ts';

/** Why a node whose folder has gone back in time must not run. */
export function olderCopy(folder: string, peer: NodeId): string {
  return `${dataLost}: ${folder} is an older copy of the folder that ${peer} knows; ${seeBackups}`;
}

export interface StorageOptions {
  readonly folder: string;
  readonly calls: FileCalls;
  readonly owner: Owner;
  /** The list of nodes may differ from the recorded one, and replaces it. */
  readonly changesNodes: boolean;
  /** Describes the changes from the recorded options that must be refused. Default: none. */
  readonly optionChanges?: (recorded: FixedOptions) => string | undefined;
  readonly compaction: Compaction | undefined;
  /** See `Program.repairsFiles`. */
  readonly repairsFiles: boolean;
  readonly onWarning: (text: string) => void;
  /**
   * The checksums of a completed sync could not be written, or its file is gone. The storage must
   * be closed.
   */
  readonly onFailure: (error: unknown) => void;
}

export interface Storage {
  readonly records: RecordFile;
  readonly files: CheckedFolder;
  readonly peers: PeerPositions;
  /** The ID of this folder. */
  readonly disk: string;
  readonly firstNodes: Identity['firstNodes'];
  /** As of this start. */
  readonly timeline: Timeline;
  /** The number of durable records and syncs in the folder's whole life. No crash lowers it. */
  writes(): number;
  /** The disk that the peer had when it was first seen. */
  diskOf(peer: NodeId): string | undefined;
  /** Makes the first disk of a peer durable, or throws. */
  recordDisk(peer: NodeId, disk: string): void;
  close(): void;
}

/** Rejects with DataFolderError or with the system's error; then nothing is left open. */
export async function openStorage(options: StorageOptions): Promise<Storage> {
  const { folder, calls } = options;
  mkdirSync(folder, { recursive: true });
  const lock = await lockFolder(folder, calls);
  if (lock === undefined) throw new DataFolderError(`${folder} is in use by another running node`);
  const closers = [lock.release];
  const close = (): void => {
    for (const closer of closers.splice(0).reverse()) closer();
  };
  try {
    return { ...openLocked(options, (closer) => closers.push(closer)), close };
  } catch (error) {
    close();
    throw error;
  }
}

function openLocked(
  options: StorageOptions,
  onClose: (closer: () => void) => void,
): Omit<Storage, 'close'> {
  const { calls, owner, compaction, onWarning, onFailure } = options;
  // The working directory may change while the node runs.
  const folder = resolve(options.folder);
  const found = readIdentity(options.folder, calls);
  if (found !== undefined) refuseMismatch(found, options);
  checkEntries(found, options);
  makePrivate(options);
  if (isOutdated(folder, calls, found)) renewOutdated(options);
  const checkFolder = watchFolder(folder);
  const peers = new PeerPositions(folder, calls, checkFolder);
  // The peer that knows may be down now, and the others would admit the node.
  if (peers.refusedBy !== undefined)
    throw new DataFolderError(olderCopy(options.folder, peers.refusedBy));
  const verified = verifiedChecksums(options);
  let identity = found ?? newIdentity(owner);
  const update = (change: Partial<Identity>): void => {
    checkFolder();
    writeIdentity(folder, calls, { ...identity, ...change });
    identity = { ...identity, ...change };
  };
  const counted = withRemovals(compaction, (count) => {
    // Before its first start, a folder has announced nothing.
    if (identity.timeline.length > 0) update({ compacted: identity.compacted + count });
  });
  const records = openRecords(folder, calls, counted, onWarning);
  onClose(records.close);
  const path = join(folder, 'files');
  mkdirSync(path, { recursive: true });
  if (!peers.isIntact) peers.save({ isSynced: true });
  const sums = verified ?? { syncs: 0, files: presentChecksums(path, calls) };
  for (const each of [path, folder, dirname(folder)]) syncFolder(calls, each);
  const plain = new Folder(path, calls);
  onClose(() => plain.close());
  const log = new ChecksumLog({ folder, calls }, sums, onFailure);
  onClose(() => log.close());
  const files = new CheckedFolder({ folder: plain, log, found: sums, onFailure });
  onClose(() => files.close());
  const writes = (): number => identity.compacted + records.count() + log.syncs;
  // The identity is written last: where it exists, all other entries must exist too.
  update({
    ...owner,
    options: optionsToRecord(found?.options, owner.options),
    timeline: withNewStart(identity.timeline, writes(), placeOf(folder)),
  });
  const recordDisk = (peer: NodeId, disk: string): void => {
    const { peerDisks } = identity;
    if (!peerDisks.has(peer)) update({ peerDisks: new Map(peerDisks).set(peer, disk) });
  };
  const diskOf = (peer: NodeId): string | undefined => identity.peerDisks.get(peer);
  const { disk, firstNodes, timeline } = identity;
  return { records, files, peers, disk, firstNodes, timeline, writes, diskOf, recordDisk };
}

/** Takes all permissions from the group and from others, or warns. Windows has no such bits. */
function makePrivate({ folder, onWarning }: StorageOptions): void {
  const { mode } = statSync(folder);
  if ((mode & 0o077) === 0 || process.platform === 'win32') return;
  try {
    // The sticky bit marks a folder such as /tmp, which other users need.
    if ((mode & 0o1000) !== 0) throw new Error('it is shared');
    chmodSync(folder, mode & 0o7700);
  } catch (error) {
    onWarning(`other users can read ${folder} (${messageOf(error)}); give the node a subfolder`);
  }
}

/** An older version has not kept these files up to date, and its peers may not have either. */
function renewOutdated({ folder, calls, onFailure }: StorageOptions): void {
  // A peer that was down meanwhile still knows this count.
  const syncs = readChecksums(folder, calls)?.syncs ?? 0;
  const files = presentChecksums(join(folder, 'files'), calls);
  new ChecksumLog({ folder, calls }, { syncs, files }, onFailure).close();
  rmSync(join(folder, peerFileName), { force: true });
  syncFolder(calls, folder);
}

/** Makes all files durable as they are, and returns their checksums. */
function presentChecksums(path: string, calls: FileCalls): Checksums['files'] {
  if (!existsSync(path)) return new Map();
  const folder = new Folder(path, calls);
  try {
    syncFolder(calls, path);
    const sums = folder.names().map((name) => {
      const bytes = folder.readDurably(name);
      return [
        name,
        checksumsOf([[0, bytes.length]], [], ([from, to]) => bytes.subarray(from, to)),
      ] as const;
    });
    return new Map(sums);
  } finally {
    folder.close();
  }
}

/** `onRemoval` is called before the compacted records replace the others. */
function withRemovals(
  compaction: Compaction | undefined,
  onRemoval: (count: number) => void,
): Compaction | undefined {
  if (compaction === undefined) return undefined;
  const compacted: Compaction['compacted'] = (all) => {
    const records = compaction.compacted(all);
    if (records.length < all.length) onRemoval(all.length - records.length);
    return records;
  };
  return { ...compaction, compacted };
}

/**
 * The checksums that the files match. Throws DataFolderError for a damaged file, unless the program
 * repairs it.
 */
function verifiedChecksums(options: StorageOptions): Checksums | undefined {
  const { folder, calls, repairsFiles, onWarning } = options;
  const found = readChecksums(folder, calls);
  if (found === undefined) return undefined;
  const intact = [...found.files].filter(([name, sums]) => {
    const path = join(folder, 'files', entryOf(name));
    const damage = damageOf(readIfThere(calls, path), sums);
    if (damage === undefined) return true;
    if (!repairsFiles) throw new DataFolderError(`${path} ${damage}; ${acceptsLoss}`);
    onWarning(`${path} ${damage}; the protocol will try to repair it`);
    return false;
  });
  return { ...found, files: new Map(intact) };
}

/**
 * The timeline of a folder that is not open. Records that were durable count even if they are
 * damaged now.
 */
export function storedTimeline(folder: string, calls: FileCalls, identity: Identity): Timeline {
  const { contents } = intactFrames(readIfThere(calls, join(folder, 'records')) ?? Buffer.alloc(0));
  const records = Math.max(contents.length, readRecordCount(folder, calls));
  const syncs = readChecksums(folder, calls)?.syncs ?? 0;
  return withWrites(identity.timeline, identity.compacted + records + syncs);
}

function refuseMismatch(found: Identity, options: StorageOptions): void {
  const { folder, owner, changesNodes, optionChanges } = options;
  const refuse = (text: string): never => {
    throw new DataFolderError(`${folder} ${text}`);
  };
  if (found.protocol !== owner.protocol)
    refuse(`holds data of ${found.protocol}, not of ${owner.protocol}`);
  if (found.node !== owner.node) refuse(`belongs to node ${found.node}, not to ${owner.node}`);
  if (!changesNodes && !haveSameNodes(found.nodes, owner.nodes))
    refuse(`belongs to a cluster of ${found.nodes.join(', ')}, not of ${owner.nodes.join(', ')}`);
  const changes = optionChanges?.(found.options ?? {});
  if (changes !== undefined) refuse(`was written with ${changes}`);
}
