/**
 * The files of one protocol that its page shows, by their paths in the project. Nothing else is
 * published.
 */

import { join, posix } from 'node:path';
import type { Model } from '../../harness/conformance/model/model.ts';
import { withImports } from '../../harness/conformance/mutants/imported-file.ts';
import { fileName, moduleOfFile } from '../../harness/file-name.ts';
import {
  configsIn,
  filesBelow,
  isInside,
  modulesIn,
  pathFrom,
  rootModuleOf,
  textOf,
} from '../../harness/files.ts';
import type { ProjectPaths } from '../../harness/project-paths.ts';
import type { ConfigData } from '../player/data.ts';

export interface Sources {
  /** Without the blocks that `npm run readme` has written. Empty if there is none. */
  readonly readme: string;
  /** The folder of the README. */
  readonly folder: string;
  readonly texts: ReadonlyMap<string, string>;
  readonly configs: readonly ConfigData[];
}

/** A README may link to any file. Only these kinds are shown, and no hidden ones. */
const linkable = /^(?!\.|.*\/\.).*\.(tla|cfg|ts|txt)$/;

/** Marks a part of a README as written by `npm run readme`. A blank line must precede it. */
export function generatedBlock(markdown: string): string {
  return `<!-- sources: npm run readme -->\n\n${markdown}\n\n<!-- /sources -->`;
}

const generated = /\n\n<!-- sources: npm run readme -->\n[\s\S]*?\n<!-- \/sources -->/g;

export function sourcesOf(model: Model, project: ProjectPaths): Sources {
  const { specs, sources = [], root = '.' } = project;
  const nameOf = (path: string): string => {
    return isInside(root, path) ? pathFrom(root, path) : `lib/${fileName(path)}`;
  };
  const read = (file: string) =>
    file.startsWith('harness/') ? undefined : textOf(join(root, file));
  const readme = withLineFeeds(textOf(join(specs, 'README.md')) ?? '').replace(generated, '');
  const folder = pathFrom(root, specs);
  const linked = [...readme.matchAll(/\]\(([^)#\s:]+)/g)]
    .map(([, href = '']) => posix.join(folder, href))
    .filter((path) => linkable.test(path));
  const code = sources
    .flatMap((path) => filesBelow(path, '.ts'))
    .map((path) => pathFrom(root, path));
  const configPaths = configsIn(specs);
  const texts = new Map([
    ...[...modulesOf(project), ...configPaths].map(
      (path) => [nameOf(path), textOf(path) ?? ''] as const,
    ),
    ...withImports([...code, project.model ?? ''], read),
    ...linked.flatMap((path) => {
      const text = read(path);
      return text === undefined ? [] : [[path, text] as const];
    }),
  ]);
  const configs = configPaths.flatMap((path) => {
    const module = rootModuleOf(path);
    const name = posix.basename(nameOf(path));
    return module === undefined
      ? []
      : { name, path: nameOf(path), root: nameOf(module), ...sizeOf(model, name) };
  });
  for (const [path, text] of texts) texts.set(path, withLineFeeds(text));
  return { readme, folder, texts, configs };
}

/** The page's editor writes line feeds, and the ranges of an edit refer to such texts. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}

function sizeOf({ configs }: Model, name: string): Pick<ConfigData, 'states'> {
  const { expect, thoroughOnly, uncounted } = configs.find(({ file }) => file === name) ?? {};
  const isSmall = thoroughOnly !== true && !name.endsWith('Large.cfg');
  if (isSmall && uncounted) return { states: 0 };
  return isSmall && expect !== undefined && 'distinct' in expect ? { states: expect.distinct } : {};
}

/** The protocol's own modules, and those of the libraries that they name. */
function modulesOf({ specs, libraries = [] }: ProjectPaths): ReadonlySet<string> {
  const shared = libraries.flatMap(modulesIn).reverse();
  const own = modulesIn(specs);
  const byName = new Map([...shared, ...own].map((path) => [moduleOfFile(path), path]));
  const found = new Set(own);
  for (const path of found) {
    for (const word of new Set(
      textOf(path)
        ?.replace(/\\\*.*/g, '')
        .match(/\w+/g),
    )) {
      const module = byName.get(word);
      if (module !== undefined) found.add(module);
    }
  }
  return found;
}
