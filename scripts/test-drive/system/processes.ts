/**
 * Starts, signals and ends the processes of a system's nodes. None outlives Lockstep, even if
 * Lockstep is killed.
 */

import { type ChildProcess, execFileSync, type StdioOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, createWriteStream, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { readSource } from '../../../harness/files.ts';
import type { SystemCommand } from '../../../harness/system.ts';
import { CommandError } from '../../command/command-error.ts';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { shortPath } from '../../repository.ts';
import { freeze, isRunning, signalAll, treeOf } from './process-tree.ts';

export interface ProcessOptions {
  readonly nodes: readonly string[];
  readonly refusesRoot: boolean;
  /** The folder for `<node>.log`. */
  readonly logs: string;
  /** Called when a node exits by itself. */
  readonly onExit: (why: string) => void;
}

/**
 * How long nodes get to shut down after SIGINT. PostgreSQL leaves shared memory behind after
 * SIGKILL.
 */
const shutdownMillis = 3_000;

/**
 * Each line of the watchdog's input lists the processes to end. The input ends when Lockstep does,
 * however that happens. The argument is the folder of the nodes.
 */
const watchdogScript = `
while read -r line; do ids=$line; done
if [ -n "$ids" ]; then
  kill -s CONT -- $ids; kill -s INT -- $ids; sleep 2; kill -s KILL -- $ids
fi
rm -rf "$1"`;

export class NodeProcesses {
  readonly #options: ProcessOptions;
  readonly #home = temporaryFolder('system');
  readonly #user: { readonly uid?: number; readonly gid?: number };
  readonly #watchdog: ChildProcess;
  readonly #nodes = new Map<string, ChildProcess>();
  /**
   * Every running child, including those of `run`, with the descendants that it had when it was
   * paused.
   */
  readonly #children = new Map<ChildProcess, readonly number[]>();
  #isClosed = false;

  constructor(options: ProcessOptions) {
    this.#options = options;
    this.#watchdog = spawn('sh', ['-c', watchdogScript, 'lockstep-watchdog', this.#home], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    this.#watchdog.on('error', () => {}).stdin?.on('error', () => {});
    const idOf = (flag: string): number => Number(execFileSync('id', [flag, 'nobody']));
    const isDemoted = options.refusesRoot && process.getuid?.() === 0;
    this.#user = isDemoted ? { uid: idOf('-u'), gid: idOf('-g') } : {};
    if (isDemoted) chmodSync(this.#home, 0o711);
    for (const node of options.nodes) {
      mkdirSync(this.folder(node), { mode: 0o700 });
      if (isDemoted) chownSync(this.folder(node), this.#user.uid!, this.#user.gid!);
    }
  }

  folder(node: string): string {
    return join(this.#home, node);
  }

  /** With `isPiped`, the caller gets the node's standard input and output. */
  async start(node: string, command: SystemCommand, isPiped: boolean): Promise<ChildProcess> {
    const child = await this.#spawn(node, command, isPiped);
    this.#nodes.set(node, child);
    child.once('exit', (code, signal) => {
      if (this.#isClosed || this.#nodes.get(node) !== child) return;
      this.#options.onExit(
        `${node} exited unexpectedly with ${signal ?? `code ${code}`}${this.logTail(node)}`,
      );
    });
    return child;
  }

  async run(node: string, command: SystemCommand): Promise<void> {
    const [code, signal] = await once(await this.#spawn(node, command, false), 'exit');
    if (code === 0) return;
    const message = `${command[0]} failed with ${signal ?? `code ${code}`}${this.logTail(node)}`;
    throw new CommandError(exitCodes.unavailable, message);
  }

  /** The running processes of a node. */
  pidsOf(node: string): readonly number[] {
    const child = this.#nodes.get(node);
    return child !== undefined && this.#children.has(child) ? treeOf(child.pid!) : [];
  }

  /** Resolves when all processes of the node are gone. */
  async kill(node: string): Promise<void> {
    const child = this.#nodes.get(node);
    this.#nodes.delete(node);
    if (child !== undefined) await this.#kill(child);
  }

  /** Returns the function that resumes the node. */
  pause(node: string): () => void {
    const child = this.#nodes.get(node);
    if (child === undefined || !this.#children.has(child)) return () => {};
    const pids = freeze(child.pid!);
    this.#track(child, pids);
    return () => {
      signalAll([-child.pid!, ...pids], 'SIGCONT');
      if (this.#children.has(child)) this.#track(child, []);
    };
  }

  /** Ends all processes, and removes the nodes' folders. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(
      [...this.#children.keys()].map(async (child) => {
        const pids = treeOf(child.pid!);
        signalAll([-child.pid!, ...pids], 'SIGCONT');
        signalAll([-child.pid!], 'SIGINT');
        await until(() => !this.#children.has(child), shutdownMillis);
        await this.#kill(child);
        signalAll(pids.filter(isRunning), 'SIGKILL');
      }),
    );
    removeOwned(this.#home, temporary);
    const { exitCode, signalCode, pid, stdin } = this.#watchdog;
    stdin?.end();
    if (pid !== undefined && exitCode === null && signalCode === null)
      await once(this.#watchdog, 'exit');
  }

  /** The end of the node's log, as the continuation of a message. */
  logTail(node: string): string {
    const file = this.#logFile(node);
    try {
      const lines = readSource(file).trimEnd().split('\n').slice(-6);
      return lines[0] === ''
        ? ''
        : `. The end of ${shortPath(file)}:\n  ${lines.map((line) => line.slice(0, 200)).join('\n  ')}`;
    } catch {
      return `. See ${shortPath(file)}`;
    }
  }

  #logFile(node: string): string {
    return join(this.#options.logs, `${node}.log`);
  }

  async #spawn(node: string, command: SystemCommand, isPiped: boolean): Promise<ChildProcess> {
    const log = createWriteStream(this.#logFile(node), { flags: 'a' });
    await once(log, 'open');
    try {
      if (this.#isClosed) throw new Error('the test drive has ended');
      const [program, ...args] = command;
      const stdio: StdioOptions = isPiped ? ['pipe', 'pipe', log] : ['ignore', log, log];
      const options = { cwd: this.folder(node), stdio, detached: true, ...this.#user };
      const child = spawn(program, args.map(String), options);
      if (child.pid === undefined) throw (await once(child, 'error'))[0];
      this.#track(child, []);
      return child.once('exit', () => {
        signalAll([-child.pid!], 'SIGKILL');
        this.#track(child, undefined);
      });
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      const why = {
        ENOENT: 'it is not installed, or not on the PATH',
        EACCES: 'it is not executable',
      }[code];
      throw new CommandError(
        exitCodes.unavailable,
        `${command[0]} cannot be started: ${why ?? message}`,
      );
    } finally {
      log.close();
    }
  }

  async #kill(child: ChildProcess): Promise<void> {
    if (!this.#children.has(child)) return;
    const exit = once(child, 'exit');
    const pids = freeze(child.pid!);
    signalAll([-child.pid!, ...pids], 'SIGKILL');
    await exit;
    await until(() => !pids.some(isRunning), shutdownMillis);
  }

  /** `undefined`: the child has exited. */
  #track(child: ChildProcess, paused: readonly number[] | undefined): void {
    if (paused === undefined) this.#children.delete(child);
    else this.#children.set(child, paused);
    const ids = [...this.#children].flatMap(([{ pid }, pids]) => [-pid!, ...pids]);
    this.#watchdog.stdin?.write(`${ids.join(' ')}\n`);
  }
}

async function until(isDone: () => boolean, millisMax: number): Promise<void> {
  const deadline = performance.now() + millisMax;
  while (!isDone() && performance.now() < deadline) await sleep(10);
}
