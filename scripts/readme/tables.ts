/** The manual's tables of protocols, and how a generated table gets into its page. */
import type { Model } from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

type Listed = Pick<Model, 'name' | 'topic' | 'book'>;

/** Sorted by the first section in `book`, then by name. Models without a section come last. */
export function inBookOrder<T extends Listed>(models: readonly T[]): readonly T[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const section = ({ book }: Listed): string => book?.[0] ?? 'none';
  return models.toSorted(
    (one, other) => compare(section(one), section(other)) || compare(one.name, other.name),
  );
}

/**
 * One row for each protocol, with its guarantee. Throws CommandError for a protocol that has none.
 */
export function protocolList(
  models: readonly Listed[],
  guarantees: ReadonlyMap<string, string>,
): string {
  const rows = models.map(({ name, book }) => {
    const guarantee = guarantees.get(name);
    if (guarantee === undefined) {
      const hint = 'Add one line for it to scripts/readme/guarantees.ts.';
      throw new CommandError(exitCodes.noInput, `${name} has no guarantee`, hint);
    }
    return [book?.[0] ?? '', `[${name}](../specs/${name})`, guarantee];
  });
  return markdownTable(['section', 'protocol', 'guarantee'], rows);
}

/** `csv` is the text of docs/data/book.csv. */
export function bookTable(csv: string): string {
  const rows = csv
    .split('\n')
    .filter((line) => /^\d/.test(line))
    .map((line) => {
      const cells = line.match(/(?<=^|,)(?:(?:"[^"]*")+|[^,]*)/g) ?? [];
      const [section = '', title = '', protocols = '', otherwise = '', reading = '', links = ''] =
        cells.map((cell) => cell.replace(/^"|"$/g, '').replaceAll('""', '"'));
      const linked = protocols.replace(/[\w-]+/g, '[$&](../specs/$&)');
      const works = reading.split('; ').map((work, i) => `[${work}](${links.split(' ')[i]})`);
      return [section, title, [linked, otherwise].filter(Boolean).join('; '), works.join('; ')];
    });
  return markdownTable(['section', 'title', 'what to open', 'further reading'], rows);
}

export function markdownTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const cell = (text: string): string => text.trim().replace(/\s+/g, ' ').replaceAll('|', '\\|');
  return [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(cell).join(' | ')} |`)
    .join('\n');
}

/**
 * Replaces the text between the markers of the named table. Throws CommandError if `file` lacks
 * them.
 */
export function withTable(text: string, name: string, markdown: string, file: string): string {
  const begin = `<!-- ${name}: npm run readme -->`;
  const end = `<!-- /${name} -->`;
  const from = text.indexOf(begin);
  const to = text.indexOf(end, from);
  if (from < 0 || to < 0) {
    throw new CommandError(exitCodes.noInput, `${file} has no ${begin} ... ${end}`);
  }
  return `${text.slice(0, from + begin.length)}\n\n${markdown}\n\n${text.slice(to)}`;
}

/** Help and advice are plain text, in which these characters are no markup. */
export const escaped = (text: string): string => text.replace(/[\\<*]/g, '\\$&');
