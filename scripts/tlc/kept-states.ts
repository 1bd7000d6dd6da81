/** The folder of a run of TLC that did not finish, and the command that continues from it. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { command } from '../command/output.ts';
import { tlcRunName } from '../command/output-kinds.ts';
import { shortPath } from '../repository.ts';
import { codes, type TlcMessage } from './messages.ts';

/**
 * TLC's folder in `metadir`. `before`: the names that were there earlier.
 * Undefined if TLC has made none, or has removed it.
 */
export function statesFolder(metadir: string, before: readonly string[]): string | undefined {
  const made = namesIn(metadir).find((name) => tlcRunName.test(name) && !before.includes(name));
  return made && join(metadir, made);
}

export function namesIn(folder: string): readonly string[] {
  return existsSync(folder) ? readdirSync(folder).sort() : [];
}

export function hasCheckpoint(folder: string): boolean {
  return namesIn(folder).some((name) => name.endsWith('.chkpt'));
}

/** Whether TLC has a verdict, or never began to search. */
export function hasEnded(exitCode: number | null, messages: readonly TlcMessage[]): boolean {
  const lacksMemory = ({ code, severity, text }: TlcMessage): boolean =>
    code === codes.outOfMemory ||
    (severity === 'error' && /OutOfMemoryError|No space left/.test(text));
  return exitCode !== null && exitCode !== 130 && exitCode !== 143 && !messages.some(lacksMemory);
}

/** `words`: the arguments of `lockstep tlc`, without `-recover`. */
export function describeKept(folder: string, words: readonly string[]): string {
  const path = shortPath(folder);
  if (!hasCheckpoint(folder))
    return `TLC's files are in ${path}. It had not written a checkpoint yet: -checkpoint <minutes> sets the interval (default: 30).`;
  const again = command('npx', 'lockstep', 'tlc', ...words, '-recover', path);
  return `Continue from TLC's last checkpoint with:\n${again}`;
}
