/**
 * A file that exports `test`, the options of `lockstep/concurrent`, and one process's search of it.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import type { checkConcurrent, Env, Options } from '../../concurrent/concurrent.ts';
import type { Test } from '../../concurrent/options.ts';
import { type Campaign, campaignKey } from '../../concurrent/search/campaign.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { modelFile } from '../models/located-model.ts';
import { loadOwnModule, requireFrom } from '../models/own-module.ts';
import { root } from '../repository.ts';
import { processorMillis, shrinkingRemarks } from '../verify/failure-output.ts';
import { saveSeconds } from './campaign.ts';
import { TestCorpus } from './test-corpus.ts';
import type { TestJob, TestOutcome, TestProgress } from './test-job.ts';

/**
 * Undefined if the word means a model. Throws CommandError if the export is not an object of
 * options.
 */
export async function locateTest(word: string): Promise<Test | undefined> {
  const file = modelFile(word);
  if (file === undefined || basename(file).startsWith('model.')) return undefined;
  const { model, test } = await loadOwnModule(file, { mayAwait: true });
  if (model !== undefined || test === undefined) return undefined;
  if (typeof test === 'object' && typeof Object(test).create === 'function')
    return { strategy: 'guided', ...(test as Test) };
  throw new CommandError(
    exitCodes.usage,
    `${word} exports a \`test\` that ${typeof test === 'function' ? 'is a function' : 'has no function create'}`,
    'Export the options of assertConcurrent: export const test = { create, calls, ... }',
  );
}

/** The processor time for shrinking, from the first call of `mayShrink`. */
class ShrinkBudget {
  isSpent = false;
  readonly #seconds: number;
  #start: number | undefined;

  constructor(seconds: number) {
    this.#seconds = seconds;
  }

  mayShrink(): boolean {
    this.#start ??= processorMillis();
    this.isSpent ||= processorMillis() - this.#start > this.#seconds * 1000;
    return !this.isSpent;
  }
}

/** Processes that reset and change the same data would fail each other's runs. */
function withoutServers(env: Env): Env {
  const refuse = (): never => {
    throw new TypeError('the test uses a real server, which processes cannot share: add --jobs 1');
  };
  return {
    ...env,
    database: refuse,
    wrap: (name, target, options) => (options?.real ? refuse() : env.wrap(name, target, options)),
  };
}

/**
 * It uses the `lockstep/concurrent` that the test imports. Throws CommandError for a mistake in the
 * test.
 */
export async function searchTest(
  word: string,
  { seed, seconds, events, shrinkSeconds, jobs, stored }: TestJob,
  parent: { isStopped(): boolean; save(progress: TestProgress): void },
): Promise<TestOutcome> {
  // The standard output belongs to the report, and not to the logs of the code.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  // Nor is our parent the process manager, to which a service may report that it is ready.
  delete process.send;
  const { millisMax: _, ...test } = (await locateTest(word)) as Options<unknown>;
  // In a checkout, that entry imports the sources of the TLA+ engine.
  if (
    test.spec &&
    !Reflect.get(process.features, 'typescript') &&
    existsSync(join(root, 'bin', 'bundle.js'))
  )
    createRequire(import.meta.url)('tsx/esm');
  const corpus = stored && new TestCorpus(stored);
  const budget = new ShrinkBudget(shrinkSeconds);
  const kept = () => corpus && { stored: corpus.stored(), repeated: corpus.repeated };
  // The clocks of this process are virtual during a test.
  let savedAt = processorMillis();
  const campaign: Campaign = {
    create: test.create,
    stepsMax: events,
    mayShrink: () => budget.mayShrink(),
    corpus,
    isStopped({ runs, steps }) {
      if (processorMillis() - savedAt > saveSeconds * 1000) {
        savedAt = processorMillis();
        parent.save({
          done: runs,
          unit: 'runs',
          outcome: { result: { verdict: 'unknown', runs, steps }, ...kept() },
        });
      }
      return parent.isStopped();
    },
  };
  try {
    const entry = await requireFrom(modelFile(word) as string, 'lockstep/concurrent');
    const result = await (entry.checkConcurrent as typeof checkConcurrent)({
      ...test,
      ...{ [campaignKey]: campaign },
      create: (env) => test.create(jobs > 1 ? withoutServers(env) : env),
      seed,
      runs: Number.MAX_SAFE_INTEGER,
      ...(seconds !== undefined && { millisMax: seconds * 1000 }),
      ...(shrinkSeconds === 0 && { shrink: false }),
    });
    const report = `${result.story}\n\n${shrinkingRemarks.unfinished}`;
    return {
      result:
        budget.isSpent && result.verdict === 'violation' ? { ...result, story: report } : result,
      ...kept(),
    };
  } catch (error) {
    throw new CommandError(exitCodes.usage, `${word}: ${Object(error).message ?? error}`);
  }
}
