/**
 * Reads the server's answer to one MySQL command, packet by packet. No packet says that it is the
 * last, so each kind of answer has a generator, which returns at its end.
 */
import { isSecretName } from '../../race/secrets.ts';
import {
  binaryValue,
  capabilities,
  Fields,
  isSet,
  payloadMax,
  textValue,
} from './mysql-packets.ts';
import { shownValues } from './sql-text.ts';

export type Reading = Generator<void, void, Buffer>;

/** What both sides have agreed on, and what the server has said since. */
export interface State {
  flags: number;
  extended: number;
  status: number;
  isLoggedIn: boolean;
}

interface Column {
  readonly name: string;
  readonly type: number;
}

export interface Prepared {
  readonly sql: string;
  id?: number;
  /** It has not been executed yet. */
  isNew: boolean;
  parameters: number;
  /** The types of the parameters, and the columns, which are sent only if they change. */
  parameterTypes: readonly number[];
  columns: readonly Column[];
}

export interface Answer {
  error?: { readonly code: number; readonly message: string };
  /** The rows that were returned or changed, if the statement has any. */
  count?: number;
  /** Where the status flags are in the payload of the last packet that has them. */
  statusAt?: number;
  /** The first of the returned rows, for the report. */
  readonly rows: string[];
}

const ok = 0;
const moreData = 1;
const localFile = 0xfb;
const eof = 0xfe;
const error = 0xff;
const moreResults = 8;
const cursorExists = 0x40;
/** MariaDB's capability to leave out the columns of a prepared statement. */
const cachedColumns = 16;
const progressCode = 0xff_ff;
const fastLogin = 3;
const shownRowsMax = 8;
const changesRows = /^\s*(insert|replace|update|delete|load|with)\b/i;

export class AnswerReader {
  readonly answer: Answer = { rows: [] };
  readonly #state: State;

  constructor(state: State) {
    this.#state = state;
  }

  /** It also ends where the server asks the client for more. */
  *login(): Reading {
    let packet = yield;
    if (packet[0] === moreData && packet.length === 2 && packet[1] === fastLogin) packet = yield;
    this.#state.isLoggedIn = packet[0] === ok;
    this.#noteEnd(packet);
  }

  *single(): Reading {
    this.#noteEnd(yield* this.#next());
  }

  *preparation(statement: Prepared): Reading {
    const packet = yield;
    if (packet[0] !== ok) return this.#noteEnd(packet);
    const fields = new Fields(packet, 1);
    statement.id = fields.integer(4);
    const columns = fields.integer(2);
    statement.parameters = fields.integer(2);
    yield* this.#columns(statement.parameters);
    if (statement.parameters > 0 && this.#hasEof) yield;
    statement.columns = yield* this.#columns(columns);
    if (columns > 0 && this.#hasEof) yield;
  }

  /** The results of a query, or of a prepared statement. */
  *results(sql: string, statement?: Prepared): Reading {
    do {
      const packet = yield* this.#next();
      if (packet[0] === localFile) return;
      if (packet[0] === ok && changesRows.test(sql))
        this.answer.count = new Fields(packet, 1).count();
      if (packet[0] === ok || packet[0] === error) this.#noteEnd(packet);
      else yield* this.#resultSet(new Fields(packet), statement);
    } while (this.answer.error === undefined && this.#state.status & moreResults);
  }

  *rows(columns: readonly Column[], isBinary: boolean): Reading {
    const { answer } = this;
    const names = columns.map(({ name }) => name);
    const types = isBinary ? columns.map(({ type }) => type) : undefined;
    for (answer.count = 0; ; answer.count++) {
      const packet = yield* this.#next();
      if (packet[0] === error || (packet[0] === eof && packet.length < payloadMax))
        return this.#noteEnd(packet);
      if (answer.rows.length < shownRowsMax)
        answer.rows.push(shownValues(valuesOf(packet, types), names).join(', '));
    }
  }

  get #hasEof(): boolean {
    return (this.#state.flags & capabilities.noEof) === 0;
  }

  *#resultSet(header: Fields, statement: Prepared | undefined): Reading {
    const count = header.count();
    const isCached = this.#state.extended & cachedColumns && !header.isAtEnd && !header.integer(1);
    const columns = isCached ? (statement?.columns ?? []) : yield* this.#columns(count);
    if (statement !== undefined) statement.columns = columns;
    if (this.#hasEof) this.#noteEnd(yield* this.#next());
    if (!this.#hasEof || !(this.#state.status & cursorExists))
      yield* this.rows(columns, statement !== undefined);
  }

  *#columns(count: number): Generator<void, readonly Column[], Buffer> {
    const columns: Column[] = [];
    while (columns.length < count) columns.push(columnOf(yield* this.#next()));
    return columns;
  }

  /** Skips MariaDB's progress reports. */
  *#next(): Generator<void, Buffer, Buffer> {
    for (;;) {
      const packet = yield;
      if (packet[0] !== error || new Fields(packet, 1).integer(2) !== progressCode) return packet;
    }
  }

  #noteEnd(packet: Buffer): void {
    const fields = new Fields(packet, 1);
    if (packet[0] === error) {
      const code = fields.integer(2);
      this.answer.error = { code, message: String(fields.bytes()).replace(/^#.{5}/, '') };
    } else if (packet[0] === ok || (packet[0] === eof && this.#state.isLoggedIn)) {
      // An EOF has the number of warnings here, and an OK the changed rows and the last id.
      if (packet[0] === eof && this.#hasEof) fields.integer(2);
      else for (let left = 2; left > 0; left--) fields.count();
      this.answer.statusAt = fields.position;
      this.#state.status = fields.integer(2);
    }
  }
}

/** An alias must not reveal a secret, so a column that is named like one keeps its own name. */
function columnOf(definition: Buffer): Column {
  const fields = new Fields(definition);
  // The catalogue, the database and the table's two names come first.
  const [alias = '', own = ''] = Array.from({ length: 6 }, () => String(fields.counted())).slice(4);
  // The type and the flags are at a fixed distance from the end.
  const [type = 0, flags = 0] = definition.subarray(-6);
  return { name: isSecretName(own) ? own : alias, type: type | (flags & 0x20 ? 0x8000 : 0) };
}

function valuesOf(row: Buffer, types: readonly number[] | undefined): readonly string[] {
  const fields = new Fields(row, types ? 1 : 0);
  if (types !== undefined) {
    const nulls = fields.bytes((types.length + 9) >> 3);
    return types.map((type, at) => (isSet(nulls, at + 2) ? 'null' : binaryValue(fields, type)));
  }
  const values: string[] = [];
  while (!fields.isAtEnd) values.push(textValue(fields.counted()));
  return values;
}
