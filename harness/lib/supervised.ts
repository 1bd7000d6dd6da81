/**
 * Marks the calls of users' code that must return soon, such as a handler or a workload. If a
 * supervisor watches the process (scripts/command/supervisor.ts), a call that runs on and on ends
 * with a StoppedError. Without a supervisor, the marks have no effect.
 */

/** The message continues a sentence about the call: `did not return within 4 seconds`. */
export class StoppedError extends Error {
  override readonly name = 'StoppedError';
}

/** Whether a stopped call has caused this error, which may wrap the StoppedError. */
export function isStop(error: unknown): boolean {
  return error instanceof StoppedError || (error instanceof Error && isStop(error.cause));
}

export const supervision: {
  /** The number of calls so far. */
  calls: number;
  /** The first cell identifies the innermost call that is running, and is 0 if there is none. */
  running: Int32Array;
  /** Makes a call so that it can be stopped, which is slow. */
  makeCall: (<T>(call: () => T) => T) | undefined;
} = { calls: 0, running: new Int32Array(1), makeCall: undefined };

export function supervised<T>(call: () => T): T {
  const { running, makeCall } = supervision;
  const outer = running[0] as number;
  running[0] = (supervision.calls++ & 0x1fffffff) + 1;
  try {
    return makeCall === undefined ? call() : makeCall(call);
  } finally {
    running[0] = outer;
  }
}
