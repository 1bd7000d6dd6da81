/**
 * `lockstep drive`: model-based testing. The specification generates behaviours and the code
 * follows them, or the report says why it cannot.
 */
import { print } from './command/output.ts';
import { progressUnless } from './command/progress.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { driveTable, printPart } from './verify/protocol-report.ts';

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
  if (!json && (result.failure === undefined || details)) print(`${driveTable(result)}\n`);
  return printPart('drive', name, result, options);
}
