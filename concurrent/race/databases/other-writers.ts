/**
 * Keeps the restores of a race from erasing what another program writes to an SQL database
 * meanwhile. Each restore locks the tables, and finds the rows that have changed since the last
 * one. The server does not say who has written a row, so all changed rows of a table are *kept* if
 * - another program is connected,
 * - the server's counters show a write of another program that may be to it (see `Witness`),
 * - the table has changed since the last statement of a repetition, or
 * - the table has more changes than the statements since the last restore can have caused.
 * No restore of this race changes a kept row again. A table whose definition has changed is kept
 * whole, because the saved rows may lack some of its columns.
 */
import { Refusal } from '../../services/databases/server.ts';
import { findBypass, whileLeaving } from '../guard.ts';
import type { Held } from '../link.ts';
import { serverKey } from '../protocol.ts';
import type { DatabaseProxy } from '../proxy.ts';
import { changesBetween, mentions, type Write } from '../write.ts';
import {
  type Adapter,
  type Consequence,
  type Definitions,
  type Kept,
  type Saved,
  type Sharing,
  type Witness,
  wholeTables,
} from './adapter.ts';
import { OwnChanges, reportOf } from './own-changes.ts';

/** SQL that may run a TRUNCATE. The body of DO is a value, which a statement's text omits. */
const truncates = /\btruncate\b|(^|; )do\b/i;

/** The tables that a request has changed without naming them, as through a hidden trigger. */
const unnamedTablesOf = ({ changes, texts }: Write): readonly string[] =>
  [...changes.keys()].filter((table) => !texts.some((text) => mentions(text, table)));

/** The primary key of a row, or the whole row if its table has none. */
function keyOf(row: unknown, columns: readonly string[] = []): string {
  return JSON.stringify(columns.length === 0 ? row : columns.map((name) => Object(row)[name]));
}

/** Whether the repetitions can have caused so many changes of a table, and this growth. */
type Explainer = (table: string, changes: number, growth: number) => boolean;

interface Restored {
  /** The state whose checksums the database must have now. */
  readonly target: Saved;
  /** The state with which the next restore compares the rows. */
  readonly rows: Saved;
}

/** The restores of one race. */
class Restorer {
  /** See `Adapter.interference`. */
  interference: string | undefined;
  readonly #adapter: Adapter;
  readonly #sharing: Sharing<Saved>;
  readonly #proxy: DatabaseProxy;
  readonly #witness: Witness;
  readonly #unnamedTables: readonly string[];
  /** The keys of the kept rows, by table. */
  readonly #keptKeys = new Map<string, Set<string>>();
  /** The tables that were created, altered or dropped during this race. */
  readonly #altered = new Set<string>();
  /** The definitions that go with the schema which the adapter remembers. */
  #definitions: Definitions | undefined;
  /** The statements for this database since the last restore. */
  readonly #forwarded: Held[] = [];
  #consequences: readonly Consequence[] = [];
  /** The rows that the suite has left. */
  #suiteRows: Saved | undefined;
  /** The rows after the last restore. They may not be known if that restore has failed. */
  #last: Saved | undefined;
  /** The rows at the end of a run, and the number of statements that had gone by then. */
  #afterRun: { readonly rows: Saved; readonly count: number } | undefined;

  constructor(adapter: Adapter, proxy: DatabaseProxy, writes: readonly Write[]) {
    this.#adapter = adapter;
    this.#sharing = adapter.sharing!;
    this.#proxy = proxy;
    this.#witness = this.#sharing.witness(proxy.connectionsTo(adapter));
    this.#unnamedTables = writes.flatMap(unnamedTablesOf);
  }

  async begin(state: Saved): Promise<void> {
    await this.#adapter.rehearse(state);
    this.#consequences = await this.#sharing.consequences();
    this.#proxy.onForward = (held) => this.#noteForwarded(held);
    await this.#witness.begin?.();
    this.#suiteRows = state;
    this.#last = state;
  }

  async save(): Promise<Saved> {
    this.#definitions ??= await this.#sharing.definitions();
    const count = this.#forwarded.length;
    const rows = await this.#adapter.save();
    this.#afterRun = { rows, count };
    return rows;
  }

