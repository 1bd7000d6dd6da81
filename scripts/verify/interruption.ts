/**
 * Handles Ctrl-C while worker processes compute: the parent is idle, so it can report how far they
 * got.
 */
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

/**
 * The result of the work. Throws CommandError on Ctrl-C, with the text of `reached`, such as `after
 * 12 of 200 histories`.
 */
export async function untilInterrupted<T>(
  work: Promise<T>,
  reached: () => string,
  onInterrupt?: () => void,
): Promise<T> {
  let stop = (): void => {};
  const interruption = new Promise<never>((_, reject) => {
    stop = () => {
      onInterrupt?.();
      reject(new CommandError(exitCodes.interrupted, `interrupted ${reached()}`));
    };
  });
  process.once('SIGINT', stop);
  try {
    return await Promise.race([work, interruption]);
  } finally {
    process.off('SIGINT', stop);
  }
}
