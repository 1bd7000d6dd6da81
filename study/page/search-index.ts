/**
 * What the search finds: each section of each page, with the book's section numbers and the names
 * in the specification.
 */
import { type Entry, placeInBook } from './book.ts';
import type { Section } from './markdown.ts';

export interface SearchDocument {
  /** The link. */
  readonly id: string;
  /** The title of the page. */
  readonly page: string;
  /** For the page's first document: its title, name, chapter and sections. */
  readonly about: string;
  readonly heading: string;
  readonly text: string;
  readonly isIdea?: boolean;
}

export function searchDocuments(
  entry: Entry,
  sections: readonly Section[],
  texts: ReadonlyMap<string, string> = new Map(),
): readonly SearchDocument[] {
  const { name, title: page, book } = entry;
  const about = [page, name, placeInBook(entry)?.chapter.title, ...book].join(' ');
  const modules = [...texts].filter(
    ([path]) => path.endsWith('.tla') && !/(^|\/)(lib\/|MC)/.test(path),
  );
  const documents = [
    ...sections.map(({ id, title, text }) => ({
      id: `${name}.html${id && `#s-${id}`}`,
      about: id === '' ? about : '',
      heading: title.replaceAll('`', ''),
      text: text.trim(),
    })),
    ...modules.map(([path, text]) => ({
      id: `${name}.html#file=${encodeURIComponent(path)}`,
      about: '',
      heading: path.replace(/^.*\//, ''),
      text: (text.match(/^\w+(?=(\(.*\))? ==)/gm) ?? []).join(', '),
    })),
  ];
  // Two headings of a page may be equal.
  return [...new Map(documents.map((each) => [each.id, { ...each, page }])).values()];
}
