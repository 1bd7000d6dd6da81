/**
 * Separates a statement on MySQL from its automatic commit, by switching autocommit off around it.
 * START TRANSACTION would not do, because it releases the locks of LOCK TABLES.
 */
import {
  type Command,
  type MysqlProtocol,
  statusFlags,
} from '../../services/databases/mysql-protocol.ts';
import { keywordsOf, looksBack, mayWrite } from '../../services/databases/mysql-text.ts';

/**
 * Statements that may decide what to write by reading rows which they do not lock: a write with a
 * subquery, or a call of a stored function. A procedure is left out, because each of its statements
 * commits by itself.
 */
const readsAndWrites = [
  /^(insert|replace|update|delete)\b.* select /,
  /^with .* \) (update|delete) /,
  /^select (?!(get|release)_lock|last_insert_id)(\w+ \. )?\w+ \([^()]*\)( as \w+)?$/,
];

export function isDivisible(sql: string): boolean {
  const words = keywordsOf(sql).replace(/ ;$/, '');
  return !words.includes(';') && mayWrite(sql) && readsAndWrites.some((form) => form.test(words));
}

/** Whether a request asks about a statement after its end. It would hear about the commit. */
export const asksAboutStatement = (texts: readonly string[]): boolean =>
  texts.some((text) => looksBack.test(keywordsOf(text)));

export function undividedRaces(texts: readonly string[]): readonly string[] {
  if (!asksAboutStatement(texts) || !texts.some(isDivisible)) return [];
  const text =
    'a statement reads and writes, and its commit cannot be delayed, because the request asks for ROW_COUNT() or the warnings. Take those from the result of the statement';
  return [text];
}

/** The commands around one statement. The client gets the answer that it would get without them. */
export class DelayedCommit {
  readonly opening: Command;
  readonly commit: Command;
  readonly #protocol: MysqlProtocol;
  readonly #answer: Buffer[] = [];

  constructor(protocol: MysqlProtocol) {
    this.#protocol = protocol;
    this.opening = protocol.query('set autocommit = 0');
    this.commit = protocol.query('set autocommit = 1');
  }

  /** Takes the server's next packet. Returns the client's answer once the commit has ended. */
  take(packet: Buffer, command: Command | undefined): readonly Buffer[] | undefined {
    const { isBusy, answer } = this.#protocol;
    if (command === this.commit) {
      if (isBusy) return undefined;
      return answer.error === undefined ? this.#answer : [packet];
    }
    if (command === this.opening) return undefined;
    const copy = Buffer.from(packet);
    if (!isBusy && answer.error === undefined && answer.statusAt !== undefined) {
      const at = headerBytes + answer.statusAt;
      copy[at] = (copy[at]! & ~statusFlags.inTransaction) | statusFlags.autocommit;
    }
    this.#answer.push(copy);
    return undefined;
  }
}

const headerBytes = 4;
