/**
 * The folder of `fuzz --corpus`. Each process of a search leaves one file, named by the protocol or test, and a hash. A search
 * reads all files of its protocol and replaces them, so the folders of several machines merge by copying.
 */

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { fileStarting } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { removeOwned, writeOwned } from '../command/owned-path.ts';
import { fileNameOf, readJson } from '../replay/failure-file.ts';
import { shortPath } from '../repository.ts';

export interface CorpusFolder<Stored> {
  readonly corpora: readonly Stored[];
  /** Writes these corpora, and then removes the files that were read. */
  replace(corpora: readonly Stored[]): void;
}

/** The field that a file has beside `format`. */
interface Content {
  readonly field: string;
  accepts(data: unknown): boolean;
}

const format = 1;
const corpusFile = fileStarting('a corpus', /"format":\s*1\b/);

/** Creates the folder if it is missing. Throws CommandError if it cannot be used, or one of its files is not a corpus. */
export function openCorpusFolder<Stored>(
  folder: string,
  protocol: string,
  content: Content,
): CorpusFolder<Stored> {
  const prefix = `${fileNameOf(protocol)}-corpus-`;
  const files = namesIn(folder)
    .filter(
      (name) => name.startsWith(prefix) && /^[\da-f]{12}\.json$/.test(name.slice(prefix.length)),
    )
    .map((name) => join(folder, name));
  const write = (corpus: Stored): string => {
    const text = `${JSON.stringify({ format, [content.field]: corpus })}\n`;
    const hash = createHash('sha256').update(text).digest('hex').slice(0, 12);
    const file = join(folder, `${prefix}${hash}.json`);
    // A job that is killed here must not leave half a file for the next one.
    writeOwned(file, text, corpusFile, { isAtomic: true });
    return file;
  };
  return {
    corpora: files.map((file) => read(file, content) as Stored),
    replace(corpora) {
      const written = corpora.map(write);
      for (const file of files) if (!written.includes(file)) removeOwned(file, corpusFile);
    },
  };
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

function read(file: string, { field, accepts }: Content): unknown {
  const data = Object(readJson(file));
  if (data.format === format && accepts(data[field])) return data[field];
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
