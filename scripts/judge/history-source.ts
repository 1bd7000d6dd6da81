/**
 * Resolves the arguments of `judge` to files: files themselves, `-` for standard input, or a store
 * folder.
 */
import { readdirSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  detectFormat,
  mentionsRecord,
  type TextFile,
  textFile,
  withoutPrefixes,
} from '../../harness/consistency/api.ts';
import { readData, readPieces } from '../../harness/files.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { shortPath } from '../repository.ts';

export interface HistorySource {
  /** The name in messages. */
  readonly name: string;
  readonly files: readonly TextFile[];
}

const standardInput = '/dev/stdin';

export function historyPaths(words: readonly string[]): readonly string[] {
  const paths = words.flatMap((word) => {
    if (word === '-') return [standardInput];
    return statsOf(word)?.isDirectory() === true ? historiesIn(word) : [word];
  });
  const twice = paths.find((path, index) => paths.indexOf(path) !== index);
  if (twice === undefined) return paths;
  throw new CommandError(exitCodes.usage, `${twice} is named twice`);
}

/**
 * Why the files may not be the whole history: one of them is empty, or a folder has records in a
 * file that is not read.
 */
export function gapsIn(words: readonly string[], { files }: HistorySource): readonly string[] {
  const isEmpty = ({ start }: TextFile) => !/\S/.test(start);
  const empty = (files.every(isEmpty) ? [] : files.filter(isEmpty)).map(
    ({ name }) =>
      `${name} is empty, so the operations of a client may be missing. If it had none, leave the file out.`,
  );
  const folders = words.filter((word) => statsOf(word)?.isDirectory() === true);
  const paths = historyPaths(words);
  const unread = folders.flatMap(othersIn).filter((path) => !paths.includes(path));
  const advice = 'has operations too, but was not read. Name the files instead of the folder.';
  return [...empty, ...unread.map((path) => `${shortPath(path)} ${advice}`)];
}

/** The files with records beside those that stand for the folder, such as a rotated one. */
function othersIn(folder: string): readonly string[] {
  const first = historiesIn(folder)[0]!;
  // A store also has the history in other formats, and results that quote it.
  const isCandidate = storedNames.includes(basename(first))
    ? (name: string) => /\.(ndjson|jsonl)\b/i.test(name) && !storedNames.includes(name)
    : (name: string) => /\.(ndjson|jsonl?|edn)\b/i.test(name);
  return readdirSync(dirname(first))
    .filter(isCandidate)
    .map((name) => join(dirname(first), name))
    .filter((path) => statsOf(path)?.isFile() === true && mayHaveRecords(path));
}

function mayHaveRecords(path: string): boolean {
  try {
    const [start = ''] = readPieces(path, path);
    return mentionsRecord(start);
  } catch {
    return true;
  }
}

/** A typical ratio of gzip for histories. */
const compression = 20;

/** An estimate of the size of the text. Infinite for standard input, whose size is unknown. */
export function estimatedBytes(paths: readonly string[]): number {
  return paths.reduce((sum, path) => {
    const stats = statsOf(path);
    if (path === standardInput && stats?.isFile() !== true) return Infinity;
    return sum + (stats?.size ?? 0) * (path.endsWith('.gz') ? compression : 1);
  }, 0);
}

export function openHistory(paths: readonly string[]): HistorySource {
  const files = paths.map(openFile);
  return { name: files.map(({ name }) => name).join(', '), files };
}

/** Logger prefixes are removed. */
function openFile(path: string): TextFile {
  const name = path === standardInput ? 'standard input' : shortPath(path);
  const [first = '', second] = readPieces(path, name);
  const text = (): string => (second === undefined ? first : readData(path, name));
  const start = first + (second ?? '');
  if (detectFormat(start) === undefined) return textFile(withoutPrefixes(text()), name);
  if (second === undefined) return textFile(first, name);
  return { name, start, text, pieces: () => readPieces(path, name) };
}

/** A store has the same history in several formats. These are in order of preference. */
const storedNames = ['edn', 'ndjson', 'json', 'txt'].flatMap((ending) => [
  `history.${ending}`,
  `history.${ending}.gz`,
]);

function historiesIn(folder: string): readonly string[] {
  const names = readdirSync(folder).sort();
  const stored = storedNames.find((name) => names.includes(name));
  if (stored !== undefined) return [join(folder, stored)];
  const latest = join(folder, 'latest');
  if (statsOf(latest)?.isDirectory() === true) return historiesIn(latest);
  const clients = names.filter((name) => /\.(ndjson|jsonl)(\.gz)?$/.test(name));
  if (clients.length > 0) return clients.map((name) => join(folder, name));
  const hint = names.includes('test.jepsen')
    ? 'test.jepsen is a binary format that Lockstep does not read. Jepsen writes history.edn when the run ends.'
    : 'Name the history file.';
  const message = `${folder} is a folder without history.edn, history.txt or .ndjson files`;
  throw new CommandError(exitCodes.noInput, message, hint);
}

/** `undefined` on any error, which reading the file reports. */
function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
