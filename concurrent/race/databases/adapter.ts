/**
 * What `lockstep race` needs from a kind of database. The application's connections pass through a
 * proxy, which decides when their statements are forwarded, and changes the meaning of none.
 */
import type { Tables } from '../../oracles/generated.ts';
import type { Server } from '../../services/databases/server.ts';
import type { Address } from '../../services/network.ts';

/** Bytes of a client that are forwarded together. */
export interface Statement {
  readonly bytes: Buffer;
  /**
   * The whole statement on one line, with `?` or `$1` for every value, because a value may be a
   * secret. It names its tables. Logins, heartbeats and the preparation of a statement have none.
   */
  readonly text: string | undefined;
  /** False only if it certainly changes no row. */
  readonly mayWrite: boolean;
  /** The database that it uses, if it uses one. */
  readonly database: string | undefined;
}

/** A statement whose commit is sent separately. */
export interface Divided {
  /** Sent in place of the statement. */
  readonly uncommitted: Statement;
  /** Returns what ends the transaction, once the server has answered `uncommitted`. */
  commit(): Statement;
}

/** Numbers of writes: by the OID of their table on PostgreSQL, and by status variable on MySQL. */
export type Counts = ReadonlyMap<string, number>;

/** Follows the protocol of one connection. It does no I/O. */
export interface Wire {
  /** The server's number for the connection, or 0 until it is known. */
  readonly id: number;
  /** Whether the server owes an answer. A heartbeat that waits on purpose does not count. */
  readonly isBusy: boolean;
  readonly isInTransaction: boolean;
  /** Whether the bytes are encrypted or compressed from now on. The proxy then only copies them. */
  readonly isOpaque: boolean;
  /** The last answer, without values: `0 rows`, `1 row`, `error: deadlock detected`, or empty. */
  readonly result: string;
  /** Takes the client's next bytes, and returns the statements that are now complete. */
  split(bytes: Buffer): readonly Statement[];
  /** Called for each statement, in order, when the proxy forwards it. */
  sent(statement: Statement): void;
  /**
   * Separates the statement from its implicit commit, if another statement could overlap with it
   * inside the server. The client still receives the answer to the whole statement. `original` has
   * the texts of the request that is being repeated.
   */
  divide?(statement: Statement, original: readonly string[]): Divided | undefined;
  /** Takes the server's next bytes, and returns those for the client. */
  received(bytes: Buffer): Buffer;
  /**
   * Starts or stops withholding the notifications of this database. It may return bytes for the
   * server. The change then takes effect with their answer, which the client does not get.
   */
  setMuted?(database: string, isMuted: boolean): Buffer | undefined;
  /**
   * If it is necessary now, or before the `next` statement, returns bytes that ask the server how
   * much the connection has written to this database. The client does not get the answer.
   */
  flushCounts?(database: string, next?: Statement): Buffer | undefined;
  /** Those numbers since the last call, or undefined if they are not known. */
  takeCounts?(database: string): Counts | undefined;
}

