/** Chooses the cure that a finding recommends, from the statements of the failed run. */
import type { Failure } from './pair.ts';
import { type RaceRow, tablesOf } from './race-rows.ts';
import type { Sent } from './run.ts';
import { mentions } from './write.ts';

const textOf = ({ held }: Sent): string => held.statement.text!;
const hasNoRows = ({ held }: Sent): boolean => held.result?.startsWith('0 ') === true;
const hasRows = ({ held }: Sent): boolean => /^[1-9]/.test(held.result ?? '');

const keywordOf = (step: Sent): string | undefined =>
  /^(?:\S+\.)?(delete|update)\b/i.exec(textOf(step))?.[1]?.toLowerCase();

/** The keyword of a write that changed a row for one request, and no row for the other request. */
function ignoredWrite(steps: readonly Sent[]): string | undefined {
  const hasWon = (winner: Sent, loser: Sent): boolean =>
    winner.side !== loser.side && textOf(winner) === textOf(loser) && hasRows(winner);
  const loser = steps
    .filter((step) => keywordOf(step) !== undefined && hasNoRows(step))
    .find((step) => steps.some((rival) => hasWon(rival, step)));
  return loser && keywordOf(loser);
}

/** A count or a maximum answers with one row, even if the row that it looks for is absent. */
const checksForAbsence = (step: Sent): boolean =>
  !step.held.statement.mayWrite &&
  (hasNoRows(step) || /\b(count|exists|max) ?\(|\.(count|aggregate)\b/i.test(textOf(step)));

/**
 * Whether both requests insert a row after a check that this row is absent. If the check finds a
 * row instead, as with a token that is exchanged for a new token, the new rows need not be equal,
 * and an index would let both in.
 */
function hasDuplicate(table: string, rows: readonly RaceRow[], steps: readonly Sent[]): boolean {
  const stepsOnTable = steps.filter((step) => mentions(textOf(step), table));
  const inserts = stepsOnTable.filter((step) => /\binsert\b/i.test(textOf(step)));
  const isInsertedByBoth = new Set(inserts.map(({ side }) => side)).size > 1;
  const surplus = rows.reduce((sum, row) => sum + (row.table === table ? row.surplus : 0), 0);
  return isInsertedByBoth && surplus > 0 && stepsOnTable.some(checksForAbsence);
}

export function adviceFor(rows: readonly RaceRow[], failure: Failure, server: string): string {
  const { errors, sent, crash, refusal } = failure;
  const lock =
    server === 'MongoDB'
      ? 'let an atomic update of one document decide (findOneAndUpdate, findOneAndDelete)'
      : 'lock the row that the decision rests on (SELECT ... FOR UPDATE, in a transaction)';
  if (crash !== undefined)
    return `Catch the error, and answer the request.\nTo avoid the error, ${lock}.`;
  if (errors.includes(true))
    return 'A request failed, and left some of its writes.\nA transaction around them usually closes this.';
  const ignored = ignoredWrite(sent);
  if (ignored !== undefined)
    return `The ${ignored} of one request changed nothing, and that request went on. Test the count that it\nreturns, and refuse the request if that is 0.\nOr ${lock}.`;
  if (refusal !== undefined)
    return `Both requests passed the check before either wrote. Put the check into the write, and test the\ncount that it returns.\nOr ${lock}.`;
  const duplicated = tablesOf(rows).filter((table) => hasDuplicate(table, rows, sent));
  if (duplicated.length > 0)
    return `A unique index on ${duplicated.join(' or ')} usually closes this.\nIf no columns are unique, ${lock}.`;
  return `A write rests on a read that was out of date. Put the check and the change in one statement,\nor ${lock}.`;
}
