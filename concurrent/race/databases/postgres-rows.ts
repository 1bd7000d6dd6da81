/**
 * Saves and restores the rows of a PostgreSQL database with the rights of the tables' owner, who
 * cannot switch foreign keys off. So a table is emptied together with all that refer to it, in one
 * statement, and filled in another: the server checks the keys at the end of each.
 */
import type { Client } from 'pg';
import { sequenceMark } from '../../oracles/generated.ts';
import {
  type Checksums,
  differing,
  lasting,
  requireSame,
} from '../../services/databases/checksums.ts';
import { postgresErrorText } from '../../services/databases/error-text.ts';
import { parseRow } from '../../services/databases/postgres-tables.ts';
import { Refusal, savedRowsMax } from '../../services/databases/server.ts';
import type { Saved } from './adapter.ts';
import { digestQuery, readSchema, type Schema } from './postgres-schema.ts';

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
  readonly schema: Schema;
}

/** The driver's `escapeLiteral` builds its result by single characters, which is slow. */
const literalOf = (text: string): string => `E'${text.replace(/['\\]/g, '$&$&')}'`;

const positionOf = ({ value, isCalled }: Sequence): string => `${value} ${isCalled}`;

function checksumsOf({ contents, sequences, schema }: PostgresState): Checksums {
  return new Map([
    ...[...contents].map(([name, { digest }]) => [`the rows of ${name}`, digest] as const),
    ...sequences.map(
      (sequence) => [`the sequence ${sequence.name}`, positionOf(sequence)] as const,
    ),
    ...schema.fixed,
  ]);
}

export function lastingEffect(before: PostgresState, after: PostgresState): string | undefined {
  const changed = differing(checksumsOf(before), checksumsOf(after));
  const cached = after.schema.sequences.find(
    ({ name, isCached, tables }) =>
      isCached &&
      (changed.includes(`the sequence ${name}`) ||
        tables.some((table) => changed.includes(`the rows of ${table}`))),
  );
  if (cached !== undefined)
    return `it may use the sequence ${cached.name}, whose cache cannot be put back. Give it CACHE 1`;
  return lasting(differing(before.schema.fixed, after.schema.fixed)[0]);
}

