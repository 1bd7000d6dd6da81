/** `lockstep run` in a test. */
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { inThisProcess } from '../../../scripts/cluster/node-channel.ts';
import { root } from '../../../scripts/repository.ts';
import { type RunCommandOptions, run } from '../../../scripts/run.ts';

/** The machine may be busy: this is how long nothing may happen before the test gives up. */
export const timeoutMillis = 120_000;

interface Started {
  readonly child: ChildProcess;
  /** What it has printed up to a text that fits, which is waited for. */
  until(pattern: RegExp): Promise<RegExpExecArray>;
  end(): Promise<number | null>;
}

export function startRun(home: string, words: readonly string[]): Started {
  const child = spawn(process.execPath, [join(root, 'bin', 'lockstep.js'), 'run', ...words], {
    cwd: home,
  });
  let text = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (piece) => {
      text += piece;
    });
  const exit = new Promise<number | null>((resolve) => child.once('exit', resolve));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exit;
  });
  return {
    child,
    async until(pattern) {
      const end = performance.now() + timeoutMillis;
      for (;;) {
        const found = pattern.exec(text);
        if (found !== null) return found;
        if (performance.now() > end || child.exitCode !== null)
          throw new Error(`no ${pattern} in\n${text}`);
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
    },
    end() {
      child.kill('SIGINT');
      return exit;
    },
  };
}

/**
 * The same command with all nodes in this process, which takes a fraction of the time. Resolves
 * when they are up.
 */
export async function runHere(word: string, options: RunCommandOptions): Promise<RunningHere> {
  let text = '';
  const output = vi.spyOn(process.stdout, 'write').mockImplementation((piece) => {
    text += piece;
    return true;
  });
  let interrupt = (): void => {};
  const stop = new Promise<void>((resolve) => {
    interrupt = resolve;
  });
  const exit = run(word, options, { openChannel: inThisProcess, stop }).finally(() =>
    output.mockRestore(),
  );
  const end = (): Promise<number> => {
    interrupt();
    return exit;
  };
  onTestFinished(() =>
    end().then(
      () => {},
      () => {},
    ),
  );
  const until = async (pattern: RegExp): Promise<void> => {
    const end = performance.now() + timeoutMillis;
    while (!pattern.test(text)) {
      const hasEnded = (await Promise.race([exit, pause(10)])) !== undefined;
      if (hasEnded || performance.now() > end) throw new Error(`no ${pattern} in\n${text}`);
    }
  };
  await until(/\(process \d+\)/);
  return { until, end, printed: () => text };
}

interface RunningHere {
  until(pattern: RegExp): Promise<void>;
  end(): Promise<number>;
  printed(): string;
}
