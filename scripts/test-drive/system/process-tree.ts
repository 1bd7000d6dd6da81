/**
 * Finds a process's descendants and sockets in /proc. Without /proc, a process has no known
 * descendants or sockets.
 */
import { readdirSync, readlinkSync } from 'node:fs';
import { readSource } from '../../../harness/files.ts';

/** A process may exit at any moment, so every look at it may fail. */
function orElse<T>(look: () => T, otherwise: T): T {
  try {
    return look();
  } catch {
    return otherwise;
  }
}

const textOf = (path: string): string => orElse(() => readSource(path), '');
const namesIn = (folder: string): readonly string[] => orElse(() => readdirSync(folder), []);

export function canInspectProcesses(): boolean {
  return textOf('/proc/net/tcp') !== '';
}

/**
 * The process and its descendants. Its process group is not enough: PostgreSQL's children leave it.
 */
export function treeOf(pid: number): number[] {
  const children = namesIn(`/proc/${pid}/task`).flatMap(
    (task) => textOf(`/proc/${pid}/task/${task}/children`).match(/\d+/g) ?? [],
  );
  return [pid, ...children.map(Number).flatMap(treeOf)];
}

/** False for a zombie, which holds no resources. */
export function isRunning(pid: number): boolean {
  return /\) [^ZX] [^)]*$/.test(textOf(`/proc/${pid}/stat`));
}

/** A negative id names a process group. */
export function signalAll(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) orElse(() => process.kill(pid, signal), true);
}

/**
 * Stops the process, its group and its descendants, including any that are forked meanwhile.
 * Returns the tree.
 */
export function freeze(pid: number): readonly number[] {
  const stopped = new Set<number>();
  signalAll([-pid], 'SIGSTOP');
  for (
    let fresh = [pid];
    fresh.length > 0;
    fresh = treeOf(pid).filter((one) => !stopped.has(one))
  ) {
    signalAll(fresh, 'SIGSTOP');
    for (const one of fresh) stopped.add(one);
  }
  return [...stopped];
}

/** The name, as in /proc/<pid>/fd, of the socket that connects from one local port to another. */
export function socketBetween(fromPort: number, toPort: number): string | undefined {
  const hex = (port: number): string => port.toString(16).toUpperCase().padStart(4, '0');
  const row = new RegExp(
    `^ *\\d+: \\w+:${hex(fromPort)} \\w+:${hex(toPort)}(?: +\\S+){6} +([1-9]\\d*)`,
    'm',
  );
  const [, inode] = row.exec(textOf('/proc/net/tcp') + textOf('/proc/net/tcp6')) ?? [];
  return inode === undefined ? undefined : `socket:[${inode}]`;
}

export function holdsSocket(pid: number, socket: string): boolean {
  return namesIn(`/proc/${pid}/fd`).some(
    (fd) => orElse(() => readlinkSync(`/proc/${pid}/fd/${fd}`), '') === socket,
  );
}
