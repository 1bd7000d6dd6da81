/**
 * Runs a breadth-first search with checkpoints and states on disk. Node delivers SIGTERM only to
 * the event loop, so the search returns to it between slices of its steps. The caller keeps Ctrl-C
 * from ending the process between two slices, with `holdingInterrupts`.
 */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import {
  type CheckOptions,
  type CheckOutcome,
  CheckpointError,
  checkStepwise,
  EvaluationError,
  SearchStore,
  type Specification,
  type Stepwise,
  StorageError,
} from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { count } from '../command/output.ts';
import { shortPath } from '../repository.ts';
import { interrupted, type tooLate, untilInterrupted } from './deadline.ts';
import { wasInterrupted } from './held-interrupts.ts';
import { checkpointFile, readCheckpoint, SearchFolder } from './search-folder.ts';
import { SearchInputs } from './search-inputs.ts';

/** TLC's flags of the same names. */
export interface CheckpointFlags {
  readonly metadir?: string;
  readonly recover?: string;
  /** In minutes. 0 turns periodic checkpoints off, and without a named folder all of them. */
  readonly checkpoint?: number;
}

export interface LongSearchSettings extends CheckpointFlags {
  /** The folder in which a search without `metadir` creates its own. */
  readonly defaultFolder: string;
  /** The text of the configuration. */
  readonly config: string;
  /** The time after which V8 terminates the search. */
  readonly seconds: number | undefined;
}

export type Ending = CheckOutcome | typeof tooLate | typeof interrupted;

export interface LongSearchResult {
  readonly ending: Ending;
  /** Besides those of the outcome. */
  readonly remarks: readonly string[];
  /** The folder for `-recover`, if a checkpoint was kept. */
  readonly checkpoint: string | undefined;
}

/** As in TLC. */
const defaultMinutes = 30;
/** A shorter search is not worth a folder that the user did not ask for. */
const shortMilliseconds = 10_000;
const sliceMilliseconds = 500;
/** Without `--memory`, the share of the machine's memory that a search may fill. */
const machineShare = 0.75;

export const defaultBytesMax = (): number => machineShare * machineBytes();

/** Throws CommandError if the folder or the checkpoint cannot be used. */
export async function searchLong(
  spec: Specification,
  options: CheckOptions,
  settings: LongSearchSettings,
): Promise<LongSearchResult> {
  const { recover, metadir, defaultFolder, config } = settings;
  const inputs = new SearchInputs(spec, config, options);
  const path =
    recover === undefined
      ? join(metadir ?? defaultFolder, newFolderName(spec.module))
      : folderToRecover(recover, metadir, spec.module);
  const folder = new SearchFolder(path, () => inputs.current());
  let keeps = recover !== undefined;
  try {
    if ((recover ?? metadir) !== undefined && !(await folder.lock()))
      throw new CheckpointError('another search is using it');
    const recovered = recover === undefined ? undefined : unchanged(path, inputs);
    const { bytesMax = defaultBytesMax(), memory } = options;
    const store = new SearchStore(folder, { bytesMax, memory, recovered });
    const search = new LongSearch(store, settings);
    try {
      const ending = await search.run(
        checkStepwise(spec, { ...options, host: inputs.host, store }),
      );
      keeps = store.saved !== undefined && !isConcluded(ending, store);
      const remarks = [
        ...(recovered
          ? [`resumed with ${count(recovered.position.distinct)} distinct states`]
          : []),
        // A search that has ended needs no checkpoint.
        ...(isConcluded(ending, store) ? [] : search.remarks),
      ];
      return { ending, remarks, checkpoint: keeps ? path : undefined };
    } catch (error) {
      keeps = store.saved !== undefined;
      throw error;
    }
  } catch (error) {
    if (!(error instanceof CheckpointError)) throw error;
    throw new CommandError(
      exitCodes.usage,
      `cannot recover from ${shortPath(path)}: ${error.message}`,
      'The folder was left as it is. Without -recover, the search starts again.',
    );
  } finally {
    await folder.close(keeps);
  }
}

/** An error may have a cause that the user can remove, such as a missing `--allow-read`. */
function isConcluded(ending: Ending, store: SearchStore): boolean {
  if (typeof ending === 'symbol' || ending.overBudget === true) return false;
  if (ending.violation?.error !== undefined) return false;
  // With --continue, a search that met a limit has a verdict too.
  return ending.counterexamples === undefined || !store.hasWorkLeft;
}

