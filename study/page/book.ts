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

const chapters = (first: number, titles: string): readonly Chapter[] =>
  titles.split(', ').map((title, index) => ({ number: first + index, title }));

export const book: readonly BookPart[] = [
  {
    title: 'Communication',
    chapters: chapters(2, 'Reliable links, Secure links, Discovery, APIs'),
  },
  {
    title: 'Coordination',
    chapters: chapters(
      6,
      'System models, Failure detection, Time, Leader election, Replication, Coordination avoidance, Transactions, Asynchronous transactions',
    ),
  },
  {
    title: 'Scalability',
    chapters: chapters(
      14,
      'HTTP caching, Content delivery networks, Partitioning, File storage, Network load balancing, Data storage, Caching, Microservices, Control planes and data planes, Messaging',
    ),
  },
  {
    title: 'Resiliency',
    chapters: chapters(
      24,
      'Common failure causes, Redundancy, Fault isolation, Downstream resiliency, Upstream resiliency',
    ),
  },
  {
    title: 'Maintainability',
    chapters: chapters(
      29,
      'Testing, Continuous delivery and deployment, Monitoring, Observability, Manageability',
    ),
  },
];

export interface BookPlace {
  readonly part: BookPart;
  readonly chapter: Chapter;
}

/** A protocol in the table of contents. */
export interface Entry {
  /** Its page, without the extension. */
  readonly name: string;
  readonly title: string;
  /** The README's first paragraph. `**` marks bold text. */
  readonly promise: string;
  readonly guarantee?: string | undefined;
  readonly topic: string | undefined;
  /** The sections of the book that it covers. */
  readonly book: readonly string[];
}

const places = book.flatMap((part) => part.chapters.map((chapter) => ({ part, chapter })));

export function sectionsIn({ book: sections }: Entry, { number }: Chapter): readonly string[] {
  return sections.filter((section) => Number.parseInt(section, 10) === number);
}

/**
 * The chapter of the protocol's first section. If it has sections in several chapters, its topic
 * may choose among them.
 */
export function placeInBook(entry: Entry): BookPlace | undefined {
  const covered = places.filter(({ chapter }) => sectionsIn(entry, chapter).length > 0);
  const first = Number.parseInt(entry.book[0] ?? '', 10);
  return (
    covered.find(({ chapter }) => chapter.title === entry.topic) ??
    covered.find(({ chapter }) => chapter.number === first)
  );
}

/**
 * By chapter and section. Within a section, a protocol precedes those whose names extend its own.
 */
export function inBookOrder(entries: readonly Entry[]): readonly Entry[] {
  const rank = (entry: Entry): number => {
    const { chapter } = placeInBook(entry) ?? {};
    if (chapter === undefined) return 1e6;
    const [, section = 0] = (sectionsIn(entry, chapter)[0] ?? '').split('.').map(Number);
    return chapter.number * 100 + section;
  };
  const extendsOther = ({ name }: Entry): number =>
    Number(entries.some((other) => other.name !== name && `-${name}-`.includes(`-${other.name}-`)));
  return [...entries].sort((a, b) => rank(a) - rank(b) || extendsOther(a) - extendsOther(b));
}
