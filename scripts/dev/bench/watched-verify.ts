/** Runs `lockstep verify --watch --json`, and measures it together with its workers. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { VerifyResult } from '../../../harness/conformance/api.ts';
import { root } from '../../repository.ts';
import { processorSeconds } from './timed.ts';

/** A verification that ends with an error has no protocols. */
export type Verification = Partial<VerifyResult> & { readonly error?: string };

export class WatchedVerify {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;
  readonly #closed: Promise<readonly unknown[]>;

  constructor(words: readonly string[], cwd: string) {
    const command = [join(root, 'bin', 'lockstep.js'), 'verify', ...words, '--watch', '--json'];
    // With CI, nothing would be cached.
    this.#child = spawn(process.execPath, command, { cwd, env: { ...process.env, CI: '' } });
    this.#child.stderr.pipe(process.stderr);
    this.#lines = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
    this.#closed = once(this.#child, 'close');
  }

  /** The next verification that ends. */
  async next(): Promise<Verification> {
    const { done, value } = await this.#lines.next();
    if (done) throw new Error('verify --watch has ended');
    return JSON.parse(value) as Verification;
  }

  /** Presses Ctrl-C, and returns the exit code. */
  async stop(): Promise<unknown> {
    this.#child.kill('SIGINT');
    return (await this.#closed)[0];
  }

  /** The processor time and the resident memory. Needs /proc, which only Linux has. */
  usage(): { readonly seconds: number; readonly megabytes: number } {
    const { pid } = this.#child;
    const read = (id: unknown, file: string): string => readFileSync(`/proc/${id}/${file}`, 'utf8');
    const workers = read(pid, `task/${pid}/children`).split(' ').filter(Boolean);
    let seconds = 0;
    let pages = 0;
    for (const id of [String(pid), ...workers]) {
      const { own, ofEndedChildren } = processorSeconds(id);
      seconds += own + ofEndedChildren;
      pages += Number(read(id, 'statm').split(' ')[1]);
    }
    return { seconds, megabytes: pages / 256 };
  }
}
