/** The adapter for MySQL and MariaDB. */

import type { Tables } from '../../oracles/generated.ts';
import {
  type Checksums,
  differing,
  lasting,
  requireSame,
  unknownChecksum,
} from '../../services/databases/checksums.ts';
import { mysqlErrorText } from '../../services/databases/error-text.ts';
import { openMysql } from '../../services/databases/mysql.ts';
import type { MysqlAdmin } from '../../services/databases/mysql-admin.ts';
import { linkedDatabases, readCatalogue } from '../../services/databases/mysql-catalogue.ts';
import { type Command, MysqlProtocol } from '../../services/databases/mysql-protocol.ts';
import {
  lastingEffect,
  MysqlRows,
  reasonOf,
  type SavedRows,
} from '../../services/databases/mysql-rows.ts';
import { plainRowsOf } from '../../services/databases/mysql-tables.ts';
import {
  type Catalogue,
  contentOf,
  keywordsOf,
  mayWrite,
  namedDatabases,
  tokensOf,
  withoutValues,
} from '../../services/databases/mysql-text.ts';
import { Backlog, Refusal } from '../../services/databases/server.ts';
import { mentions } from '../write.ts';
import {
  type Adapter,
  type Consequence,
  type Counts,
  type Divided,
  type Indirection,
  type Kept,
  type Sharing,
  type Statement,
  type Wire,
  withKept,
} from './adapter.ts';
import { HiddenChanges, type Lexer } from './hidden-changes.ts';
import { asksAboutStatement, DelayedCommit, isDivisible, undividedRaces } from './mysql-commit.ts';
import { WriteCounter } from './mysql-counts.ts';
import { readDefinitions, readTableDefinitions } from './mysql-definitions.ts';
import { OtherDatabases } from './mysql-elsewhere.ts';
import { type LookElsewhere, MysqlWitness } from './mysql-witness.ts';
import { schemaChangeOf } from './schema-changes.ts';

/** A write that names the database of its table, which need not be that of the connection. */
const qualifiedTarget =
  /^\s*(?:update|insert|replace|delete)(?:\s+(?:ignore|into|from))*\s+`?([\w$-]+)`?\./i;

/**
 * The database that a write names before its table. It is undefined if the SQL has several
 * statements, because a later one may write to the connection's database.
 */
function targetDatabaseOf(sql: string): string | undefined {
  const [, target] = qualifiedTarget.exec(sql) ?? [];
  return target === undefined || /; [^;]/.test(keywordsOf(sql)) ? undefined : target;
}

/** The SQL of each statement that may write, with its quoted names. */
const sqlOfWrites = new WeakMap<Statement, string>();

const noSuchDatabase = 1049;

class MysqlWire implements Wire {
  readonly #protocol = new MysqlProtocol();
  readonly #counter = new WriteCounter(this.#protocol);
  readonly #commands = new WeakMap<Statement, readonly Command[]>();
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  #delayed: DelayedCommit | undefined;

  get id(): number {
    return this.#protocol.id;
  }

  get isBusy(): boolean {
    return this.#protocol.isBusy;
  }

  get isInTransaction(): boolean {
    return this.#protocol.isInTransaction || this.#delayed !== undefined;
  }

  get isOpaque(): boolean {
    return this.#protocol.opacity !== undefined;
  }

  get result(): string {
    const { error, count } = this.#protocol.answer;
    if (error !== undefined) return `error: ${mysqlErrorText(error.code, error.message)}`;
    return count === undefined ? '' : `${count} row${count === 1 ? '' : 's'}`;
  }

