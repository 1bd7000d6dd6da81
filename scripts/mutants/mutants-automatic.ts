/**
 * `lockstep mutants --automatic`: generates small mutations, and reports those that no check
 * detects.
 */

import { availableParallelism } from 'node:os';
import {
  type AutomaticMutant,
  combineAutomatic,
  reasonOfPart,
  worst,
} from '../../harness/conformance/api.ts';
import { bracket, print, printJson, printReason } from '../command/output.ts';
import { progressUnless } from '../command/progress.ts';
import { exitCodeOf } from '../command/verdict-codes.ts';
import { runInParallel } from '../verify/part-command.ts';
import { lockstep, reproduceFailure } from '../verify/reproduce.ts';
import { sharesFor } from '../verify/shares.ts';
import { automaticLines, isSurvivor, mutantLine } from './automatic-report.ts';

export interface AutomaticCommandOptions {
  readonly seed?: number;
  readonly budget?: number;
  readonly seconds?: number;
  readonly only?: string;
  readonly side?: 'code' | 'spec';
  readonly jobs?: number;
  readonly json?: boolean;
}

/**
 * Returns the exit code; too many survivors, or a wrong entry of `equivalents`, make the run
 * vacuous.
 */
export async function automaticMutants(
  name: string,
  options: AutomaticCommandOptions,
): Promise<number> {
  const { json, seed, budget, seconds, only, side } = options;
  const line = progressUnless(json, `mutants ${name}`);
  // A few chosen mutants do not repay the start of further workers.
  const { jobs = (budget ?? only) === undefined ? availableParallelism() : 1 } = options;
  const asked = sharesFor(jobs).map((share) => ({ seed, budget, seconds, only, side, share }));
  // Print each mutant immediately: a full run takes minutes and may be interrupted.
  const printMutant = (mutant: AutomaticMutant): void => {
    if (json === true || (only === undefined && !isSurvivor(mutant))) return;
    line.clear();
    print(mutantLine(mutant));
  };
  const shares = await runInParallel('automatic', name, asked, line, { onMutant: printMutant });
  const longest = Math.max(...shares.map((share) => share.seconds));
  const combined = combineAutomatic(shares);
  const verdict = worst([combined.verdict, combined.misjudged.length > 0 ? 'vacuous' : 'ok']);
  const result = { ...combined, verdict, seconds: longest };
  const exitCode = exitCodeOf(result.verdict);
  const reasonCode = reasonOfPart('mutants', result);
  if (json === true) {
    printJson({ ...result, reasonCode, exitCode });
    return exitCode;
  }
  print();
  for (const text of automaticLines(result)) print(text);
  print(bracket(result.verdict));
  printReason(reasonCode);
  const [survivor] = result.mutants.filter(isSurvivor);
  if (result.failure !== undefined) print(reproduceFailure(name, result.failure));
  else if (survivor !== undefined && only === undefined)
    print(lockstep(['mutants', name], { automatic: true, seed, only: survivor.key }));
  return exitCode;
}
