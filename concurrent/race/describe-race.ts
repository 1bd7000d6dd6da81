/** Turns a failed run into a finding: plain data, without a credential. */
import { shortened } from '../services/databases/sql-text.ts';
import { adviceFor } from './advice.ts';
import { describeCrash } from './describe-crash.ts';
import type { Failure } from './pair.ts';
import type { Crash, Place } from './protocol.ts';
import { type RaceRow, rowsOf, tablesOf } from './race-rows.ts';
import { redact, redactRow, withoutRandomText } from './secrets.ts';
import { isPlainInsert, type Member, mentions } from './write.ts';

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
  /** The hosts whose responses were replayed from the original request's calls. */
  readonly recorded: readonly string[];
}

/** The name of a pair: its two routes in sorted order, or the one route of twins. */
export function nameOf([first, second]: readonly [Member, Member]): string {
  if (first === second) return first.write.route;
  return [first.write.route, second.write.route].sort().join(' + ');
}

function isOnlyAppendedTo(table: string, { sent }: Failure): boolean {
  const texts = sent
    .map(({ held }) => held.statement.text!)
    .filter((text) => mentions(text, table));
  return texts.length > 0 && texts.every(isPlainInsert);
}

/**
 * A statement as a report shows it. Its values are gone already, but on MongoDB even a key may be
 * data, such as a token.
 */
const shownStatement = (text: string, server: string): string =>
  shortened(server === 'MongoDB' ? withoutRandomText(text) : text);

export function describeRace(
  members: readonly [Member, Member],
  failure: Failure,
  server: string,
): Race {
  const secrets = members.flatMap(({ write }) => write.secrets);
  const rows = rowsOf(failure.surplus).map((wrong) => ({
    ...wrong,
    row: redactRow(wrong.row, secrets),
  }));
  const [table, ...otherTables] = tablesOf(rows);
  return {
    name: nameOf(members),
    requests: members.map(({ write }, at) => ({
      route: write.route,
      status: failure.statuses[at]!,
    })),
    steps: failure.sent.map(({ side, held, places, hasWaited }) => ({
      request: side,
      statement: shownStatement(held.statement.text!, server),
      result: redact(held.result ?? '', secrets),
      mayWrite: held.statement.mayWrite,
      hasWaited,
      places,
    })),
    rows: rows.slice(0, rowsMax),
    crash: failure.crash && describeCrash(failure.crash, members),
    refusal: failure.serialRefusalStatus,
    table: otherTables.length === 0 ? table : undefined,
    isInLog: table !== undefined && otherTables.length === 0 && isOnlyAppendedTo(table, failure),
    advice: adviceFor(rows, failure, server),
    recorded: [...new Set(members.flatMap(({ write }) => write.recorded))],
  };
}

/** The distinct writes of a race, each with the lines that make it. */
function writesOf({ steps }: Race): readonly string[] {
  const writes = steps
    .filter(({ mayWrite }) => mayWrite)
    .map(({ statement, places }) => JSON.stringify([statement, places.slice(0, 2)]));
  return [...new Set(writes)].sort();
}

/**
 * Two races have one cause if they make the same writes, with the same kind of effect on the same
 * tables. Sharing some writes is not enough, because a further write may have a bug of its own.
 */
export function haveOneCause(first: Race, second: Race): boolean {
  const signatureOf = (race: Race): string =>
    JSON.stringify([writesOf(race), !race.crash, !race.refusal, tablesOf(race.rows)]);
  return writesOf(first).length > 0 && signatureOf(first) === signatureOf(second);
}
