/**
 * IDs and sampling decisions. All are hashes, so a run replays exactly, and every node that decides
 * for a trace decides alike.
 */
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { Limits, Span } from './message.ts';

/** No word is zero, so the ID is valid. */
function idOf(text: string, words: number): string {
  const word = (_: unknown, seed: number): string =>
    (murmur3(text, seed) || 1).toString(16).padStart(8, '0');
  return Array.from({ length: words }, word).join('');
}

/** `request` is a text that no other request has. */
export function traceIdOf(request: string): string {
  return idOf(request, 4);
}

/** A call that is delivered twice gives the same span ID twice, so its span is stored once. */
export function spanIdOf(caller: string, index: number): string {
  return idOf(`${caller}/${index}`, 2);
}

/**
 * The stages hash different texts, so their decisions are independent of each other and of the
 * ring.
 */
export function isInShare(stage: 'head' | 'tail', traceId: string, percent: number): boolean {
  return murmur3(`${stage} ${traceId}`) % 100 < percent;
}

/**
 * The tail sampling policy: every trace with an error or a slow span, and a share of the others.
 */
export function isKept(
  { slowTicks, tailPercent }: Limits,
  traceId: string,
  spans: readonly Span[],
): boolean {
  const isNotable = spans.some(({ isError, ticks }) => isError || ticks >= slowTicks);
  return isNotable || isInShare('tail', traceId, tailPercent);
}
