/**
 * Follows one connection to MySQL or MariaDB: where each command and its answer end, and what they
 * say. It does no I/O and changes no byte, so `env.database` and `lockstep race` share it.
 */
import {
  type Answer,
  AnswerReader,
  type Prepared,
  type Reading,
  type State,
} from './mysql-answers.ts';
import {
  binaryValue,
  capabilities,
  encodePacket,
  Fields,
  isSet,
  loginOf,
  type Packet,
  packetsOf,
} from './mysql-packets.ts';
import { namedDatabases, tokensOf, usedDatabase } from './mysql-text.ts';
import type { Backlog } from './server.ts';

export interface Command {
  readonly bytes: Buffer;
  /** The SQL that it executes, and the values of its parameters. */
  readonly sql?: string;
  readonly values?: readonly string[];
  /** The connection's database from this command on. */
  readonly database?: string | undefined;
  /** It sets all variables of the session back. */
  readonly isReset?: boolean;
  /** The server answers by closing the connection. */
  readonly isLast?: boolean;
  /** It executes the statement that the command before it has prepared. */
  readonly isSequel?: boolean;
  /** What it asks for that Lockstep cannot follow. */
  readonly unsupported?: string;
  /** It is absent if there is no answer. */
  read?(reader: AnswerReader): Reading;
}

type Details = Omit<Command, 'bytes'>;

const codes = {
  quit: 1,
  useDatabase: 2,
  query: 3,
  changeUser: 0x11,
  prepare: 0x16,
  execute: 0x17,
  longData: 0x18,
  close: 0x19,
  fetch: 0x1c,
  reset: 0x1f,
  executeBulk: 0xfa,
} as const;
/** COM_STATISTICS, COM_PING, COM_STMT_RESET and COM_SET_OPTION. */
const simpleCodes = [9, 0x0e, 0x1a, 0x1b];
/** MariaDB's id for the statement that was prepared last. */
const lastPrepared = 0xff_ff_ff_ff;
export const statusFlags = { inTransaction: 1, autocommit: 2 } as const;
const hasParameterCount = 8;

const login = (reader: AnswerReader): Reading => reader.login();
const single = (reader: AnswerReader): Reading => reader.single();

/** The databases that a client's packet names, for an observer who does not see the answers. */
export function databasesOfPacket(bytes: Buffer): readonly string[] {
  const code = bytes[3] === 0 ? bytes[4] : undefined;
  if (code === codes.useDatabase) return [bytes.toString('utf8', 5)];
  if (code !== codes.query && code !== codes.prepare) return [];
  // Two bytes may precede the SQL, to say that it has no attributes.
  return namedDatabases(bytes.toString('utf8', bytes[5] === 0 ? 7 : 5));
}

export class MysqlProtocol {
  /** The server's number for the connection. */
  id = 0;
  /** What keeps Lockstep from reading the rest of the connection. */
  opacity: string | undefined;
  /** The last whole answer. */
  answer: Answer = { rows: [] };
  readonly #state: State = { flags: 0, extended: 0, status: 0, isLoggedIn: false };
  readonly #prepared = new Map<number, Prepared>();
  readonly #owed: { command: Command; reader: AnswerReader; reading: Reading }[] = [];
  #database: string | undefined;
  #hasSentLogin = false;

