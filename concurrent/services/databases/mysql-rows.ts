/** Saves the rows and the AUTO_INCREMENT counters of a MySQL database, and puts them back. */
import { sequenceMark, type Tables } from '../../oracles/generated.ts';
import { MysqlAdmin, quoted, type Rows } from './mysql-admin.ts';
import {
  literalOf,
  plainOf,
  readSchema,
  selected,
  stringLiteral,
  type Table,
  tableFilter,
} from './mysql-schema.ts';
import { Refusal, savedRowsMax, tooManyRows } from './server.ts';

export interface SavedRows {
  readonly tables: Tables;
  readonly rows: ReadonlyMap<string, Rows>;
  readonly counters: ReadonlyMap<string, string | null>;
}

const mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES';
/**
 * MySQL 8 caches the counters. MariaDB takes that comment for a version that it has not reached.
 */
const setup = `set sql_mode = '${mode}', time_zone = '+00:00', foreign_key_checks = 0, autocommit = 1,
  sql_safe_updates = 0 /*!80003 , information_schema_stats_expiry = 0 */;
  set session transaction isolation level read committed`;
/** Well below the smallest usual `max_allowed_packet`. */
const insertLengthMax = 1 << 18;

function* insertsOf({ name, columns }: Table, rows: Rows): Generator<string> {
  const stored = [...columns.entries()].filter(([, { isGenerated }]) => !isGenerated);
  const head = `insert into ${quoted(name)} (${stored.map(([, one]) => quoted(one.name))}) values `;
  let values = '';
  for (const [index, row] of rows.entries()) {
    values += `,(${stored.map(([at, column]) => literalOf(column, row[at] ?? null))})`;
    if (values.length < insertLengthMax && index < rows.length - 1) continue;
    yield head + values.slice(1);
    values = '';
  }
}

/** A generated id cannot be compared, so each row includes the rows that it refers to. */
function tablesOf(schema: readonly Table[], saved: ReadonlyMap<string, Rows>): Tables {
  const plain = new Map(
    schema.map(({ name, columns }) => [
      name,
      saved
        .get(name)!
        .map((row) =>
          Object.fromEntries(columns.map((one, at) => [one.name, plainOf(one, row[at] ?? null)])),
        ),
    ]),
  );
  const withReferences = ({ name, foreignKeys }: Table): readonly object[] => {
    const rows = plain.get(name)!.map((row) => ({ ...row }));
    for (const [key, { table, columns }] of foreignKeys) {
      const keyOf = (row: Record<string, unknown>, side: 0 | 1): string =>
        JSON.stringify(columns.map((pair) => row[pair[side]]));
      const others = new Map(plain.get(table)?.map((row) => [keyOf(row, 1), row]));
      // MySQL lets a constraint have the name of a column.
      for (const row of rows)
        row[key in row ? `${key} row` : key] = columns.some(([own]) => row[own] === null)
          ? null
          : (others.get(keyOf(row, 0)) ?? null);
    }
    return rows;
  };
  return Object.fromEntries(schema.map((table) => [table.name, withReferences(table)]));
}

export class MysqlRows {
  readonly admin: MysqlAdmin;
  #schema: readonly Table[] | undefined;

  constructor(url: string) {
    this.admin = new MysqlAdmin(url, setup);
  }

  forgetSchema(): void {
    this.#schema = undefined;
  }

