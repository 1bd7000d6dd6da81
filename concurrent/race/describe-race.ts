/** Turns a failed run into a finding: plain data, without a credential. */
import { shortened } from '../services/databases/sql-text.ts';
import { describeCrash } from './describe-crash.ts';
import type { Failure } from './pair.ts';
import type { Crash, Place } from './protocol.ts';
import { type RaceRow, rowsOf } from './race-rows.ts';
import type { Sent } from './run.ts';
import { redact, redactRow } from './secrets.ts';
import { type Member, mentions } from './write.ts';

const rowsMax = 10;

export interface RaceStep {
  /** 0 for the first request, and 1 for the second. */
  readonly request: number;
  readonly statement: string;
  readonly result: string;
  readonly mayWrite: boolean;
  readonly hasWaited: boolean;
  /** The application's lines, innermost first. */
  readonly places: readonly Place[];
}

export interface Race {
  readonly name: string;
  readonly requests: readonly { readonly route: string; readonly status: number }[];
  readonly steps: readonly RaceStep[];
  readonly rows: readonly RaceRow[];
  /** If it is set, the finding is this crash, and there are no rows. */
  readonly crash?: Crash | undefined;
  /**
   * If it is set, the rows are right, and the finding is that both requests were accepted. Every
   * serial order refuses the second one, with this status.
   */
  readonly refusal?: number | undefined;
  /** The table of all wrong rows, if there is only one. */
  readonly table?: string | undefined;
  /** Whether the requests only add rows to `table`, and never read it, as with an audit log. */
  readonly isInLog: boolean;
  readonly advice: string;
  /** The hosts whose answers came from the first call. */
  readonly recorded: readonly string[];
}

/** A request against itself has the name of its route. */
export function nameOf([one, other]: readonly [Member, Member]): string {
  return one === other ? one.write.route : [one.write.route, other.write.route].sort().join(' + ');
}

const tablesOf = ({ rows }: Pick<Race, 'rows'>): readonly string[] =>
  [...new Set(rows.map(({ table }) => table))].sort();

function isOnlyAppendedTo(table: string, { sent }: Failure): boolean {
  const texts = sent
    .map(({ held }) => held.statement.text!)
    .filter((text) => mentions(text, table));
  return texts.length > 0 && texts.every((text) => /^(\S+\.)?insert\b/i.test(text));
}

/** The keyword of a write that changed a row for one request, and none for the other. */
function ignoredWrite({ sent }: Failure): string | undefined {
  const keywordOf = ({ held }: Sent): string | undefined =>
    /^(?:\S+\.)?(delete|update)\b/i.exec(held.statement.text!)?.[1]?.toLowerCase();
  const hasWon = (winner: Sent, loser: Sent): boolean =>
    winner.side !== loser.side &&
    winner.held.statement.text === loser.held.statement.text &&
    /^[1-9]/.test(winner.held.result ?? '');
  const losers = sent.filter((step) => keywordOf(step) && step.held.result?.startsWith('0 '));
  const loser = losers.find((step) => sent.some((other) => hasWon(other, step)));
  return loser && keywordOf(loser);
}

function adviceFor(rows: readonly RaceRow[], failure: Failure, server: string): string {
  const { errors, sent, crash, refusal } = failure;
  const lock =
    server === 'MongoDB'
      ? 'let an atomic update of one document decide (findOneAndUpdate, findOneAndDelete)'
      : 'lock the row that the decision rests on (SELECT ... FOR UPDATE, in a transaction)';
  const isInsertedByBoth = (table: string): boolean => {
    const inserts = sent.filter(({ held }) => {
      const { text = '' } = held.statement;
      return /\binsert\b/i.test(text) && mentions(text, table);
    });
    return new Set(inserts.map(({ side }) => side)).size > 1;
  };
  const isRead = (table: string): boolean =>
    sent.some(({ held: { statement } }) => !statement.mayWrite && mentions(statement.text!, table));
  const hasMoreRows = (name: string): boolean =>
    rows.reduce((sum, { table, surplus }) => sum + (table === name ? surplus : 0), 0) > 0;
  const doubled = tablesOf({ rows }).filter(isInsertedByBoth).filter(hasMoreRows);
  const checked = doubled.filter(isRead);
  if (crash !== undefined)
    return `Catch the error, and answer the request.\nTo avoid the error, ${lock}.`;
  if (errors.includes(true))
    return 'A request failed, and left some of its writes.\nA transaction around them usually closes this.';
  const ignored = ignoredWrite(failure);
  if (ignored !== undefined)
    return `The ${ignored} of one request changed nothing, and that request went on. Test the count that it\nreturns, and refuse the request if that is 0.\nOr ${lock}.`;
  if (refusal !== undefined)
    return `Both requests passed the check before either wrote. Put the check into the write, and test the\ncount that it returns.\nOr ${lock}.`;
  if (checked.length > 0 && rows.every(({ table }) => doubled.includes(table)))
    return `A unique index on ${checked.join(' or ')} usually closes this.\nIf no columns are unique, ${lock}.`;
  return `A write rests on a read that was out of date. Put the check and the change in one statement,\nor ${lock}.`;
}

export function describeRace(
  members: readonly [Member, Member],
  failure: Failure,
  server: string,
): Race {
  const secrets = members.flatMap(({ write }) => write.secrets);
  const rows = rowsOf(failure.surplus).map((found) => ({
    ...found,
    row: redactRow(found.row, secrets),
  }));
  const [table, ...otherTables] = tablesOf({ rows });
  return {
    name: nameOf(members),
    requests: members.map(({ write }, at) => ({
      route: write.route,
      status: failure.statuses[at]!,
    })),
    steps: failure.sent.map(({ side, held, places, hasWaited }) => ({
      request: side,
      statement: shortened(held.statement.text!),
      result: redact(held.result ?? '', secrets),
      mayWrite: held.statement.mayWrite,
      hasWaited,
      places,
    })),
    rows: rows.slice(0, rowsMax),
    crash: failure.crash && describeCrash(failure.crash, members),
    refusal: failure.refusal,
    table: otherTables.length === 0 ? table : undefined,
    isInLog: table !== undefined && otherTables.length === 0 && isOnlyAppendedTo(table, failure),
    advice: adviceFor(rows, failure, server),
    recorded: [...new Set(members.flatMap(({ write }) => write.recorded))],
  };
}

/** Two races have one cause if the same tables are wrong or both crash, and they share a write. */
export function haveOneCause(one: Race, other: Race): boolean {
  const writesOf = (race: Race): readonly string[] =>
    race.steps
      .filter(({ mayWrite }) => mayWrite)
      .map(({ statement, places }) => JSON.stringify([statement, places.slice(0, 2)]));
  const writes = writesOf(one);
  const sharesWrite = writesOf(other).some((write) => writes.includes(write));
  return (
    sharesWrite &&
    !one.crash === !other.crash &&
    !one.refusal === !other.refusal &&
    String(tablesOf(one)) === String(tablesOf(other))
  );
}
