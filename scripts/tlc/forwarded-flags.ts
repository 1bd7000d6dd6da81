/**
 * Prepares TLC's flags for TLC, and derives their effect on the comparison with the engine. TLC
 * runs in the specification's folder, so file arguments become absolute paths.
 */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { communityLibrary, nativeModules } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { shortPath } from '../repository.ts';
import { type Jar, release } from './jar.ts';
import {
  isForJava,
  isLater,
  namesFile,
  queueProperty,
  type TypedFlag,
  wordsOf,
} from './tlc-flags.ts';

export interface ForwardedFlags {
  readonly words: readonly string[];
  /** The sizes of heap and stack, and system properties. */
  readonly javaWords: readonly string[];
  /** The file of -config. */
  readonly config?: string;
  readonly isDeadlockChecked: boolean;
  /** With more than one worker, the depth and the counterexample depend on timing. */
  readonly workers: number;
  /** A flag that makes TLC search differently from the engine. */
  readonly incomparable?: string;
}

const incomparable = [
  '-aril',
  '-continue',
  '-dfid',
  '-generate',
  '-generateSpecTE',
  '-inv',
  '-invlevel',
  '-loadTrace',
  '-maxSetSize',
  '-postCondition',
  '-recover',
  '-simulate',
  queueProperty,
];

/** Flags that request what release 1.7.4 does by default. */
const needless = [
  '-noGenerateSpecTE',
  '-noGenerateSpecTEBin',
  '-noTE',
  '-noTEBin',
  '-teSpecOutDir',
];

/** Throws CommandError for a flag that the release does not have; another jar may have it. */
export function forwardedFlags(flags: readonly TypedFlag[], jar: Jar): ForwardedFlags {
  const isRelease = jar.warning === undefined;
  const taken = flags.filter(({ name }) => !(isRelease && needless.includes(name)));
  const unknown = isRelease ? taken.find(isLater) : undefined;
  if (unknown !== undefined) {
    throw new CommandError(
      exitCodes.usage,
      `TLC ${release} has no ${unknown.name}`,
      'A later release may have it: name its jar with --jar.',
    );
  }
  refuseFractionalMinutes(taken);
  const config = taken.find(({ name }) => name === '-config')?.value;
  const workers = taken.find(({ name }) => name === '-workers')?.value ?? '1';
  const other = taken.find(({ name }) => incomparable.includes(name))?.name;
  return {
    words: taken
      .filter((flag) => flag.name !== '-config' && !isForJava(flag))
      .flatMap(withWholePath),
    javaWords: taken.filter(isForJava).flatMap(wordsOf),
    ...(config === undefined ? {} : { config }),
    isDeadlockChecked: !taken.some(({ name }) => name === '-deadlock'),
    workers: workers.toLowerCase() === 'auto' ? Number.POSITIVE_INFINITY : Number(workers),
    ...(other === undefined ? {} : { incomparable: other }),
  };
}

/** `check` takes a fraction of a minute, and both commands share one parser of TLC's flags. */
function refuseFractionalMinutes(flags: readonly TypedFlag[]): void {
  const flag = flags.find(({ name, value }) => name === '-checkpoint' && value?.includes('.'));
  if (flag === undefined) return;
  throw new CommandError(
    exitCodes.usage,
    `TLC needs a whole number of minutes after -checkpoint, not ${flag.value}`,
    'Only lockstep check takes a fraction of a minute.',
  );
}

function withWholePath(flag: TypedFlag): readonly string[] {
  const { name, format, value } = flag;
  if ((name === '-simulate' || name === '-generate') && format !== undefined) {
    const settings = format.replace(/(^|,)file=([^,]+)/, (_, sign, file) => {
      return `${sign}file=${resolve(file)}`;
    });
    return [name, settings];
  }
  if (value === undefined || !namesFile(flag)) return wordsOf(flag);
  return wordsOf({ ...flag, value: resolve(value) });
}

/** Splits the paths into folders and jars. Throws CommandError if one does not exist. */
export function librariesOf(named: readonly string[] = []): {
  readonly libraries: readonly string[];
  readonly jars: readonly string[];
} {
  const paths = named.map((path) => resolve(path));
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) {
    throw new CommandError(exitCodes.noInput, `there is no folder or jar ${shortPath(missing)}`);
  }
  const isFolder = (path: string): boolean => statSync(path).isDirectory();
  return { libraries: paths.filter(isFolder), jars: paths.filter((path) => !isFolder(path)) };
}

/** The module that SANY did not find, and what to do about it. */
export function missingModule(error: string | undefined): string | undefined {
  const found = /Cannot find source file for module (\w+)/.exec(error ?? '')?.[1];
  if (found === undefined) return undefined;
  const isCommunity = nativeModules.has(found) || communityLibrary.has(found);
  const which = isCommunity
    ? 'of the CommunityModules (https://github.com/tlaplus/CommunityModules/releases)'
    : 'that has it';
  return `TLC has no module ${found}: name the folder or jar ${which} with --library`;
}
