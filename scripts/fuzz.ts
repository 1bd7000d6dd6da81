/** `lockstep fuzz`: searches on all cores for a failing run of a protocol, or of a test of async code. */

import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { type FuzzResult, isStoredCorpus, type StoredCorpus } from '../harness/conformance/api.ts';
import { bracket, plain, plural, print, printJson } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { locateTest } from './fuzz/async-test.ts';
import { openCorpusFolder } from './fuzz/corpus-folder.ts';
import { fuzzLines } from './fuzz/fuzz-report.ts';
import { FuzzWorkers } from './fuzz/fuzz-workers.ts';
import { fuzzTest } from './fuzz/test-workers.ts';
import { locateModel } from './models/located-model.ts';
import {
  briefLines,
  detailsHint,
  type FailureFlags,
  notCheckedNote,
} from './verify/failure-output.ts';
import { reproducePart } from './verify/reproduce.ts';

export interface FuzzCommandOptions extends FailureFlags {
  readonly seconds?: number;
  readonly events?: number;
  readonly seed?: number;
  readonly jobs?: number;
  readonly corpus?: string;
}

const defaultSeconds = 60;

/** Returns the exit code. */
export async function fuzz(name: string, options: FuzzCommandOptions): Promise<number> {
  const { events, seed = randomInt(2 ** 31), jobs = availableParallelism(), json } = options;
  const { seconds = events === undefined ? defaultSeconds : undefined } = options;
  const test = await locateTest(name);
  if (test !== undefined) return fuzzTest(name, test, { ...options, seed, seconds, jobs });
  const model = await locateModel(name);
  const folder =
    options.corpus === undefined
      ? undefined
      : openCorpusFolder<StoredCorpus>(options.corpus, model.name, {
          field: 'trails',
          accepts: isStoredCorpus,
        });
  const workers = new FuzzWorkers(name, progressUnless(json, `fuzz ${name}`), options);
  if (json !== true) print(`seed ${seed}, ${plural(jobs, 'process', 'processes')}`);
  const corpora = await workers.run(
    { seed, seconds, events, corpora: folder?.corpora ?? [] },
    jobs,
  );
  if (corpora.every((corpus) => corpus !== undefined)) folder?.replace(corpora);
  const result = workers.tally.result(model, seed);
  const exitCode = exitCodeOf(result.verdict);
  if (json === true) {
    printJson({ ...result, jobs, exitCode });
    return exitCode;
  }
  for (const line of resultLines(result, options)) print(line);
  const again = reproducePart('fuzz', name, result, {
    seconds,
    events,
    jobs,
    corpus: options.corpus,
  });
  if (again !== undefined) print(again);
  return exitCode;
}

function resultLines(result: FuzzResult, { details }: FailureFlags): readonly string[] {
  const { failure } = result;
  return [
    ...fuzzLines(result),
    ...(failure === undefined
      ? []
      : ['', ...(details ? [plain(failure.whole ?? failure.story)] : briefLines(failure))]),
    `${bracket(result.verdict)}${notCheckedNote(result)}${failure === undefined || details ? '' : `  ${detailsHint}`}`,
  ];
}
