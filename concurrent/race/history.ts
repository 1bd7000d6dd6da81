/**
 * A race starts from the rows before an earlier request. If that took back another program's write,
 * the program would go on from the outdated row, and its earlier write would be lost. So a race
 * takes back only the changes that the suite's own statements can have caused.
 */
import { Refusal } from '../services/databases/server.ts';
import { type Adapter, type Saved, wholeTables } from './databases/adapter.ts';
import { OwnChanges, type Report, reportOf } from './databases/own-changes.ts';
import type { Held, Link } from './link.ts';
import { isRepetition, serverKey } from './protocol.ts';
import { changesBetween, mentions } from './write.ts';

interface Entry {
  readonly server: string;
  readonly database: string | undefined;
  readonly report: Report;
}

const entryOf = (held: Held): Entry => ({
  server: serverKey(held.link.adapter.address),
  database: held.statement.database,
  report: reportOf(held),
});

/** The writing statements of all the suite's connections, whether or not a request made them. */
export class History {
  readonly #links: ReadonlySet<Link>;
  /** The statements whose writes are committed or rolled back. */
  readonly #ended: Entry[] = [];
  /** The other statements, by their link. A state that is saved now may lack their writes. */
  readonly #pending = new Map<Link, Held[]>();
  /** For each saved state, the number of statements that had ended before it was read. */
  readonly #positions = new WeakMap<Saved, number>();

  /** `links` are the proxy's open links. */
  constructor(links: ReadonlySet<Link>) {
    this.#links = links;
  }

  /** Called just before a statement goes to its server. */
  note(held: Held): void {
    if (!held.statement.mayWrite || isRepetition(held.owner)) return;
    this.#collectEnded();
    if (!this.#pending.has(held.link)) this.#pending.set(held.link, []);
    this.#pending.get(held.link)!.push(held);
  }

  /** Saves a state from which a race may start. */
  async save(adapter: Adapter): Promise<Saved> {
    this.#collectEnded();
    const position = this.#ended.length;
    const state = await adapter.save();
    this.#positions.set(state, position);
    return state;
  }

  /**
   * The state from which a race starts in place of `earlier`, which `save` has returned. It has the
   * sequences of `now`, so that no id is given out twice, and the current rows of each table to
   * which the suite has not written since. Throws a Refusal if the suite has written to a table,
   * and cannot have caused all its changes.
   */
  async startFrom(adapter: Adapter, earlier: Saved, now: Saved): Promise<Saved> {
    const consequences = (await adapter.sharing?.consequences()) ?? [];
    const own = new OwnChanges(this.#reportsSince(earlier, adapter), consequences);
    const plainTables = (state: Saved) => adapter.sharing?.plainTables(state) ?? state.tables;
    const before = plainTables(earlier);
    const after = plainTables(now);
    const kept: string[] = [];
    for (const [table, rows] of changesBetween(before, after)) {
      const growth = (after[table]?.length ?? 0) - (before[table]?.length ?? 0);
      if (own.explains(table, rows.length, growth)) continue;
      if (own.explains(table, 1, 0))
        throw new Refusal(
          `${table} has more changes than the suite's statements have reported, and a race might take back another program's writes`,
        );
      kept.push(table);
    }
    const current = Object.fromEntries(kept.map((table) => [table, now.tables[table] ?? []]));
    const start = adapter.keeping(earlier, now, wholeTables(kept));
    return { ...start, tables: { ...earlier.tables, ...current } };
  }

  #reportsSince(state: Saved, adapter: Adapter): readonly Report[] {
    const pending = [...this.#pending.values()].flat().map(entryOf);
    const key = serverKey(adapter.address);
    // A statement may name the database, as DROP DATABASE does, on a connection to another.
    const mayReach = ({ server, database = adapter.database, report }: Entry): boolean =>
      server === key && (database === adapter.database || mentions(report.text, adapter.database));
    return [...this.#ended.slice(this.#positions.get(state)), ...pending]
      .filter(mayReach)
      .map(({ report }) => report);
  }

  #collectEnded(): void {
    for (const [link, statements] of this.#pending) {
      if (this.#links.has(link) && (link.wire.isBusy || link.wire.isInTransaction)) continue;
      for (const held of statements) this.#ended.push(entryOf(held));
      this.#pending.delete(link);
    }
  }
}
