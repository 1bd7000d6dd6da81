/**
 * A campaign of `fuzz` is one search for each `--shard`, all with the same `--seed` and code. Each
 * leaves its result beside its corpus, and `--merge` adds those up.
 */
import { createHash } from 'node:crypto';
import { basename, dirname, join } from 'node:path';
import { seedOfProcess, withImports } from '../../harness/conformance/api.ts';
import { textOf } from '../../harness/files.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { modelFile } from '../models/located-model.ts';
import { modelPathOf, root } from '../repository.ts';
import type { Shard } from '../verify/shard.ts';

/** The search that wrote a file. */
export interface Origin {
  readonly seed: number;
  readonly shard: Shard;
  /** In milliseconds since 1970. */
  readonly startedAt: number;
  /** See `codeHash`. Files of earlier versions have none. */
  readonly code?: string;
}

/**
 * A hash of the model or test and its relative imports. It tells apart two campaigns with one seed
 * if the code changed between them.
 */
export function codeHash(word: string): string {
  const file = modelFile(word) ?? join(root, modelPathOf(word));
  const texts = withImports([basename(file)], (path) => textOf(join(dirname(file), path)));
  // Checkouts on different systems may differ in their line endings.
  const code = [...texts.values()].join('\0').replaceAll('\r', '');
  return createHash('sha256').update(code).digest('hex').slice(0, 12);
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
  const { seed, code } = newest;
  const shards = newest.shard.count;
  const own = newestFirst.filter((each) => each.seed === seed && each.shard.count === shards);
  const results: Result[] = [];
  const gaps: string[] = [];
  for (let index = 1; index <= shards; index++) {
    const found = own.find(({ shard }) => shard.index === index);
    const name = `shard ${index}/${shards}`;
    if (found === undefined) gaps.push(`${name} has no result with seed ${seed}`);
    else if (found.code !== code) gaps.push(`${name} ran another version of the code`);
    else {
      results.push(found.result);
      if (!found.isFinished) gaps.push(`${name} did not finish`);
    }
  }
  return { seed, shards, gaps, results };
}
