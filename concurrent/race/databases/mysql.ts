/** The adapter for MySQL and MariaDB. */
import { openMysql } from '../../services/databases/mysql.ts';
import { type Command, MysqlProtocol } from '../../services/databases/mysql-protocol.ts';
import { MysqlRows, type SavedRows } from '../../services/databases/mysql-rows.ts';
import { keywordsOf, withoutValues } from '../../services/databases/mysql-text.ts';
import { Backlog, Refusal } from '../../services/databases/server.ts';
import type { Adapter, Statement, Wire } from './adapter.ts';

/** A write that names the database of its table, which need not be that of the connection. */
const qualifiedTarget =
  /^\s*(?:update|insert|replace|delete)(?:\s+(?:ignore|into|from))*\s+`?([\w$-]+)`?\./i;

const noSuchDatabase = 1049;
/** A query may write through a stored function, so only the usual built-in ones are trusted. */
const unknownCall =
  /(?<!\b(in|and|or|not|where|from|on|join|exists|as|select|count|sum|min|max|avg|coalesce|ifnull|if|concat|lower|upper|now|version|database)|[^\w ]) \(/;
const onlyReads = /^(select|show|describe|desc|explain|set|use|\()( |$)/;

function mayWrite(sql: string): boolean {
  return keywordsOf(sql)
    .split(/ ?; ?/)
    .some((one) => one !== '' && (!onlyReads.test(one) || unknownCall.test(one)));
}

class MysqlWire implements Wire {
  readonly #protocol = new MysqlProtocol();
  readonly #commands = new WeakMap<Statement, Command>();
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();

  get id(): number {
    return this.#protocol.id;
  }

  get isBusy(): boolean {
    return this.#protocol.isBusy;
  }

  get isInTransaction(): boolean {
    return this.#protocol.isInTransaction;
  }

  get isOpaque(): boolean {
    return this.#protocol.opacity !== undefined;
  }

  /** An error may quote a value. */
  get result(): string {
    const { error, count } = this.#protocol.answer;
    if (error !== undefined)
      return `error: ${error.message.replace(/['"`].*(?= for key )|['"`].*/s, (text, at, all) => (at + text.length < all.length ? '?' : '...'))}`;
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
        database: qualifiedTarget.exec(sql ?? '')?.[1] ?? command.database,
      };
      this.#commands.set(statement, command);
      return statement;
    });
  }

  sent(statement: Statement): void {
    this.#protocol.sent(this.#commands.get(statement)!);
  }

  received(bytes: Buffer): Buffer {
    this.#fromServer.add(bytes);
    Array.from(this.#protocol.received(this.#fromServer));
    return bytes;
  }
}

export function mysqlAdapter(url: string): Adapter<SavedRows> {
  const rows = new MysqlRows(url);
  const { admin } = rows;
  const refuse = (error: Error): Promise<never> =>
    Promise.reject(error instanceof Refusal ? error : new Refusal(`MySQL says: ${error.message}`));
  const release = (): Promise<void> => {
    rows.forgetSchema();
    return admin.close();
  };
  return {
    name: 'MySQL',
    address: admin.address,
    database: admin.database,
    wire: () => new MysqlWire(),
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
    save: () => rows.save().catch(refuse),
    rehearse: () => rows.rehearse().catch(refuse),
    restore: (state, marksSequences) => rows.restore(state, marksSequences).catch(refuse),
    release,
  };
}
