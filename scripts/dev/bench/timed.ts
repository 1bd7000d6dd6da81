/** Measures a child process: its wall-clock time and peak memory. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';

export interface Timed {
  readonly seconds: number;
  /** Undefined without /proc, which only Linux has. */
  readonly peakBytes: number | undefined;
  readonly exitCode: number | null;
  readonly output: string;
}

const lookMilliseconds = 20;

export function timedNode(args: readonly string[], cwd: string): Promise<Timed> {
  return timed(process.execPath, args, cwd);
}

/** Rejects if the program cannot be started. */
export function timed(program: string, args: readonly string[], cwd: string): Promise<Timed> {
  return new Promise((resolve, reject) => {
    const start = performance.now();
    const child = spawn(program, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    let output = '';
    let peakBytes: number | undefined;
    // The kernel tracks the peak, so the last sample before exit is nearly exact.
    const timer = setInterval(() => {
      peakBytes = peakOf(child.pid) ?? peakBytes;
    }, lookMilliseconds);
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
    child.on('error', reject);
    child.on('close', (exitCode) => {
      clearInterval(timer);
      resolve({ seconds: (performance.now() - start) / 1000, peakBytes, exitCode, output });
    });
  });
}

function peakOf(pid: number | undefined): number | undefined {
  try {
    const found = /^VmHWM:\s*(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
    return found === null ? undefined : Number(found[1]) * 1024;
  } catch {
    return undefined;
  }
}

/** The processor time of a process, and of its children that have ended. Needs /proc. */
export function processorSeconds(pid: number | string): Record<'own' | 'ofEndedChildren', number> {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/^.*\) /s, '');
  // The times in user and kernel mode, in hundredths of a second.
  const [user = 0, kernel = 0, childUser = 0, childKernel = 0] = stat
    .split(' ')
    .slice(11)
    .map(Number);
  return { own: (user + kernel) / 100, ofEndedChildren: (childUser + childKernel) / 100 };
}

export function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? upper) + upper) / 2;
}
