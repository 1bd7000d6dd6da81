/**
 * The folder of `fuzz --corpus`. Each process of a search leaves one file, named by the protocol and a hash. A search
 * reads all files of its protocol and replaces them, so the folders of several machines merge by copying.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isStoredCorpus, type StoredCorpus } from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { fileNameOf, readJson } from '../replay/failure-file.ts';
import { shortPath, writeText } from '../repository.ts';

export interface CorpusFolder {
  readonly corpora: readonly StoredCorpus[];
  /** Writes these corpora, and then removes the files that were read. */
  replace(corpora: readonly StoredCorpus[]): void;
}

const format = 1;

/** Creates the folder if it is missing. Throws CommandError if it cannot be used, or one of its files is not a corpus. */
export function openCorpusFolder(folder: string, protocol: string): CorpusFolder {
  const prefix = `${fileNameOf(protocol)}-corpus-`;
  const files = namesIn(folder)
    .filter(
      (name) => name.startsWith(prefix) && /^[\da-f]{12}\.json$/.test(name.slice(prefix.length)),
    )
    .map((name) => join(folder, name));
  const write = (trails: StoredCorpus): string => {
    const text = `${JSON.stringify({ format, trails })}\n`;
    const hash = createHash('sha256').update(text).digest('hex').slice(0, 12);
    const file = join(folder, `${prefix}${hash}.json`);
    // A job that is killed here must not leave half a file for the next one.
    writeText(`${file}.new`, text);
    renameSync(`${file}.new`, file);
    return file;
  };
  return {
    corpora: files.map(read),
    replace(corpora) {
      const written = corpora.map(write);
      for (const file of files) if (!written.includes(file)) rmSync(file, { force: true });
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

function read(file: string): StoredCorpus {
  const data = Object(readJson(file));
  if (data.format === format && isStoredCorpus(data.trails)) return data.trails;
  throw new CommandError(exitCodes.usage, `${shortPath(file)} is not a corpus of format ${format}`);
}
