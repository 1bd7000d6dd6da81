/** What `npm run readme` writes about the lessons: their excerpts, and the front page's list. */
import type { Model } from '../../harness/conformance/api.ts';
import { sourcesOf } from '../../study/collect/sources.ts';
import { book } from '../../study/page/book.ts';
import { readmeWithExcerpts } from '../../study/readme-excerpts.ts';
import { locateModel } from '../models/located-model.ts';
import { protocolNames, textbookOf } from '../repository.ts';
import { markdownTable } from './tables.ts';

/** The README of each bundled protocol with current excerpts, by path. */
export async function lessonReadmes(): Promise<Readonly<Record<string, string>>> {
  const entries = protocolNames().map(async (name) => {
    const model = await locateModel(name);
    const [target = name] = textbookOf(name);
    return [`specs/${name}/README.md`, readmeWithExcerpts(sourcesOf(model, model.project), target)];
  });
  return Object.fromEntries(await Promise.all(entries));
}

/** One row for each part of the book, with the protocols whose first section is in that part. */
export function catalogue(models: readonly Model[]): string {
  const rows = book.map(({ title, chapters }) => {
    const links = models
      .filter((model) => chapters.some(({ number }) => number === firstChapterOf(model)))
      .map(({ name }) => `[${name}](specs/${name}/README.md)`);
    return [title, links.join(', ')];
  });
  return markdownTable(['part of the book', 'lessons'], rows);
}

function firstChapterOf(model: Model): number {
  return Number.parseInt(model.book?.[0] ?? '', 10);
}
