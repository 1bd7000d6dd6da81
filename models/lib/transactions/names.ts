/**
 * The names of sessions, transactions and keys in generated histories, and the specification's
 * constants for them.
 */
import { type Scope, similarNames } from 'lockstep/model';
import type { Key, Range } from '../../../impl/lib/transactions/keys.ts';
import { type Tx, txOf } from '../../../impl/lib/transactions/names.ts';

/** The specifications have this many transactions for each session. */
export const numbersMax = 5;

/** This client only reads. */
export const reader = 'r';

/** Sessions whose names are prefixes and suffixes of each other. */
export const similarSessions = ['a', 'ac', 'c', reader];

export const txsOf = (sessions: readonly string[], length = numbersMax): readonly Tx[] =>
  sessions.flatMap((session) => Array.from({ length }, (_, index) => txOf(session, index + 1)));

/** The constant `Older`: the pairs of transactions of one session, in their order. */
export function sessionOrder(
  sessions: readonly string[],
  length = numbersMax,
): ReadonlySet<readonly Tx[]> {
  const pairsIn = (txs: readonly Tx[]) =>
    txs.flatMap((tx, index) => txs.slice(index + 1).map((later) => [tx, later]));
  return new Set(sessions.flatMap((session) => pairsIn(txsOf([session], length))));
}

export const drawKeys = (fc: Parameters<typeof similarNames>[0]) =>
  similarNames(fc, 3, { stem: 'k' }).map((keys) => keys.sort());

/** Ranges over three sorted keys. The first one ends at a key, which it must exclude. */
export function rangesOf(keys: readonly Key[]): readonly Range[] {
  const [x, y, z] = keys as [Key, Key, Key];
  return [
    { from: x, to: z },
    { from: y, to: `${z}z` },
    { from: x, to: `${z}z` },
  ];
}

export function keyConstants(keys: readonly Key[]): NonNullable<Scope['constants']> {
  const ranges = [...keys.map((key) => [key]), keys.slice(0, 2), keys.slice(1), keys];
  return { Key: new Set(keys), Range: new Set(ranges.map((range) => new Set(range))) };
}