export const reasonOf = (error: Error): string =>
  error instanceof Refusal ? error.message : `PostgreSQL says: ${postgresErrorText(error)}`;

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
    return new PostgresRows(admin, await readSchema(admin));
  }

  save(): Promise<PostgresState> {
    return this.#transaction('begin isolation level repeatable read', 'commit', async () => {
      const { digests, layouts } = await this.#digests();
      const total = [...digests.values()].reduce(
        (sum, digest) => sum + Number.parseInt(digest, 10),
        0,
      );
      if (total > savedRowsMax) throw new Refusal('the database has more than 100,000 rows');
      const changed = [...digests].filter(
        ([name, digest]) => this.#known.get(name)?.digest !== digest,
      );
      const results = await this.#all([
        ...changed.map(
          ([name]) =>
            `select (t.*)::text as record, to_jsonb(t.*)::text as json from only ${name} t`,
        ),
        ...this.#sequenceQueries(),
      ]);
      for (const [name, digest] of changed) {
        const all = results.shift()!;
        const records = all.map(({ record }) => record!);
        this.#known.set(name, { digest, records, rows: all.map(({ json }) => parseRow(json!)) });
      }
      return {
        tables: Object.fromEntries([...this.#known].map(([name, { rows }]) => [name, rows])),
        keys: new Map(this.#schema.tables.map(({ name, key }) => [name, key])),
        contents: new Map(this.#known),
        layouts,
        sequences: results.flat() as unknown as Sequence[],
        schema: this.#schema,
      };
    });
  }

  /** Rewrites all tables in a transaction that is rolled back. */
  async rehearse(state: PostgresState): Promise<void> {
    const names = [...state.contents.keys()];
    const attempt = (tables: readonly string[]): Promise<void> =>
      this.#transaction('begin', 'rollback', async () => {
        await this.#rewrite(state, tables);
        requireSame(state.schema.fixed, (await readSchema(this.#admin)).fixed);
      });
    await attempt(names).catch(async (error) => {
      // The server seldom names the table, so each is tried with as few others as possible.
      const size = (name: string): number => this.#withTied([name]).size;
      for (const name of names.sort((first, second) => size(first) - size(second)))
        await attempt([name]).catch((cause) => {
          throw new Refusal(`the rows of ${name} could not be put back: ${reasonOf(cause)}`);
        });
      throw error;
    });
    await this.#setSequences(state, false);
  }

  async restore(state: PostgresState, marksSequences: boolean): Promise<void> {
    await this.#transaction('begin', 'commit', async () =>
      this.#rewrite(state, await this.#differing(state)),
    );
    await this.#setSequences(state, marksSequences);
  }

  /** `delete` leaves gaps, into which later rows go. `truncate` does not, but is slower. */
  async reorder(state: PostgresState): Promise<void> {
    await this.#resetCachedSequences(state);
    await this.#transaction('begin', 'commit', async () => {
      const { layouts } = await this.#digests();
      const moved = [...layouts].filter(([name, layout]) => state.layouts.get(name) !== layout);
      await this.#rewrite(
        state,
        moved.map(([name]) => name),
        true,
      );
    });
  }

  /** Call it on a new reader, which has read the schema anew. */
  async verify(state: PostgresState): Promise<void> {
    // A table with an unchanged digest is not read again.
    for (const { name } of this.#schema.tables)
      if (state.contents.has(name)) this.#known.set(name, state.contents.get(name)!);
    requireSame(checksumsOf(state), checksumsOf(await this.save()));
  }

  #withTied(tables: readonly string[]): ReadonlySet<string> {
    const names = new Set(tables);
    for (const table of names)
      for (const { name, other } of this.#schema.ties) if (name === table) names.add(other);
    return names;
  }

  async #rewrite(
    state: PostgresState,
    changed: readonly string[],
    truncates = false,
  ): Promise<void> {
    if (changed.length === 0) return;
    const names = this.#withTied(changed);
    const tables = this.#schema.tables.filter(({ name }) => names.has(name));
    const obstacles = this.#schema.obstacles.filter(({ name }) => names.has(name));
    // The server checks foreign keys at the end of a statement, so all tables change in one.
    const together = (statements: readonly string[]): string[] =>
      statements.length === 0
        ? []
        : [`with ${statements.map((sql, at) => `lockstep${at} as (${sql})`).join(', ')} select`];
    const inserts = tables.flatMap(({ name, type, columns }) => {
      const { records = [] } = state.contents.get(name) ?? {};
      if (records.length === 0) return [];
      const values = records.map(literalOf).join(',');
      return `insert into ${name} ${columns ? `(${columns})` : ''} overriding system value
        select ${columns ?? ''} from unnest(array[${values}]::${type}[])`;
    });
    await this.#all([
      'set constraints all immediate',
      ...obstacles.map(({ disable }) => disable),
      ...(truncates
        ? [`truncate ${tables.map(({ name }) => `only ${name}`).join(', ')}`]
        : together(tables.map(({ name }) => `delete from only ${name}`))),
      ...together(inserts),
      ...obstacles.map(({ enable }) => enable),
    ]);
    const [wrong] = await this.#differing(state);
    if (wrong !== undefined) throw new Refusal(`the checksum of ${wrong} differs after a restore`);
  }

  #sequenceQueries(): readonly string[] {
    return this.#schema.sequences.map(
      ({ name }) =>
        `select ${literalOf(name)} as name, last_value::text as value, is_called as "isCalled" from ${name}`,
    );
  }

  #setval({ name, value, isCalled }: Sequence): string {
    return `select setval(${literalOf(name)}, ${value}, ${isCalled})`;
  }

  async #setSequences({ sequences }: PostgresState, marks: boolean): Promise<void> {
    await this.#all(
      sequences.flatMap((sequence) => {
        const definition = this.#schema.sequences.find(({ name }) => name === sequence.name);
        if (definition === undefined || definition.isCached) return [];
        const value = marks && definition.isMarkable ? String(sequenceMark) : sequence.value;
        return this.#setval({ ...sequence, value });
      }),
    );
  }

  /** RESTART empties the sessions' caches, whose numbers would otherwise be handed out twice. */
  async #resetCachedSequences({ sequences }: PostgresState): Promise<void> {
    if (!this.#schema.sequences.some(({ isCached }) => isCached)) return;
    const current = (await this.#all(this.#sequenceQueries())).flat() as unknown as Sequence[];
    const moved = sequences.filter((saved) =>
      current.some(
        (sequence) => sequence.name === saved.name && positionOf(sequence) !== positionOf(saved),
      ),
    );
    await this.#all(
      moved.flatMap((sequence) => [
        `alter sequence ${sequence.name} restart`,
        this.#setval(sequence),
      ]),
    );
  }

  /** A table that is newer than the state must be empty. */
  async #differing({ contents }: PostgresState): Promise<readonly string[]> {
    const { digests } = await this.#digests();
    return [...digests.keys()].filter(
      (name) => (contents.get(name)?.digest ?? '0 0') !== digests.get(name),
    );
  }

  async #digests(): Promise<Record<'digests' | 'layouts', ReadonlyMap<string, string>>> {
    const { tables } = this.#schema;
    const results = await this.#all(tables.map(({ name }) => digestQuery(name)));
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
