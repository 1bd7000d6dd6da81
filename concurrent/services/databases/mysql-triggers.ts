/**
 * MySQL cannot disable a trigger, so a restore drops it and creates it again. That is not
 * transactional, so a copy of the trigger is first created on a scratch table.
 */
import { type MysqlAdmin, quoted } from './mysql-admin.ts';
import { type Table, triggerDefinition } from './mysql-schema.ts';
import { Refusal, scratchName } from './server.ts';

/** What `show create trigger` returns. */
type Source = readonly [
  name: string,
  mode: string,
  sql: string,
  charset: string,
  collation: string,
];

const alreadyExists = 1359;
/** The part of the statement that names the trigger and its table. */
const head = /\strigger[\s`"].*?\b((?:before|after)\s+\w+)\s+on\b.*?\bfor\s+each\s+row\b/is;

/** Those that a restore would fire, in the order in which they fire. */
export const firedTriggers = ({ triggers }: Table): Table['triggers'] =>
  triggers.filter(({ event }) => event !== 'UPDATE');

export class MysqlTriggers {
  readonly #admin: MysqlAdmin;
  readonly #usualMode: string;
  /** They are kept until they exist again, so that a new connection can still create them. */
  readonly #dropped: Source[] = [];

  constructor(admin: MysqlAdmin, usualMode: string) {
    this.#admin = admin;
    this.#usualMode = usualMode;
  }

  /** Throws unless each trigger can be created as it is. The scratch table must be like `table`. */
  async rehearse(table: Table): Promise<void> {
    for (const { name, definition } of firedTriggers(table)) {
      const [, mode, sql, charset, collation] = await this.#source(name);
      const copy = sql.replace(head, ` trigger ${scratchName} $1 on ${scratchName} for each row`);
      const inexact = new Refusal(`its trigger ${name} cannot be created again exactly as it is`);
      if (copy === sql) throw inexact;
      await this.#create([name, mode, copy, charset, collation]);
      const [created] = await this.#admin.rows(`select ${triggerDefinition}
        from information_schema.triggers where trigger_schema = database() and trigger_name = '${scratchName}'`);
      await this.#admin.all(`drop trigger ${scratchName}`);
      if (created?.[0] !== definition) throw inexact;
    }
  }

  async without(tables: readonly Table[], work: () => Promise<void>): Promise<void> {
    try {
      for (const { name } of tables.flatMap(firedTriggers)) {
        this.#dropped.push(await this.#source(name));
        await this.#admin.all(`drop trigger ${quoted(name)}`);
      }
      await work();
    } finally {
      await this.createDropped();
    }
  }

  /** Returns whether any was due. One failure does not keep the others from being created. */
  async createDropped(): Promise<boolean> {
    const due = this.#dropped.splice(0);
    for (const source of due)
      await this.#create(source).catch(({ errno }) => {
        if (errno !== alreadyExists) this.#dropped.push(source);
      });
    if (this.#dropped.length > 0) {
      const names = this.#dropped.map(([name]) => name).join(', ');
      throw new Refusal(`the trigger ${names} could not be created again`, 'database-setup');
    }
    return due.length > 0;
  }

  async #source(name: string): Promise<Source> {
    return (await this.#admin.rows(`show create trigger ${quoted(name)}`))[0] as Source;
  }

  async #create([, mode, sql, charset, collation]: Source): Promise<void> {
    const admin = this.#admin;
    await admin.all(
      `set sql_mode = '${mode}', character_set_client = '${charset}', collation_connection = '${collation}'`,
    );
    // MySQL keeps the semicolon in the body only if another statement follows it.
    await admin
      .all(sql.endsWith(';') ? `${sql} do 0` : sql)
      .finally(() => admin.all(`set sql_mode = '${this.#usualMode}'; set names utf8mb4`));
  }
}
