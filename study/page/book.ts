/**
 * The parts and chapters of the book (Vitillo, *Understanding Distributed Systems*, 2nd edition),
 * in its order.
 */

export interface Chapter {
  readonly number: number;
  readonly title: string;
}

export interface BookPart {
  readonly title: string;
  readonly chapters: readonly Chapter[];
}

const numberedFrom = (first: number, titles: readonly string[]): readonly Chapter[] =>
  titles.map((title, index) => ({ number: first + index, title }));

export const book: readonly BookPart[] = [
  {
    title: 'Communication',
    chapters: numberedFrom(2, ['Reliable links', 'Secure links', 'Discovery', 'APIs']),
  },
  {
    title: 'Coordination',
    chapters: numberedFrom(6, [
      'System models',
      'Failure detection',
      'Time',
      'Leader election',
      'Replication',
      'Coordination avoidance',
      'Transactions',
      'Asynchronous transactions',
    ]),
  },
  {
    title: 'Scalability',
    chapters: numberedFrom(14, [
      'HTTP caching',
      'Content delivery networks',
      'Partitioning',
      'File storage',
      'Network load balancing',
      'Data storage',
      'Caching',
      'Microservices',
      'Control planes and data planes',
      'Messaging',
    ]),
  },
  {
    title: 'Resiliency',
    chapters: numberedFrom(24, [
      'Common failure causes',
      'Redundancy',
      'Fault isolation',
      'Downstream resiliency',
      'Upstream resiliency',
    ]),
  },
  {
    title: 'Maintainability',
    chapters: numberedFrom(29, [
      'Testing',
      'Continuous delivery and deployment',
      'Monitoring',
      'Observability',
      'Manageability',
    ]),
  },
];

export interface BookPlace {
  readonly part: BookPart;
  readonly chapter: Chapter;
}

/** A protocol in the table of contents. */
export interface Entry {
  /** The file name of the protocol's page, without the extension. */
  readonly name: string;
  readonly title: string;
  /** The README's first paragraph. `**` marks bold text. */
  readonly promise: string;
  /** The protocol's guarantee in one line. Its card shows this in place of `promise`. */
  readonly guarantee?: string | undefined;
  /** The model's topic, which may be the title of a chapter. */
  readonly topic: string | undefined;
  /** The sections of the book that the protocol covers, such as `9.1`, or `9` for a chapter. */
  readonly book: readonly string[];
}

const places = book.flatMap((part) => part.chapters.map((chapter) => ({ part, chapter })));

/** The protocol's sections that lie in this chapter. */
export function sectionsIn({ book: sections }: Entry, { number }: Chapter): readonly string[] {
  return sections.filter((section) => Number.parseInt(section, 10) === number);
}

/**
 * The chapter under which the protocol is listed. Among the chapters that it covers, this is the
 * chapter that its topic names, or else the chapter of its first section.
 */
export function placeInBook(entry: Entry): BookPlace | undefined {
  const covered = places.filter(({ chapter }) => sectionsIn(entry, chapter).length > 0);
  const first = Number.parseInt(entry.book[0] ?? '', 10);
  return (
    covered.find(({ chapter }) => chapter.title === entry.topic) ??
    covered.find(({ chapter }) => chapter.number === first)
  );
}

/** A number that grows with the chapter, and within the chapter with the first section. */
function rankOf(entry: Entry): number {
  const afterAllChapters = 1e6;
  const { chapter } = placeInBook(entry) ?? {};
  if (chapter === undefined) return afterAllChapters;
  const [, section = 0] = (sectionsIn(entry, chapter)[0] ?? '').split('.').map(Number);
  return chapter.number * 100 + section;
}

/**
 * Sorts the protocols by chapter and section. Within a section, a variant comes after the basic
 * protocols. A variant's name contains that of another protocol, as `multi-paxos` contains `paxos`.
 */
export function inBookOrder(entries: readonly Entry[]): readonly Entry[] {
  const isVariant = ({ name }: Entry): boolean =>
    entries.some((other) => other.name !== name && `-${name}-`.includes(`-${other.name}-`));
  return [...entries].sort(
    (a, b) => rankOf(a) - rankOf(b) || Number(isVariant(a)) - Number(isVariant(b)),
  );
}
