/**
 * Runs TLC's distributed mode: a server holds the state queue, and worker processes compute and
 * check successors. The workers started here are local. Remote workers may join while the server
 * runs.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { readBytes } from '../../harness/files.ts';
import { temporary, temporaryFolder } from '../command/evidence.ts';
import { removeOwned, writeOwned } from '../command/owned-path.ts';
import { distributedOutcome } from './distributed-outcome.ts';
import { refuseFailedStart } from './java.ts';
import { launcherSource } from './launcher.ts';
import { codes, messageReader, type TlcMessage } from './messages.ts';
import type { TlcResult } from './outcome.ts';
import { classPath, jvmArguments, progressOf, type TlcOptions } from './run.ts';

export interface DistributedOptions extends TlcOptions {
  /** The address under which workers find the server. */
  readonly host: string;
  readonly port: number;
  /** How many workers to start on this machine. */
  readonly workers: number;
}

/** TLC's default port. */
export const defaultPort = 10997;

const server = 'tlc2.tool.distributed.TLCServer';
const worker = 'tlc2.tool.distributed.TLCWorker';
const reportMilliseconds = 5000;

/**
 * Workers ask the server for the configuration by its name alone, and the server looks for it as
 * for a module. So it gets a copy on its library path, under a name that no other file has.
 */
export function configCopy(folder: string): string {
  return join(folder, `${basename(folder)}.cfg`);
}

/** By itself, TLC listens on all interfaces. */
function boundToHost(main: string): readonly string[] {
  return [`-Dlockstep.main=${main}`, launcherSource];
}

/** The arguments of `java` for the server, which keeps its files in `folder`. */
export function serverArguments(options: DistributedOptions, folder: string): readonly string[] {
  const { host, port, spec, flags = [], libraries = [] } = options;
  return [
    ...jvmArguments({ ...options, libraries: [...libraries, folder] }, folder),
    `-Djava.rmi.server.hostname=${host}`,
    `-D${server}.port=${port}`,
    `-D${server}.report=${reportMilliseconds}`,
    '-cp',
    classPath(options),
    ...boundToHost(server),
    '-tool',
    '-metadir',
    join(folder, 'states'),
    ...flags,
    '-config',
    configCopy(folder),
    basename(spec),
  ];
}

interface Worker {
  readonly address: string;
  readonly threads: number | string;
  /** The user starts it on another machine, which has only Java and the jar. */
  readonly isRemote?: boolean;
}

/** The arguments of `java` for a worker; it gets the specification from the server. */
export function workerArguments(
  { port, host, ...files }: Pick<DistributedOptions, 'port' | 'jar' | 'jars' | 'host'>,
  { address, threads, isRemote }: Worker,
): readonly string[] {
  return [
    `-Djava.rmi.server.hostname=${address}`,
    // The worker asks the server's class for the port.
    `-D${server}.port=${port}`,
    `-D${worker}.threadCount=${threads}`,
    '-cp',
    classPath(files),
    ...(isRemote ? [worker] : boundToHost(worker)),
    host,
  ];
}

export async function runDistributed(options: DistributedOptions): Promise<TlcResult> {
  const folder = temporaryFolder('tlc');
  const start = performance.now();
  const run = new DistributedRun(options, folder);
  try {
    writeOwned(configCopy(folder), readBytes(options.config, options.config), temporary);
    const exitCode = await run.end();
    options.signal?.throwIfAborted();
    if (run.messages.length === 0) refuseFailedStart(run.lines.join('\n'), options.jar);
    return distributedOutcome({
      config: basename(options.config),
      module: basename(options.spec, '.tla'),
      messages: run.messages,
      lines: run.lines,
      exitCode,
      seconds: (performance.now() - start) / 1000,
    });
  } finally {
    removeOwned(folder, temporary);
  }
}

class DistributedRun {
  readonly messages: TlcMessage[] = [];
  readonly lines: string[] = [];
  private readonly options: DistributedOptions;
  private readonly folder: string;
  private readonly running = new Set<ChildProcess>();
  private server: ChildProcess | undefined;
  /** The last output of the workers, if all of them exited before the server finished. */
  private errorOutput = '';

  constructor(options: DistributedOptions, folder: string) {
    this.options = options;
    this.folder = folder;
  }

  /** The exit code of the server, when it and all workers are gone. */
  async end(): Promise<number | null> {
    const { options, folder } = this;
    const reader = messageReader({
      onMessage: (message) => this.receive(message),
      onLine: (line) => this.lines.push(line),
    });
    const { child, ended } = this.start(serverArguments(options, folder), reader.push);
    this.server = child;
    const exitCode = await ended;
    reader.end();
    if (this.errorOutput !== '') this.lines.push('all workers have exited:', this.errorOutput);
    // A worker that never reached the server would keep retrying.
    for (const each of this.running) each.kill();
    await Promise.all(this.workers);
    return exitCode;
  }

  private readonly workers: Promise<unknown>[] = [];

  private receive(message: TlcMessage): void {
    this.messages.push(message);
    if (message.code === codes.progress) this.options.onProgress?.(progressOf(message));
    if (message.code !== codes.serverReady) return;
    for (let i = 0; i < this.options.workers; i++) this.workers.push(this.work(i));
  }

  private async work(number: number): Promise<void> {
    const { options } = this;
    // Each unpacks modules and what it gets from the server into a folder of its own.
    const folder = join(this.folder, `worker-${number}`);
    await mkdir(folder);
    let output = '';
    const words = [
      ...jvmArguments({ ...options, libraries: [] }, folder),
      ...workerArguments(options, { address: options.host, threads: 1 }),
    ];
    const { ended } = this.start(words, (text) => {
      output += text;
    });
    await ended;
    if (/, work completed at: /.test(output) || this.running.size > 1) return;
    if (this.server === undefined || !this.running.has(this.server)) return;
    this.errorOutput = output.trim().split('\n').slice(-10).join('\n');
    this.server.kill();
  }

  private start(
    words: readonly string[],
    onOutput: (text: string) => void,
  ): { readonly child: ChildProcess; readonly ended: Promise<number | null> } {
    const { java, spec, signal } = this.options;
    const child = spawn(java, words, {
      cwd: dirname(spec),
      stdio: ['ignore', 'pipe', 'pipe'],
      ...(signal === undefined ? {} : { signal }),
    });
    this.running.add(child);
    const ended = new Promise<number | null>((resolve, reject) => {
      child.stdout.setEncoding('utf8').on('data', onOutput);
      let errorOutput = '';
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        errorOutput += text;
      });
      child.on('error', (error) => signal?.aborted || reject(error));
      child.on('close', (exitCode) => {
        this.running.delete(child);
        if (errorOutput !== '') onOutput(`\n${errorOutput}\n`);
        resolve(exitCode);
      });
    });
    return { child, ended };
  }
}
