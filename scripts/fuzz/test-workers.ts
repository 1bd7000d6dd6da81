/** `lockstep fuzz` of a test of async code. Each process checks it from a seed of its own, and the first violation ends them all. */
import type { Result } from '../../concurrent/concurrent.ts';
import { seedOfProcess } from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodeOf } from '../command/exit-codes.ts';
import { bracket, plural, print, printJson } from '../command/output.ts';
import { untilInterrupted } from '../verify/interruption.ts';
import { partPool } from '../verify/part-pool.ts';
import type { TestJob } from './async-test.ts';

const worstFirst: readonly Result['verdict'][] = ['violation', 'unknown', 'ok', 'vacuous'];

/** Returns the exit code. */
export async function fuzzTest(word: string, job: TestJob, json = false): Promise<number> {
  const { seed, jobs } = job;
  if (!json) print(`seed ${seed}, ${plural(jobs, 'process', 'processes')}`);
  const result = merged(await search(word, job));
  const { verdict, runs, steps, story, remarks = [] } = result;
  const exitCode = exitCodeOf(verdict);
  const lines = [
    `${plural(runs, 'run')}, ${plural(steps, 'step')}`,
    ...(story === undefined ? remarks : ['', story]),
    bracket(verdict),
  ];
  if (json) printJson({ ...result, seed, jobs, exitCode });
  else for (const line of lines) print(line);
  return exitCode;
}

async function search(protocol: string, job: TestJob): Promise<readonly Result[]> {
  const pool = partPool(job.jobs);
  const results: Result[] = [];
  const work = new Promise<readonly Result[]>((resolve, reject) => {
    const add = (result: Result): void => {
      if (results.push(result) === job.jobs || result.verdict === 'violation')
        resolve([...results]);
    };
    for (let index = 0; index < job.jobs; index++) {
      const test = { ...job, seed: seedOfProcess(job.seed, index) };
      pool
        .run({ protocol, part: 'fuzz', options: {}, test }, () => {})
        .then(
          (result) => add(result as Result),
          // An endless loop in the code ends its process.
          (error) =>
            error instanceof CommandError
              ? reject(error)
              : add({ verdict: 'unknown', runs: 0, steps: 0, story: error.message }),
        );
    }
  });
  try {
    return await untilInterrupted(work, () => 'before a verdict');
  } finally {
    pool.close();
  }
}

/** One process that has tried everything is enough for `ok`. The accounts are left out, since they are those of one process. */
function merged(results: readonly Result[]): Result {
  const [worst] = results.toSorted(
    (a, b) => worstFirst.indexOf(a.verdict) - worstFirst.indexOf(b.verdict),
  );
  const { accounts: _, ...report } = worst as Result;
  const total = (name: 'runs' | 'steps'): number =>
    results.reduce((sum, one) => sum + one[name], 0);
  const remarks = [...new Set(results.flatMap((one) => one.remarks ?? []))];
  return {
    ...report,
    runs: total('runs'),
    steps: total('steps'),
    ...(report.verdict === 'ok' && { remarks }),
  };
}