  async save(): Promise<SavedRows> {
    const rows = await this.#read();
    return { tables: tablesOf(this.#schema!, rows), rows, counters: await this.#counters() };
  }

  /** Throws a Refusal if the user could not restore every table. */
  async rehearse(): Promise<void> {
    for (const { name, columns, triggers } of await this.#tables()) {
      const foreign = triggers.find(({ isOwn }) => !isOwn);
      if (foreign !== undefined)
        throw new Refusal(
          `The trigger ${foreign.name} would fire when rows are put back, and another user has defined it. Connect as that user.`,
          'database-setup',
        );
      const table = quoted(name);
      const column = quoted(columns.find(({ isGenerated }) => !isGenerated)!.name);
      const needs = [
        `delete from ${table} where false`,
        `insert into ${table} (${column}) select ${column} from ${table} where false`,
        ...(columns.some(({ isCounter }) => isCounter) ? [`alter table ${table}`] : []),
      ];
      // The server checks the privileges of a statement when it prepares it.
      await this.admin
        .all(needs.map((sql) => `prepare rehearsal from ${stringLiteral(sql)}`).join(';'))
        .catch(({ message }) => {
          throw new Refusal(
            `The rows of ${name} could not be put back: ${message}.`,
            'database-setup',
          );
        });
    }
  }

  /** With `marksSequences`, new ids continue from `sequenceMark`. */
  async restore(saved: SavedRows, marksSequences = false): Promise<void> {
    const now = await this.#read();
    const changed = this.#schema!.filter(
      ({ name }) => JSON.stringify(now.get(name)) !== JSON.stringify(saved.rows.get(name) ?? []),
    );
    if (changed.length > 0) await this.#withoutTriggers(changed, () => this.#write(changed, saved));
    const counters = await this.#counters();
    for (const { name, columns } of this.#schema!) {
      const own = saved.counters.get(name);
      const fitsMark = columns.some(({ isCounter, type }) => isCounter && /^(big)?int$/.test(type));
      const isMarked = marksSequences && fitsMark && Number(own) <= sequenceMark;
      const wanted = isMarked ? String(sequenceMark + 1) : own;
      if (wanted && wanted !== counters.get(name))
        await this.admin.all(`alter table ${quoted(name)} auto_increment = ${wanted}`);
    }
  }

  async #tables(): Promise<readonly Table[]> {
    this.#schema ??= await readSchema(this.admin);
    return this.#schema;
  }

  async #read(): Promise<ReadonlyMap<string, Rows>> {
    const rows = new Map<string, Rows>();
    let left = savedRowsMax;
    for (const { name, columns } of await this.#tables()) {
      const query = `select ${columns.map(selected)} from ${quoted(name)} limit ${left + 1}`;
      rows.set(name, await this.admin.rows(query));
      left -= rows.get(name)!.length;
      if (left < 0) throw tooManyRows();
    }
    return rows;
  }

  async #counters(): Promise<SavedRows['counters']> {
    const query = `select table_name, auto_increment from information_schema.tables where ${tableFilter}`;
    return new Map((await this.admin.rows(query)).map(([name, next = null]) => [name!, next]));
  }

  async #write(tables: readonly Table[], saved: SavedRows): Promise<void> {
    const { admin } = this;
    const write = async (table: Table): Promise<void> => {
      await admin.all(`delete from ${quoted(table.name)}`);
      for (const sql of insertsOf(table, saved.rows.get(table.name) ?? [])) await admin.all(sql);
    };
    // With GTIDs, MySQL refuses a transaction that also changes a table such as MyISAM's.
    for (const table of tables) if (!table.isTransactional) await write(table);
    await admin.all('begin');
    try {
      for (const table of tables) if (table.isTransactional) await write(table);
      await admin.all('commit');
    } catch (error) {
      await admin.all('rollback').catch(() => {});
      throw error;
    }
  }

  /** MySQL cannot disable a trigger, so it is dropped and created again. */
  async #withoutTriggers(tables: readonly Table[], work: () => Promise<void>): Promise<void> {
    const { admin } = this;
    const definitions: Rows[number][] = [];
    if (tables.some(({ triggers }) => triggers.length > 0)) await this.rehearse();
    try {
      for (const { name } of tables.flatMap(({ triggers }) => triggers)) {
        const [definition] = await admin.rows(`show create trigger ${quoted(name)}`);
        await admin.all(`drop trigger ${quoted(name)}`);
        definitions.push(definition!);
      }
      await work();
    } finally {
      for (const [, ownMode, sql, , collation] of definitions) {
        await admin.all(`set sql_mode = '${ownMode}', collation_connection = '${collation}'`);
        await admin
          .all(sql!)
          .finally(() => admin.all(`set sql_mode = '${mode}'; set names utf8mb4`));
      }
    }
  }
}
