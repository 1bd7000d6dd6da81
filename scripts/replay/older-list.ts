/**
 * Brings a stored event list to the model's current revision: names are translated, and a run that
 * no longer fits is migrated. The code can also have changed without a new revision.
 */

import { existsSync, statSync } from 'node:fs';
import {
  callModel,
  currentName,
  gapLines,
  inVariation,
  migrate,
  provenanceOf,
  provenanceProblem,
  type Revision,
  type RevisionGap,
  revisionGap,
  revisionsSince,
  variationOf,
  variationProblem,
} from '../../harness/conformance/api.ts';
import {
  applyAll,
  createWorld,
  type Event,
  ProgramError,
  sameData,
} from '../../harness/simulation/api.ts';
import { CommandError } from '../command/command-error.ts';
import type { Evidence } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { plural } from '../command/output.ts';
import { writeOwned } from '../command/owned-path.ts';
import type { LocatedModel } from '../models/located-model.ts';
import { blamed } from '../models/model-error.ts';
import { readText } from '../repository.ts';
import { type StoredRun, textOfRun } from './failure-file.ts';
import { failureOfList, type ListModel, modelForList } from './stored-workload.ts';

export interface OlderList extends RevisionGap {
  /** Whether the run was scheduled anew, because the protocol no longer takes it. */
  readonly migrated: boolean;
  /** The length of the stored list. */
  readonly events: number;
}

export interface OpenedList extends ListModel {
  /** The list in the current revision. */
  readonly run: StoredRun;
  readonly older?: OlderList;
  /** The length of the stored list, if it was migrated. */
  readonly migratedFrom?: number;
}

/** Throws CommandError if the list is not for this model. */
export async function openList(located: LocatedModel, stored: StoredRun): Promise<OpenedList> {
  const foreign = provenanceProblem(located, stored);
  if (foreign !== undefined) throw new CommandError(exitCodes.usage, `the event list ${foreign}`);
  const revisions = revisionsSince(located, stored);
  const [setting, restartSetting] = await blamed(located, async () =>
    [stored.setting, stored.restartSetting].map((each) => currentSetting(revisions, each)),
  );
  const variation = variationOf({ ...stored, setting, restartSetting });
  const problem = variationProblem(located, variation);
  if (problem !== undefined)
    throw new CommandError(exitCodes.usage, `the event list does not fit the model: ${problem}`);
  const model = { ...located, ...inVariation(located, variation) };
  const translated = stored.events.map((event) => withCurrentNames(revisions, event));
  const migrated = await migratedIfNeeded(model, translated, revisions.length === 0);
  const run = { ...provenanceOf(model), ...variation, events: migrated ?? translated };
  const opened = {
    ...(await modelForList(model, run.events)),
    run,
    ...(migrated && { migratedFrom: stored.events.length }),
  };
  if (revisions.length === 0) return opened;
  const older = { migrated: migrated !== undefined, events: stored.events.length };
  return { ...opened, older: { ...revisionGap(model, stored), ...older } };
}

function currentSetting(revisions: readonly Revision[], stored: unknown): unknown {
  if (stored === undefined) return undefined;
  return revisions.reduce<unknown>(
    (old, { setting }) => (setting ? callModel('setting of a revision', () => setting(old)) : old),
    stored,
  );
}

function withCurrentNames(revisions: readonly Revision[], event: Event): Event {
  if (event.type !== 'timer') return event;
  const timer = event.timer.replace(/^\S+/, (name) => currentName(revisions, 'timers', name));
  return { ...event, timer };
}

/** A list of the current revision is kept if it still fails, because another run might not. */
async function migratedIfNeeded(
  model: LocatedModel,
  events: readonly Event[],
  isCurrent: boolean,
): Promise<readonly Event[] | undefined> {
  const { replay } = model;
  try {
    const { rejected } = applyAll(createWorld(replay.protocol, replay.options), events);
    if (rejected.length === 0) return undefined;
    if (isCurrent && (await failureOfList(model, events)) !== undefined) return undefined;
    const migrated = migrate(replay, events);
    return isCurrent && sameData(migrated, events) ? undefined : migrated;
  } catch (error) {
    // The replay of the stored events reports this, or the events that it has to skip.
    if (error instanceof ProgramError) return undefined;
    throw error;
  }
}

/**
 * Replaces the file, and returns the path of a copy of the original, which a migrated list cannot
 * restore. Throws CommandError.
 */
export function saveUpgraded(file: string, run: StoredRun, older?: OlderList): string {
  const stats = statSync(file);
  if (!stats.isFile())
    throw new CommandError(
      exitCodes.usage,
      `--upgrade needs a regular file, but ${file} is not one`,
    );
  const backup = `${file}.revision-${older?.recorded ?? run.revision}`;
  const original = readText(file);
  if (existsSync(backup) && readText(backup) !== original)
    throw new CommandError(exitCodes.usage, `--upgrade would overwrite ${backup}`, 'Move it away.');
  const saved: Evidence = {
    what: 'the original list',
    holds: (path) => readText(path) === original,
  };
  writeOwned(backup, original, saved, { isDurable: true, mode: stats.mode });
  writeOwned(file, `${textOfRun(run)}\n`, saved, { isAtomic: true });
  return backup;
}

export function olderListLines(
  { older, migratedFrom }: Pick<OpenedList, 'older' | 'migratedFrom'>,
  backup?: string,
): readonly string[] {
  const outcome =
    migratedFrom === undefined
      ? 'The protocol still takes the list.'
      : `The list was migrated: the calls, inputs and faults of its ${plural(migratedFrom, 'event')} are kept, and the rest is scheduled anew.`;
  if (older === undefined && migratedFrom === undefined) return [];
  const saved =
    backup === undefined
      ? 'With --file, --upgrade saves it in the current revision.'
      : `It is saved in the current revision, and the original as ${backup}.`;
  return [
    ...(older ? gapLines(older) : ['Some saved events can no longer happen.']),
    outcome,
    saved,
  ];
}
