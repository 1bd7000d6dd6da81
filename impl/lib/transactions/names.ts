/**
 * A transaction is called by its session and a number: `a1`. Names of sessions do not end with a
 * digit.
 */

export type Tx = string;

export function sessionOf(tx: Tx): string {
  return tx.replace(/\d+$/, '');
}

export function numberOf(tx: Tx): number {
  return Number(tx.slice(sessionOf(tx).length));
}

export function txOf(session: string, number: number): Tx {
  return `${session}${number}`;
}
