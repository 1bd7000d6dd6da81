/**
 * Checks every step of a real run against the specification, and saves the run as an event list
 * that can be replayed.
 */

import { join } from 'node:path';
import { provenanceOf } from '../../harness/conformance/api.ts';
import { JournalError } from '../../impl/runtime/journal.ts';
import { writeOwned } from '../command/owned-path.ts';
import type { LocatedModel } from '../models/located-model.ts';
import { textOfRun } from '../replay/failure-file.ts';
import { shortPath } from '../repository.ts';
import { runRecorded } from '../verify/parts.ts';
import { driveEvents } from './drive-folder.ts';
import { eventsFromJournals, type JournalEvents } from './journal-events.ts';
import type { Judgement } from './judge-round.ts';

export interface JudgedSteps extends Judgement {
  /** The steps that the nodes took, and how many of them the simulator could replay. */
  readonly steps: number;
  readonly repeated: number;
  /** The list of events. */
  readonly file: string;
}

/** `folder`: the folder of the stopped cluster. */
export async function judgeSteps(model: LocatedModel, folder: string): Promise<JudgedSteps> {
  const { events, steps, repeated, damage } = eventsOrDamage(model, folder);
  const file = join(folder, 'events.json');
  writeOwned(file, `${textOfRun({ ...provenanceOf(model), events })}\n`, driveEvents);
  const counts = { steps, repeated, file: shortPath(file) };
  const { failure, unjudged } = await runRecorded(model, events);
  if (failure !== undefined) return { verdict: 'violation', words: failure.story, ...counts };
  const words =
    repeated < steps
      ? `the simulator cannot replay step ${repeated + 1} of ${steps}`
      : (damage ?? unjudged);
  if (words === undefined) return { verdict: 'ok', ...counts };
  return { verdict: 'unknown', words, ...counts };
}

function eventsOrDamage(model: LocatedModel, folder: string): JournalEvents & { damage?: string } {
  try {
    return eventsFromJournals(model, folder);
  } catch (error) {
    if (!(error instanceof JournalError)) throw error;
    return { events: [], steps: 0, repeated: 0, damage: error.message };
  }
}
