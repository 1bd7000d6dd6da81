/**
 * Resolves the arguments of `judge` to the files of one history. An argument is one of these:
 *
 * - a file, or `-` for standard input;
 * - a *store*, which is the folder that Jepsen or `test-drive` writes for a run. It has a file such
 *   as `history.edn`, or a subfolder `latest` that has one;
 * - a folder with one `.ndjson` file for each client.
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

export function historyPaths(args: readonly string[]): readonly string[] {
  const paths = args.flatMap((arg) => {
    if (arg === '-') return [standardInput];
    return isFolder(arg) ? historiesIn(arg) : [arg];
  });
  const repeated = paths.find((path, index) => paths.indexOf(path) !== index);
  if (repeated === undefined) return paths;
  throw new CommandError(exitCodes.usage, `${repeated} is named twice`);
}

/**
 * Why the files may not be the whole history: one of them is empty, or a folder has records in a
 * file that is not read.
 */
export function gapsIn(args: readonly string[], { files }: HistorySource): readonly string[] {
  const isEmpty = ({ start }: TextFile): boolean => !/\S/.test(start);
  // If all files are empty, the reader reports that as an error.
  const emptyFiles = files.every(isEmpty) ? [] : files.filter(isEmpty);
  const folders = args.filter(isFolder);
  const readPaths = historyPaths(args);
  const unreadPaths = folders
    .flatMap(filesWithRecordsIn)
    .filter((path) => !readPaths.includes(path));
  return [
    ...emptyFiles.map(
      ({ name }) =>
        `${name} is empty, so the operations of a client may be missing. If it had none, leave the file out.`,
    ),
    ...unreadPaths.map(
      (path) =>
        `${shortPath(path)} has operations too, but was not read. Name the files instead of the folder.`,
    ),
  ];
}

/** The files beside the folder's history that seem to have operations, such as a rotated log. */
function filesWithRecordsIn(folder: string): readonly string[] {
  const historyFile = historiesIn(folder)[0]!;
  const isStore = storedNames.includes(basename(historyFile));
  // A store also has the history in other formats, and results that quote it.
  const isCandidate = isStore
    ? (name: string) => /\.(ndjson|jsonl)\b/i.test(name) && !storedNames.includes(name)
    : (name: string) => /\.(ndjson|jsonl?|edn)\b/i.test(name);
  return readdirSync(dirname(historyFile))
    .filter(isCandidate)
    .map((name) => join(dirname(historyFile), name))
    .filter((path) => statsOf(path)?.isFile() === true && mayHaveRecords(path));
}

function mayHaveRecords(path: string): boolean {
  try {
    const [start = ''] = readPieces(path, path);
    return mentionsRecord(start);
  } catch {
    // A file that cannot be read may hold anything.
    return true;
  }
}

/** A typical ratio of gzip for histories. */
const compressionRatio = 20;

/** An estimate of the size of the text. Infinite for standard input, whose size is unknown. */
export function estimatedBytes(paths: readonly string[]): number {
  return paths.reduce((sum, path) => {
    const stats = statsOf(path);
    if (path === standardInput && stats?.isFile() !== true) return Infinity;
    return sum + (stats?.size ?? 0) * (path.endsWith('.gz') ? compressionRatio : 1);
  }, 0);
}

export function openHistory(paths: readonly string[]): HistorySource {
  const files = paths.map(openFile);
  return { name: files.map(({ name }) => name).join(', '), files };
}

/** A large file in a known format is left on the disk, so that the parser can stream it. */
function openFile(path: string): TextFile {
  const name = path === standardInput ? 'standard input' : shortPath(path);
  const [firstPiece = '', secondPiece] = readPieces(path, name);
  const isSmall = secondPiece === undefined;
  const text = (): string => (isSmall ? firstPiece : readData(path, name));
  const start = firstPiece + (secondPiece ?? '');
  // A file of no known format may be a log, whose lines have prefixes before their records.
  if (detectFormat(start) === undefined) return textFile(withoutPrefixes(text()), name);
  if (isSmall) return textFile(firstPiece, name);
  return { name, start, text, pieces: () => readPieces(path, name) };
}

/** A store has the same history in several formats. These are in order of preference. */
const storedNames = ['edn', 'ndjson', 'json', 'txt'].flatMap((ending) => [
  `history.${ending}`,
  `history.${ending}.gz`,
]);

/** The files that a folder stands for. Throws CommandError if it has none. */
function historiesIn(folder: string): readonly string[] {
  const names = readdirSync(folder).sort();
  const stored = storedNames.find((name) => names.includes(name));
  if (stored !== undefined) return [join(folder, stored)];
  const latest = join(folder, 'latest');
  if (isFolder(latest)) return historiesIn(latest);
  const clients = names.filter((name) => /\.(ndjson|jsonl)(\.gz)?$/.test(name));
  if (clients.length > 0) return clients.map((name) => join(folder, name));
  const hint = names.includes('test.jepsen')
    ? 'test.jepsen is a binary format that Lockstep does not read. Jepsen writes history.edn when the run ends.'
    : 'Name the history file.';
  const message = `${folder} is a folder without history.edn, history.txt or .ndjson files`;
  throw new CommandError(exitCodes.noInput, message, hint);
}

function isFolder(path: string): boolean {
  return statsOf(path)?.isDirectory() === true;
}

/** Returns `undefined` on any error, because reading the file will report that error. */
function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
