/**
 * `lockstep drive`: model-based testing. The specification generates behaviours and the code
 * follows them, or the report says why it cannot.
 */
import { exitCodeOf } from './command/exit-codes.ts';
import { print, printJson } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { driveTable, printPart } from './verify/protocol-report.ts';
import { reproduceDrive } from './verify/reproduce.ts';

export interface DriveCommandOptions extends FailureFlags {
  readonly seed?: number;
  readonly walks?: number;
  /** False with `--no-cover`: random walks only. */
  readonly cover: boolean;
}

/** Returns the exit code. */
export async function drive(name: string, options: DriveCommandOptions): Promise<number> {
  const { seed, walks, cover, json, details } = options;
  const line = progressUnless(json, `drive ${name}`);
  const result = await runAlone('drive', name, { seed, walks, covers: cover }, line, options);
  const exitCode = exitCodeOf(result.verdict);
  if (json === true) {
    printJson({ ...result, exitCode });
    return exitCode;
  }
  if (result.failure === undefined || details === true) print(`${driveTable(result)}\n`);
  printPart('drive', result, { again: reproduceDrive(name, result), details });
  return exitCode;
}
