/** At SIGINT or SIGTERM, `fuzz` asks its processes to stop, and reports what they have so far. */
import { setTimeout } from 'node:timers/promises';
import type { Verdict } from '../../harness/conformance/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { exitCodeOf } from '../command/verdict-codes.ts';

/** CI services kill a job some seconds after the signal. */
const graceMilliseconds = 5000;
const signals = ['SIGINT', 'SIGTERM'] as const;

export const interruptedRemark = 'interrupted: the counts show how far the search got';

/** Waits for the work. After a signal it calls `stop`, and waits only briefly. True if one came. */
export async function isInterrupted(work: Promise<unknown>, stop: () => void): Promise<boolean> {
  let isSignalled = false;
  let onSignal = (): void => {};
  const overdue = new Promise<void>((resolve) => {
    onSignal = () => {
      isSignalled = true;
      stop();
      resolve(setTimeout(graceMilliseconds, undefined, { ref: false }));
    };
  });
  for (const signal of signals) process.on(signal, onSignal);
  try {
    await Promise.race([work, overdue]);
  } catch (error) {
    // A signal to the whole process group ends a process that is still starting.
    await setTimeout(0);
    if (!isSignalled) throw error;
  } finally {
    for (const signal of signals) process.off(signal, onSignal);
  }
  return isSignalled;
}

/** A violation stands. Any other verdict of an incomplete search or campaign is `unknown`. */
export function endingOf(
  found: Verdict,
  { isComplete, isInterrupted = false }: { isComplete: boolean; isInterrupted?: boolean },
): { readonly verdict: Verdict; readonly exitCode: number } {
  const verdict = isComplete || found === 'violation' ? found : 'unknown';
  const isStopped = isInterrupted && verdict === 'unknown';
  return { verdict, exitCode: isStopped ? exitCodes.interrupted : exitCodeOf(verdict) };
}