  /** Restores the state. `then` gets what was put back, and runs before the tables are unlocked. */
  restore(state: Saved, marks?: boolean, then?: (target: Saved) => Promise<void>): Promise<void> {
    // A connection may be waiting for the locks, so they are released while it has time to leave.
    return whileLeaving(async (isLast) => {
      await this.#endAbandonedStatements();
      const restored = await this.#sharing.exclusively(async () => {
        // The next round locks the tables of the new schema.
        if ((await this.#noteAltered()) && !isLast) return undefined;
        const isAlone = (await findBypass(this.#adapter, this.#proxy)) === undefined;
        if (!isAlone && !isLast && this.interference === undefined) return undefined;
        const now = await this.#compare(isAlone);
        const result = await (now && this.interference !== undefined
          ? this.#restoreAroundKeptRows(now)
          : this.#restoreAll(state, now, marks));
        await then?.(result.target);
        await this.#witness.restart();
        return result;
      });
      this.#last = restored?.rows ?? this.#last;
      return restored !== undefined;
    });
  }

  /** Restores the state once more, and throws unless the database then has its checksums. */
  async verify(state: Saved): Promise<void> {
    await this.restore(state, false, async (target) => {
      if (this.#altered.size === 0) return this.#adapter.verify(target);
      throw new Refusal(
        `the definition of ${[...this.#altered].join(' and ')} changed during the race, so Lockstep left the rows there as it found them, even those of the race`,
      );
    });
  }

  /** Notes the tables that were altered since the last call. Returns whether there are any. */
  async #noteAltered(): Promise<boolean> {
    const earlier = this.#definitions!;
    const now = await this.#sharing.definitions();
    const isSame = (name: string) =>
      now.get(name)?.every((text) => earlier.get(name)?.includes(text));
    const altered = [...earlier.keys(), ...now.keys()].filter((name) => !isSame(name));
    if (altered.length === 0) return false;
    this.#definitions = now;
    this.#sharing.forgetSchema();
    for (const name of altered) this.#altered.add(name);
    // A routine that a repetition has called may have done it, too.
    this.interference ??= `may have changed the definition of ${altered[0]}`;
    return true;
  }

  /**
   * A server may go on with a statement whose link a run has closed. That connection would look
   * like another program's.
   */
  async #endAbandonedStatements(): Promise<void> {
    const ids = this.#forwarded
      .filter(({ link }) => link.wire.isBusy && !this.#proxy.links.has(link))
      .map(({ link }) => link.wire.id);
    if (ids.length > 0) await this.#sharing.terminate(ids).catch(() => {});
  }

  #noteForwarded(held: Held): void {
    const { link, statement } = held;
    const { address, database } = this.#adapter;
    if (serverKey(link.adapter.address) !== serverKey(address)) return;
    this.#witness.noteForwarded?.(link.wire, statement);
    const question = link.wire.flushCounts?.(database, statement);
    if (question !== undefined) link.inject(question);
    if (statement.text !== undefined && (statement.database ?? database) === database)
      this.#forwarded.push(held);
  }

  /** Notes the rows to keep, and returns the current state if it can be saved. */
  async #compare(isAlone: boolean): Promise<Saved | undefined> {
    const own = this.#forwarded.splice(0);
    const last = this.#last;
    const afterRun = this.#afterRun?.count === own.length ? this.#afterRun.rows : undefined;
    this.#last = undefined;
    this.#afterRun = undefined;
    const writes = own.filter(({ statement }) => statement.mayWrite);
    const ownChanges = new OwnChanges(writes.map(reportOf), this.#consequences);
    const mayBeOwn: Explainer = (table, changes, growth) =>
      (writes.length > 0 && this.#unnamedTables.includes(table)) ||
      ownChanges.explains(table, changes, growth);
    const { tables: suspects, isProven } = await this.#witness.suspicion({
      statements: own,
      mayTruncate: ownChanges.sql.some((sql) => truncates.test(sql)),
      tables: Object.keys(this.#suiteRows!.tables).filter((table) => mayBeOwn(table, 1, 0)),
    });
    // This holds even if no row differs, because a repetition may have overwritten the change.
    const change = suspects.length > 0 && `changed ${[...new Set(suspects)].join(' or ')}`;
    if (change && isProven) this.interference ??= change;
    // The repetitions may have grown the database beyond what can be saved.
    const now = await this.#adapter.save().catch((error): undefined => {
      if (change || this.interference !== undefined) throw error;
    });
    // A doubt spares a table whose new rows are exactly those that the repetitions have inserted.
    const isSuspect = (table: string, growth: number): boolean =>
      !isAlone || (suspects.includes(table) && (isProven || mayBeOwn(table, growth + 1, growth)));
    if (last && now) this.#keepChanges([last, now], mayBeOwn, isSuspect);
    if (afterRun && now) this.#keepChanges([afterRun, now], () => false, isSuspect);
    if (!isAlone) this.interference ??= 'connected';
    if (change) this.interference ??= `may have ${change}`;
    return now;
  }

