/**
 * Saves and restores the rows of a PostgreSQL database with the rights of the tables' owner, who
 * cannot switch foreign keys off. The server checks those keys at the end of each statement. So one
 * statement empties a table together with all tables that refer to it, and another fills them all.
 */
import type { Client } from 'pg';
import { sequenceMark } from '../../oracles/generated.ts';
import {
  type Checksums,
  differing,
  lasting,
  requireSame,
  unknownChecksum,
} from '../../services/databases/checksums.ts';
import { postgresErrorText } from '../../services/databases/error-text.ts';
import { joinPartitions, parseRow } from '../../services/databases/postgres-tables.ts';
import { Refusal, savedRowsMax, tooManyRows } from '../../services/databases/server.ts';
import { requireSmallEnough } from '../../services/databases/size-limit.ts';
import type { Saved } from './adapter.ts';
import { type Digest, queryAll, readDigests } from './postgres-digests.ts';
import { readSchema, type Schema } from './postgres-schema.ts';

/** The digest of a table without rows. See `digestQuery`. */
const emptyDigest = '0 0';
const deadlockDetected = '40P01';

/** The connections that are inside `exclusively`, where a transaction must be a savepoint. */
const lockHolders = new WeakSet<Client>();

/** The saved rows of one table. */
interface Content {
  readonly digest: string;
  /** Each row in the server's own text form, which loses nothing. */
  readonly records: readonly string[];
  /** The same rows as JSON, for comparisons and reports. */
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

/**
 * A text as an SQL literal. The driver's `escapeLiteral` goes by single characters, and is slow.
 */
const literalOf = (text: string): string => `E'${text.replace(/['\\]/g, '$&$&')}'`;

const positionOf = ({ value, isCalled }: Sequence): string => `${value} ${isCalled}`;

function checksumsOf({ contents, sequences, schema }: PostgresState): Checksums {
  return new Map([
    ...[...contents].map(([name, { digest }]) => [`the rows of ${name}`, digest] as const),
    ...sequences.map(
      (sequence) => [`the sequence ${sequence.name}`, positionOf(sequence)] as const,
    ),
    ...schema.unrestorable,
  ]);
}

/** Describes a change between the two states that a restore cannot undo, if there is one. */
export function lastingEffect(before: PostgresState, after: PostgresState): string | undefined {
  const changed = differing(checksumsOf(before), checksumsOf(after));
  const mayBeUsed = ({ name, tables }: Schema['sequences'][number]): boolean =>
    changed.includes(`the sequence ${name}`) ||
    tables.some((table) => changed.includes(`the rows of ${table}`));
  const cached = after.schema.sequences.filter(({ isCached }) => isCached).find(mayBeUsed);
  if (cached !== undefined)
    return `it may use the sequence ${cached.name}, whose cache cannot be put back. Give it CACHE 1`;
  return lasting(differing(before.schema.unrestorable, after.schema.unrestorable)[0]);
}

export const reasonOf = (error: Error): string =>
  error instanceof Refusal ? error.message : `PostgreSQL says: ${postgresErrorText(error)}`;

/** What is known of the tables, so that one is read and rehearsed again only if it has changed. */
export class Memory {
  readonly contents = new Map<string, Content>();
  readonly digests = new Map<string, Digest>();
  readonly rehearsed = new Map<string, Content>();
  #catalogue: Checksums = new Map();

