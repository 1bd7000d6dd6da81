/** Rejects options that would have no effect, because the user expects them to do something. */
import { CommandError } from './command-error.ts';
import { exitCodes } from './exit-codes.ts';

/**
 * `read`: the options that apply, as property names. `why`: the end of the message, such as `for a
 * protocol`. Throws CommandError.
 */
export function refuseIgnored(options: object, read: readonly string[], why: string): void {
  const ignored = Object.entries(options)
    .filter(([name, value]) => value !== undefined && !read.includes(name))
    .map(([name, value]) => flagOf(name, value));
  if (ignored.length === 0) return;
  throw new CommandError(
    exitCodes.usage,
    `${ignored.join(' and ')} would have no effect ${why}`,
    `Options that apply: ${read.map((name) => flagOf(name, name !== 'shrink' && name !== 'deadlock')).join(', ') || 'none'}`,
  );
}

/** `dumpTrace` is `--dump-trace`; an option that is false was typed as `--no-...`. */
export function flagOf(name: string, value: unknown): string {
  const words = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return value === false ? `--no-${words}` : `--${words}`;
}