  /** The server speaks first. */
  constructor() {
    this.sent({ bytes: Buffer.alloc(0), read: () => this.#greeting() });
  }

  get isBusy(): boolean {
    return this.#owed.length > 0;
  }

  get isLoggedIn(): boolean {
    return this.#state.isLoggedIn;
  }

  get isInTransaction(): boolean {
    return (this.#state.status & statusFlags.inTransaction) !== 0;
  }

  get isAutocommit(): boolean {
    return (this.#state.status & statusFlags.autocommit) !== 0;
  }

  /** Takes the whole commands from what the client has sent. */
  split(backlog: Backlog): readonly Command[] {
    const commands: Command[] = [];
    for (const packet of packetsOf(backlog)) {
      const details = this.#detailsOf(packet);
      commands.push({ ...details, bytes: packet.bytes, database: this.#database });
      if (this.opacity !== undefined) break;
    }
    return commands;
  }

  /** A query of Lockstep's own. */
  query(sql: string): Command {
    const head = this.#hasAttributes ? [codes.query, 0, 1] : [codes.query];
    const bytes = encodePacket(Buffer.concat([Buffer.from(head), Buffer.from(sql)]));
    return { bytes, sql, read: (reader) => reader.results(sql) };
  }

  sent(command: Command): void {
    const reader = new AnswerReader(this.#state);
    const reading = command.read?.(reader);
    reading?.next();
    if (reading !== undefined) this.#owed.push({ command, reader, reading });
  }

  /**
   * Takes the whole packets from what the server has sent, each with the command that it answers.
   */
  *received(backlog: Backlog): Generator<readonly [Buffer, Command | undefined]> {
    for (const { bytes, payload } of packetsOf(backlog)) {
      const [owed] = this.#owed;
      if (owed?.reading.next(payload).done) this.answer = this.#owed.shift()!.reader.answer;
      yield [bytes, owed?.command];
    }
  }

  get #hasAttributes(): boolean {
    return (this.#state.flags & capabilities.attributes) !== 0;
  }

  *#greeting(): Reading {
    const packet = yield;
    const fields = new Fields(packet, 1);
    fields.terminated();
    this.id = fields.integer(4);
    const [, low = 0, , high = 0, , extended = 0] = [9, 2, 3, 2, 7, 4].map((length) =>
      fields.integer(length),
    );
    this.#state.flags = low | (high << 16);
    this.#state.extended = low & capabilities.isMysql ? 0 : extended;
  }

  #logIn(payload: Buffer): Details {
    const { flags, extended, database } = loginOf(payload);
    const state = this.#state;
    this.#hasSentLogin = true;
    this.#database = database;
    state.flags &= flags;
    state.extended &= extended;
    if (flags & capabilities.tls) this.opacity = 'TLS';
    else if (state.flags & (capabilities.compression | capabilities.zstd))
      this.opacity = 'compression';
    return this.opacity === undefined ? { read: login } : { unsupported: this.opacity };
  }

  #detailsOf({ payload, sequence }: Packet): Details {
    if (!this.#hasSentLogin) return this.#logIn(payload);
    if (sequence > 0 && !this.isLoggedIn) return { read: login };
    // The client sends a local file, which an empty packet ends.
    if (sequence > 0 || payload.length === 0)
      return payload.length === 0 ? { read: (reader) => reader.results('load') } : {};
    const fields = new Fields(payload, 1);
    const code = payload[0]!;
    if (code === codes.query) return this.#query(fields);
    if (code === codes.prepare) return this.#prepare(String(fields.bytes()));
    if (code === codes.execute || code === codes.executeBulk || code === codes.fetch)
      return this.#execute(code, fields);
    if (code === codes.changeUser) return this.#changeUser(fields);
    if (code === codes.close) this.#prepared.delete(fields.integer(4));
    if (code === codes.quit) return { isLast: true };
    if (code === codes.close || code === codes.longData) return {};
    if (code === codes.useDatabase) this.#database = String(fields.bytes());
    if (code === codes.useDatabase || code === codes.reset || simpleCodes.includes(code))
      return { read: single, isReset: code === codes.reset };
    this.opacity = `the command 0x${code.toString(16)}`;
    return { unsupported: this.opacity };
  }

  #changeUser(fields: Fields): Details {
    fields.terminated();
    fields.bytes(fields.integer(1));
    this.#database = fields.terminated() || undefined;
    return { read: login, isReset: true };
  }

  #query(fields: Fields): Details {
    if (this.#hasAttributes) {
      const count = fields.count();
      fields.count();
      this.#parameters(fields, count, { parameterTypes: [] });
    }
    const sql = String(fields.bytes());
    this.#database = usedDatabase(sql) ?? this.#database;
    return { sql, read: (reader) => reader.results(sql) };
  }

  #prepare(sql: string): Details {
    const parameters = tokensOf(sql).filter(({ text }) => text === '?').length;
    const statement: Prepared = {
      sql,
      isNew: true,
      parameters,
      parameterTypes: [],
      columns: [],
    };
    const prepared = this.#prepared.set(lastPrepared, statement);
    return {
      *read(reader) {
        yield* reader.preparation(statement);
        if (statement.id !== undefined) prepared.set(statement.id, statement);
      },
    };
  }

  #execute(code: number, fields: Fields): Details {
    const statement = this.#prepared.get(fields.integer(4));
    if (statement === undefined) return { read: single };
    if (code === codes.fetch) return { read: (reader) => reader.rows(statement.columns, true) };
    const { sql, isNew: isSequel } = statement;
    const details: Details = { sql, isSequel, read: (reader) => reader.results(sql, statement) };
    statement.isNew = false;
    if (code === codes.executeBulk) return details;
    const flags = fields.integer(1);
    fields.integer(4);
    const isCounted =
      this.#hasAttributes && (statement.parameters > 0 || (flags & hasParameterCount) !== 0);
    const count = isCounted ? fields.count() : statement.parameters;
    return { ...details, values: this.#parameters(fields, count, statement) };
  }

  #parameters(
    fields: Fields,
    count: number,
    statement: Pick<Prepared, 'parameterTypes'>,
  ): readonly string[] {
    if (count <= 0) return [];
    const nulls = fields.bytes(Math.ceil(count / 8));
    if (fields.integer(1) === 1) {
      const types: number[] = [];
      while (types.length < count && !fields.isAtEnd) {
        types.push(fields.integer(2));
        if (this.#hasAttributes) fields.counted();
      }
      statement.parameterTypes = types;
    }
    return statement.parameterTypes.map((type, at) =>
      isSet(nulls, at) ? 'null' : binaryValue(fields, type),
    );
  }
}