  /** Forgets everything if the schema is not that of the last call. */
  keepFor({ unrestorable }: Schema): void {
    if (differing(this.#catalogue, unrestorable).length === 0) return;
    this.#catalogue = unrestorable;
    for (const map of [this.contents, this.digests, this.rehearsed]) map.clear();
  }
}

export class PostgresRows {
  readonly #admin: Client;
  readonly #schema: Schema;
  readonly #memory: Memory;

  constructor(admin: Client, schema: Schema, memory: Memory) {
    this.#admin = admin;
    this.#schema = schema;
    this.#memory = memory;
    memory.keepFor(schema);
  }

  static async open(admin: Client, memory: Memory): Promise<PostgresRows> {
    return new PostgresRows(admin, await readSchema(admin), memory);
  }

  save(): Promise<PostgresState> {
    return this.#transaction('begin isolation level repeatable read', 'commit', async () => {
      const { digests, layouts } = await this.#readDigests();
      const rowCount = [...digests.values()].reduce(
        (sum, digest) => sum + Number.parseInt(digest, 10),
        0,
      );
      if (rowCount > savedRowsMax) throw tooManyRows();
      requireSmallEnough(
        new Map([...this.#memory.digests].map(([name, { size }]) => [name, size])),
      );
      const changed = [...digests].filter(
        ([name, digest]) => this.#memory.contents.get(name)?.digest !== digest,
      );
      const results = await this.#queryAll([
        ...changed.map(
          ([name]) =>
            `select (t.*)::text as record, to_jsonb(t.*)::text as json from only ${name} t`,
        ),
        ...this.#sequenceQueries(),
      ]);
      for (const [name, digest] of changed) {
        const tableRows = results.shift()!;
        const records = tableRows.map(({ record }) => record!);
        this.#memory.contents.set(name, {
          digest,
          records,
          rows: tableRows.map(({ json }) => parseRow(json!)),
        });
      }
      return {
        tables: joinPartitions(
          this.#schema.tables.map(({ name, root }) => [
            root,
            this.#memory.contents.get(name)!.rows,
          ]),
        ),
        keys: new Map(this.#schema.tables.map(({ root, key }) => [root, key])),
        contents: new Map(this.#memory.contents),
        layouts,
        sequences: results.flat() as unknown as Sequence[],
        schema: this.#schema,
      };
    });
  }

  /**
   * Runs the action in a transaction that lets other connections read, but not write. A foreign
   * transaction that stays open can withhold the locks, and the action then runs without them.
   */
  async exclusively<T>(action: () => Promise<T>): Promise<T> {
    const names = this.#schema.tables.map(({ name }) => `only ${name}`);
    const lock = (): Promise<unknown> =>
      this.#admin.query(
        `savepoint locks; lock ${names} in share row exclusive mode; release locks`,
      );
    const unlock = (): Promise<unknown> => this.#admin.query('rollback to locks');
    return this.#transaction('begin isolation level read committed', 'commit', async () => {
      // The second attempt follows a deadlock.
      if (names.length > 0)
        await lock().catch(({ code }) =>
          unlock().then(() => code === deadlockDetected && lock().catch(unlock)),
        );
      lockHolders.add(this.#admin);
      return action().finally(() => lockHolders.delete(this.#admin));
    });
  }

  /** Rewrites the tables whose rows have not passed yet, in a transaction that is rolled back. */
  async rehearse(state: PostgresState): Promise<void> {
    const { rehearsed } = this.#memory;
    const names = [...state.contents].flatMap(([name, content]) =>
      rehearsed.get(name) === content ? [] : [name],
    );
    const attempt = (tables: readonly string[]): Promise<void> =>
      this.#transaction('begin', 'rollback', async () => {
        await this.#rewrite(state, tables);
        requireSame(state.schema.unrestorable, (await readSchema(this.#admin)).unrestorable);
      });
    await attempt(names).catch(async (error) => {
      // The server seldom names the table, so each is tried with as few others as possible.
      const size = (name: string): number => this.#withTiedTables([name]).size;
      for (const name of names.sort((first, second) => size(first) - size(second)))
        await attempt([name]).catch((cause) => {
          throw new Refusal(`the rows of ${name} could not be put back: ${reasonOf(cause)}`);
        });
      throw error;
    });
    for (const [name, content] of state.contents) rehearsed.set(name, content);
    await this.#setSequences(state, false);
  }

  async restore(state: PostgresState, marksSequences: boolean): Promise<void> {
    await this.#transaction('begin', 'commit', async () =>
      this.#rewrite(state, await this.#tablesThatDiffer(state)),
    );
    await this.#setSequences(state, marksSequences);
  }

  /**
   * Rewrites the tables whose rows are stored in other places than before. It uses `truncate`,
   * which is slower than `delete`, but leaves no gaps into which later rows would go.
   */
  async reorder(state: PostgresState): Promise<void> {
    await this.#resetCachedSequences(state);
    await this.#transaction('begin', 'commit', async () => {
      const { layouts } = await this.#readDigests();
      const moved = [...layouts].filter(([name, layout]) => state.layouts.get(name) !== layout);
      await this.#rewrite(
        state,
        moved.map(([name]) => name),
        true,
      );
    });
  }

  /**
   * Throws unless the checksums are the state's. It needs a new object, with a freshly read schema.
   */
  async verify(state: PostgresState): Promise<void> {
    // The proof rests on no earlier digest, but a table with an unchanged digest is not read again.
    this.#memory.digests.clear();
    for (const { name } of this.#schema.tables)
      if (state.contents.has(name)) this.#memory.contents.set(name, state.contents.get(name)!);
    requireSame(checksumsOf(state), checksumsOf(await this.save()));
  }

  /** The tables, and all tables that must be rewritten with them. See `Schema.ties`. */
  #withTiedTables(tables: readonly string[]): ReadonlySet<string> {
    const names = new Set(tables);
    for (const table of names)
      for (const { name, other } of this.#schema.ties) if (name === table) names.add(other);
    return names;
  }

  /** Replaces the rows of these tables and their tied tables with the state's, and checks them. */
  async #rewrite(
    state: PostgresState,
    changed: readonly string[],
    truncates = false,
  ): Promise<void> {
    if (changed.length === 0) return;
    const names = this.#withTiedTables(changed);
    const tables = this.#schema.tables.filter(({ name }) => names.has(name));
    const obstacles = this.#schema.obstacles.filter(({ name }) => names.has(name));
    // The server checks foreign keys at the end of a statement, so all tables change in one.
    const asOneStatement = (statements: readonly string[]): string[] =>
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
    await this.#queryAll([
      'set constraints all immediate',
      ...obstacles.map(({ disable }) => disable),
      ...(truncates
        ? [`truncate ${tables.map(({ name }) => `only ${name}`).join(', ')}`]
        : asOneStatement(tables.map(({ name }) => `delete from only ${name}`))),
      ...asOneStatement(inserts),
      ...obstacles.map(({ enable }) => enable),
    ]);
    const wrong = (await this.#tablesThatDiffer(state)).find(
      (name) => state.contents.get(name)?.digest !== unknownChecksum,
    );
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

  /** Sets each sequence without a cache to its saved position, or to `sequenceMark` if asked to. */
  async #setSequences({ sequences }: PostgresState, marksSequences: boolean): Promise<void> {
    await this.#queryAll(
      sequences.flatMap((sequence) => {
        const definition = this.#schema.sequences.find(({ name }) => name === sequence.name);
        if (definition === undefined || definition.isCached) return [];
        const value =
          marksSequences && definition.isMarkable ? String(sequenceMark) : sequence.value;
        return this.#setval({ ...sequence, value });
      }),
    );
  }

  /**
   * Puts back the sequences that have moved, if any sequence has a cache. RESTART empties the
   * sessions' caches, whose numbers would otherwise be handed out twice.
   */
  async #resetCachedSequences({ sequences }: PostgresState): Promise<void> {
    if (!this.#schema.sequences.some(({ isCached }) => isCached)) return;
    const current = (await this.#queryAll(this.#sequenceQueries())).flat() as unknown as Sequence[];
    const moved = sequences.filter((saved) =>
      current.some(
        (sequence) => sequence.name === saved.name && positionOf(sequence) !== positionOf(saved),
      ),
    );
    await this.#queryAll(
      moved.flatMap((sequence) => [
        `alter sequence ${sequence.name} restart`,
        this.#setval(sequence),
      ]),
    );
  }

  /** The tables whose rows are not the state's. A table that the state lacks must be empty. */
  async #tablesThatDiffer({ contents }: PostgresState): Promise<readonly string[]> {
    const { digests } = await this.#readDigests();
    return [...digests.keys()].filter(
      (name) => (contents.get(name)?.digest ?? emptyDigest) !== digests.get(name),
    );
  }

  async #readDigests(): Promise<Record<'digests' | 'layouts', ReadonlyMap<string, string>>> {
    const names = this.#schema.tables.map(({ name }) => name);
    const all = await readDigests(this.#admin, names, this.#memory.digests);
    const column = (key: 'digest' | 'layout'): ReadonlyMap<string, string> =>
      new Map([...all].map(([name, digest]) => [name, digest[key]]));
    return { digests: column('digest'), layouts: column('layout') };
  }

  #queryAll(statements: readonly string[]): Promise<Record<string, string>[][]> {
    return queryAll(this.#admin, statements);
  }

  async #transaction<T>(begin: string, end: string, action: () => Promise<T>): Promise<T> {
    const undo = 'rollback to part; release part';
    const [opening, ending, rollback] = lockHolders.has(this.#admin)
      ? ['savepoint part', end === 'commit' ? 'release part' : undo, undo]
      : [begin, end, 'rollback'];
    await this.#admin.query(opening);
    try {
      const result = await action();
      await this.#admin.query(ending);
      return result;
    } catch (error) {
      await this.#admin.query(rollback).catch(() => {});
      throw error;
    }
  }
}
