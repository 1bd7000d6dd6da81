/**
 * Study pages, written beside the report, that step through failing histories with the
 * specification beside the code.
 */
import { join } from 'node:path';
import type { ProtocolResult } from '../../harness/conformance/api.ts';
import { plain } from '../command/output.ts';
import { outFolder } from '../repository.ts';

/** Each page takes a second or more. If everything fails, the first few are enough to show why. */
const pagesMax = 3;

/**
 * `named`: the command-line argument of each protocol. Returns each page's URL relative to the
 * report, by protocol name. If a page cannot be built (the code may not even load), that is a
 * warning, and the report shows the failure without it.
 */
export async function writeFailurePages(
  protocols: readonly ProtocolResult[],
  named: ReadonlyMap<string, string>,
  folder = outFolder('latest'),
): Promise<ReadonlyMap<string, string>> {
  const stages = new Map<string, string>();
  // A page runs the code in this process, where nothing would stop a call that never returns.
  const failed = protocols.filter(
    ({ replay: { failure } }) => failure?.events.length && !failure.stopped,
  );
  if (failed.length === 0) return stages;
  const { writeRun } = await import('../study.ts');
  for (const [index, { name, replay }] of failed.slice(0, pagesMax).entries()) {
    // Protocol names are untrusted, so they are not used in paths.
    const place = `study/${index + 1}`;
    try {
      if (replay.failure === undefined) continue;
      const page = await writeRun(named.get(name) ?? name, replay.failure, join(folder, place));
      stages.set(name, `${place}/${page}`);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      process.stderr.write(`warning: ${plain(`no step-through page for ${name}: ${why}`)}\n`);
    }
  }
  return stages;
}
