/**
 * Logging is I/O, but nothing waits for it, so it is not under control. A run may hold its logs
 * back, to print them only with its report.
 */
import { formatWithOptions } from 'node:util';
import { type AnyFunction, around } from './globals.ts';
import { realProcess } from './real-process.ts';

/** Prints one entry. */
export type Log = () => unknown;

interface Context {
  outside<T>(body: () => T): T;
  /** Where the logs of the running code go, unless they are printed at once. */
  heldLogs(): Log[] | undefined;
}

const levels = ['log', 'info', 'warn', 'error', 'debug', 'trace'] as const;

/** Test runners forward logs with timers and messages. Returns the functions that undo this. */
export function interceptLogs({ outside, heldLogs }: Context): readonly (() => void)[] {
  const hold = (owner: object, key: string, entryOf: (args: unknown[], original: Log) => Log) =>
    around(owner, key, (original, _, args) => {
      const logs = heldLogs();
      if (logs === undefined) return outside(original);
      logs.push(entryOf(args, original));
      return key === 'write' || undefined;
    });
  return [
    ...levels.map((level) =>
      hold(console, level, (args) => {
        // The values may change later.
        const text = formatWithOptions({}, ...args);
        return () => console[level](text);
      }),
    ),
    ...['dir', 'table'].map((key) => hold(console, key, (_, original) => original)),
    ...[realProcess.stdout, realProcess.stderr].map((stream) =>
      hold(stream, 'write', (args, original) => {
        if (typeof args.at(-1) === 'function') process.nextTick(args.pop() as AnyFunction);
        return original;
      }),
    ),
    around(process, 'emitWarning', outside),
  ];
}

/** Loggers such as pino write to the descriptors of the standard streams. */
export function logSubstitute(
  name: string,
  [descriptor, data, ...rest]: readonly unknown[],
): AnyFunction | undefined {
  const isLog = (descriptor === 1 || descriptor === 2) && typeof data === 'string';
  if (!isLog || !/^fs\.write(Sync)?$/.test(name)) return undefined;
  return () => {
    const length = Buffer.byteLength(data);
    (descriptor === 1 ? realProcess.stdout : realProcess.stderr).write(data);
    if (typeof rest.at(-1) === 'function')
      process.nextTick(rest.at(-1) as AnyFunction, null, length, data);
    return length;
  };
}
