/**
 * Saves the rows, counters and sequences of a MySQL database, and puts them back. A table is
 * rewritten only after a rehearsal has given the checksum of its saved rows.
 */
import { sequenceMark, type Tables } from '../../oracles/generated.ts';
import { type Checksums, differing, lasting, requireSame, unknownChecksum } from './checksums.ts';
import { mysqlErrorText } from './error-text.ts';
import { type Position, positionOf, readSequence, setSequence } from './mariadb-sequences.ts';
import { MysqlAdmin, quoted, type Rows } from './mysql-admin.ts';
import { readSchema, type Schema, type Table, tableFilter } from './mysql-schema.ts';
import { keysOf, tablesOf } from './mysql-tables.ts';
import { firedTriggers, MysqlTriggers } from './mysql-triggers.ts';
import {
  checksumQuery,
  emptyChecksum,
  insertsOf,
  selected,
  sizeQuery,
  stringLiteral,
} from './mysql-values.ts';
import { Refusal, savedRowsMax, scratchName, tooManyRows } from './server.ts';
import { requireSmallEnough } from './size-limit.ts';

/** What the server reports of a state. The keys are the names of tables and sequences. */
interface Summary {
  readonly schema: Schema;
  readonly checksums: Checksums;
  readonly counters: ReadonlyMap<string, string>;
  readonly sequences: ReadonlyMap<string, string>;
}

export interface SavedRows extends Summary {
  readonly tables: Tables;
  readonly keys: ReadonlyMap<string, readonly string[]>;
  readonly rows: ReadonlyMap<string, Rows>;
}

const mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES';
/**
 * MySQL 8 caches the counters. MariaDB takes that comment for a version that it has not reached.
 */
const setup = `set sql_mode = '${mode}', time_zone = '+00:00', foreign_key_checks = 0, autocommit = 1,
  sql_safe_updates = 0 /*!80003 , information_schema_stats_expiry = 0 */;
  set session transaction isolation level read committed`;
const snapshot =
  'set transaction isolation level repeatable read; start transaction with consistent snapshot';

const labelled = (label: string, values: Checksums): [string, string][] =>
  [...values].map(([name, value]) => [`${label} ${name}`, value]);

const rowsOf = (checksums: Checksums): Checksums => new Map(labelled('the rows of', checksums));

const allChecksums = ({ schema, checksums, counters, sequences }: Summary): Checksums =>
  new Map([
    ...rowsOf(checksums),
    ...labelled('the counter of', counters),
    ...labelled('the sequence', sequences),
    ...schema.tables.map(
      (table) => [`the triggers or columns of ${table.name}`, definitionOf(table)] as const,
    ),
  ]);

const definitionOf = ({ columns, triggers }: Table): string => JSON.stringify([columns, triggers]);

/** A table that is newer than a state is empty in that state. */
const checksumIn = ({ checksums }: Summary, { name }: Table): string =>
  checksums.get(name) ?? emptyChecksum;

export const reasonOf = (error: Error & { errno?: number }): string =>
  error instanceof Refusal
    ? error.message
    : `MySQL says: ${mysqlErrorText(error.errno, error.message)}`;

const refusing =
  (what: string) =>
  (error: Error): never => {
    throw new Refusal(`${what} could not be put back: ${reasonOf(error)}`, 'database-setup');
  };

export function lastingEffect(before: SavedRows, after: SavedRows): string | undefined {
  const now = new Map(after.schema.tables.map((table) => [table.name, definitionOf(table)]));
  const altered = before.schema.tables.find((one) => now.get(one.name) !== definitionOf(one));
  if (altered !== undefined) return lasting(`the definition of ${altered.name}`);
  const fixed = after.schema.tables.find(
    (table) => table.obstacle && checksumIn(before, table) !== checksumIn(after, table),
  );
  return lasting(fixed && `${fixed.name}, a table with ${fixed.obstacle}`);
}

export class MysqlRows {
  readonly admin: MysqlAdmin;
  readonly #triggers: MysqlTriggers;
  #schema: Schema | undefined;
  /** The rows that were read last, with their bytes, under the table's definition and checksum. */
  #known = new Map<string, { readonly rows: Rows; readonly size: number }>();
  /** For each table, the definition and the checksum of its last successful rehearsal. */
  readonly #rehearsed = new Map<string, string>();
  #positions: readonly Position[] = [];
  #holdsLocks = false;

