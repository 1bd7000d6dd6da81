/** `lockstep check --load-trace`: checks each step of a saved trace, without a search. */
import { resolve } from 'node:path';
import {
  DiagnosticError,
  EvaluationError,
  FormatError,
  judgeTrace,
  loadSpecification,
  orError,
  readTrace,
  refuseJava,
  refuseStale,
  type Specification,
  setHost,
  silentHost,
} from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { refuseIgnored } from '../command/ignored-flags.ts';
import { bracket, plain, print, printJson } from '../command/output.ts';
import { type EngineInput, engineHost, filesOfInput } from '../engine/engine.ts';
import { filesWith } from '../engine/spec-files.ts';
import { readText, shortPath } from '../repository.ts';
import type { CheckOptions } from './check-options.ts';

/** Returns the exit code: 12 if the specification does not allow a step. */
export async function judgeTraceFile(
  input: EngineInput,
  file: string,
  options: CheckOptions,
): Promise<number> {
  const { json, library, html } = options;
  refuseIgnored({ html }, ['config', 'const', 'library', 'json'], 'with --load-trace');
  setHost({ ...silentHost(), ...engineHost, ...filesWith(options) });
  let specification: Specification;
  let steps: ReturnType<typeof readTrace>;
  try {
    specification = refuseJava(refuseStale(loadSpecification(filesOfInput(input, library ?? []))));
    steps = readTrace(readText(resolve(file)), specification);
  } catch (error) {
    if (!(error instanceof DiagnosticError) && !(error instanceof FormatError)) throw error;
    throw new CommandError(exitCodes.usage, `${shortPath(resolve(file))}: ${error.message}`);
  }
  const judged = orError(() => judgeTrace(specification, steps));
  if (judged instanceof EvaluationError) {
    const message = `${specification.module} cannot be evaluated in a state of the trace: ${judged.message}`;
    throw new CommandError(exitCodes.evaluation, message);
  }
  const exitCode = judged.flaw === undefined ? exitCodes.ok : exitCodes.safety;
  const verdict = judged.flaw === undefined ? 'ok' : 'violation';
  if (json === true)
    printJson({
      verdict,
      exitCode,
      states: steps.states.length,
      ...(judged.flaw === undefined ? {} : { step: judged.step, message: judged.flaw }),
    });
  else {
    const finding =
      judged.flaw === undefined
        ? ', every step is allowed; invariants and properties were not checked'
        : `\n${plain(judged.flaw)}`;
    const name = plain(shortPath(resolve(file)));
    print(`${bracket(verdict)} ${name}  ${steps.states.length} states${finding}`);
  }
  return exitCode;
}
