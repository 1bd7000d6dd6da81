/**
 * `lockstep refine`: checks every step of the code against the specification, and the reverse, in
 * all of the model's scopes.
 */
import { exitCodeOf } from './command/exit-codes.ts';
import { printJson } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { printPart } from './verify/protocol-report.ts';
import { reproduceRefine } from './verify/reproduce.ts';

/** Returns the exit code. */
export async function refine(name: string, flags: FailureFlags): Promise<number> {
  const { json, details } = flags;
  const failFast = json !== true && details !== true;
  const line = progressUnless(json, `refine ${name}`);
  const result = await runAlone('refine', name, { thorough: true, failFast }, line, flags);
  const exitCode = exitCodeOf(result.verdict);
  if (json === true) {
    printJson({ ...result, exitCode });
    return exitCode;
  }
  printPart('refine', result, { again: reproduceRefine(name, result), details });
  return exitCode;
}
