/** `lockstep fuzz` of a test of async code. Each process checks it from a seed of its own, and the first violation ends them all. */
import type { Result } from '../../concurrent/concurrent.ts';
import type { Test } from '../../concurrent/options.ts';
import { withBranches } from '../../concurrent/result.ts';
import { seedOfProcess } from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { bracket, count, plural, print, printJson } from '../command/output.ts';
import { exitCodeOf } from '../command/verdict-codes.ts';
import { type FailureFlags, shrinkSecondsOf } from '../verify/failure-output.ts';
import { untilInterrupted } from '../verify/interruption.ts';
import { partPool } from '../verify/part-pool.ts';
import { openStoredRuns, recipesOf, sharesOf } from './stored-runs.ts';
import type { TestJob, TestOutcome } from './test-job.ts';

interface TestFlags extends FailureFlags, Pick<TestJob, 'seed' | 'seconds' | 'events' | 'jobs'> {
  readonly corpus?: string;
}

interface CorpusCounts {
  readonly read: number;
  readonly repeated: number;
  readonly kept: number;
}

const worstFirst: readonly Result['verdict'][] = ['violation', 'unknown', 'ok', 'vacuous'];

/** Returns the exit code. */
export async function fuzzTest(word: string, test: Test, flags: TestFlags): Promise<number> {
  const { seed, seconds, events, corpus, json } = flags;
  if (test.scenario !== undefined) throw refusal(word, 'scenario');
  if (test.replay !== undefined && corpus !== undefined)
    throw refusal(word, 'replay with --corpus');
  const jobs = test.replay === undefined ? flags.jobs : 1;
  const shrinkSeconds = shrinkSecondsOf(flags);
  const folder = corpus === undefined ? undefined : openStoredRuns(corpus, word, test);
  const shares = sharesOf(folder?.corpora ?? [], jobs);
  if (!json) print(`seed ${seed}, ${plural(jobs, 'process', 'processes')}`);
  const outcomes = await search(
    word,
    shares.map((share, index) => ({
      seed: seedOfProcess(share.searches === 0 ? seed : seedOfProcess(seed, share.searches), index),
      seconds,
      events: events && Math.ceil(events / jobs),
      shrinkSeconds,
      jobs,
      stored: folder && share,
    })),
  );
  // A process that was ended keeps the share that it was given.
  const kept = shares.map((share, index) => outcomes.get(index)?.stored ?? share);
  const ended = [...outcomes.values()];
  const counts = folder && {
    read: recipesOf(shares).length,
    repeated: ended.reduce((sum, { repeated = 0 }) => sum + repeated, 0),
    kept: recipesOf(kept).length,
  };
  const result = merged(ended.map((one) => one.result));
  const exitCode = exitCodeOf(result.verdict);
  folder?.replace(kept);
  if (json) printJson({ ...result, corpus: counts, seed, jobs, exitCode });
  else for (const line of resultLines(result, counts)) print(line);
  return exitCode;
}

function refusal(word: string, what: string): CommandError {
  const message = `${word} is a test of async code, for which fuzz does not support ${what}`;
  return new CommandError(exitCodes.usage, message);
}

function resultLines(result: Result, corpus: CorpusCounts | undefined): readonly string[] {
  const { verdict, runs, steps, story, remarks = [] } = result;
  const lines = [`${plural(runs, 'run')}, ${plural(steps, 'step')}`];
  if (corpus !== undefined) {
    const { read, repeated, kept } = corpus;
    lines.push(
      `corpus: ${plural(read, 'run')} read, ${count(repeated)} repeated, ${count(kept)} kept`,
    );
    if (verdict === 'ok' && repeated < read)
      lines.push(
        'The stored runs that were not repeated need a longer search, or no longer fit the test.',
      );
  }
  return [...lines, ...(story === undefined ? remarks : ['', story]), bracket(verdict)];
}

/** The outcomes of the processes that have ended, by their index. */
async function search(
  protocol: string,
  jobs: readonly TestJob[],
): Promise<ReadonlyMap<number, TestOutcome>> {
  const pool = partPool(jobs.length);
  const outcomes = new Map<number, TestOutcome>();
  const work = new Promise<typeof outcomes>((resolve, reject) => {
    for (const [index, test] of jobs.entries()) {
      const add = (outcome: TestOutcome): void => {
        outcomes.set(index, outcome);
        if (outcomes.size === jobs.length || outcome.result.verdict === 'violation')
          resolve(new Map(outcomes));
      };
      pool
        .run({ protocol, part: 'fuzz', options: {}, test }, () => {})
        .then(
          (outcome) => add(outcome as TestOutcome),
          // An endless loop in the code ends its process.
          (error) =>
            error instanceof CommandError
              ? reject(error)
              : add({ result: { verdict: 'unknown', runs: 0, steps: 0, story: error.message } }),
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
  const result = {
    ...report,
    runs: total('runs'),
    steps: total('steps'),
    ...(report.verdict === 'ok' && { remarks }),
  };
  const isUntaken = (place: string): boolean =>
    results.every(({ neverRan }) => neverRan?.includes(place) ?? true);
  return report.neverRan ? withBranches(result, report.neverRan.filter(isUntaken)) : result;
}
