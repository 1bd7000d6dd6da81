/**
 * Runs one part as its own command. The work is done in child processes, so that this one can
 * handle Ctrl-C and show progress.
 */

import type { AutomaticMutant } from '../../harness/conformance/mutants/mutants-result.ts';
import type { Progress } from '../../harness/conformance/result.ts';
import { count } from '../command/output.ts';
import type { ProgressLine } from '../command/progress.ts';
import { untilInterrupted } from './interruption.ts';
import { type AloneOptions, type AlonePart, partPool, type ResultAlone } from './part-pool.ts';

/** `protocol`: the command-line argument. Throws CommandError for invalid input and on Ctrl-C. */
export async function runAlone<P extends AlonePart>(
  part: P,
  protocol: string,
  alone: AloneOptions,
  line: ProgressLine,
): Promise<ResultAlone<P>> {
  const [result] = await runInParallel(part, protocol, [alone], line);
  return result as ResultAlone<P>;
}

/** Runs the part in one process for each set of options. The progress line shows their sum. */
export async function runInParallel<P extends AlonePart>(
  part: P,
  protocol: string,
  jobs: readonly AloneOptions[],
  line: ProgressLine,
  onMutant?: (mutant: AutomaticMutant) => void,
): Promise<readonly ResultAlone<P>[]> {
  const pool = partPool(jobs.length);
  const latest = new Map<AloneOptions, Progress>();
  const sum = (field: 'done' | 'total'): number =>
    [...latest.values()].reduce((all, each) => all + (each[field] ?? 0), 0);
  let progress: Progress | undefined;
  const work = jobs.map((alone) => {
    const onProgress = (_: string, now: Progress): void => {
      latest.set(alone, now);
      progress = { ...now, done: sum('done'), ...(now.total && { total: sum('total') }) };
      line.update(progress);
    };
    return pool.run({ protocol, part, options: {}, alone }, onProgress, onMutant);
  });
  try {
    return (await untilInterrupted(Promise.all(work), () => reached(progress))) as ResultAlone<P>[];
  } finally {
    line.clear();
    pool.close();
  }
}

function reached(progress: Progress | undefined): string {
  if (progress === undefined) return 'before any progress';
  const { done, total, unit } = progress;
  return `after ${count(done)}${total === undefined ? '' : ` of ${count(total)}`} ${unit}`;
}
