/**
 * The folder of a cluster: its nodes' disks, and a file that says how to reach it. A run deletes
 * the disks only with --fresh, or if that file marks them as temporary.
 */
import { existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../impl/protocol.ts';
import type { FolderLock } from '../../impl/runtime/folder-lock.ts';
import { haveSameNodes } from '../../impl/runtime/identity.ts';
import { CommandError } from '../command/command-error.ts';
import { fileStarting, isEmpty } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { removeOwned, writeOwned } from '../command/owned-path.ts';
import { readJson } from '../replay/failure-file.ts';
import { shortPath } from '../repository.ts';
import { askControl } from './control.ts';
import { secretEvidence, secretFile } from './listen-scope.ts';
import { lockOrRefuse, removeNodeFolders } from './node-folders.ts';

export interface ClusterFile {
  /** The name of the model. */
  readonly protocol: string;
  /** The cluster's unique id. */
  readonly cluster: string;
  readonly port: number;
  /** The process that runs the cluster; 0 after it has stopped. */
  readonly pid: number;
  /** How often each node was started on these disks. */
  readonly starts: readonly (readonly [NodeId, number])[];
  /**
   * All nodes, also those on other machines. The first release wrote neither this field nor the
   * next.
   */
  readonly nodes?: readonly NodeId[];
  /** The disks are meant to outlive the run. */
  readonly isKept?: boolean;
  /** The inode of the folder, which a copy does not share. Older releases did not write it. */
  readonly inode?: string;
}

const fileName = 'cluster.json';
const evidence = fileStarting('a cluster file', /"cluster"\s*:/);
const fileOf = (folder: string): string => join(folder, fileName);

const inodeOf = (folder: string): string => String(statSync(folder, { bigint: true }).ino);

/** Undefined if the file does not exist. Throws CommandError if it is malformed. */
export function readClusterFile(folder: string): ClusterFile | undefined {
  const path = fileOf(folder);
  if (!existsSync(path)) return undefined;
  const data = (isEmpty(path) ? null : readJson(path)) as Partial<ClusterFile> | null;
  const isOurs =
    typeof data?.cluster === 'string' &&
    typeof data.port === 'number' &&
    data.port > 0 &&
    data.port < 65_536 &&
    Number.isInteger(data.pid) &&
    Array.isArray(data.starts) &&
    data.starts.every(Array.isArray) &&
    Array.isArray(data.nodes ?? []);
  // The copy of a running cluster's folder names the original's process and port.
  const isCopy = data?.inode !== undefined && data.inode !== inodeOf(folder);
  if (isOurs) return { ...(data as ClusterFile), ...(isCopy && { pid: 0 }) };
  throw new CommandError(
    exitCodes.usage,
    `${shortPath(path)} is not a cluster file`,
    'If it is damaged, delete it. The disks are kept without it.',
  );
}

export function writeClusterFile(folder: string, file: ClusterFile): void {
  const options = { isDurable: true, mode: 0o600 };
  writeOwned(
    fileOf(folder),
    `${JSON.stringify({ ...file, inode: inodeOf(folder) })}\n`,
    evidence,
    options,
  );
}

/**
 * Whether the cluster's process is alive. If it is not, another program may own the port, so it is
 * not contacted.
 */
export function isClusterProcessAlive({ pid }: ClusterFile): boolean {
  if (pid <= 0) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

export interface FolderUse {
  readonly protocol: string;
  readonly nodes: readonly NodeId[];
  /**
   * Whether a cluster of these nodes may continue with more. `isFirstRelease`: its file has no list
   * of nodes.
   */
  readonly mayGrowFrom?: (nodes: readonly NodeId[], isFirstRelease: boolean) => boolean;
  /** The nodes of this machine, if the cluster spans several. */
  readonly here: readonly NodeId[] | undefined;
  /** The folder was given with --data. */
  readonly isNamed: boolean;
  /** The disks are to outlive this run. */
  readonly isKept: boolean;
  /** The disks of an earlier run are to be deleted. */
  readonly isFresh: boolean;
}

/** What a user can do if the folder's data does not fit the run. */
export const orStartAnew = 'name another folder with --data, or delete the data with --fresh';

/** Throws CommandError if a cluster runs in the folder. */
export async function refuseRunningCluster(folder: string): Promise<void> {
  const file = readClusterFile(folder);
  if (file !== undefined && isClusterProcessAlive(file) && (await answers(file)))
    throw new CommandError(
      exitCodes.usage,
      `a cluster is already running in ${shortPath(folder)}`,
      'Stop it with Ctrl-C in the terminal that started it.',
    );
}

/** Whether the folder has disks that are not marked as temporary. */
export function holdsLastingData(folder: string, use: FolderUse): boolean {
  const file = readClusterFile(folder);
  return file === undefined ? !isEmpty(join(folder, 'nodes')) : wasKept(file, use);
}

export interface TakenFolder {
  /** The file of the run that this one continues, if there is one. */
  readonly before: ClusterFile | undefined;
  readonly lock: FolderLock;
}

/**
 * Locks the folder, and prepares it for a run. Throws CommandError if it is in use, or belongs to
 * another cluster.
 */
export async function takeFolder(folder: string, use: FolderUse): Promise<TakenFolder> {
  await refuseRunningCluster(folder);
  mkdirSync(folder, { recursive: true });
  const lock = await lockOrRefuse(folder);
  try {
    return { before: await continuedRun(folder, use), lock };
  } catch (error) {
    lock.release();
    throw error;
  }
}

/** Deletes the disks if the run does not continue from them. */
async function continuedRun(folder: string, use: FolderUse): Promise<ClusterFile | undefined> {
  const before = readClusterFile(folder);
  const { protocol } = before ?? use;
  const isLasting = use.isKept || holdsLastingData(folder, use);
  if (isLasting && protocol !== use.protocol)
    refuseDisks(folder, protocol, 'Name another folder with --data.');
  if (isLasting && !use.isFresh) {
    refuseOtherCluster(folder, before, use);
    return before;
  }
  await removeNodeFolders(folder, protocol, before === undefined ? [] : startedNodes(before));
  removeOwned(join(folder, secretFile), secretEvidence);
  // This file goes last, so that an interrupted removal can be repeated.
  removeOwned(fileOf(folder), evidence);
  return undefined;
}

/** The folders of other clusters in this one. `cp -a disks backup` makes one if `backup` exists. */
export function nestedClusters(folder: string): readonly string[] {
  return readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((path) => existsSync(fileOf(path)));
}

function startedNodes({ starts }: ClusterFile): readonly NodeId[] {
  return starts.map(([node]) => node);
}

/**
 * A file of the first release does not say. It counts as kept if it is from this machine's part of
 * a cluster.
 */
function wasKept(before: ClusterFile, { here, isKept }: FolderUse): boolean {
  return before.isKept ?? (isKept && haveSameNodes(startedNodes(before), here ?? []));
}

function refuseDisks(folder: string, what: string, hint: string): never {
  throw new CommandError(exitCodes.usage, `${shortPath(folder)} holds the disks of ${what}`, hint);
}

/** Without the cluster's file, `storedStarts` compares the protocol and the nodes. */
function refuseOtherCluster(folder: string, before: ClusterFile | undefined, use: FolderUse): void {
  const refuse = (what: string, hint: string): never => refuseDisks(folder, what, hint);
  if (!use.isKept) refuse('a persistent cluster', 'Delete it with --fresh, or move it away.');
  if (before === undefined) return;
  const nodes = before.nodes ?? startedNodes(before);
  // The first release listed only the nodes that it started on this machine.
  const isPartial = before.nodes === undefined && (use.here !== undefined || nodes.length === 0);
  const fits =
    nodes.every((node) => use.nodes.includes(node)) &&
    (isPartial ||
      nodes.length === use.nodes.length ||
      use.mayGrowFrom?.(nodes, before.nodes === undefined) === true);
  if (!fits)
    refuse(
      `${nodes.join(', ')}, not of ${use.nodes.join(', ')}`,
      `Give the same --nodes as before, ${orStartAnew}.`,
    );
  // All runs of a protocol share its default folder, but these two are different clusters.
  const started = startedNodes(before);
  const wasWhole = !isPartial && nodes.every((node) => started.includes(node));
  const isWhole = use.nodes.every((node) => use.here?.includes(node) ?? true);
  if (!use.isNamed && started.length > 0 && wasWhole !== isWhole)
    refuse(
      `a cluster on ${wasWhole ? 'one machine' : 'several machines'}`,
      `Run it ${wasWhole ? 'without' : 'with'} --addresses, ${orStartAnew}.`,
    );
}

async function answers(file: ClusterFile): Promise<boolean> {
  return (await askControl(file, { words: [] }, 5_000)) !== undefined;
}
