/** Resource limits for a search, and the messages for reaching them. */

export interface Limits {
  readonly statesMax?: number;
  readonly depthMax?: number;
  readonly secondsMax?: number;
  /**
   * Applies to all memory if the host measures it (`memory`), and otherwise to the state and edge
   * tables.
   */
  readonly bytesMax?: number;
  readonly memory?: Memory;
}

/** The host's measurements of this process's memory. */
export interface Memory {
  /** Bytes that the process holds. */
  readonly used: () => number;
  /** Returns advice if the heap is so full that the process would soon be killed. */
  readonly isFull: () => string | undefined;
  /** Collects garbage, and waits a moment at most until the process holds only this many bytes. */
  readonly release?: (bytes: number) => void;
}

/** The limit that is reached, if any, with `bytes` in tables after `milliseconds`. */
export function overLimit(bytes: number, limits: Limits, milliseconds: number): string | undefined {
  const { bytesMax, secondsMax, memory } = limits;
  if (bytesMax !== undefined && Math.max(bytes, memory?.used() ?? 0) > bytesMax)
    return `the limit of ${Math.round(bytesMax / 2 ** 20)} MB of memory was reached`;
  if (secondsMax !== undefined && milliseconds > secondsMax * 1000)
    return `the limit of ${secondsMax} seconds was reached`;
  return memory?.isFull();
}

/** Thrown to end a computation that has reached a limit. */
export class OverLimit extends Error {}

/** V8's messages for a failed allocation. */
const refusedMemory = /^Array buffer allocation failed|^Invalid typed array length/;

/** The limit, ours or the system's, that caused this error. `undefined` for any other error. */
export function limitBehind(error: unknown): string | undefined {
  if (error instanceof OverLimit) return error.message;
  if (!(error instanceof RangeError && refusedMemory.test(error.message))) return undefined;
  return 'out of memory: raise the system limit (ulimit -v, or the container), or stop the search earlier with --memory <MB>';
}

/** The number of states generated between two checks of the limits. */
const stride = 1 << 14;

/**
 * Returns a check to call for every generated state, because one state may have more successors
 * than fit in memory. The check throws OverLimit.
 */
export function limitsOf(
  limits: Limits,
  bytes: () => number,
  milliseconds: () => number,
): (generated: number) => void {
  return (generated) => {
    if (generated % stride !== 0) return;
    const reached = overLimit(bytes(), limits, milliseconds());
    if (reached !== undefined) throw new OverLimit(reached);
  };
}
