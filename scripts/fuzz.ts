/** `lockstep fuzz`: searches on all cores for a failing run of a protocol, and reports it as replay does. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import type { FuzzResult } from '../harness/conformance/fuzz/fuzz-result.ts';
import { noSpecificationRemark } from '../harness/conformance/no-specification.ts';
import { exitCodeOf } from './command/exit-codes.ts';
import {
  bracket,
  colors,
  command,
  count,
  duration,
  inLines,
  plain,
  plural,
  print,
  printJson,
} from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { openCorpusFolder } from './fuzz/corpus-folder.ts';
import { FuzzWorkers } from './fuzz/fuzz-workers.ts';
import { locateModel } from './models/located-model.ts';
import { briefLines, detailsHint, type FailureFlags } from './verify/failure-output.ts';
import { reproduceFailure } from './verify/reproduce.ts';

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
  const model = await locateModel(name);
  const folder =
    options.corpus === undefined ? undefined : openCorpusFolder(options.corpus, model.name);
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
  if (result.verdict === 'ok') return exitCode;
  const { failure } = result;
  const given = Object.entries({ seconds, events, seed, jobs, corpus: options.corpus });
  const flags = given.flatMap(([flag, value]) =>
    value === undefined ? [] : [`--${flag}`, `${value}`],
  );
  const isRepeatable = failure && !['nondeterminism', 'inconsistent check'].includes(failure.kind);
  print(
    isRepeatable
      ? reproduceFailure(name, failure)
      : command('npx', 'lockstep', 'fuzz', name, ...flags),
  );
  return exitCode;
}

function resultLines(result: FuzzResult, { details }: FailureFlags): readonly string[] {
  const { runs, events, seconds, states, unconfirmed, failure } = result;
  const figures = [
    `${plural(runs, 'run')} (${count(result.checkedRuns)} with every check)`,
    plural(events, 'event'),
    plural(result.operations, 'operation'),
    duration(seconds),
    ...(seconds > 0 ? [`${count(events / seconds)} events/s`] : []),
  ];
  const remarks = [
    ...(result.specification ? [] : [noSpecificationRemark]),
    ...(result.guided
      ? []
      : ["the guided search needs a scope without a clock and with the network 'copies'"]),
    ...(unconfirmed > 0
      ? [`${plural(unconfirmed, 'suspect run')} passed when repeated with every check`]
      : []),
  ];
  return [
    ...inLines(figures),
    ...(states > 0
      ? [
          `${plural(states, 'abstract state')}, the last new one after ${duration(result.lastNewStateAt)}`,
        ]
      : []),
    ...remarks,
    ...result.shortfalls.map((shortfall) => colors.magenta(shortfall)),
    ...(failure === undefined
      ? []
      : ['', ...(details ? [plain(failure.story)] : briefLines(failure))]),
    `${bracket(result.verdict)}${failure === undefined || details ? '' : `  ${detailsHint}`}`,
  ];
}
