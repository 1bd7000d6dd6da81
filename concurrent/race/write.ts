/** A request of the suite that has changed rows, and which other such requests it may race with. */
import type { Tables } from '../oracles/generated.ts';
import { isValue } from './agent/describe-request.ts';
import type { Adapter, Indirection, Saved } from './databases/adapter.ts';
import type { Held } from './link.ts';
import { type Answer, agentOf } from './protocol.ts';

/** The rows that were added or removed, by table. A changed row is both. */
export type Changes = ReadonlyMap<string, readonly unknown[]>;

export interface Write extends Answer {
  readonly id: string;
  /** The database that it has changed. */
  readonly adapter: Adapter;
  readonly before: Saved;
  readonly changes: Changes;
  /** The texts of the request's statements. */
  readonly texts: readonly string[];
  /** The texts that a worker may have sent for it: its writes, or all if it is loose. */
  readonly delegableTexts: readonly string[];
  /** The texts of the statements that certainly came from the request, before its answer. */
  readonly ownTexts: ReadonlySet<string>;
  /** The SQL that those statements may run through views, routines and the like. */
  readonly indirectSql: readonly string[];
  /**
   * A key made of the route, the status and the kinds of statements that write. It is equal for
   * requests that took the same way through the application.
   */
  readonly shape: string;
  /** Some statements came without the request's label, as they do from a queue or native code. */
  readonly isLoose: boolean;
  /** Some statements came after the request was answered. */
  readonly isLate: boolean;
  /** The outside hosts that the request called. A repetition gets their recorded answers. */
  readonly recorded: readonly string[];
}

