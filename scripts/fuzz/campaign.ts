/**
 * A campaign of `fuzz` is one search for each `--shard`, all with the same `--seed`. Each leaves
 * its result beside its corpus, and `--merge` adds those up.
 */
import { seedOfProcess } from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { Shard } from '../verify/shard.ts';

/** The search that wrote a file. */
export interface Origin {
  readonly seed: number;
  readonly shard: Shard;
  /** In milliseconds since 1970. */
  readonly startedAt: number;
}

export interface ShardResult<Result> extends Origin {
  readonly result: Result;
  /** False if the search was interrupted or killed, or is still running. */
  readonly isFinished: boolean;
}

export const onlyShard: Shard = { index: 1, count: 1 };

/** How often a search saves its corpus and its result so far. */
export const saveSeconds = 15;

/**
 * The processes report at about the same time, so one save follows a moment after the first. An
 * error is left to the last save, which ends the command.
 */
export function savingRarely(save: () => void): { request(): void; cancel(): void } {
  let timer: NodeJS.Timeout | undefined;
  const attempt = (): void => {
    timer = undefined;
    try {
      save();
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
  };
  return {
    request() {
      timer ??= setTimeout(attempt, 1000).unref();
    },
    cancel: () => clearTimeout(timer),
  };
}

/** Far from the indices of processes and from the numbers of searches, which derive seeds too. */
const shardOffset = 2 ** 30;

export function seedOfShard(seed: number, { index, count }: Shard): number {
  return count === 1 ? seed : seedOfProcess(seed, shardOffset + index);
}

/**
 * Whether `later` continues the work of the search `earlier`. Other shards may still be running.
 */
export function supersedes(later: Origin, earlier: Origin | undefined): boolean {
  if (earlier === undefined) return true;
  const isOther =
    later.shard.count === earlier.shard.count && later.shard.index !== earlier.shard.index;
  return !isOther && later.startedAt > earlier.startedAt;
}

export interface Merged<Result> {
  readonly seed: number;
  readonly results: readonly Result[];
  readonly shards: number;
  /** Why the campaign is incomplete. */
  readonly gaps: readonly string[];
}

/** The newest result of each shard of the newest campaign. Throws CommandError if there is none. */
export function newestCampaign<Result>(
  all: readonly ShardResult<Result>[],
  folder: string,
): Merged<Result> {
  const newestFirst = all.toSorted(
    (a, b) => b.startedAt - a.startedAt || Number(b.isFinished) - Number(a.isFinished),
  );
  const [newest] = newestFirst;
  if (newest === undefined)
    throw new CommandError(exitCodes.noInput, `no search has left a result in ${folder}`);
  const { seed } = newest;
  const shards = newest.shard.count;
  const own = newestFirst.filter((each) => each.seed === seed && each.shard.count === shards);
  const found = Array.from({ length: shards }, (_, i) =>
    own.find(({ shard }) => shard.index === i + 1),
  );
  const gaps = found.flatMap((each, i) =>
    each?.isFinished === true
      ? []
      : `shard ${i + 1}/${shards} ${each ? 'did not finish' : `has no result with seed ${seed}`}`,
  );
  return { seed, shards, gaps, results: found.flatMap((each) => each?.result ?? []) };
}
