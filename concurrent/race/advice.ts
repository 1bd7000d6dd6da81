/** Chooses the cure that a finding recommends, from the statements of the failed run. */
import { rowCountOf } from './databases/adapter.ts';
import type { Failure } from './pair.ts';
import { type RaceRow, tablesOf } from './race-rows.ts';
import type { Sent } from './run.ts';
import { mentions } from './write.ts';

const textOf = ({ held }: Sent): string => held.statement.text!;
/** Whether the statement has succeeded, and has found or changed no row. */
const hasNoRows = ({ held }: Sent): boolean => rowCountOf(held.result) === 0;
const hasRows = ({ held }: Sent): boolean => (rowCountOf(held.result) ?? 0) > 0;

/** `delete` or `update` if the statement is such a write, also as in MongoDB's `users.update`. */
const keywordOf = (step: Sent): string | undefined =>
  /^(?:\S+\.)?(delete|update)\b/i.exec(textOf(step))?.[1]?.toLowerCase();

/** The keyword of a write that changed a row for one request, and no row for the other request. */
function keywordOfIneffectiveWrite(steps: readonly Sent[]): string | undefined {
  const hasWon = (winner: Sent, loser: Sent): boolean =>
    winner.side !== loser.side && textOf(winner) === textOf(loser) && hasRows(winner);
  const loser = steps
    .filter((step) => keywordOf(step) !== undefined && hasNoRows(step))
    .find((step) => steps.some((rival) => hasWon(rival, step)));
  return loser && keywordOf(loser);
}

/**
 * Whether the statement has a read that may have shown a row to be absent. A count or a maximum
 * always qualifies, because it answers with one row even if the row that it looks for is absent.
 */
const checksForAbsence = (step: Sent): boolean =>
  /\bnot exists ?\(/i.test(textOf(step)) ||
  (!step.held.statement.mayWrite &&
    (hasNoRows(step) || /\b(count|exists|max) ?\(|\.(count|aggregate)\b/i.test(textOf(step))));

/**
 * Whether both requests insert a row after a check that this row is absent. If the check finds a
 * row instead, as with a token that is exchanged for a new token, the new rows need not be equal,
 * and an index would let both in.
 */
function hasDuplicate(table: string, rows: readonly RaceRow[], steps: readonly Sent[]): boolean {
  const stepsOnTable = steps.filter((step) => mentions(textOf(step), table));
  const inserts = stepsOnTable.filter((step) => /\binsert\b/i.test(textOf(step)));
  const isInsertedByBoth = new Set(inserts.map(({ side }) => side)).size > 1;
  // A row's `surplus` is how many more of it the run leaves than the closest serial order.
  const extraRowCount = rows
    .filter((row) => row.table === table)
    .reduce((sum, row) => sum + row.surplus, 0);
  return isInsertedByBoth && extraRowCount > 0 && stepsOnTable.some(checksForAbsence);
}

/**
 * The advice for the first situation that fits. `rows` are the wrong rows, and `server` is the
 * adapter's name.
 */
export function adviceFor(rows: readonly RaceRow[], failure: Failure, server: string): string {
  const { hasNewErrorBySide, sent, crash, serialRefusalStatus } = failure;
  const lockAdvice =
    server === 'MongoDB'
      ? 'check and change one document in a single call (findOneAndUpdate, findOneAndDelete)'
      : 'lock the row that the decision rests on (SELECT ... FOR UPDATE, in a transaction)';
  if (crash !== undefined)
    return `Catch the error, and answer the request.\nTo avoid the error, ${lockAdvice}.`;
  // A request has answered with an error that it did not give in the suite.
  const hasFailedRequest = hasNewErrorBySide.includes(true);
  if (hasFailedRequest)
    return 'A request failed, and left some of its writes.\nA transaction around them usually closes this.';
  const keyword = keywordOfIneffectiveWrite(sent);
  if (keyword !== undefined)
    return `The ${keyword} of one request changed nothing, and that request went on. Test the count that it\nreturns, and refuse the request if that is 0.\nOr ${lockAdvice}.`;
  // Both requests were accepted, although every serial order refuses the second.
  const isAcceptedTwice = serialRefusalStatus !== undefined;
  if (isAcceptedTwice)
    return `Both requests passed the check before either wrote. Put the check into the write, and test the\ncount that it returns.\nOr ${lockAdvice}.`;
  const tablesWithDuplicates = tablesOf(rows).filter((table) => hasDuplicate(table, rows, sent));
  if (tablesWithDuplicates.length > 0)
    return `A unique index on ${tablesWithDuplicates.join(' or ')} usually closes this.\nIf such an index does not fit your data,\n${lockAdvice}.`;
  return `A write rests on a read that was out of date. Put the check and the change in one statement,\nor ${lockAdvice}.`;
}
