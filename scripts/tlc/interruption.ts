/** At SIGINT or SIGTERM, stops TLC first, and then the command. */
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

/** `npx` forwards a signal, so it may come twice. */
export function interruption(): { signal: AbortSignal; done: () => void } {
  const controller = new AbortController();
  const interrupt = (): void =>
    controller.abort(new CommandError(exitCodes.interrupted, 'interrupted'));
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  const done = (): void => {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  };
  return { signal: controller.signal, done };
}
