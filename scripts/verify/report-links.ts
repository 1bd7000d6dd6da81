/**
 * The links from `report.html` to each protocol's study page and, for a bundled protocol, to its
 * sources.
 */

import { existsSync, mkdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { theme } from '../../harness/conformance/api.ts';
import { markup } from '../../harness/lib/markup.ts';
import { nothing } from '../command/evidence.ts';
import { command } from '../command/output.ts';
import { writeOwned } from '../command/owned-path.ts';
import { modelFile } from '../models/located-model.ts';
import { root } from '../repository.ts';

/** Relative URLs, by their text. */
export type Links = Readonly<Record<string, string>>;

/** Such a name is also the file name of its study page. */
const plainName = /^(?=.{1,48}$)[a-z0-9]+(-[a-z0-9]+)*$/;

/**
 * `word` is the protocol's command-line argument, and `folder` the report's. If the study page has
 * not been built, a page with the command that builds it takes its place.
 */
export function linksOf(name: string, word: string, folder: string): Links {
  const to = (path: string): string =>
    relative(folder, path).split(/[/\\]/).map(encodeURIComponent).join('/');
  const own = modelFile(word);
  const sources =
    own === undefined
      ? { Specification: to(join(root, 'specs', name)), Code: to(join(root, 'impl', name)) }
      : { Model: to(own) };
  if (!plainName.test(name)) return sources;
  const page = join(folder, '..', 'study', `${name}.html`);
  if (!existsSync(page)) {
    mkdirSync(join(page, '..'), { recursive: true });
    const text = markup`<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="refresh" content="3"><title>${name}</title><style>${theme}</style>
<p style="margin:3rem">This page has not been built yet. It appears here after <code>${command('npx', 'lockstep', 'study', word)}</code>.</p></html>
`;
    writeOwned(page, text.text, nothing);
  }
  return { 'Study page': to(page), ...sources };
}
