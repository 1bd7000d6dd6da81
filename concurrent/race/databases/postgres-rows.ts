/**
 * Saves and restores the rows of a PostgreSQL database with the rights of the tables' owner, who
 * cannot switch foreign keys off. So a table is emptied together with all that refer to it, in one
 * statement, and filled in another: the server checks the keys at the end of each.
 */
import type { Client } from 'pg';
import { sequenceMark } from '../../oracles/generated.ts';
import { parseRow, tablesQuery } from '../../services/databases/postgres-tables.ts';
import { Refusal } from '../../services/databases/server.ts';
import type { Saved } from './adapter.ts';

const rowsMax = 100_000;

interface Content {
  readonly digest: string;
  /** Each row in the server's own text form, which loses nothing. */
  readonly records: readonly string[];
  readonly rows: readonly unknown[];
}

interface Sequence {
  readonly name: string;
  readonly value: string;
  readonly isCalled: boolean;
}

export interface PostgresState extends Saved {
  readonly contents: ReadonlyMap<string, Content>;
  readonly sequences: readonly Sequence[];
  /** For each table, a digest of where its rows are stored. */
  readonly layouts: ReadonlyMap<string, string>;
}

interface Schema {
  readonly tables: readonly { name: string; isReadable: boolean; columns: string | null }[];
  /** `other` must be rewritten with `name`: it refers to it, or they are parent and partition. */
  readonly ties: readonly { name: string; other: string }[];
  readonly triggers: readonly { name: string; disable: string; enable: string }[];
  readonly sequences: readonly { name: string; isMarkable: boolean }[];
}

const schemaQuery = `select t.*, (select string_agg(quote_ident(attname), ', ' order by attnum) from pg_attribute
    where attrelid = t.name::regclass and attnum > 0 and not attisdropped and attgenerated = '') as columns
  from (${tablesQuery}) t;
  select a::regclass::text as name, b::regclass::text as other from (
    select confrelid, conrelid from pg_constraint where contype = 'f'
    union select inhrelid, inhparent from pg_inherits union select inhparent, inhrelid from pg_inherits) ties (a, b);
  select tgrelid::regclass::text as name, format('alter table only %s disable trigger %I', tgrelid::regclass, tgname) as disable,
    format('alter table only %s enable %s trigger %I', tgrelid::regclass, case tgenabled when 'A' then 'always' end, tgname) as enable
  from pg_trigger where (not tgisinternal or tgconstraint = 0) and tgenabled in ('O', 'A');
  select format('%I.%I', schemaname, sequencename) as name, ${sequenceMark} between min_value and max_value as "isMarkable",
    cache_size > 1 as "isCached"
  from pg_sequences where schemaname !~ '^pg_' and (schemaname, sequencename) not in (select nspname, relname
    from pg_class c, pg_namespace n, pg_depend where n.oid = relnamespace and objid = c.oid and deptype = 'e')`;

const digestOf = (table: string): string =>
  `select count(*) || ' ' || coalesce(sum(hash), 0) as digest, sum(hashtextextended(place::text, hash)) as layout
    from (select hashtextextended((t.*)::text, 0), t.ctid from only ${table} t limit ${rowsMax + 1}) t (hash, place)`;

export class PostgresRows {
  readonly #admin: Client;
  readonly #schema: Schema;
  /** The last content of each table. */
  readonly #known = new Map<string, Content>();

  constructor(admin: Client, schema: Schema) {
    this.#admin = admin;
    this.#schema = schema;
  }

  static async open(admin: Client): Promise<PostgresRows> {
    const [tables, ties, triggers, sequences] = [await admin.query(schemaQuery)].flat();
    const hidden = tables!.rows.find(({ isReadable }) => !isReadable);
    if (hidden !== undefined)
      throw new Refusal(`the database's user may not read all rows of ${hidden.name}`);
    // A session would keep the numbers that it has drawn ahead, and hand them out a second time.
    const cached = sequences!.rows.find(({ isCached }) => isCached);
    if (cached !== undefined) throw new Refusal(`the sequence ${cached.name} has a cache`);
    const schema: Schema = {
      tables: tables!.rows,
      ties: ties!.rows,
      triggers: triggers!.rows,
      sequences: sequences!.rows,
    };
    return new PostgresRows(admin, schema);
  }

