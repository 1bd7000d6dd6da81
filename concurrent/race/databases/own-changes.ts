/**
 * Judges whether statements that have passed the proxy can have caused the changes of a table. The
 * server does not say who has written a row, so a change beyond them may be another program's.
 */
import type { Held } from '../link.ts';
import { isPlainInsert, mentions } from '../write.ts';
import { type Consequence, rowCountOf } from './adapter.ts';

/** SQL that may write to a table which it does not name. */
const writesAnywhere = /\b(execute|cascade|(create|drop) (database|schema))\b|(^|; )(do|call)\b/i;
/** A command of MongoDB whose answer counts the documents that it has written. */
const countedCommand = /^(start transaction; )?\S+\.(insert|update|delete|findAndModify)\b/i;

/** The most that statements have done to a table. */
interface Limits {
  readonly growth: number;
  readonly shrinkage: number;
  /** The rows that were added or removed. A changed row is both. */
  readonly changes: number;
}

const noChange: Limits = { growth: 0, shrinkage: 0, changes: 0 };
const anyChange: Limits = { growth: Infinity, shrinkage: Infinity, changes: Infinity };

const sumOf = (first: Limits, second: Limits): Limits => ({
  growth: first.growth + second.growth,
  shrinkage: first.shrinkage + second.shrinkage,
  changes: first.changes + second.changes,
});

/** What a statement has reported. It has none of the statement's values. */
export interface Report extends Limits {
  readonly text: string;
}

export function reportOf({ statement: { text = '' }, result }: Held): Report {
  const verb = /^(insert|update|delete)(?![\w.])[^;]*$/i.exec(text)?.[1]?.toLowerCase();
  // An SQL statement that fails writes nothing, but a command of MongoDB may fail halfway.
  const count = verb && result?.startsWith('error') ? 0 : rowCountOf(result);
  if (count === undefined) return { ...anyChange, text };
  // An update of MongoDB may insert, and an insert into a capped collection may delete.
  if (countedCommand.test(text)) return { ...anyChange, text, changes: 2 * count };
  if (verb === undefined) return { ...anyChange, text };
  return {
    text,
    growth: verb === 'insert' ? count : 0,
    shrinkage: verb === 'delete' ? count : 0,
    changes: verb === 'delete' || isPlainInsert(text) ? count : 2 * count,
  };
}

/** The SQL that the server may run because of these statements, without the statements. */
function consequencesOf(texts: readonly string[], all: readonly Consequence[]): readonly string[] {
  const reached = new Set(texts);
  const caused = new Set<string>();
  for (const text of reached)
    for (const { cause, sql } of all) {
      if (cause !== '' && !mentions(text, cause)) continue;
      reached.add(sql);
      caused.add(sql);
    }
  return [...caused];
}

/** What some writing statements can have done. */
export class OwnChanges {
  /** The statements, and the SQL that the server may have run because of them. */
  readonly sql: readonly string[];
  readonly #indirect: readonly string[];
  readonly #limitsByText = new Map<string, Limits>();

  constructor(reports: readonly Report[], consequences: readonly Consequence[]) {
    for (const one of reports)
      this.#limitsByText.set(one.text, sumOf(this.#limitsByText.get(one.text) ?? noChange, one));
    const texts = [...this.#limitsByText.keys()];
    this.#indirect = consequencesOf(texts, consequences);
    this.sql = [...texts, ...this.#indirect];
  }

  /** Whether they can have caused so many changes of the table, and this growth. */
  explains(table: string, changes: number, growth: number): boolean {
    if (this.sql.some((sql) => writesAnywhere.test(sql))) return true;
    if (this.#indirect.some((sql) => mentions(sql, table))) return true;
    const limits = [...this.#limitsByText]
      .flatMap(([text, one]) => (mentions(text, table) ? [one] : []))
      .reduce(sumOf, noChange);
    return changes <= limits.changes && growth <= limits.growth && -growth <= limits.shrinkage;
  }
}
