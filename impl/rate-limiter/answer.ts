/** The outcomes of a request to a limiter. */
import { complete } from '../lib/effects.ts';
import type { Step } from '../protocol.ts';
import type { Answer, LimitEffect, Take } from './message.ts';

export function answer(output: Answer): LimitEffect {
  return complete({ type: 'ok', output });
}

/**
 * Fails a request with an invalid amount, or with a new key when the table is full. Returns
 * undefined for any other.
 */
export function refuse<State>(
  state: State,
  { key, tokens }: Take,
  { keys, keysMax, most }: { keys: ReadonlyMap<string, unknown>; keysMax: number; most: number },
): Step<State, LimitEffect> | undefined {
  const refusal = (reason: string) => ({ state, effects: [complete({ type: 'fail', reason })] });
  if (!Number.isSafeInteger(tokens) || tokens < 1 || tokens > most)
    return refusal(`at most ${most} at once`);
  return keys.has(key) || keys.size < keysMax ? undefined : refusal('too many keys');
}
