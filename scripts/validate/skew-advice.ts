/**
 * Logs of several hosts are merged by time, so clocks that differ can turn a correct run into a
 * violation. The advice is given only if the whole trace was checked again with a skew, and passed.
 */
import { TraceError } from '../../harness/validation/api.ts';
import { CommandError } from '../command/command-error.ts';

/** In milliseconds. Each row has the finer values that are tried once its last value passes. */
const skews = [
  [1, 2, 5, 10],
  [20, 50, 100],
  [200, 500, 1000],
  [2000, 5000, 10_000],
  [20_000, 60_000],
] as const;

/** The further checks together may take this long, or twice as long as the first check. */
const secondsMin = 3;

interface Retry {
  /** Whether the logs pass with this skew, within this time. */
  passes(skew: number, seconds: number): boolean;
  /** The skew that was already tried. */
  readonly skew: number;
  readonly secondsUsed: number;
  readonly secondsLeft: number;
}

export function skewAdvice({ passes, skew, secondsUsed, secondsLeft }: Retry): string | undefined {
  const allowed = Math.min(secondsLeft, Math.max(secondsMin, 2 * secondsUsed));
  const deadline = performance.now() + 1000 * allowed;
  const isEnough = (candidate: number): boolean => {
    const seconds = (deadline - performance.now()) / 1000;
    try {
      return candidate > skew && seconds > 0 && passes(candidate, seconds);
    } catch (error) {
      // Another order may reach a bad line, or fill the memory. The violation stands either way.
      if (error instanceof TraceError || error instanceof CommandError) return false;
      throw error;
    }
  };
  const row = skews.find((values) => isEnough(values.at(-1) as number));
  if (row === undefined) return undefined;
  const least = row.slice(0, -1).find(isEnough) ?? row.at(-1);
  return `another order of the events passes: if the clocks can differ by ${least} ms, add --skew ${least}`;
}
