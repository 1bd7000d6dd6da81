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
export function fittedTo(judged: ChosenObject, history: History, initial?: string): ChosenObject {
  const { object, vocabulary } = judged;
  if (vocabulary === undefined) return judged;
  const one = object.name === 'bank' ? bankOf(judged, history, initial) : judged;
  return { ...one, object: fitted(one.object, history, vocabulary.keyed === true) };
}

/** Jepsen histories do not record a bank's initial balances, and users know at most the total. */
function bankOf(judged: ChosenObject, history: History, initial = 'null'): ChosenObject {
  const begin = JSON.parse(initial) as number | null | Balances;
  if (begin === null || typeof begin === 'number') {
    const total = begin ?? undefined;
    return { ...judged, object: unopenedBank(history, total) };
  }
  for (const { input } of history) {
    const { type, from, to } = input as { type: string; from: string; to: string };
    const unknown = [from, to].find((one) => type === 'transfer' && !Object.hasOwn(begin, one));
    if (unknown !== undefined)
      throw new CommandError(
        exitCodes.usage,
        `--initial has no account ${JSON.stringify(unknown)}`,
      );
  }
  return judged;
}
