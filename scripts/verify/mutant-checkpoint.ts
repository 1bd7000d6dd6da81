/**
 * Lets an interrupted `verify --thorough` resume. The workers append the result of each automatic
 * mutant to a file of JSON lines, whose name is a hash of the inputs (result-cache.ts).
 *
 * That hash leaves out the protocol's equivalents.ts, which holds only data. Each line has its
 * mutant's entry instead, so listing one survivor does not repeat hours of other mutants.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Model } from '../../harness/conformance/model.ts';
import type { MutantCheckpoint } from '../../harness/conformance/mutants/automatic/automatic.ts';
import type { AutomaticMutant } from '../../harness/conformance/result.ts';
import { textOf } from '../../harness/files.ts';
import type { PartJob } from './part-pool.ts';
import { folderOf, isCheckpointed, keyOf, ownSources } from './result-cache.ts';

interface Entry {
  readonly mutant: AutomaticMutant;
  /** The mutant's reason in the model's `equivalents`, when it was checked. */
  readonly listed: string | undefined;
}

/**
 * Undefined if the job has no checkpoint, or if its inputs are unknown. `hasOtherInputs` tells
 * whether a specification has read a file or the environment.
 */
export function checkpointOf(
  job: PartJob,
  { equivalents = {} }: Pick<Model, 'equivalents'>,
  hasOtherInputs: () => boolean,
  sources = ownSources,
): MutantCheckpoint | undefined {
  if (!isCheckpointed(job)) return undefined;
  const inputsOf = (ignored?: string): string | undefined =>
    keyOf(job, sources, new Map(), ignored);
  const atStart = inputsOf();
  const name = inputsOf(`models/${job.protocol}/equivalents.ts`);
  if (atStart === undefined || name === undefined) return undefined;
  const file = join(folderOf(sources), `${job.protocol}.mutants.${name}.jsonl`);
  const stored = new Map(
    (job.options.fresh === true ? [] : entriesIn(file))
      .filter(({ mutant, listed }) => listed === equivalents[mutant.key])
      .map(({ mutant }) => [mutant.key, mutant]),
  );
  let isValid = true;
  return {
    get: (key) => stored.get(key),
    add(mutant) {
      // The worker may have loaded an edited file, so undoing the edit does not help.
      isValid &&= !hasOtherInputs() && inputsOf() === atStart;
      if (!isValid) return;
      const entry: Entry = { mutant, listed: equivalents[mutant.key] };
      try {
        mkdirSync(folderOf(sources), { recursive: true });
        // The line break comes first, to end a line that a killed worker left incomplete.
        appendFileSync(file, `\n${JSON.stringify(entry)}`);
      } catch {
        // If the folder is not writable, nothing is cached.
      }
    },
  };
}

function entriesIn(file: string): readonly Entry[] {
  return (textOf(file) ?? '').split('\n').flatMap((line) => {
    try {
      const entry = JSON.parse(line) as Entry;
      return typeof entry.mutant.key === 'string' ? [entry] : [];
    } catch {
      // The line is truncated or corrupt, so its mutant is checked again.
      return [];
    }
  });
}
