/**
 * A command as a person types it, but in this process: to start one takes longer than most of what
 * is asked here.
 */
import { vi } from 'vitest';
import { run } from '../../scripts/lockstep.ts';
import { root } from '../../scripts/repository.ts';

export interface Answer {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** `folder`: where it is typed. */
export async function lockstep(args: readonly string[], folder = root): Promise<Answer> {
  const before = { exitCode: process.exitCode, folder: process.cwd() };
  const texts = { stdout: '', stderr: '' };
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((text) => {
      texts[name] += text;
      return true;
    }),
  );
  process.exitCode = 0;
  process.chdir(folder);
  try {
    await run([process.execPath, 'lockstep', ...args]);
    return { status: Number(process.exitCode), ...texts };
  } finally {
    process.chdir(before.folder);
    process.exitCode = before.exitCode;
    for (const spy of spies) spy.mockRestore();
  }
}
