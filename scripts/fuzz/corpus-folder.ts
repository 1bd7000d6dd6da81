/**
 * The folder of `fuzz --corpus`. Each process of a search leaves one file, named by the protocol or
 * test, and a hash. A search reads all files of its protocol and replaces them, except those of
 * other shards, so the folders of several machines merge by copying.
 */

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { fileStarting } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { removeOwned, writeOwned } from '../command/owned-path.ts';
import { fileNameOf, readJson } from '../replay/failure-file.ts';
import { shortPath } from '../repository.ts';
import { type Origin, type ShardResult, supersedes } from './campaign.ts';

export interface CorpusFolder<Stored, Result> {
  readonly corpora: readonly Stored[];
  /** The results of earlier searches. Throws CommandError if one was changed. */
  results(): readonly ShardResult<Result>[];
  /**
   * Writes these corpora, the first with the result, and then removes the files that they replace.
   * `keepsRead`: those that were read stay, because the search has not restored them yet.
   */
  replace(corpora: readonly Stored[], search: ShardResult<Result>, keepsRead?: boolean): void;
}

/** The field that a file has beside `format`. */
interface Content {
  readonly field: string;
  accepts(data: unknown): boolean;
}

const format = 1;
const corpusFile = fileStarting('a corpus', /"format":\s*1\b/);

/**
 * Creates the folder if it is missing. Throws CommandError if it cannot be used, or one of its
 * files is not a corpus.
 */
export function openCorpusFolder<Stored, Result>(
  folder: string,
  protocol: string,
  content: Content,
): CorpusFolder<Stored, Result> {
  const prefix = `${fileNameOf(protocol)}-corpus-`;
  const pathOf = (text: string): string =>
    join(folder, `${prefix}${createHash('sha256').update(text).digest('hex').slice(0, 12)}.json`);
  const files = readAll(folder, prefix, content).map(({ path, data }) => ({
    path,
    corpus: data[content.field] as Stored,
    // The name has a hash of the content, so a search that matches it needs no other validation.
    search: data.search as ShardResult<Result> | undefined,
    isIntact: pathOf(`${JSON.stringify(data)}\n`) === path,
  }));
  const origins = files.flatMap(({ search, isIntact }) => (isIntact && search) || []);
  const write = (corpus: Stored, search: Origin): string => {
    const text = `${JSON.stringify({ format, [content.field]: corpus, search })}\n`;
    // A job that is killed here must not leave half a file for the next one.
    writeOwned(pathOf(text), text, corpusFile, { isAtomic: true });
    return pathOf(text);
  };
  let own: readonly string[] = [];
  return {
    corpora: files.map(({ corpus }) => corpus),
    results() {
      const changed = files.find(({ search, isIntact }) => search !== undefined && !isIntact);
      if (changed === undefined) return origins.filter((search) => 'result' in search);
      const message = `${shortPath(changed.path)} is damaged: its name is not the hash of its content`;
      throw new CommandError(exitCodes.usage, message);
    },
    replace(corpora, search, keepsRead = false) {
      const { seed, shard, startedAt } = search;
      const written = corpora.map((corpus, i) =>
        write(corpus, i === 0 ? search : { seed, shard, startedAt }),
      );
      // This search is the latest of its shard, whatever the clocks of other machines said.
      const later = [{ ...search, startedAt: Infinity }, ...origins];
      const replaced = files
        .filter(
          (file) =>
            !keepsRead &&
            later.some((each) => supersedes(each, file.isIntact ? file.search : undefined)),
        )
        .map(({ path }) => path);
      for (const path of [...own, ...replaced])
        if (!written.includes(path)) removeOwned(path, corpusFile);
      own = written;
    },
  };
}

/**
 * A shard that shares the folder may replace a file meanwhile, and then the reading starts again.
 */
function readAll(
  folder: string,
  prefix: string,
  content: Content,
): readonly { readonly path: string; readonly data: Readonly<Record<string, unknown>> }[] {
  const list = (): readonly string[] =>
    namesIn(folder)
      .filter(
        (name) => name.startsWith(prefix) && /^[\da-f]{12}\.json$/.test(name.slice(prefix.length)),
      )
      .map((name) => join(folder, name));
  const paths = list();
  try {
    return paths.map((path) => ({ path, data: read(path, content) }));
  } catch (error) {
    if (paths.every(existsSync) || list().join() === paths.join()) throw error;
    return readAll(folder, prefix, content);
  }
}

function namesIn(folder: string): readonly string[] {
  try {
    mkdirSync(folder, { recursive: true });
    return readdirSync(folder).sort();
  } catch (error) {
    const message = `cannot use the folder ${shortPath(folder)}: ${(error as Error).message}`;
    throw new CommandError(exitCodes.system, message);
  }
}

function read(file: string, { field, accepts }: Content): Readonly<Record<string, unknown>> {
  const data = Object(readJson(file));
  if (data.format === format && accepts(data[field])) return data;
  const cause =
    Number.isInteger(data.format) && data.format > format
      ? 'A newer Lockstep wrote it'
      : 'It is damaged, or from another kind of search';
  throw new CommandError(
    exitCodes.usage,
    `${shortPath(file)} is not a corpus of format ${format}`,
    `${cause}. Move it away to continue with the other files.`,
  );
}
