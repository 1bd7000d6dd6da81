/**
 * Adapts an object to a history: one object per key, a set as a whole, or a bank with the history's
 * accounts.
 */
import {
  type Balances,
  fitted,
  type History,
  unopenedBank,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { ChosenObject } from './objects.ts';

/** `initial`: the value of --initial, if given. */
export function fittedTo(chosen: ChosenObject, history: History, initial?: string): ChosenObject {
  const { object, vocabulary } = chosen;
  if (vocabulary === undefined) return chosen;
  const unkeyed = object.name === 'bank' ? bankOf(chosen, history, initial) : chosen;
  return { ...unkeyed, object: fitted(unkeyed.object, history, vocabulary.keyed === true) };
}

/** Jepsen histories do not record a bank's initial balances, and users know at most the total. */
function bankOf(chosen: ChosenObject, history: History, initial = 'null'): ChosenObject {
  const totalOrBalances = JSON.parse(initial) as number | null | Balances;
  if (totalOrBalances === null || typeof totalOrBalances === 'number') {
    const total = totalOrBalances ?? undefined;
    return { ...chosen, object: unopenedBank(history, total) };
  }
  for (const { input } of history) {
    const { type, from, to } = input as { type: string; from: string; to: string };
    const missingAccount = [from, to].find(
      (account) => type === 'transfer' && !Object.hasOwn(totalOrBalances, account),
    );
    if (missingAccount !== undefined)
      throw new CommandError(
        exitCodes.usage,
        `--initial has no account ${JSON.stringify(missingAccount)}`,
      );
  }
  return chosen;
}
