/** Runs `test-drive` on an external system, in a folder of its own. */
import { chmodSync, mkdtempSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { lockstep } from '../command.ts';

export interface Driven {
  readonly verdict: string;
  readonly exitCode: number;
  readonly error?: string;
  readonly words?: string;
  readonly operations: { readonly ok: number; readonly info: number };
  readonly faults: { readonly killed: number; readonly paused: number; readonly cutOff: number };
  readonly writes: { readonly acknowledged: number; readonly unread: number };
  readonly errors: readonly { readonly outcome: string; readonly error: string }[];
  readonly secondsWithoutAnswers: number;
  readonly check: { readonly verdict: string } & Readonly<Record<string, unknown>>;
}

export const fixture = (name: string): string => join(root, 'test/cli/test-drive/fixtures', name);

interface Options {
  readonly seconds?: number;
  /**
   * A slow machine may get too little done. The run is repeated, twice as long, until this holds.
   */
  readonly isEnough?: (result: Driven) => boolean;
}

export function driver() {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-drive-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  async function drive(args: readonly string[], options: Options = {}): Promise<Driven> {
    const { seconds = 1, isEnough = ({ verdict }) => verdict !== 'vacuous' } = options;
    const words = ['test-drive', ...args, '--seconds', `${seconds}`, '--json'];
    const result = JSON.parse((await lockstep(words, folder)).stdout) as Driven;
    if (result.error !== undefined || isEnough(result) || seconds > 40) return result;
    return drive(args, { ...options, seconds: 2 * seconds });
  }
  return { folder, drive };
}

/** The processes that work in this folder or below it. Linux only. */
export function processesIn(folder: string): readonly string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readlinkSync(`/proc/${pid}/cwd`).startsWith(folder);
    } catch {
      return false;
    }
  });
}

/**
 * Runs `work` with the nodes' temporary folders in a new folder, and returns what is left of them:
 * files and processes.
 */
export async function leftoversOf(
  work: (temporary: string) => Promise<unknown>,
): Promise<readonly string[]> {
  const before = process.env.TMPDIR;
  const temporary = mkdtempSync(join(tmpdir(), 'lockstep-nodes-'));
  // PostgreSQL runs as another user.
  chmodSync(temporary, 0o755);
  process.env.TMPDIR = temporary;
  try {
    await work(temporary);
    return [...readdirSync(temporary), ...processesIn(temporary)];
  } finally {
    if (before === undefined) delete process.env.TMPDIR;
    else process.env.TMPDIR = before;
    rmSync(temporary, { recursive: true });
  }
}
