/**
 * Paths in this repository (protocols, models, specifications, configurations), and reading
 * files.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  isInside,
  pathFrom,
  readData,
  readSource,
  rootModuleOf,
  withSlashes,
} from '../harness/files.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';

export const root = resolve(fileURLToPath(new URL('..', import.meta.url)));

/** Modules that several specifications share. */
export const library = join(root, 'specs', 'lib');

/**
 * A folder under `out/` in the working folder. Lockstep's own folder may belong to another user.
 */
export function outFolder(
  name: 'check' | 'latest' | 'failures' | 'run' | 'test-drive' | 'race',
): string {
  return resolve('out', name);
}

/** The version in package.json. */
export function version(): string {
  const text = readText(join(root, 'package.json'));
  return (JSON.parse(text) as { readonly version: string }).version;
}

/**
 * The path relative to the working folder, such as `specs/raft/Raft.tla`. A path outside it is
 * not shortened. The result has slashes on every system.
 */
export function shortPath(path: string): string {
  return isInside('.', path) ? pathFrom('.', path) || '.' : withSlashes(path);
}

/** The nearest folder with a `.git`, or else the working folder. */
export function repositoryRoot(): string {
  for (let folder = process.cwd(); ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder;
    if (folder === dirname(folder)) return process.cwd();
  }
}

/** Names of the folders under models/ that hold a model.ts, sorted. */
export function protocolNames(): readonly string[] {
  const folder = join(root, 'models');
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => existsSync(join(folder, name, 'model.ts')))
    .sort();
}

/**
 * `raft/textbook`: the name of a protocol's textbook version, as a list that is empty if it has
 * none.
 */
export function textbookOf(protocol: string): readonly string[] {
  const name = `${protocol}/textbook`;
  return protocolNames().includes(protocol) && existsSync(join(root, modelPathOf(name)))
    ? [name]
    : [];
}

/** The protocol of a bundled model: `raft` for both `raft` and `raft/textbook`. */
export function protocolOf(name: string): string {
  return name.replace(/\/textbook$/, '');
}

/** Whether a protocol or its textbook version has this name. */
export function isBundled(name: string): boolean {
  return protocolNames().includes(name) || textbookOf(protocolOf(name)).includes(name);
}

/** The file of a bundled model, relative to the repository. */
export function modelPathOf(name: string): string {
  return name === protocolOf(name) ? `models/${name}/model.ts` : `models/${name}.ts`;
}

/** The folder of a protocol's specification; undefined if no protocol has this name. */
export function specFolder(name: string): string | undefined {
  const folder = join(root, 'specs', name);
  const isName = /^[a-z][a-z0-9-]*$/.test(name) && name !== 'lib';
  return isName && statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? folder : undefined;
}

/**
 * The root module of a configuration: the longest prefix of its name that is a .tla file beside it.
 */
export function rootModule(configPath: string): string {
  const spec = rootModuleOf(resolve(configPath));
  if (spec !== undefined) return spec;
  const stem = basename(configPath, '.cfg');
  throw new CommandError(
    exitCodes.noInput,
    `no module for ${shortPath(configPath)}: no prefix of ${stem} is a .tla file beside it`,
  );
}

/**
 * Reads a history, trace or event list. Throws InputError; command/command-error.ts maps it to an
 * exit code.
 */
export function readText(path: string): string {
  return readData(path, shortPath(path));
}

/** Reads a specification or a configuration. Throws InputError. */
export function readSpecText(path: string): string {
  return readSource(path, shortPath(path));
}

/**
 * Throws CommandError if the folder of an output file is missing. Call it before a long
 * computation.
 */
export function refuseMissingFolders(...files: readonly (string | undefined)[]): void {
  for (const file of files) {
    if (file === undefined || existsSync(dirname(file))) continue;
    const message = `cannot write ${shortPath(file)}: there is no folder ${shortPath(dirname(file))}`;
    throw new CommandError(exitCodes.system, message);
  }
}