function machineBytes(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/** `Raft-2025-01-31-23-59-59-4711`, in UTC and with the process id. */
export function newFolderName(module: string): string {
  const time = new Date().toISOString().slice(0, 19).replace(/\D/g, '-');
  return `${module}-${time}-${process.pid}`;
}

/** The folder itself, or the module's newest checkpoint in it. Throws CommandError. */
function folderToRecover(recover: string, metadir: string | undefined, module: string): string {
  const named = existsSync(recover) ? recover : resolve(metadir ?? '.', recover);
  const timeOf = (folder: string): number =>
    existsSync(join(folder, checkpointFile)) ? statSync(join(folder, checkpointFile)).mtimeMs : -1;
  if (timeOf(named) >= 0) return named;
  const isFolder = statSync(named, { throwIfNoEntry: false })?.isDirectory() === true;
  const [newest] = (isFolder ? readdirSync(named) : [])
    .filter((name) => name.startsWith(`${module}-`))
    .map((name) => join(named, name))
    .filter((folder) => timeOf(folder) >= 0)
    .sort((a, b) => timeOf(b) - timeOf(a));
  if (newest !== undefined) return newest;
  throw new CommandError(
    exitCodes.noInput,
    `there is no checkpoint of ${module} in ${recover}`,
    'A checkpoint that TLC wrote needs `lockstep tlc`.',
  );
}

function unchanged(path: string, inputs: SearchInputs) {
  const saved = readCheckpoint(path);
  try {
    const changed = inputs.changedSince(saved.inputs);
    if (changed.length === 0) return saved.checkpoint;
    throw new CheckpointError(`changed since the checkpoint: ${changed.join('; ')}`);
  } catch (error) {
    throw error instanceof EvaluationError ? new CheckpointError(error.message) : error;
  }
}

class LongSearch {
  readonly remarks = new Set<string>();
  private readonly store: SearchStore;
  private readonly settings: LongSearchSettings;
  private readonly start = performance.now();
  private savedAt = this.start;
  private isListening = false;
  private isSignalled = false;

  constructor(store: SearchStore, settings: LongSearchSettings) {
    this.store = store;
    this.settings = settings;
  }

  async run(steps: Stepwise<CheckOutcome>): Promise<Ending> {
    try {
      for (;;) {
        const slice = untilInterrupted(this.secondsLeft(), () => this.slice(steps));
        if (typeof slice === 'object') return slice;
        if (typeof slice === 'symbol') return this.stopped(slice);
        if (slice === 'searched' ? this.store.hasWorkLeft : this.isDue()) this.save();
        if (this.isListening) await deliverSignals();
        if (this.isSignalled || wasInterrupted()) {
          steps.return(undefined as never);
          return this.stopped(interrupted);
        }
        // What follows the search has no slices, so SIGTERM must end the process.
        this.listen(slice !== 'searched' && (this.isWanted() || this.store.isOnDisk));
      }
    } finally {
      this.listen(false);
    }
  }

  private slice(steps: Stepwise<CheckOutcome>): CheckOutcome | 'searched' | 'paused' {
    const milliseconds = Math.min(sliceMilliseconds, this.period());
    const end = performance.now() + milliseconds;
    for (;;) {
      const { value } = steps.next();
      if (value !== undefined) return value;
      if (performance.now() > end || (!this.isListening && this.isNamed())) return 'paused';
    }
  }

  private stopped(ending: Ending): Ending {
    // A second SIGTERM must not end the write.
    this.listen(true);
    if (this.store.hasWorkLeft) this.save();
    return ending;
  }

  private secondsLeft(): number | undefined {
    const { seconds } = this.settings;
    if (seconds === undefined) return undefined;
    // After a checkpoint, the search still gets the time to notice its limit.
    return Math.max(1, seconds - (performance.now() - this.start) / 1000);
  }

  private period(): number {
    return 60_000 * (this.settings.checkpoint ?? defaultMinutes) || Number.POSITIVE_INFINITY;
  }

  private isNamed(): boolean {
    return (this.settings.metadir ?? this.settings.recover) !== undefined;
  }

  private isWanted(): boolean {
    if (this.isNamed()) return true;
    const isLong = performance.now() - this.start > Math.min(shortMilliseconds, this.period());
    return this.settings.checkpoint !== 0 && isLong;
  }

  /** The first checkpoint of states on disk costs little, and a full disk should find one. */
  private isDue(): boolean {
    const { saved, isOnDisk } = this.store;
    if (isOnDisk && saved === undefined && this.remarks.size === 0) return true;
    return performance.now() - this.savedAt > this.period();
  }

  /** A search in memory goes on without the checkpoint. */
  private save(): void {
    if (!this.isWanted()) return;
    const { obstacle } = this.store;
    if (obstacle !== undefined) this.remarks.add(`no checkpoint was written, because ${obstacle}`);
    try {
      this.store.save();
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.remarks.add(`a checkpoint was not written: ${error.message}`);
    }
    this.savedAt = performance.now();
  }

  private readonly onSignal = (): void => {
    this.isSignalled = true;
  };

  private listen(isListening: boolean): void {
    if (isListening === this.isListening) return;
    this.isListening = isListening;
    process[isListening ? 'on' : 'off']('SIGTERM', this.onSignal);
  }
}

/** Signals arrive in the poll phase of the event loop, which lies between two immediates. */
async function deliverSignals(): Promise<void> {
  await setImmediate();
  await setImmediate();
}