  constructor(url: string) {
    this.admin = new MysqlAdmin(url, setup);
    this.#triggers = new MysqlTriggers(this.admin, mode);
  }

  forgetSchema(): void {
    this.#schema = undefined;
  }

  async save(): Promise<SavedRows> {
    const { tables } = await this.#readSchema();
    const rows = new Map<string, Rows>();
    return this.#transaction(snapshot, 'commit', async () => {
      const summary = await this.#summary();
      const counts = [...summary.checksums.values()].map((one) => Number.parseInt(one, 10));
      if (counts.reduce((sum, count) => sum + count, 0) > savedRowsMax) throw tooManyRows();
      const keyOf = (table: Table): string =>
        JSON.stringify([table.name, table.columns, summary.checksums.get(table.name)]);
      const earlier = this.#known;
      const sizes = new Map<string, number>();
      for (const table of tables) {
        const size =
          earlier.get(keyOf(table))?.size ?? (await this.admin.rows(sizeQuery(table)))[0]![0];
        sizes.set(table.name, Number(size));
      }
      requireSmallEnough(sizes);
      this.#known = new Map();
      for (const table of tables) {
        const { name, columns } = table;
        const query = `select ${columns.map(selected)} from ${quoted(name)}`;
        rows.set(name, earlier.get(keyOf(table))?.rows ?? (await this.admin.rows(query)));
        this.#known.set(keyOf(table), { rows: rows.get(name)!, size: sizes.get(name)! });
      }
      return { ...summary, tables: tablesOf(tables, rows), keys: keysOf(tables), rows };
    });
  }

  /**
   * Runs the action while no other connection can use the tables. It runs without the locks if the
   * user lacks the privilege LOCK TABLES, or if a foreign transaction stays open.
   */
  async exclusively<T>(action: () => Promise<T>): Promise<T> {
    const { tables, sequences } = await this.#readSchema();
    const names = [...tables.map(({ name }) => name), ...sequences];
    this.#holdsLocks = await this.admin
      .all(`lock tables ${names.map((name) => `${quoted(name)} write`)}`)
      .then(
        () => true,
        () => false,
      );
    try {
      return await action();
    } finally {
      this.#holdsLocks = false;
      await this.admin.all('unlock tables');
    }
  }

  /** Throws a Refusal if the user lacks a privilege that a restore needs. */
  async requirePrivileges(): Promise<void> {
    for (const table of (await this.#readSchema()).tables) {
      const { name, columns } = table;
      const foreign = firedTriggers(table).find(({ isOwn }) => !isOwn);
      if (foreign !== undefined)
        throw new Refusal(
          `the trigger ${foreign.name} of ${name} would fire when rows are put back, and another user has defined it. Connect as that user`,
          'database-setup',
        );
      const column = quoted(columns.find(({ isGenerated }) => !isGenerated)!.name);
      const needs = [
        `delete from ${quoted(name)} where false`,
        `insert into ${quoted(name)} (${column}) select ${column} from ${quoted(name)} where false`,
        ...(columns.some(({ isCounter }) => isCounter) ? [`alter table ${quoted(name)}`] : []),
      ];
      // The server checks the privileges of a statement when it prepares it.
      await this.admin
        .all(needs.map((sql) => `prepare rehearsal from ${stringLiteral(sql)}`).join(';'))
        .catch(refusing(`the rows of ${name}`));
    }
  }

  /** Throws a Refusal unless this state, the current one, can be put back exactly. */
  async rehearse(saved: SavedRows): Promise<void> {
    await this.requirePrivileges();
    const tables = saved.schema.tables.filter(({ obstacle }) => obstacle === undefined);
    // A trigger that the user may not see can move a counter, which no rollback undoes.
    await this.#rehearseTables(tables, saved).finally(() => this.#setCounters(saved, false));
    const [problem] = await this.findSequences();
    if (problem !== undefined) throw problem;
  }

  /** Notes where later restores put the sequences. Returns the reason for each that they cannot. */
  async findSequences(): Promise<readonly Error[]> {
    const positions: Position[] = [];
    const problems: Error[] = [];
    for (const name of (await this.#readSchema()).sequences)
      await positionOf(this.admin, name)
        .catch(refusing(`the sequence ${name}`))
        .then(
          (position) => positions.push(position),
          (error) => problems.push(error),
        );
    this.#positions = positions;
    return problems;
  }

  /** The triggers must have been rehearsed. With `marksSequences`, ids continue from the mark. */
  async restore(saved: SavedRows, marksSequences = false): Promise<void> {
    if (await this.#triggers.createDropped()) this.forgetSchema();
    let changed = await this.#changed(saved);
    // A second pass undoes the writes of a trigger that the user may not see.
    for (let pass = 0; pass < 2 && changed.length > 0; pass++) {
      await this.#write(
        changed.filter(({ obstacle }) => obstacle === undefined),
        saved,
      );
      changed = (await this.#changed(saved)).filter(
        (table) => checksumIn(saved, table) !== unknownChecksum,
      );
    }
    await this.setSequences(saved, marksSequences);
    if (changed.length > 0)
      throw new Refusal(`the checksum of ${changed[0]!.name} differs after a restore`);
  }

  /**
   * Undoes `setSequences` with the mark. A counter cannot go back below the ids in its table, so
   * the rows go back too. A table that would not come back exactly only loses its marked rows.
   */
  async unmark(saved: SavedRows): Promise<void> {
    const exact: Table[] = [];
    for (const table of await this.#changed(saved)) {
      const { name, columns, obstacle } = table;
      const counter = columns.find(({ isCounter }) => isCounter);
      const isExact =
        obstacle === undefined &&
        (await this.#rehearseTables([table], saved).then(
          () => true,
          () => false,
        ));
      if (isExact) exact.push(table);
      else if (counter !== undefined && Number(saved.counters.get(name)) <= sequenceMark)
        await this.admin.all(
          `delete from ${quoted(name)} where ${quoted(counter.name)} > ${sequenceMark}`,
        );
    }
    await this.#write(exact, saved);
    await this.setSequences(saved, false);
    const [wrong] = (await this.#changed(saved)).filter((table) => exact.includes(table));
    if (wrong !== undefined)
      throw new Refusal(`the checksum of ${wrong.name} differs after a restore`, 'database-setup');
  }

  async setSequences(saved: SavedRows, isMarked: boolean): Promise<void> {
    await this.#setCounters(saved, isMarked);
    for (const position of this.#positions) await setSequence(this.admin, position, isMarked);
  }

  async verify(saved: SavedRows): Promise<void> {
    this.#schema = undefined;
    requireSame(allChecksums(saved), allChecksums(await this.#summary()));
  }

  async #readSchema(): Promise<Schema> {
    this.#schema ??= await readSchema(this.admin);
    return this.#schema;
  }

  async #summary(): Promise<Summary> {
    const schema = await this.#readSchema();
    const sequences = new Map<string, string>();
    for (const name of schema.sequences)
      sequences.set(name, await readSequence(this.admin, name).then(String, () => 'hidden'));
    const checksums = await this.#checksums(schema.tables);
    return { schema, checksums, counters: await this.#counters(), sequences };
  }

  async #checksums(tables: readonly Table[]): Promise<Checksums> {
    const results = tables.length ? await this.admin.all(tables.map(checksumQuery).join(';')) : [];
    return new Map(tables.map(({ name }, at) => [name, String(results[at])]));
  }

  async #changed(saved: SavedRows): Promise<readonly Table[]> {
    const { tables } = await this.#readSchema();
    const checksums = await this.#checksums(tables);
    return tables.filter((table) => checksums.get(table.name) !== checksumIn(saved, table));
  }

  /** MySQL may show no counter for a table that has never had a row. */
  async #counters(): Promise<Summary['counters']> {
    const query = `select table_name, auto_increment from information_schema.tables where ${tableFilter}`;
    return new Map((await this.admin.rows(query)).map(([name, next]) => [name!, next ?? '1']));
  }

  async #setCounters(saved: SavedRows, marks: boolean): Promise<void> {
    const counters = await this.#counters();
    for (const { name, columns } of (await this.#readSchema()).tables) {
      const counter = saved.counters.get(name);
      const fitsMark = columns.some(({ isCounter, type }) => isCounter && /^(big)?int$/.test(type));
      const isMarked = marks && fitsMark && Number(counter) <= sequenceMark;
      const wanted = isMarked ? String(sequenceMark + 1) : counter;
      if (wanted && wanted !== counters.get(name))
        await this.admin.all(`alter table ${quoted(name)} auto_increment = ${wanted}`);
    }
  }

  /**
   * A table is rewritten in a transaction that is rolled back, which also shows the effects of
   * triggers that the user may not see. If that would harm it, a scratch table takes its place.
   */
  async #rehearseTables(tables: readonly Table[], saved: SavedRows): Promise<void> {
    const keyOf = (table: Table): string => definitionOf(table) + checksumIn(saved, table);
    const due = tables.filter((table) => this.#rehearsed.get(table.name) !== keyOf(table));
    const inPlace = due.filter((one) => one.isTransactional && firedTriggers(one).length === 0);
    for (const table of due.filter((one) => !inPlace.includes(one)))
      await this.#rehearseOnCopy(table, saved).catch(refusing(`the rows of ${table.name}`));
    if (inPlace.length > 0) await this.#rehearseInPlace(inPlace, saved);
    for (const table of due) this.#rehearsed.set(table.name, keyOf(table));
  }

  async #rehearseInPlace(tables: readonly Table[], saved: SavedRows): Promise<void> {
    const all = (await this.#readSchema()).tables;
    const wanted = new Map(await this.#checksums(all));
    const found = await this.#transaction('begin', 'rollback', async () => {
      for (const table of tables) {
        wanted.set(table.name, checksumIn(saved, table));
        await this.#fill(table, saved.rows.get(table.name)).catch(
          refusing(`the rows of ${table.name}`),
        );
      }
      return this.#checksums(all);
    });
    const [wrong] = differing(wanted, found);
    if (wrong !== undefined) refusing(`the rows of ${wrong}`)(inexact(all, wrong));
  }

  async #rehearseOnCopy(table: Table, saved: SavedRows): Promise<void> {
    const copy = { ...table, name: scratchName };
    const drop = `drop table if exists ${scratchName}`;
    await this.admin.all(`${drop}; create table ${scratchName} like ${quoted(table.name)}`);
    try {
      await this.#fill(copy, saved.rows.get(table.name));
      const checksum = (await this.#checksums([copy])).get(scratchName);
      if (checksum !== checksumIn(saved, table)) throw inexact([table], table.name);
      await this.#triggers.rehearse(table);
    } finally {
      await this.admin.all(drop);
    }
  }

  async #fill(table: Table, rows: Rows = []): Promise<void> {
    await this.admin.all(`delete from ${quoted(table.name)}`);
    for (const sql of insertsOf(table, rows)) await this.admin.all(sql);
  }

  #write(tables: readonly Table[], saved: SavedRows): Promise<void> {
    const fill = async (isTransactional: boolean): Promise<void> => {
      for (const table of tables.filter((one) => one.isTransactional === isTransactional))
        await this.#fill(table, saved.rows.get(table.name)).catch(
          refusing(`the rows of ${table.name}`),
        );
    };
    return this.#triggers.without(tables, async () => {
      // With GTIDs, MySQL refuses a transaction that also changes a table such as MyISAM's.
      await fill(false);
      await this.#transaction('begin', 'commit', () => fill(true));
    });
  }

  async #transaction<T>(begin: string, end: string, action: () => Promise<T>): Promise<T> {
    // BEGIN would release the locks of LOCK TABLES.
    const [opening, closing] = this.#holdsLocks
      ? ['set autocommit = 0', '; set autocommit = 1']
      : [begin, ''];
    await this.admin.all(opening);
    try {
      const result = await action();
      await this.admin.all(end + closing);
      return result;
    } catch (error) {
      await this.admin.all(`rollback${closing}`).catch(() => {});
      throw error;
    }
  }
}

function inexact(tables: readonly Table[], name: string): Refusal {
  const json = tables.find((one) => one.name === name)?.columns.find(({ type }) => type === 'json');
  const cause = json
    ? `A decimal or a date in the JSON column ${json.name} does not survive its text form`
    : 'The cause may be a generated column, or a trigger that the user may not see';
  return new Refusal(`a rehearsal changes their checksum. ${cause}`);
}
