/** Turns a failed run into a finding: plain data, without a credential. */
import { shortened } from '../services/databases/sql-text.ts';
import { describeCrash } from './describe-crash.ts';
import type { Failure } from './pair.ts';
import type { Crash, Place } from './protocol.ts';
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

export interface RaceRow {
  readonly table: string;
  /** How many more of it the run leaves than the closest serial order. Negative if fewer. */
  readonly surplus: number;
  /** `*` stands for a generated value, and `***` for one that may be secret. */
  readonly row: unknown;
}

export interface Race {
  readonly name: string;
  readonly requests: readonly { readonly route: string; readonly status: number }[];
  readonly steps: readonly RaceStep[];
  readonly rows: readonly RaceRow[];
  /** If it is set, the finding is this crash, and there are no rows. */
  readonly crash?: Crash | undefined;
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

function adviceFor(
  rows: readonly RaceRow[],
  { errors, sent, crash }: Failure,
  server: string,
): string {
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
  const rows = [...failure.surplus].map(([line, surplus]): RaceRow => {
    const at = line.indexOf(' {');
    return {
      table: line.slice(0, at),
      surplus,
      row: redactRow(JSON.parse(line.slice(at)), secrets),
    };
  });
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
    sharesWrite && !one.crash === !other.crash && String(tablesOf(one)) === String(tablesOf(other))
  );
}
