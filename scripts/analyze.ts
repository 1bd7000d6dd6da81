/** `lockstep analyze`: single points of failure, error paths, leaks and scaling of a protocol. */

import { type AnalyzeOptions, reasonOfPart } from '../harness/conformance/api.ts';
import { analysisLines } from './analyze/analysis-report.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { bracket, print, printJson, printReason } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { runAlone } from './verify/part-command.ts';
import { reproduceFailure } from './verify/reproduce.ts';

interface Options extends Pick<AnalyzeOptions, 'seed' | 'vary'> {
  readonly only?: AnalyzeOptions['analyses'];
  readonly json?: boolean;
}

/** Returns the exit code. */
export async function analyze(name: string, { json, only, seed, vary }: Options): Promise<number> {
  if (vary !== undefined && only?.includes('scaling') === false)
    throw new CommandError(exitCodes.usage, '--vary applies only to the analysis `scaling`');
  const analyses = only ?? (vary === undefined ? undefined : (['scaling'] as const));
  const line = progressUnless(json, `analyze ${name}`);
  const result = await runAlone('analyze', name, { seed, vary, analyses }, line);
  const exitCode = exitCodeOf(result.verdict);
  const reasonCode = reasonOfPart('replay', { ...result.errors, verdict: result.verdict });
  if (json === true) {
    printJson({ ...result, reasonCode, exitCode });
    return exitCode;
  }
  for (const text of analysisLines(result)) print(text);
  // Measurements alone have no verdict.
  if (result.verdict !== 'ok') print(bracket(result.verdict));
  else if (result.errors !== undefined) print(`${bracket('ok')} for the error paths`);
  printReason(reasonCode);
  const failure = result.errors?.failure;
  if (failure !== undefined) print(reproduceFailure(name, failure));
  return exitCode;
}
