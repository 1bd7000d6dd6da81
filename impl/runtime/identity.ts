/**
 * The file `node.json` says whose folder this is: the format version, the protocol, the node, the
 * other nodes and the fixed options. It also gives the folder a random disk ID and remembers the
 * IDs of the peers, so that a peer that comes back with an empty disk is recognised. Every start
 * adds to its timeline.
 * A folder without the file is new, or was written before the file existed.
 */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { NodeId } from '../protocol.ts';
import { type FileCalls, readIfThere, replaceDurably } from './file-calls.ts';
import { type FixedOptions, isFixedOptions } from './fixed-options.ts';
import { isTimeline, type Timeline } from './timeline.ts';

/**
 * The folder is locked, damaged, or belongs to another node, protocol, version or set of fixed
 * options. It has not been changed.
 */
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
  /** The format in which the folder was found. It is always written in the present one. */
  readonly format: number;
  readonly disk: string;
  /** The nodes of the cluster when the folder was created, or converted from format 1. */
  readonly firstNodes: readonly NodeId[];
  /** The disk ID that each peer had when it was first seen. */
  readonly peerDisks: ReadonlyMap<NodeId, string>;
  /**
   * The last start has the number of writes with which it began. Versions up to 0.2.0 recorded
   * none.
   */
  readonly timeline: Timeline;
  /** How many records compactions have removed, or were about to. They still count as writes. */
  readonly compacted: number;
}

/**
 * Raise this whenever the last release would misread a new folder, also for a protocol's new
 * record. Format 2 always has `checksums` and `peers`, and keeps out the versions that leave them
 * stale.
 */
const format = 2;
export const identityFileName = 'node.json';

export function newIdentity(owner: Owner): Identity {
  const blank = { peerDisks: new Map(), timeline: [], compacted: 0 };
  return { format, ...owner, disk: randomUUID(), firstNodes: owner.nodes, ...blank };
}

/**
 * Undefined if the folder has none. Throws DataFolderError for a damaged file or an unknown format.
 */
export function readIdentity(folder: string, calls: FileCalls): Identity | undefined {
  const path = join(folder, identityFileName);
  const bytes = readIfThere(calls, path);
  if (bytes === undefined) return undefined;
  const {
    format: found,
    protocol,
    node,
    nodes,
    options = {},
    disk,
    firstNodes = nodes,
    peerDisks,
    timeline = [],
    compacted = 0,
  } = fieldsOf(bytes.toString());
  if (typeof found === 'number' && found > format)
    throw new DataFolderError(
      `${folder} has data format ${found}, and this version of Lockstep reads only formats up to ${format}`,
    );
  const peers = Object.entries(peerDisks ?? {});
  const isWellFormed =
    (found === 1 || found === format) &&
    Array.isArray(nodes) &&
    Array.isArray(firstNodes) &&
    isFixedOptions(options) &&
    isTimeline(timeline) &&
    Number.isSafeInteger(compacted) &&
    [protocol, node, disk, ...nodes, ...peers.flat()].every((each) => typeof each === 'string');
  if (!isWellFormed) throw new DataFolderError(`${path} is damaged`);
  const fields = { format: found, protocol, node, nodes, options, disk, firstNodes };
  return { ...fields, peerDisks: new Map(peers), timeline, compacted } as Identity;
}

function fieldsOf(text: string): Partial<Record<keyof Identity, unknown>> {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

/** Atomic and durable. */
export function writeIdentity(folder: string, calls: FileCalls, identity: Identity): void {
  const path = join(folder, identityFileName);
  const fields = { ...identity, format, peerDisks: Object.fromEntries(identity.peerDisks) };
  replaceDurably(calls, path, Buffer.from(`${JSON.stringify(fields, undefined, 2)}\n`));
}

export function haveSameNodes(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.length === other.length && one.every((node) => other.includes(node));
}