  save(): Promise<PostgresState> {
    return this.#transaction('begin isolation level repeatable read', 'commit', async () => {
      const { digests, layouts } = await this.#digests();
      const total = [...digests.values()].reduce((sum, one) => sum + Number.parseInt(one, 10), 0);
      if (total > rowsMax) throw new Refusal('the database has more than 100,000 rows');
      const changed = [...digests].filter(([name, one]) => this.#known.get(name)?.digest !== one);
      const results = await this.#all([
        ...changed.map(
          ([name]) =>
            `select (t.*)::text as record, to_jsonb(t.*)::text as json from only ${name} t`,
        ),
        ...this.#schema.sequences.map(
          ({ name }) =>
            `select ${this.#admin.escapeLiteral(name)} as name, last_value::text as value, is_called as "isCalled" from ${name}`,
        ),
      ]);
      for (const [name, digest] of changed) {
        const all = results.shift()!;
        const records = all.map(({ record }) => record!);
        this.#known.set(name, { digest, records, rows: all.map(({ json }) => parseRow(json!)) });
      }
      return {
        tables: Object.fromEntries([...this.#known].map(([name, { rows }]) => [name, rows])),
        contents: new Map(this.#known),
        layouts,
        sequences: results.flat() as unknown as Sequence[],
      };
    });
  }

  async rehearse(state: PostgresState): Promise<void> {
    await this.#transaction('begin', 'rollback', () =>
      this.#rewrite(state, [...state.contents.keys()]),
    );
    await this.#setSequences(state, false);
  }

  async restore(state: PostgresState, marksSequences: boolean): Promise<void> {
    await this.#transaction('begin', 'commit', async () =>
      this.#rewrite(state, await this.#differing(state)),
    );
    await this.#setSequences(state, marksSequences);
  }

  /** `delete` leaves gaps, into which later rows go. `truncate` does not, but is slower. */
  reorder(state: PostgresState): Promise<void> {
    return this.#transaction('begin', 'commit', async () => {
      const { layouts } = await this.#digests();
      const moved = [...layouts].filter(([name, layout]) => state.layouts.get(name) !== layout);
      await this.#rewrite(
        state,
        moved.map(([name]) => name),
        true,
      );
    });
  }

  async #rewrite(
    state: PostgresState,
    changed: readonly string[],
    truncates = false,
  ): Promise<void> {
    if (changed.length === 0) return;
    const names = new Set(changed);
    for (const table of names)
      for (const { name, other } of this.#schema.ties) if (name === table) names.add(other);
    const tables = this.#schema.tables.filter(({ name }) => names.has(name));
    const triggers = this.#schema.triggers.filter(({ name }) => names.has(name));
    const together = (statements: readonly string[]): string[] =>
      statements.length === 0
        ? []
        : [`with ${statements.map((one, at) => `lockstep${at} as (${one})`).join(', ')} select`];
    const inserts = tables.flatMap(({ name, columns }) => {
      const { records = [] } = state.contents.get(name) ?? {};
      if (records.length === 0) return [];
      const values = records.map((record) => this.#admin.escapeLiteral(record)).join(',');
      return `insert into ${name} ${columns ? `(${columns})` : ''} overriding system value
        select ${columns ?? ''} from unnest(array[${values}]::${name}[])`;
    });
    await this.#all([
      'set constraints all immediate',
      ...triggers.map(({ disable }) => disable),
      ...(truncates
        ? [`truncate ${tables.map(({ name }) => `only ${name}`).join(', ')}`]
        : together(tables.map(({ name }) => `delete from only ${name}`))),
      ...together(inserts),
      ...triggers.map(({ enable }) => enable),
    ]);
    const [wrong] = await this.#differing(state);
    if (wrong !== undefined) throw new Refusal(`the rows of ${wrong} cannot be put back exactly`);
  }

  async #setSequences({ sequences }: PostgresState, marks: boolean): Promise<void> {
    const markable = this.#schema.sequences.filter(({ isMarkable }) => marks && isMarkable);
    await this.#all(
      sequences.map(({ name, value, isCalled }) => {
        const next = markable.some((one) => one.name === name) ? sequenceMark : value;
        return `select setval(${this.#admin.escapeLiteral(name)}, ${next}, ${isCalled})`;
      }),
    );
  }

  async #differing({ contents }: PostgresState): Promise<readonly string[]> {
    const { digests } = await this.#digests();
    const isSame =
      digests.size === contents.size && [...contents.keys()].every((name) => digests.has(name));
    if (!isSame) throw new Refusal('its tables have changed');
    return [...digests.keys()].filter((name) => contents.get(name)!.digest !== digests.get(name));
  }

  async #digests(): Promise<Record<'digests' | 'layouts', ReadonlyMap<string, string>>> {
    const { tables } = this.#schema;
    const results = await this.#all(tables.map(({ name }) => digestOf(name)));
    const column = (key: string): ReadonlyMap<string, string> =>
      new Map(tables.map(({ name }, at) => [name, results[at]![0]![key]!]));
    return { digests: column('digest'), layouts: column('layout') };
  }

  async #all(statements: readonly string[]): Promise<Record<string, string>[][]> {
    if (statements.length === 0) return [];
    return [await this.#admin.query(statements.join(';'))].flat().map(({ rows }) => rows);
  }

  async #transaction<T>(begin: string, end: string, action: () => Promise<T>): Promise<T> {
    await this.#admin.query(begin);
    try {
      const result = await action();
      await this.#admin.query(end);
      return result;
    } catch (error) {
      await this.#admin.query('rollback').catch(() => {});
      throw error;
    }
  }
}
