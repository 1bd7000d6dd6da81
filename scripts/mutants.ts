/**
 * `lockstep mutants`: applies each named mutant to the code and the specification, and checks that
 * it is killed.
 */

import { reasonOfPart, strictly } from '../harness/conformance/api.ts';
import { bracket, print, printJson, printReason } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { exitCodeOf } from './command/verdict-codes.ts';
import { locateModel } from './models/located-model.ts';
import { recorderOf } from './models/recorded-file.ts';
import { runAlone } from './verify/part-command.ts';
import { mutantTable, partLines } from './verify/protocol-report.ts';
import { reproducePart } from './verify/reproduce.ts';

export interface MutantsCommandOptions {
  readonly seed?: number;
  readonly json?: boolean;
  readonly update?: boolean;
}

/**
 * Returns the exit code; a mutant that survives makes the run vacuous, and an outdated one unknown.
 */
export async function mutants(name: string, options: MutantsCommandOptions): Promise<number> {
  const { seed, json, update } = options;
  const record = update === true ? recorderOf(await locateModel(name)) : undefined;
  const line = progressUnless(json, `mutants ${name}`);
  const result = strictly(await runAlone('mutants', name, { seed, update }, line));
  const hints = result.mutants.flatMap(({ name: bug, code }) =>
    code?.killed === true && code.shownBy !== undefined ? [[bug, code.shownBy]] : [],
  );
  if (result.verdict !== 'unknown') record?.({ mutants: Object.fromEntries(hints) });
  const exitCode = exitCodeOf(result.verdict);
  const reasonCode = reasonOfPart('mutants', result);
  if (json === true) {
    printJson({ ...result, reasonCode, exitCode });
    return exitCode;
  }
  print(mutantTable(result.mutants));
  print();
  for (const text of partLines('mutants', result)) print(text);
  print(bracket(result.verdict));
  printReason(reasonCode);
  const again = reproducePart('mutants', name, result, { seed });
  if (again !== undefined) print(again);
  return exitCode;
}
