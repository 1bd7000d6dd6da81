/**
 * A suite: all configurations in a folder and its subfolders, with no model.ts. Each must pass,
 * unless its comment `EXPECT` names a violation.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type ExpectComment, expectComment } from '../../harness/expect-comment.ts';
import { isInside, pathFrom, rootModuleOf } from '../../harness/files.ts';
import { ProjectFileError } from '../../harness/project-file-error.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { readSpecText, shortPath } from '../repository.ts';

export interface Suite {
  /** Absolute paths. */
  readonly folder: string;
  readonly configs: readonly string[];
  readonly modules: readonly string[];
}

export interface SuiteTarget extends Omit<ExpectComment, 'module'> {
  /** Absolute paths. */
  readonly spec: string;
  readonly config: string;
  /** The configuration's path from the suite's folder. */
  readonly name: string;
}

/** Hidden folders, npm's packages, and the copies of models that the Toolbox makes. */
const foreignFolder = /^\.|^node_modules$|\.toolbox$/;

/** Other programs have .cfg files too, such as Python's setup.cfg. */
const wordOfTlc = /\b(SPECIFICATION|INIT|NEXT|CONSTANTS?|INVARIANTS?|PROPERT(Y|IES)|EXPECT)\b/;

/** Undefined if the path is no folder, or has no configuration. */
export function suiteIn(path: string): Suite | undefined {
  const folder = resolve(path);
  if (path === '' || !statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return undefined;
  const files = specFilesBelow(folder, new Set());
  const configs = files.filter(
    (file) =>
      file.endsWith('.cfg') &&
      (wordOfTlc.test(readSpecText(file)) || rootModuleOf(file) !== undefined),
  );
  const modules = files.filter((file) => file.endsWith('.tla'));
  return configs.length === 0 ? undefined : { folder, configs, modules };
}

/** `visited` has the folders by device and inode, because links may form a cycle. */
function specFilesBelow(folder: string, visited: Set<string>): readonly string[] {
  const { dev, ino } = statSync(folder, { bigint: true });
  if (visited.has(`${dev} ${ino}`)) return [];
  visited.add(`${dev} ${ino}`);
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      const stats = entry.isSymbolicLink() && existsSync(path) ? statSync(path) : entry;
      if (!stats.isDirectory()) return /\.(cfg|tla)$/.test(entry.name) ? [path] : [];
      return foreignFolder.test(entry.name) ? [] : specFilesBelow(path, visited);
    });
}

/**
 * `only`: the name or path of the one configuration to check. Throws CommandError with every
 * configuration that has a malformed comment or no module, so that none is passed over.
 */
export function suiteTargets(suite: Suite, only: string | undefined): readonly SuiteTarget[] {
  const problems: string[] = [];
  const targets = selected(suite, only).flatMap((config) => {
    try {
      return [targetOf(config, suite)];
    } catch (error) {
      if (!(error instanceof ProjectFileError)) throw error;
      problems.push(error.message);
      return [];
    }
  });
  if (problems.length === 0) return targets;
  throw new CommandError(exitCodes.noInput, problems.join('\n'));
}

function selected({ folder, configs }: Suite, only: string | undefined): readonly string[] {
  if (only === undefined) return configs;
  const file = only.endsWith('.cfg') ? only : `${only}.cfg`;
  const exact = configs.filter((each) => [resolve(file), resolve(folder, file)].includes(each));
  const found = exact.length > 0 ? exact : configs.filter((each) => basename(each) === file);
  if (found.length > 0) return found;
  throw new CommandError(exitCodes.noInput, `there is no ${file} in ${shortPath(folder)}`);
}

function targetOf(config: string, suite: Suite): SuiteTarget {
  const stated: ExpectComment = expectComment(readSpecText(config), shortPath(config), true) ?? {};
  const { module, ...rest } = stated;
  const spec = module === undefined ? impliedModule(config, suite) : named(module, config, suite);
  return { spec, config, name: pathFrom(suite.folder, config), ...rest };
}

/** The configuration's folder, and then those above it in the suite. */
function foldersAbove(config: string, folder: string): readonly string[] {
  const above = dirname(config);
  if (above === config || !isInside(folder, above)) return [];
  return [above, ...foldersAbove(above, folder)];
}

/**
 * The longest prefix of the configuration's name, or else the only module, in the nearest folder.
 */
function impliedModule(config: string, suite: Suite): string {
  const folders = foldersAbove(config, suite.folder);
  const modulesIn = (folder: string) => suite.modules.filter((each) => dirname(each) === folder);
  const nearest = folders.map(modulesIn).find((modules) => modules.length > 0) ?? [];
  const found =
    folders.map((each) => rootModuleOf(join(each, basename(config)))).find(Boolean) ??
    (nearest.length === 1 ? nearest[0] : undefined);
  if (found !== undefined) return found;
  throw new ProjectFileError(
    `no module for ${shortPath(config)}: no prefix of its name is a .tla file. Name the module in a comment: \\* EXPECT ok, module <name>`,
  );
}

function named(module: string, config: string, suite: Suite): string {
  const file = `${module}.tla`;
  const near = foldersAbove(config, suite.folder).map((folder) => resolve(folder, file));
  const anywhere = suite.modules.filter((each) => basename(each) === file);
  const found = near.find(existsSync) ?? (anywhere.length === 1 ? anywhere[0] : undefined);
  if (found !== undefined) return found;
  const why = anywhere.length === 0 ? 'there is no such file' : 'several files have that name';
  throw new ProjectFileError(
    `${shortPath(config)} names the module ${module}, but ${why}. Give its path from the configuration's folder`,
  );
}
