/**
 * The file `node.json` says whose folder this is: the format version, the protocol, the node, the other nodes and the fixed
 * options. It also gives the folder a random disk ID and remembers the IDs of the peers, so that a peer that comes back with an
 * empty disk is recognised.
 * A folder without the file is new, or was written before the file existed; the other files have the same format in both cases.
 */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { NodeId } from '../protocol.ts';
import { type FileCalls, readIfThere, syncFolder, writeDurably } from './file-calls.ts';
import { type FixedOptions, isFixedOptions } from './fixed-options.ts';

/** The folder is locked, damaged, or belongs to another node, protocol, version or set of fixed options. It has not been changed. */
export class DataFolderError extends Error {
  override readonly name: string = 'DataFolderError';
}

export interface Owner {
  readonly protocol: string;
  readonly node: NodeId;
  /** All nodes of the cluster, this one included. */
  readonly nodes: readonly NodeId[];
  /** Version 0.1 recorded none. */
  readonly options?: FixedOptions;
}

export interface Identity extends Owner {
  readonly disk: string;
  /** The disk ID that each peer had when it was first seen. */
  readonly peerDisks: ReadonlyMap<NodeId, string>;
}

const format = 1;
const fileName = 'node.json';

export function newIdentity(owner: Owner): Identity {
  return { ...owner, disk: randomUUID(), peerDisks: new Map() };
}

/** Undefined if the folder has none. Throws DataFolderError for a damaged file or an unknown format. */
export function readIdentity(folder: string, calls: FileCalls): Identity | undefined {
  const path = join(folder, fileName);
  const bytes = readIfThere(calls, path);
  if (bytes === undefined) return undefined;
  const {
    format: found,
    protocol,
    node,
    nodes,
    options = {},
    disk,
    peerDisks,
  } = fieldsOf(bytes.toString());
  if (typeof found === 'number' && found !== format)
    throw new DataFolderError(
      `${folder} has data format ${found}, and this version of Lockstep reads only format ${format}`,
    );
  const peers = Object.entries(peerDisks ?? {});
  const isWellFormed =
    found === format &&
    Array.isArray(nodes) &&
    isFixedOptions(options) &&
    [protocol, node, disk, ...nodes, ...peers.flat()].every((each) => typeof each === 'string');
  if (!isWellFormed) throw new DataFolderError(`${path} is damaged`);
  return { protocol, node, nodes, options, disk, peerDisks: new Map(peers) } as Identity;
}

function fieldsOf(text: string): Partial<Record<keyof Identity | 'format', unknown>> {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

/** Atomic and durable. */
export function writeIdentity(folder: string, calls: FileCalls, identity: Identity): void {
  const path = join(folder, fileName);
  const fields = { format, ...identity, peerDisks: Object.fromEntries(identity.peerDisks) };
  writeDurably(calls, `${path}.new`, Buffer.from(`${JSON.stringify(fields, undefined, 2)}\n`));
  calls.renameSync(`${path}.new`, path);
  syncFolder(calls, folder);
}

export function haveSameNodes(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.length === other.length && one.every((node) => other.includes(node));
}
