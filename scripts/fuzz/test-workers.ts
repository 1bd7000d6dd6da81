/**
 * `lockstep fuzz` of a test of async code. Each process checks it from a seed of its own, and the
 * first violation ends them all.
 */

import type { Result } from '../../concurrent/concurrent.ts';
import type { Test } from '../../concurrent/options.ts';
import { withBranches } from '../../concurrent/result.ts';
import { seedOfProcess } from '../../harness/conformance/api.ts';
import { reasonLine } from '../../harness/reasons.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { bracket, count, plural, print, printJson } from '../command/output.ts';
import { type FailureFlags, shrinkSecondsOf } from '../verify/failure-output.ts';
import { partPool } from '../verify/part-pool.ts';
import { newestCampaign, type Origin, savingRarely, seedOfShard } from './campaign.ts';
import { endingOf, interruptedRemark, isInterrupted } from './signals.ts';
import { openStoredRuns, recipesOf, sharesOf } from './stored-runs.ts';
import type { TestJob, TestOutcome, TestProgress } from './test-job.ts';

interface TestFlags extends FailureFlags, Pick<TestJob, 'seconds' | 'events' | 'jobs'> {
  readonly origin: Origin;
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
  const { origin, seconds, events, corpus, json } = flags;
  if (test.scenario !== undefined) throw refusal(word, 'scenario');
  if (test.replay !== undefined && corpus !== undefined)
    throw refusal(word, 'replay with --corpus');
  const jobs = test.replay === undefined ? flags.jobs : 1;
  const shrinkSeconds = shrinkSecondsOf(flags);
  const folder = corpus === undefined ? undefined : openStoredRuns(corpus, word, test);
  const shares = sharesOf(folder?.corpora ?? [], jobs);
  if (!json) print(`seed ${origin.seed}, ${plural(jobs, 'process', 'processes')}`);
  const seed = seedOfShard(origin.seed, origin.shard);
  const outcomes = new Map<number, TestOutcome>();
  // A process that was ended keeps the share that it was given, or last reported.
  const kept = () => shares.map((share, index) => outcomes.get(index)?.stored ?? share);
  const soFar = (): Result => merged([...outcomes.values()].map((one) => one.result));
  const save = (isFinished: boolean): void =>
    folder?.replace(kept(), { ...origin, isFinished, result: soFar() });
  const saver = savingRarely(() => save(false));
  const work = shares.map((share, index) => ({
    seed: seedOfProcess(share.searches === 0 ? seed : seedOfProcess(seed, share.searches), index),
    seconds,
    events: events && Math.ceil(events / jobs),
    shrinkSeconds,
    jobs,
    stored: folder && share,
  }));
  const isStopped = await search(word, work, outcomes, saver.request);
  saver.cancel();
  save(!isStopped);
  const counts = folder && {
    read: recipesOf(shares).length,
    repeated: [...outcomes.values()].reduce((sum, { repeated = 0 }) => sum + repeated, 0),
    kept: recipesOf(kept()).length,
  };
  const { result, reasonCode, exitCode } = concluded(
    soFar(),
    isStopped ? [interruptedRemark] : [],
    isStopped,
  );
  if (json) printJson({ ...result, reasonCode, corpus: counts, seed: origin.seed, jobs, exitCode });
  else for (const line of resultLines(result, counts)) print(line);
  return exitCode;
}

/** `fuzz --merge`. Returns the exit code. */
export function mergeTest(
  word: string,
  test: Test,
  corpus: string,
  { json }: FailureFlags,
): number {
  const { seed, shards, results, gaps } = newestCampaign(
    openStoredRuns(corpus, word, test).results(),
    corpus,
  );
  const { result, reasonCode, exitCode } = concluded(merged(results), gaps, false);
  if (json) printJson({ ...result, reasonCode, seed, shards, exitCode });
  else
    for (const line of [
      `seed ${seed}, ${plural(shards, 'shard')}`,
      ...resultLines(result, undefined),
    ])
      print(line);
  return exitCode;
}

/** `gaps`: why the search is incomplete. */
function concluded(found: Result, gaps: readonly string[], isInterrupted: boolean) {
  const { verdict, exitCode } = endingOf(found.verdict, {
    isComplete: gaps.length === 0,
    isInterrupted,
  });
  if (verdict === 'violation' || gaps.length === 0)
    return { result: found, reasonCode: found.reasonCode, exitCode };
  const report = [found.story ?? [], gaps, reasonLine('interrupted')].flat().join('\n');
  return {
    result: { ...found, verdict, story: report },
    reasonCode: 'interrupted' as const,
    exitCode,
  };
}

function resultOfCrash({ message }: Error): Result {
  const report = `${message}\n\n${reasonLine('no-result')}`;
  return { verdict: 'unknown', reasonCode: 'no-result', runs: 0, steps: 0, story: report };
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

/** Keeps the latest outcome of each process in `outcomes`, by its index. True after a signal. */
async function search(
  protocol: string,
  jobs: readonly TestJob[],
  outcomes: Map<number, TestOutcome>,
  onProgress: () => void,
): Promise<boolean> {
  const pool = partPool(jobs.length);
  let isOver = false;
  let ended = 0;
  const work = new Promise<void>((resolve, reject) => {
    for (const [index, test] of jobs.entries()) {
      const add = (outcome: TestOutcome): void => {
        if (isOver) return;
        outcomes.set(index, { ...outcomes.get(index), ...outcome });
        if (++ended === jobs.length || outcome.result.verdict === 'violation') resolve();
      };
      pool
        .run({ protocol, part: 'fuzz', options: {}, test }, (_, progress) => {
          outcomes.set(index, (progress as TestProgress).outcome);
          onProgress();
        })
        .then(
          (outcome) => add(outcome as TestOutcome),
          // An endless loop in the code ends its process.
          (error) =>
            error instanceof CommandError ? reject(error) : add({ result: resultOfCrash(error) }),
        );
    }
  });
  try {
    return await isInterrupted(work, () => pool.stop());
  } finally {
    isOver = true;
    pool.close();
  }
}

/**
 * One process that has tried everything is enough for `ok`. The accounts are left out, since they
 * are those of one process.
 */
function merged(results: readonly Result[]): Result {
  const [worst = { verdict: 'unknown', runs: 0, steps: 0 }] = results.toSorted(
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
