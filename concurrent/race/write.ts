/** A request of the suite that has changed rows, and which other such requests it may race with. */
import type { Tables } from '../oracles/generated.ts';
import { isValue } from './agent/describe-request.ts';
import type { Adapter, Saved } from './databases/adapter.ts';
import { type Answer, agentOf } from './protocol.ts';

/** The rows that were added or removed, by table. A changed row is both. */
export type Changes = ReadonlyMap<string, readonly unknown[]>;

export interface Write extends Answer {
  readonly id: string;
  /** The database that it has changed. */
  readonly adapter: Adapter;
  readonly before: Saved;
  readonly changes: Changes;
  /** Its statements. */
  readonly texts: readonly string[];
  /** Equal for requests that took the same way through the application. */
  readonly shape: string;
  /** See `Observed`. */
  readonly isLoose: boolean;
  readonly isLate: boolean;
  /** The hosts whose answers its repetitions get from the first call. */
  readonly recorded: readonly string[];
}

/** One of the two requests of a race. */
export interface Member {
  readonly write: Write;
  /** See `Repetition`. */
  readonly path?: string | undefined;
}

export function changesBetween(before: Tables, after: Tables): Changes {
  const changes = new Map<string, readonly unknown[]>();
  for (const table of new Set([...Object.keys(before), ...Object.keys(after)])) {
    if (before[table] === after[table]) continue;
    const counts = new Map<string, number>();
    const count = (rows: readonly unknown[] = [], sign: number): void => {
      for (const text of rows.map((row) => JSON.stringify(row)))
        counts.set(text, (counts.get(text) ?? 0) + sign);
    };
    count(before[table], -1);
    count(after[table], 1);
    const rows = [...counts].flatMap(([text, surplus]) =>
      surplus === 0 ? [] : [JSON.parse(text)],
    );
    if (rows.length > 0) changes.set(table, rows);
  }
  return changes;
}

export function mentions(text: string, table: string): boolean {
  const name = table.replace(/^.*\.|["`]/g, '').replace(/[^\w]/g, '\\$&');
  return new RegExp(`(?<!\\w)${name}(?!\\w)`, 'i').test(text);
}

/** The ids in the changed rows: their own, and those of the rows to which they refer. */
function idsOf({ changes }: Write): ReadonlySet<string> {
  const fields = [...changes.values()].flat().flatMap((row) => Object.entries(row as object));
  const ids = fields.filter(
    ([name, value], at) => value !== null && (at === 0 || /id$/i.test(name)),
  );
  return new Set(ids.map(([, value]) => String(value)));
}

const uses = (texts: readonly string[], { changes }: Write): boolean =>
  [...changes.keys()].some((table) => texts.some((text) => mentions(text, table)));

/** Each uses a table that the other writes. To append to the same log is not enough. */
function mayConflict(first: Write, second: Write): boolean {
  const reads = ({ texts }: Write): readonly string[] =>
    texts.filter((text) => !/^(\S+\.)?insert\b/i.test(text) || /\b(select|update)\b/i.test(text));
  const isMutual = uses(first.texts, second) && uses(second.texts, first);
  return isMutual && (uses(reads(first), second) || uses(reads(second), first));
}

/** The number of leading segments of two paths, up to the last id that their routes share. */
function segmentsUpToSharedId(earlier: Write, later: Write): number {
  const [earlierNames, laterNames] = [earlier, later].map(({ route }) => route.split('/'));
  // The first name is the method. In a path, the empty text before the first slash has its place.
  const differsAt = earlierNames!.findIndex((name, at) => at > 0 && name !== laterNames![at]);
  const shared = earlierNames!.slice(0, differsAt < 0 ? undefined : differsAt);
  const isId = (name: string, at: number): boolean =>
    at > 0 && (name.startsWith(':') || isValue(name));
  return shared.findLastIndex(isId) + 1;
}

const segmentsOf = ({ path }: Write): readonly string[] => path.replace(/\?.*/s, '').split('/');

/**
 * Tests seldom accept and decline the same invitation. If both paths name the same kind of thing,
 * this is the earlier path with the later one's ids.
 */
function retargeted(earlier: Write, later: Write): string | undefined {
  const end = segmentsUpToSharedId(earlier, later);
  if (end === 0 || earlier.route === later.route) return undefined;
  const earlierSegments = segmentsOf(earlier);
  const path = [...segmentsOf(later).slice(0, end), ...earlierSegments.slice(end)].join('/');
  const query = /\?.*/s.exec(earlier.path)?.[0] ?? '';
  return path === earlierSegments.join('/') ? undefined : path + query;
}

/** The earlier writes that may concern the same rows, the latest first. */
export function partnersOf(write: Write, earlier: readonly Write[]): readonly Member[] {
  const ids = idsOf(write);
  return earlier
    .filter(
      (candidate) =>
        agentOf(candidate.id) === agentOf(write.id) && candidate.adapter === write.adapter,
    )
    .filter((candidate) => mayConflict(candidate, write))
    .flatMap((candidate): Member[] => {
      const path = retargeted(candidate, write);
      const sharesIds = [...idsOf(candidate)].some((id) => ids.has(id));
      return path !== undefined || sharesIds ? [{ write: candidate, path }] : [];
    })
    .reverse();
}
