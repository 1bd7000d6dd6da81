/**
 * Learns how much one connection of the service has written to MySQL or MariaDB. Only the server
 * knows what triggers and routines have done, so Lockstep asks for the session's status: before the
 * first statement of a race, at each restore, and before the connection is closed or reset. Where
 * that would disturb the client, the counts are those of the statements that the proxy has seen.
 */
import { Fields } from '../../services/databases/mysql-packets.ts';
import type { Command, MysqlProtocol } from '../../services/databases/mysql-protocol.ts';
import { keywordsOf, looksBack } from '../../services/databases/mysql-text.ts';
import type { Counts } from './adapter.ts';

export const truncates = 'Com_truncate';
/** The status variables that count writing statements, even those of triggers and routines. */
export const statementCounters = [
  ...['insert', 'replace'].flatMap((verb) => [`Com_${verb}`, `Com_${verb}_select`]),
  ...['update', 'delete'].flatMap((verb) => [`Com_${verb}`, `Com_${verb}_multi`]),
  'Com_load',
  truncates,
];
export const rowCounters = ['Handler_write', 'Handler_update', 'Handler_delete'];
/** Counts the statements of a race that the session's status does not cover. */
export const unread = 'unread';

export const statusQuery = (scope: string, names: readonly string[]): string =>
  `show ${scope} status where variable_name in ('${names.join("', '")}')`;

const counters = [...statementCounters, ...rowCounters];
const writingVerb = /(?<=^|; ?)(insert|replace|update|delete|load|truncate)\b/gi;
const headerBytes = 4;

export function addCounts(sum: Map<string, number>, more: Counts, sign = 1): void {
  for (const [name, count] of more) sum.set(name, (sum.get(name) ?? 0) + sign * count);
}

export class WriteCounter {
  readonly #protocol: MysqlProtocol;
  /** The counts since the last `take`. */
  #counts = new Map<string, number>();
  /** The counts since the last question that rest only on the texts of the statements. */
  #estimates = new Map<string, number>();
  /** The last status that was asked for, unless a statement outside the race has followed it. */
  #status: Counts | undefined = new Map();
  /** For each open question: the status so far, and the counts that it replaces. */
  readonly #questions = new WeakMap<
    Command,
    { status: Map<string, number>; replaced?: Counts[] }
  >();
  #isNextOfRace = false;

  constructor(protocol: MysqlProtocol) {
    this.#protocol = protocol;
  }

  /** See `Wire.flushCounts`. */
  flush(database: string, next?: Command): Buffer | undefined {
    const isEnd = next === undefined || next.isLast || next.isReset;
    this.#isNextOfRace = !isEnd && (next.database ?? database) === database;
    const isNeeded = isEnd
      ? this.#status !== undefined && this.#estimates.has(unread) && !this.#protocol.isBusy
      : this.#status === undefined && this.#isNextOfRace && mayFollowQuestion(next);
    if (!isNeeded) return undefined;
    const question = this.#protocol.query(statusQuery('session', counters));
    const status = new Map<string, number>();
    this.#questions.set(question, {
      status,
      ...(this.#status && { replaced: [this.#status, this.#estimates] }),
    });
    this.#status = status;
    this.#estimates = new Map();
    this.#protocol.sent(question);
    return question.bytes;
  }

  /** Notes a command of the client. `text` is its SQL without values. */
  sent({ isReset }: Command, text: string | undefined): void {
    if (isReset || (text !== undefined && !this.#isNextOfRace)) this.#status = undefined;
    const names = (text?.match(writingVerb) ?? []).map((verb) => `Com_${verb.toLowerCase()}`);
    if (text !== undefined && this.#isNextOfRace) names.push(unread);
    for (const name of names)
      for (const sum of [this.#counts, this.#estimates]) sum.set(name, (sum.get(name) ?? 0) + 1);
    this.#isNextOfRace = false;
  }

  /** Returns whether the packet answers a question of Lockstep's. */
  received(packet: Buffer, command: Command | undefined): boolean {
    const question = command && this.#questions.get(command);
    if (question === undefined) return false;
    const { status, replaced } = question;
    const fields = new Fields(packet, headerBytes);
    const name = String(fields.counted());
    if (!counters.includes(name)) return true;
    status.set(name, Number(String(fields.counted())));
    if (status.size < counters.length || replaced === undefined) return true;
    addCounts(this.#counts, status);
    for (const counts of replaced) addCounts(this.#counts, counts, -1);
    return true;
  }

  take(): Counts {
    const counts = this.#counts;
    this.#counts = new Map();
    return counts;
  }
}

/** Whether the command is a statement that does not ask about the statement before it. */
const mayFollowQuestion = ({ sql }: Command): boolean =>
  sql !== undefined && !looksBack.test(keywordsOf(sql));
