/**
 * The folder of a cluster: its nodes' disks, and a file that says how to reach it. Without --data
 * the folder is under out/, and each run starts empty unless the cluster spans several machines.
 */
import { chmodSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { NodeId } from '../../impl/protocol.ts';
import { haveSameNodes } from '../../impl/runtime/identity.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { fileNameOf, readJson } from '../replay/failure-file.ts';
import { outFolder, shortPath } from '../repository.ts';
import { askControl } from './control.ts';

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
  /** All nodes, also those on other machines. The first release wrote neither this field nor the next. */
  readonly nodes?: readonly NodeId[];
  /** The disks are meant to outlive the run. */
  readonly isKept?: boolean;
}

export function clusterFolder(word: string, data: string | undefined): string {
  return data === undefined ? join(outFolder('run'), fileNameOf(word)) : resolve(data);
}

const fileOf = (folder: string): string => join(folder, 'cluster.json');

/** Undefined if the file does not exist. Throws CommandError if it is malformed. */
export function readClusterFile(folder: string): ClusterFile | undefined {
  const path = fileOf(folder);
  if (!existsSync(path)) return undefined;
  const data = readJson(path) as Partial<ClusterFile> | null;
  const isOurs =
    typeof data?.cluster === 'string' &&
    typeof data.port === 'number' &&
    data.port > 0 &&
    data.port < 65_536 &&
    Number.isInteger(data.pid) &&
    Array.isArray(data.starts) &&
    data.starts.every(Array.isArray) &&
    Array.isArray(data.nodes ?? []);
  if (isOurs) return data as ClusterFile;
  throw new CommandError(exitCodes.usage, `${shortPath(path)} is not a cluster file`);
}

/** Writes the file atomically. */
export function writeClusterFile(folder: string, file: ClusterFile): void {
  const path = fileOf(folder);
  writeFileSync(`${path}.new`, `${JSON.stringify(file)}\n`, { mode: 0o600 });
  chmodSync(`${path}.new`, 0o600);
  renameSync(`${path}.new`, path);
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
  /** Whether a cluster of these nodes may continue with more. `isFirstRelease`: its file has no list of nodes. */
  readonly mayGrowFrom?: (nodes: readonly NodeId[], isFirstRelease: boolean) => boolean;
  /** The nodes of this machine, if the cluster spans several. */
  readonly here: readonly NodeId[] | undefined;
  /** The folder was given with --data. */
  readonly isNamed: boolean;
  /** The disks are to outlive this run. */
  readonly isKept: boolean;
}

/**
 * Prepares the folder for a run, and returns the file of the run that it continues. Only the disks of a run that did not keep them
 * are deleted. Throws CommandError if a cluster runs in the folder, or if the folder belongs to another cluster.
 */
export async function takeFolder(folder: string, use: FolderUse): Promise<ClusterFile | undefined> {
  const before = readClusterFile(folder);
  if (before !== undefined && isClusterProcessAlive(before) && (await answers(before))) {
    const message = `a cluster is already running in ${shortPath(folder)}`;
    throw new CommandError(
      exitCodes.usage,
      message,
      'Stop it with Ctrl-C in the terminal that started it.',
    );
  }
  const isContinued = use.isNamed || (before !== undefined && wasKept(before, use));
  if (!isContinued) rmSync(folder, { recursive: true, force: true });
  else if (before !== undefined) refuseOtherCluster(folder, before, use);
  mkdirSync(folder, { recursive: true });
  return isContinued ? before : undefined;
}

function startedNodes({ starts }: ClusterFile): readonly NodeId[] {
  return starts.map(([node]) => node);
}

/** A file of the first release does not say. It counts as kept if it is from this machine's part of a cluster. */
function wasKept(before: ClusterFile, { here, isKept }: FolderUse): boolean {
  return before.isKept ?? (isKept && haveSameNodes(startedNodes(before), here ?? []));
}

function refuseOtherCluster(folder: string, before: ClusterFile, use: FolderUse): void {
  const refuse = (what: string, hint: string): never => {
    throw new CommandError(
      exitCodes.usage,
      `${shortPath(folder)} holds the disks of ${what}`,
      hint,
    );
  };
  if (!use.isKept)
    refuse('a persistent cluster', 'Give --data with this or another folder, or delete it.');
  if (before.protocol !== use.protocol) refuse(before.protocol, 'Name another folder.');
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
      'Give the same --nodes as before, or name another folder.',
    );
}

async function answers(file: ClusterFile): Promise<boolean> {
  return (await askControl(file, { words: [] }, 5_000)) !== undefined;
}
