/** `lockstep soak`: long simulated runs under steady load and lasting faults, checked against the model's bounds. */
import type { SoakOptions } from '../harness/conformance/soak/soak.ts';
import { exitCodeOf } from './command/exit-codes.ts';
import { bracket, print, printJson } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { reproduceSoak } from './soak/soak-report.ts';
import { runAlone } from './verify/part-command.ts';
import { partLines } from './verify/protocol-report.ts';

type Options = Pick<SoakOptions, 'seed' | 'runs' | 'run' | 'scale'> & { readonly json?: boolean };

/** Returns the exit code. */
export async function soak(name: string, { json, ...options }: Options): Promise<number> {
  const result = await runAlone('soak', name, options, progressUnless(json, `soak ${name}`));
  const exitCode = exitCodeOf(result.verdict);
  if (json === true) {
    printJson({ ...result, exitCode });
    return exitCode;
  }
  for (const text of partLines('soak', result)) print(text);
  print(bracket(result.verdict));
  const again = reproduceSoak(name, result);
  if (again !== undefined) print(again);
  return exitCode;
}