/** The number of rows in a wire's `result`, or undefined for an error or an empty result. */
export function rowCountOf(result: string | undefined): number | undefined {
  const digits = /^(\d+) /.exec(result ?? '')?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** All committed rows at one moment, and the next values of the sequences. */
export interface Saved {
  /** Plain JSON, with times as ISO text. A table that has not changed may share its array. */
  readonly tables: Tables;
  /** The columns of each table's primary key. MongoDB needs none, as it is always `_id`. */
  readonly keys?: ReadonlyMap<string, readonly string[]>;
}

/** SQL that the server may run when a statement names `cause`, as a trigger or a view has. */
export interface Consequence {
  /** The name of a table or a view. It is empty if any statement may be the cause. */
  readonly cause: string;
  /** It names the tables that it may write. SQL that the user may not read is `execute`. */
  readonly sql: string;
}

/** A name through which a statement may use tables that it does not name, such as a view's. */
export interface Indirection {
  readonly name: string;
  /** The definition, as SQL. A definition that Lockstep cannot read is `execute`. */
  readonly sql: string;
  /** Whether the SQL runs only when the table `name` changes, as a trigger does. */
  readonly isOnChange?: boolean;
  /** What runs the SQL, if it is known: `call`, or a trigger's events, such as `insert|update`. */
  readonly verbs?: string;
}

/** The proxy's connections to one server. */
export interface Connections {
  wires(): readonly Wire[];
  /** Sends the bytes that each wire returns, and waits for their answers. */
  ask(question: (wire: Wire) => Buffer | undefined): Promise<void>;
}

/** What the repetitions have done since the last restore. */
export interface OwnWork {
  readonly statements: readonly {
    readonly statement: Statement;
    readonly link: { readonly wire: Wire };
    readonly result?: string;
  }[];
  /** Whether they, or the routines that they may have called, can have run a TRUNCATE. */
  readonly mayTruncate: boolean;
  /** The tables that they may have written to. A foreign write to any other shows in its rows. */
  readonly tables: readonly string[];
}

/** The tables that another program may have written to. */
export interface Suspicion {
  readonly tables: readonly string[];
  /** Whether a write to one of them is certain. */
  readonly isProven?: boolean;
}

/** Learns of other programs' writes from the server's counters, during one race. */
export interface Witness {
  begin?(): Promise<void>;
  /** Called for all that the proxy forwards to the server, whatever its database. */
  noteForwarded?(wire: Wire, statement: Statement): void;
  /** Judges the time since the last restore. This and `restart` are used inside `exclusively`. */
  suspicion(own: OwnWork): Promise<Suspicion>;
  /** Called at the end of each restore. */
  restart(): Promise<void>;
}

/** For each table that has kept rows: a test for those rows, or `all`. */
export type Kept = ReadonlyMap<string, 'all' | ((row: unknown) => boolean)>;

export const wholeTables = (names: Iterable<string>): Kept =>
  new Map([...names].map((name) => [name, 'all']));

/**
 * For each table, texts that describe its definition. Each trigger has a text of its own, because
 * a restore that has failed may leave a trigger missing.
 */
export type Definitions = ReadonlyMap<string, readonly string[]>;

/** What other-writers.ts needs of an SQL database. */
export interface Sharing<State> {
  consequences(): Promise<readonly Consequence[]>;
  /** Asks the server, and not the schema that the adapter remembers. */
  definitions(): Promise<Definitions>;
  /** Makes the adapter read the schema anew when it next needs it. */
  forgetSchema(): void;
  witness(connections: Connections): Witness;
  /** Ends these connections of the proxy on the server. See `Wire.id`. */
  terminate(ids: readonly number[]): Promise<unknown>;
  /** Runs the action while other connections cannot write, if the server grants the locks. */
  exclusively<T>(action: () => Promise<T>): Promise<T>;
  /** The state's rows without the rows to which they refer. `Kept` is about these. */
  plainTables(state: State): Tables;
}

/** A table's rows in the form that a restore writes, and in the same order as plain data. */
type BothForms<Row> = readonly [stored: readonly Row[], plain: readonly unknown[]];

/** The saved rows that are not kept, followed by the current rows that are. */
export function withKept<Row>(
  [saved, savedPlain]: BothForms<Row>,
  [now, nowPlain]: BothForms<Row>,
  isKept: (row: unknown) => boolean,
): readonly Row[] {
  return [
    ...saved.filter((_, at) => !isKept(savedPlain[at])),
    ...now.filter((_, at) => isKept(nowPlain[at])),
  ];
}

/**
 * The methods connect on demand, and are called one at a time. They throw a `Refusal` that names
 * the cause for what they cannot do, such as a table that the user may not read.
 */
export interface Adapter<State extends Saved = Saved> {
  /** The kind of database: `PostgreSQL`, `MySQL` or `MongoDB`. */
  readonly name: string;
  readonly address: Address;
  readonly database: string;
  /** Makes the parser for a new connection to this server. */
  wire(): Wire;
  /** A new connection for the guard, or undefined if the database does not exist yet. */
  server(): Promise<Server | undefined>;
  /** The client ports of the database's connections, including Lockstep's. 0 if one is hidden. */
  clientPorts(): Promise<readonly number[]>;
  /** Whether each of these connections waits for a lock. */
  areWaiting(ids: readonly number[]): Promise<boolean>;
  /** Reads all committed rows and the sequences. The schema is read anew after each `release`. */
  save(): Promise<State>;
  indirections(): Promise<readonly Indirection[]>;
  /** The databases that a statement names, as far as the last `save` knew them. */
  namedDatabases?(statement: Statement): readonly string[];
  /** Describes a difference between two states that `restore` cannot undo, if there is one. */
  lastingEffect?(before: State, after: State): string | undefined;
  /**
   * Describes what a restore could not undo, if the statement may change such a
   * thing. `original` has the texts of the request that is being repeated.
   */
  lastingEffectOf(statement: Statement, original: readonly string[]): string | undefined;
  /**
   * What another program has done since the last `rehearse`, until `release`: `connected`, or
   * `changed` and a table. `restore` keeps its changes. An adapter with `sharing` gets this from
   * other-writers.ts.
   */
  interference?(): string | undefined;
  readonly sharing?: Sharing<State>;
  /** Says why other programs' writes cannot be counted, and what to do. It ends with `release`. */
  missingCounts?(): Promise<string | undefined>;
  /**
   * A state whose restore leaves the kept rows as they are `now`, and sets no sequence back.
   * Without `sharing`, only whole tables are kept.
   */
  keeping(state: State, now: State, kept: Kept): State;
  /** Describes a stream of the database's changes that is open, or that the suite has read. */
  changeStream?(): Promise<string | undefined>;
  /** Describes the races that these statements may have when they overlap inside the server. */
  racesInServer?(texts: readonly string[]): Promise<readonly string[]>;
  /** Throws unless `restore` could put this state, the current one, back. It changes nothing. */
  rehearse(state: State): Promise<void>;
  /**
   * Puts back exactly these rows and sequences, without firing triggers or needing a superuser.
   * With `marksSequences`, new ids continue from `sequenceMark` until the next `restore`.
   */
  restore(state: State, marksSequences?: boolean): Promise<void>;
  /**
   * After the last `restore`: removes the traces that the rows do not show. One such trace is the
   * order in which the rows are stored, which a query without `ORDER BY` would show.
   */
  reorder?(state: State): Promise<void>;
  /**
   * After the last `restore` of a rehearsed state: throws a Refusal that names the table unless the
   * server's checksums of rows, sequences and triggers are what they were.
   */
  verify(state: State): Promise<void>;
  /** Replaces Lockstep's connection, and rejects if the server does not accept the new one. */
  reconnect(): Promise<unknown>;
  /** Closes Lockstep's connection, so that the suite may drop the database. */
  release(): Promise<void>;
}
