/** `lockstep soak`: long simulated runs under steady load and lasting faults, checked against the model's bounds. */
import type { SoakOptions } from '../harness/conformance/soak/soak.ts';
import { exitCodeOf } from './command/exit-codes.ts';
import { printJson } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import { reproduceSoak } from './soak/soak-report.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { printPart } from './verify/protocol-report.ts';

type Options = Pick<SoakOptions, 'seed' | 'runs' | 'run' | 'scale'> & FailureFlags;

/** Returns the exit code. */
export async function soak(name: string, options: Options): Promise<number> {
  const { seed, runs, run, scale, json, details } = options;
  const line = progressUnless(json, `soak ${name}`);
  const result = await runAlone('soak', name, { seed, runs, run, scale }, line, options);
  const exitCode = exitCodeOf(result.verdict);
  if (json === true) {
    printJson({ ...result, exitCode });
    return exitCode;
  }
  printPart('soak', result, { again: reproduceSoak(name, result), details });
  return exitCode;
}