/** One of the two requests of a race. */
export interface Member {
  readonly write: Write;
  /** A path that replaces the request's own, so that both requests name the same thing. */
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

/** Unlike a table's name, an operator may directly follow a word. */
const operator = /^[-+*/<>=~!@#%^&|`?]+$/;

/** Whether a statement has the table's name as a word, with or without its schema and quotes. */
export function mentions(text: string, table: string): boolean {
  if (operator.test(table)) return text.includes(table);
  const name = table.replace(/^.*\.|["`]/g, '').replace(/[^\w]/g, '\\$&');
  return new RegExp(`(?<!\\w)${name}(?!\\w)`, 'i').test(text);
}

/** A query of SQL or of MongoDB. */
const read =
  /^[( ]*(select|with|table) |^(start transaction; )?\S+\.(find|aggregate|count|distinct) /i;
/** The insert that ends an upload to GridFS. */
const upload = /^(\S+\.files)\.insert \{.*\bchunkSize: /;

/**
 * A table that the request has changed, and on which a repetition has made fewer kinds of queries.
 * The texts are counted and not compared, because they may contain generated names.
 */
export function tableOfOmission(write: Write, repeated: readonly Held[]): string | undefined {
  const texts = new Set(repeated.map(({ statement }) => statement.text!));
  // Before its first upload, a bucket looks for any file, to see whether it needs its indexes.
  const buckets = [...write.ownTexts].flatMap((text) => upload.exec(text)?.[1] ?? []);
  const isQuery = (text: string): boolean =>
    read.test(text) && !buckets.some((files) => text === `${files}.find {}`);
  const readsOf = (table: string, all: ReadonlySet<string>): number =>
    [...all].filter((text) => isQuery(text) && mentions(text, table)).length;
  return [...write.changes.keys()].find(
    (table) => readsOf(table, write.ownTexts) > readsOf(table, texts),
  );
}

/** Dynamic or hidden SQL, which may use any table. A statement's text omits the body of DO. */
const unknownSql = /\bexecute\b|(^|; )do\b/i;
/** Separates a routine's declarations from its body, and an insert's target from its source. */
const partBoundary = /\bbegin\b|(\binsert\s+into\s+[^\s(]+)/i;
const usesTables = /\b(from|join|insert|(?<!or )replace|update|merge|truncate|table|execute)\b/i;

/**
 * Follows the definitions that the statements lead to, and returns the parts that may use tables.
 * An insert's target is a part of its own, so that an audit trigger counts as a plain insert.
 */
export function indirectSqlOf(
  texts: readonly string[],
  changes: Changes,
  all: readonly Indirection[],
): readonly string[] {
  const triggers = all.filter(({ name, isOnChange }) => isOnChange && changes.has(name));
  const reached = new Set([...texts, ...triggers.map(({ sql }) => sql)]);
  for (const text of reached)
    for (const { name, sql, isOnChange } of all)
      if (!isOnChange && !reached.has(sql) && mentions(text, name)) reached.add(sql);
  return [...reached]
    .filter((sql) => !texts.includes(sql))
    .flatMap((sql) => sql.split(partBoundary))
    .filter((part = '') => usesTables.test(part));
}

/** The usual words in the names of columns that end in "id", and are no ids. */
const ordinaryWord =
  /^((un|pre|post|re|is|amount|total)?paid|(in|is)?valid|void|bid|grid|hybrid)$/i;

/**
 * `id`, `user_id`, `userId` and `uuid`. PostgreSQL folds an unquoted `userId` to `userid`, so the
 * name's last word need not be "id" itself.
 */
function namesId(column: string): boolean {
  const lastWord = column.split(/[^A-Za-z]|(?<=[a-z])(?=[A-Z])/).at(-1)!;
  return /id$/i.test(column) && !ordinaryWord.test(lastWord);
}

/**
 * The values that identify the changed rows, or the rows that those refer to: the primary key of
 * each row, and every column that is named like an id. The first column stands in for a missing
 * key.
 */
function idsOf({ changes, before }: Write): ReadonlySet<string> {
  const values = [...changes].flatMap(([table, rows]) => {
    const key = before.keys?.get(table) ?? [];
    const isId = ([name]: [string, unknown], at: number): boolean =>
      namesId(name) || (key.length > 0 ? key.includes(name) : at === 0);
    return rows.flatMap((row) => Object.entries(row as object).filter(isId));
  });
  return new Set(
    values
      .filter(([, value]) => value !== null && typeof value !== 'boolean')
      .map(([, value]) => (typeof value === 'object' ? JSON.stringify(value) : String(value))),
  );
}

/** Whether one of the statements may use a table that the write has changed. */
function touchesTablesOf(texts: readonly string[], { changes }: Write): boolean {
  const tables = [...changes.keys()];
  return texts.some((text) => unknownSql.test(text) || tables.some((one) => mentions(text, one)));
}

export function isPlainInsert(text: string): boolean {
  return /^(\S+\.)?insert\b/i.test(text) && !/\b(select|update)\b/i.test(text);
}

/**
 * Two requests may conflict if each uses a table that the other changes. Requests that only append
 * to the same table, such as an audit log, do not affect each other.
 */
function mayConflict(
  first: Write,
  second: Write,
  sqlOf: (write: Write) => readonly string[],
): boolean {
  const uses = (request: Write, other: Write): boolean => touchesTablesOf(sqlOf(request), other);
  const dependsOn = (request: Write, other: Write): boolean =>
    touchesTablesOf(
      sqlOf(request).filter((text) => !isPlainInsert(text)),
      other,
    );
  const shareTables = uses(first, second) && uses(second, first);
  return shareTables && (dependsOn(first, second) || dependsOn(second, first));
}

const allSqlOf = ({ texts, indirectSql }: Write): readonly string[] => [...texts, ...indirectSql];

const knownSqlOf = (write: Write): readonly string[] =>
  allSqlOf(write).filter((sql) => !unknownSql.test(sql));

/** The number of leading segments of two paths, up to the last id that their routes share. */
function segmentsUpToSharedId(earlier: Write, later: Write): number {
  const [earlierNames, laterNames] = [earlier, later].map(({ route }) => route.split('/'));
  // `POST /a/:id` and its path `/a/7` split into parts with the same indexes. Part 0 is the method
  // in a route and empty in a path, so it is never compared.
  const differsAt = earlierNames!.findIndex((name, at) => at > 0 && name !== laterNames![at]);
  const shared = earlierNames!.slice(0, differsAt < 0 ? undefined : differsAt);
  const isId = (name: string, at: number): boolean =>
    at > 0 && (name.startsWith(':') || isValue(name));
  return shared.findLastIndex(isId) + 1;
}

const segmentsOf = ({ path }: Write): readonly string[] => path.replace(/\?.*/s, '').split('/');

/**
 * Two requests race only if they concern the same thing, but a test usually accepts one invitation
 * and declines another. So `/invitations/1/accept` is raced against `/invitations/2/decline` as
 * `/invitations/2/accept`. Returns that path, or undefined if the earlier path needs no change.
 */
function retargeted(earlier: Write, later: Write): string | undefined {
  const end = segmentsUpToSharedId(earlier, later);
  if (end === 0 || earlier.route === later.route) return undefined;
  const earlierSegments = segmentsOf(earlier);
  const path = [...segmentsOf(later).slice(0, end), ...earlierSegments.slice(end)].join('/');
  const query = /\?.*/s.exec(earlier.path)?.[0] ?? '';
  return path === earlierSegments.join('/') ? undefined : path + query;
}

/**
 * The earlier writes that may concern the same rows, the latest first. Only the first few are
 * raced, so a write that conflicts only through unknown SQL comes after all others.
 */
export function partnersOf(write: Write, earlier: readonly Write[]): readonly Member[] {
  const ids = idsOf(write);
  const rankOf = (partner: Member): number =>
    mayConflict(partner.write, write, knownSqlOf) ? 0 : 1;
  return earlier
    .filter(
      (candidate) =>
        agentOf(candidate.id) === agentOf(write.id) && candidate.adapter === write.adapter,
    )
    .filter((candidate) => mayConflict(candidate, write, allSqlOf))
    .flatMap((candidate): Member[] => {
      const path = retargeted(candidate, write);
      const sharesIds = [...idsOf(candidate)].some((id) => ids.has(id));
      return path !== undefined || sharesIds ? [{ write: candidate, path }] : [];
    })
    .reverse()
    .sort((one, other) => rankOf(one) - rankOf(other));
}

/** See `Write.shape`. A statement counts up to its first parenthesis, as in `insert into users`. */
export function shapeOf({ route, status }: Answer, writes: readonly Held[]): string {
  const kinds = new Set(writes.map(({ statement }) => statement.text!.replace(/\s*\(.*/s, '')));
  return JSON.stringify([route, status, ...[...kinds].sort()]);
}