  #keepChanges(
    [earlier, now]: readonly [Saved, Saved],
    isOwn: Explainer,
    isSuspect: (table: string, growth: number) => boolean,
  ): void {
    const before = this.#sharing.plainTables(earlier);
    const after = this.#sharing.plainTables(now);
    for (const [table, rows] of changesBetween(before, after)) {
      // `rows` counts equal rows as one change.
      const growth = (after[table]?.length ?? 0) - (before[table]?.length ?? 0);
      if (!isOwn(table, rows.length, growth)) this.interference ??= `changed ${table}`;
      else if (!isSuspect(table, growth)) continue;
      const keys = this.#keptKeys.get(table) ?? new Set();
      for (const row of rows) keys.add(keyOf(row, now.keys?.get(table)));
      this.#keptKeys.set(table, keys);
    }
  }

  async #restoreAll(state: Saved, now: Saved | undefined, marks?: boolean): Promise<Restored> {
    await this.#adapter.restore(state, marks).catch(async (error) => {
      // A kept table may refer to a row that the state lacks. The next restore must still compare.
      this.#last = await this.#adapter.save().catch(() => undefined);
      throw error;
    });
    // The rows of an older schema may have other column names now.
    const hasSameSchema = now && this.#adapter.lastingEffect?.(state, now) === undefined;
    return { target: state, rows: hasSameSchema ? state : await this.#adapter.save() };
  }

  /**
   * The race is over, so this goes straight to the suite's rows. If a constraint does not allow
   * them beside the kept rows, whole tables stay as they are: first the tables that have kept rows,
   * and then all.
   */
  async #restoreAroundKeptRows(now: Saved): Promise<Restored> {
    const keptRows: Kept = new Map(
      [...this.#keptKeys].map(([table, keys]) => [
        table,
        (row) => keys.has(keyOf(row, now.keys?.get(table))),
      ]),
    );
    const attempt = async (others: Kept): Promise<Restored> => {
      const kept = new Map([...others, ...wholeTables(this.#altered)]);
      await this.#adapter.restore(this.#adapter.keeping(this.#suiteRows!, now, kept));
      const rows = await this.#adapter.save();
      const target = this.#adapter.keeping(this.#suiteRows!, rows, wholeTables(kept.keys()));
      return { target, rows };
    };
    return attempt(keptRows)
      .catch(() => attempt(wholeTables(keptRows.keys())))
      .catch(() => attempt(wholeTables(Object.keys(now.tables))));
  }
}

/** The adapter for one race of these writes. The race begins with `rehearse`. */
export function keepingOthersWrites(
  adapter: Adapter,
  proxy: DatabaseProxy,
  writes: readonly Write[],
): Adapter {
  if (adapter.sharing === undefined) return adapter;
  const restorer = new Restorer(adapter, proxy, writes);
  return {
    ...adapter,
    interference: () => restorer.interference,
    save: () => restorer.save(),
    rehearse: (state) => restorer.begin(state),
    restore: (state, marksSequences) => restorer.restore(state, marksSequences),
    // Another program may have written since the last restore, so these two begin with one more.
    async reorder(state) {
      if (adapter.reorder === undefined) return;
      await restorer.restore(state, false, async () => {
        if (restorer.interference === undefined) await adapter.reorder!(state).catch(() => {});
      });
    },
    verify: (state) => restorer.verify(state),
  };
}
