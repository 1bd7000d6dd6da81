/**
 * Keeps the restores of a race from erasing what another program writes to an SQL database
 * meanwhile. The server does not say who has written a row. So before each restore, the changes of
 * each table are compared with what the statements since the last restore can have caused. A table
 * with more changes than that is *kept*: no restore of this race changes its rows again.
 */
import type { Held } from '../link.ts';
import type { DatabaseProxy } from '../proxy.ts';
import { changesBetween, isPlainInsert, mentions, type Write } from '../write.ts';
import { type Adapter, type Consequence, rowCountOf, type Saved } from './adapter.ts';

/** SQL that may write to a table which it does not name. */
const writesAnywhere = /\b(execute|cascade)\b|(^|; )(do|call)\b/i;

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

/** The most that statements have done to a table. */
interface Limits {
  growth: number;
  shrinkage: number;
  /** The rows that were added or removed. A changed row is both. */
  changes: number;
}

function limitsOf(statements: readonly Held[]): Limits {
  const limits = { growth: 0, shrinkage: 0, changes: 0 };
  for (const { statement, result } of statements) {
    const { text = '' } = statement;
    const verb = /^(insert|update|delete)\b[^;]*$/i.exec(text)?.[1]?.toLowerCase();
    const count = result?.startsWith('error') ? 0 : rowCountOf(result);
    if (verb === undefined || count === undefined)
      return { growth: Infinity, shrinkage: Infinity, changes: Infinity };
    if (verb === 'insert') limits.growth += count;
    if (verb === 'delete') limits.shrinkage += count;
    limits.changes += verb === 'delete' || isPlainInsert(text) ? count : 2 * count;
  }
  return limits;
}

/** The tables that a request has changed without naming them, as through a hidden trigger. */
const unnamedTablesOf = ({ changes, texts }: Write): readonly string[] =>
  [...changes.keys()].filter((table) => !texts.some((text) => mentions(text, table)));

/** The adapter for one race of these writes. The race begins with `rehearse`. */
export function keepingOthersWrites(
  adapter: Adapter,
  proxy: DatabaseProxy,
  writes: readonly Write[],
): Adapter {
  const { sharing } = adapter;
  if (sharing === undefined) return adapter;
  const unnamed = writes.flatMap(unnamedTablesOf);
  const kept = new Set<string>();
  let consequences: readonly Consequence[] = [];
  /** The rows after the last restore. They are not known if that restore has failed. */
  let last: Saved | undefined;
  /** The state that the last restore has put back, with the kept tables. */
  let target: Saved | undefined;

  function noteOthersWrites(before: Saved, now: Saved, own: readonly Held[]): void {
    const texts = own.map(({ statement }) => statement.text!);
    const indirect = consequencesOf(texts, consequences);
    if ([...texts, ...indirect].some((sql) => writesAnywhere.test(sql))) return;
    for (const [table, { length }] of changesBetween(before.tables, now.tables)) {
      if (own.length > 0 && unnamed.includes(table)) continue;
      if (indirect.some((sql) => mentions(sql, table))) continue;
      const limits = limitsOf(own.filter((_, at) => mentions(texts[at]!, table)));
      // `length` counts equal rows as one change.
      const growth = (now.tables[table]?.length ?? 0) - (before.tables[table]?.length ?? 0);
      if (length > limits.changes || growth > limits.growth || -growth > limits.shrinkage)
        kept.add(table);
    }
  }

  return {
    ...adapter,
    changedByOthers: () => [...kept][0],
    async rehearse(state) {
      await adapter.rehearse(state);
      consequences = await sharing.consequences();
      proxy.forwardedWrites = [];
      last = state;
    },
    async restore(state, marksSequences) {
      // The repetitions may have grown the database beyond what can be saved.
      const now = await adapter.save().catch((error) => {
        if (kept.size > 0) throw error;
      });
      const own = proxy.forwardedWrites?.splice(0) ?? [];
      if (last && now) noteOthersWrites(last, now, own);
      last = undefined;
      target = now && kept.size > 0 ? sharing.keeping(state, now, kept) : state;
      await adapter.restore(target, marksSequences);
      // The rows of an older schema may have other column names now.
      const hasSameSchema = now && adapter.lastingEffect?.(state, now) === undefined;
      last = hasSameSchema ? target : await adapter.save();
    },
    reorder: async (state) => (kept.size > 0 ? undefined : adapter.reorder?.(state)),
    verify: (state) => adapter.verify(target ?? state),
  };
}
