/**
 * `lockstep refine`: checks every step of the code against the specification, and the reverse, in
 * all of the model's scopes.
 */
import { progressUnless } from './command/progress.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { printPart } from './verify/protocol-report.ts';

/** Returns the exit code. */
export async function refine(name: string, flags: FailureFlags): Promise<number> {
  const { json, details } = flags;
  const failFast = json !== true && details !== true;
  const line = progressUnless(json, `refine ${name}`);
  const result = await runAlone('refine', name, { thorough: true, failFast }, line, flags);
  return printPart('refine', name, result, flags);
}
