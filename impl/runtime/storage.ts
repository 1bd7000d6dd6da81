/** A node's folder while the node runs: locked, checked against its identity before any write, with its records and files open. */
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { NodeId } from '../protocol.ts';
import { type FileCalls, syncFolder } from './file-calls.ts';
import type { FixedOptions } from './fixed-options.ts';
import { Folder } from './folder.ts';
import { lockFolder } from './folder-lock.ts';
import {
  DataFolderError,
  haveSameNodes,
  type Identity,
  newIdentity,
  type Owner,
  readIdentity,
  writeIdentity,
} from './identity.ts';
import { type Compaction, openRecords, type RecordFile } from './record-file.ts';

export interface StorageOptions {
  readonly folder: string;
  readonly calls: FileCalls;
  readonly owner: Owner;
  /** The list of nodes may differ from the recorded one, and replaces it. */
  readonly changesNodes: boolean;
  /** Describes the changes from the recorded options that must be refused. Default: none. */
  readonly optionChanges?: (recorded: FixedOptions) => string | undefined;
  readonly compaction: Compaction | undefined;
  readonly onWarning: (text: string) => void;
}

export interface Storage {
  readonly records: RecordFile;
  readonly files: Folder;
  /** The ID of this folder. */
  readonly disk: string;
  /** False if the peer had another disk before. The first ID of a peer is made durable; throws if that fails. */
  recognises(peer: NodeId, disk: string): boolean;
  close(): void;
}

/** Rejects with DataFolderError or with the system's error; then nothing is left open. */
export async function openStorage(options: StorageOptions): Promise<Storage> {
  const { folder, calls, owner, compaction, onWarning } = options;
  mkdirSync(folder, { recursive: true });
  const lock = await lockFolder(folder, calls);
  if (lock === undefined) throw new DataFolderError(`${folder} is in use by another running node`);
  const closers = [lock.release];
  const close = (): void => {
    for (const closer of closers.splice(0).reverse()) closer();
  };
  try {
    const found = readIdentity(folder, calls);
    if (found !== undefined) refuseMismatch(found, options);
    const records = openRecords(folder, calls, compaction, onWarning);
    closers.push(records.close);
    mkdirSync(join(folder, 'files'), { recursive: true });
    for (const path of [folder, dirname(folder)]) syncFolder(calls, path);
    const files = new Folder(join(folder, 'files'), calls);
    closers.push(() => files.close());
    // The identity is written last: where it exists, the records and the files must exist too.
    const fixed = { ...found?.options, ...owner.options };
    let identity: Identity = { ...(found ?? newIdentity(owner)), ...owner, options: fixed };
    if (!isDeepStrictEqual(found, identity)) writeIdentity(folder, calls, identity);
    const recognises = (peer: NodeId, disk: string): boolean => {
      const known = identity.peerDisks.get(peer);
      if (known !== undefined) return known === disk;
      const next = { ...identity, peerDisks: new Map(identity.peerDisks).set(peer, disk) };
      writeIdentity(folder, calls, next);
      identity = next;
      return true;
    };
    return { records, files, disk: identity.disk, recognises, close };
  } catch (error) {
    close();
    throw error;
  }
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
  for (const name of ['records', 'files'])
    if (!existsSync(join(folder, name))) refuse(`is damaged: "${name}" is missing`);
}
