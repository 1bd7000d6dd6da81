/**
 * Reports a full heap as one line. V8 aborts the process then, and nothing inside it can catch
 * that, so a command whose input may not fit runs again in a child process.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { root } from '../repository.ts';
import { CommandError } from './command-error.ts';
import { exitCodes } from './exit-codes.ts';
import { heapIsFull, heapLimit } from './heap-limit.ts';

const marker = 'LOCKSTEP_MEMORY_GUARD';

/** An upper estimate of the heap that one byte of input needs while it is parsed and checked. */
const heapPerByte = 20;

/** Whether input of this size may fill the heap. Always false in the child process. */
export function needsMemoryGuard(inputBytes: number): boolean {
  return process.env[marker] === undefined && inputBytes * heapPerByte > heapLimit;
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** The start of V8's report. */
const crashReport = /\n?<--- Last few GCs --->|FATAL ERROR: |\n?#\n# Fatal /;

/**
 * Runs `lockstep <args>` and returns its exit code. Throws CommandError if it runs out of memory.
 */
export async function runWithMemoryGuard(args: readonly string[]): Promise<number> {
  const flags = process.execArgv.filter((flag) => /^--max[-_]old[-_]space[-_]size=/.test(flag));
  const child = spawn(process.execPath, [...flags, join(root, 'bin', 'lockstep.js'), ...args], {
    stdio: ['inherit', 'inherit', 'pipe'],
    env: { ...process.env, [marker]: '1' },
  });
  let errors = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors += text;
  });
  const stop = (): boolean => child.kill();
  for (const name of signals) process.on(name, stop);
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  for (const name of signals) process.off(name, stop);
  const [ordinary = ''] = errors.split(crashReport);
  process.stderr.write(ordinary);
  if (child.killed || signal === 'SIGINT') return exitCodes.interrupted;
  if (code !== null && ordinary === errors) return code;
  const message = /out of memory|invalid size/i.test(errors)
    ? `out of memory: ${heapIsFull()}`
    : `the check was ended by ${signal ?? 'a fatal error'}, possibly because the machine ran out of memory`;
  throw new CommandError(exitCodes.system, message);
}
