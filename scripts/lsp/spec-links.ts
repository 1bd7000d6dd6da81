/**
 * Follows `@spec` tags in both directions, between an action and the functions that implement it.
 * The project is searched anew for each jump, so there is no index that could be out of date.
 */
import { type Dirent, existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { type SourcePlace, tagAt, taggedFunctions } from '../../harness/conformance/api.ts';
import { InputError } from '../../harness/project-file-error.ts';
import { type Target, targetNamed } from '../../harness/tla/api.ts';
import type { Workspace } from './workspace.ts';

export const sourceFile = /\.[cm]?[jt]sx?$/;

/** The definitions that the tag at this character of a line of code names. */
export function actionsOfTag(
  workspace: Workspace,
  file: string,
  line: string,
  character: number,
): Target[] {
  const tag = tagAt(line, character);
  if (tag === undefined) return [];
  const modules = projectFiles(workspace, file).filter(isModule(tag.module));
  return nearest(file, modules).flatMap(
    (module) => targetNamed(workspace.analysis(module), [tag.action]) ?? [],
  );
}

/** The functions whose tag names this definition. `from` is the file in which the user asks. */
export function functionsOfAction(
  workspace: Workspace,
  from: string,
  { name, module, span }: Target,
): SourcePlace[] {
  if (module === undefined || span === undefined) return [];
  const spec = `${module}!${name}`;
  const files = projectFiles(workspace, from);
  const namesakes = [...new Set([span.file, ...files.filter(isModule(module))])];
  const sources = files
    .filter((path) => sourceFile.test(path))
    .map((path) => ({ path, text: readIfPossible(workspace, path) }))
    .filter(
      ({ path, text }) => text.includes(spec) && nearest(path, namesakes).includes(span.file),
    );
  return (taggedFunctions(sources).get(name) ?? []).filter((place) => place.spec === spec);
}

function isModule(name: string): (path: string) => boolean {
  return (path) => basename(path) === `${name}.tla`;
}

/** Of several modules with one name, a tag means those that share most folders with its file. */
function nearest(file: string, candidates: readonly string[]): readonly string[] {
  const folders = dirname(file).split(sep);
  const closeness = candidates.map((path) => {
    const others = dirname(path).split(sep);
    return folders.filter((folder) => others.includes(folder)).length;
  });
  return candidates.filter((_, i) => closeness[i] === Math.max(...closeness));
}

function readIfPossible(workspace: Workspace, path: string): string {
  try {
    return workspace.read(path) ?? '';
  } catch (error) {
    if (error instanceof InputError) return '';
    throw error;
  }
}

const skippedFolder = /^(?:\..*|node_modules|dist|out|coverage|states|.*\.toolbox)$/;

/** An editor may be opened on a whole home folder. */
const entriesMax = 200_000;

/** The modules and source files in the editor's folders, and in the project of a file. */
function projectFiles({ roots }: Workspace, file: string): string[] {
  const isInside = roots.some((root) => file.startsWith(join(root, sep)));
  const folders = new Set(isInside ? roots : [projectOf(file)]);
  const files: string[] = [];
  let seen = 0;
  for (const folder of folders) {
    for (const entry of entriesOf(folder)) {
      if (++seen > entriesMax) return files;
      const { name } = entry;
      if (entry.isDirectory() && !skippedFolder.test(name)) folders.add(join(folder, name));
      else if (entry.isFile() && (name.endsWith('.tla') || sourceFile.test(name)))
        files.push(join(folder, name));
    }
  }
  return files;
}

/** The nearest folder with a repository, or else the folder of the file. */
function projectOf(file: string): string {
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder))
    if (existsSync(join(folder, '.git'))) return folder;
  return dirname(file);
}

function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    // A folder that is gone or unreadable has no tags to offer.
    return [];
  }
}