  split(bytes: Buffer): readonly Statement[] {
    const backlog = this.#fromClient;
    backlog.add(bytes);
    const commands = [...this.#protocol.split(backlog)];
    if (this.isOpaque) commands.push({ bytes: backlog.take(backlog.bytes.length) });
    return commands.map((command) => {
      const { sql } = command;
      const statement: Statement = {
        bytes: command.bytes,
        text: sql && withoutValues(sql),
        mayWrite: sql !== undefined && mayWrite(sql),
        database: targetDatabaseOf(sql ?? '') ?? command.database,
      };
      this.#commands.set(statement, [command]);
      if (statement.mayWrite) sqlOfWrites.set(statement, sql!);
      return statement;
    });
  }

  sent(statement: Statement): void {
    const commands = this.#commands.get(statement)!;
    for (const command of commands) this.#protocol.sent(command);
    this.#counter.sent(commands.at(-1)!, statement.text);
  }

  flushCounts(database: string, next?: Statement): Buffer | undefined {
    if (this.isOpaque) return undefined;
    return this.#counter.flush(database, next && this.#commands.get(next)!.at(-1));
  }

  takeCounts(): Counts {
    return this.#counter.take();
  }

  divide(statement: Statement, original: readonly string[]): Divided | undefined {
    const isAtRest = !this.isBusy && !this.isInTransaction && this.#protocol.isAutocommit;
    if (!isAtRest || !isDivisible(statement.text!) || asksAboutStatement(original))
      return undefined;
    this.#delayed = new DelayedCommit(this.#protocol);
    const { opening, commit } = this.#delayed;
    return {
      uncommitted: this.#withCommands(statement, [opening, ...this.#commands.get(statement)!]),
      commit: () => this.#withCommands({ ...statement, text: 'commit', mayWrite: false }, [commit]),
    };
  }

  received(bytes: Buffer): Buffer {
    this.#fromServer.add(bytes);
    const forClient: Buffer[] = [];
    for (const [packet, command] of this.#protocol.received(this.#fromServer)) {
      if (this.#counter.received(packet, command)) continue;
      const answer = this.#delayed ? this.#delayed.take(packet, command) : [packet];
      if (answer === undefined) continue;
      this.#delayed = undefined;
      for (const part of answer) forClient.push(part);
    }
    return Buffer.concat(forClient);
  }

  #withCommands(original: Statement, commands: readonly Command[]): Statement {
    const statement = { ...original, bytes: Buffer.concat(commands.map(({ bytes }) => bytes)) };
    this.#commands.set(statement, commands);
    return statement;
  }
}

interface MysqlState extends SavedRows {
  readonly definitions: Checksums;
}

/** The routines, the triggers, the views, and the foreign keys with an action. */
const consequencesQuery = [
  ['routine_name', 'routine_definition', 'routines where routine_schema'],
  ['event_object_table', 'action_statement', 'triggers where trigger_schema'],
  ['table_name', 'view_definition', 'views where table_schema'],
  [
    'referenced_table_name',
    'table_name',
    "referential_constraints where concat(update_rule, delete_rule) regexp 'CASCADE|SET' and constraint_schema",
  ],
]
  .map(
    ([cause, sql, from]) => `select ${cause}, ${sql} from information_schema.${from} = database()`,
  )
  .join(';');

/** A statement that only reads a view may call a function, so any statement may cause that one. */
async function readConsequences(admin: MysqlAdmin): Promise<readonly Consequence[]> {
  const [routines, triggers, views, keys] = (await admin.all(consequencesQuery)).map((rows) =>
    rows.map(([cause, sql]) => ({ cause: cause ?? '', sql: sql || 'execute' })),
  );
  const called = routines!.map((routine) =>
    views!.some(({ sql }) => mentions(sql, routine.cause)) ? { ...routine, cause: '' } : routine,
  );
  return [...called, ...triggers!, ...views!, ...keys!];
}

/** The views and routines of every database, and the triggers of this database. */
const indirectionsQuery = `select table_name, view_definition from information_schema.views
    where table_schema not in ('mysql', 'sys');
  select routine_name, routine_definition from information_schema.routines
    where routine_schema not in ('mysql', 'sys');
  select event_object_table, action_statement from information_schema.triggers
    where trigger_schema = database()`;

async function readIndirections(admin: MysqlAdmin): Promise<readonly Indirection[]> {
  const [views, routines, triggers] = (await admin.all(indirectionsQuery)).map((rows) =>
    rows.map(([name, sql]) => ({ name: name!, sql: sql || 'execute' })),
  );
  return [
    ...views!,
    ...routines!.map((one) => ({ ...one, verbs: 'call' })),
    ...triggers!.map((one) => ({ ...one, isOnChange: true })),
  ];
}

const lex: Lexer = (sql) =>
  tokensOf(sql).map((token) => ({
    text: token.text,
    content: /^['"]/.test(token.text) ? contentOf(token) : undefined,
  }));

const plainTables = ({ schema, rows }: MysqlState): Tables =>
  Object.fromEntries(schema.tables.map((one) => [one.name, plainRowsOf(one, rows.get(one.name)!)]));

/** No counter goes back, because a kept row may have one of its numbers. */
function keeping(state: MysqlState, now: MysqlState, kept: Kept): MysqlState {
  const rows = new Map(state.rows);
  const checksums = new Map(state.checksums);
  const formsOf = (one: MysqlState, name: string) =>
    [one.rows.get(name) ?? [], plainTables(one)[name] ?? []] as const;
  for (const [name, isKept] of kept) {
    const current = formsOf(now, name);
    rows.set(name, isKept === 'all' ? current[0] : withKept(formsOf(state, name), current, isKept));
    checksums.set(name, isKept === 'all' ? now.checksums.get(name)! : unknownChecksum);
  }
  const later = [...now.counters].filter(
    ([name, next]) => BigInt(next) > BigInt(state.counters.get(name) ?? 0),
  );
  return { ...state, rows, checksums, counters: new Map([...state.counters, ...later]) };
}

const refuse = (error: Error): Promise<never> => Promise.reject(new Refusal(reasonOf(error)));

function sharingOf(rows: MysqlRows, lookElsewhere: LookElsewhere): Sharing<MysqlState> {
  const { admin } = rows;
  return {
    consequences: () => readConsequences(admin),
    definitions: () => readTableDefinitions(admin).catch(refuse),
    forgetSchema: () => rows.forgetSchema(),
    witness: (connections) => new MysqlWitness(admin, connections, lookElsewhere),
    terminate: (ids) => Promise.allSettled(ids.map((id) => admin.all(`kill ${id}`))),
    exclusively: (action) => rows.exclusively(action).catch(refuse),
    plainTables,
  };
}

export function mysqlAdapter(url: string): Adapter<MysqlState> {
  const rows = new MysqlRows(url);
  const { admin } = rows;
  const others = new OtherDatabases(url, admin.database);
  const hidden = new HiddenChanges(lex);
  let catalogue: Catalogue = new Map();
  let isCatalogueCurrent = false;
  let definitions: Checksums = new Map();
  const save = async (): Promise<MysqlState> => {
    if (!isCatalogueCurrent) {
      catalogue = await readCatalogue(admin);
      definitions = await readDefinitions(admin);
    }
    isCatalogueCurrent = true;
    return { ...(await rows.save()), definitions };
  };
  const verify = async (state: MysqlState): Promise<void> => {
    await rows.verify(state);
    requireSame(state.definitions, await readDefinitions(admin));
  };
  const rehearse = async (state: SavedRows): Promise<void> => {
    const [linked] = await linkedDatabases(admin);
    if (linked !== undefined)
      throw new Refusal(`a view, a trigger or a routine may write to the database ${linked}`);
    await rows.rehearse(state);
  };
  const release = async (): Promise<void> => {
    rows.forgetSchema();
    isCatalogueCurrent = false;
    await Promise.all([admin.close(), others.close()]);
  };
  return {
    name: 'MySQL',
    address: admin.address,
    database: admin.database,
    wire: () => new MysqlWire(),
    // The empty statement `do 0` shows whether the database exists.
    server: () =>
      admin
        .all('do 0')
        .finally(release)
        .then(
          () => openMysql(url, true),
          (error) => (error.errno === noSuchDatabase ? undefined : Promise.reject(error)),
        ),
    clientPorts: () => admin.clientPorts(),
    areWaiting: (ids) => admin.areWaiting(ids),
    save: () => save().catch(refuse),
    indirections: async () => hidden.remember(await readIndirections(admin)),
    namedDatabases: (statement) => namedDatabases(sqlOfWrites.get(statement) ?? '', catalogue),
    lastingEffect: (before, after) =>
      lastingEffect(before, after) ?? lasting(differing(before.definitions, after.definitions)[0]),
    // In MySQL, a schema is a database, and DO only evaluates an expression.
    lastingEffectOf: ({ text = '' }, original) =>
      schemaChangeOf(text.replace(/\bschema\b/gi, 'database').replace(/^do\b/i, ''), original) ??
      hidden.of(text, original),
    racesInServer: async (texts) => undividedRaces(texts),
    sharing: sharingOf(rows, (earlier) => others.look(catalogue, earlier)),
    keeping,
    rehearse: (state) => rehearse(state).catch(refuse),
    verify: (state) => verify(state).catch(refuse),
    restore: (state, marksSequences) => rows.restore(state, marksSequences).catch(refuse),
    reconnect: () => release().then(() => admin.all('do 0')),
    release,
  };
}
