/**
 * The lines that `tlc --dry-run` prints around a command of Java. cmd.exe and PowerShell have no
 * common way to join two commands, so Windows gets one command on each line.
 */
import { tmpdir } from 'node:os';
import { join, normalize } from 'node:path';
import { foreignCommand as command } from '../command/output.ts';

const isWindows = process.platform === 'win32';

/** The folder in which the printed commands keep TLC's files. */
export const dryRunFolder = isWindows ? join(tmpdir(), 'lockstep-tlc') : '/tmp/lockstep-tlc';

/** Creates `dryRunFolder`, and copies a file into it if `copy` names the file and its new path. */
export function preparation(copy?: readonly [from: string, to: string]): string {
  const copies = copy === undefined ? [] : [copy];
  if (!isWindows)
    return [
      command('mkdir', '-p', dryRunFolder),
      ...copies.map((paths) => command('cp', ...paths)),
    ].join(' && ');
  return [
    command('mkdir', dryRunFolder),
    ...copies.map((paths) => command('copy', ...paths.map(normalize))),
  ].join('\n');
}

/** Runs Java in a folder, and returns to the working folder. */
export function javaIn(folder: string, java: string, words: readonly string[]): string {
  if (!isWindows) return `(${command('cd', folder)} && ${command(java, ...words)})`;
  // PowerShell takes a quoted word at the start of a line for a string, and not for a program.
  const start = command(java) === java ? [java] : ['cmd', '/c', 'call', java];
  return [command('pushd', normalize(folder)), command(...start, ...words), 'popd'].join('\n');
}
