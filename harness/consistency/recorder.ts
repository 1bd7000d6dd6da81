/**
 * Records a client history of a real system. It decides the outcome of each error conservatively,
 * because a wrong `fail` causes false violations, and it copies inputs and outputs, because the
 * caller may change them later.
 */
import type { Fault } from './faults.ts';
import { type AnnotatedOperation, exact } from './formats/ndjson.ts';

/** How one operation is recorded. */
export interface RecordOptions {
  /**
   * Whether an error proves that the operation had no effect, and never will. After any other error
   * its outcome is unknown.
   */
  readonly isDefinite?: (error: unknown) => boolean;
  /** The operation changes nothing, so every error is recorded as `fail`. */
  readonly isRead?: boolean;
  /** Stops waiting for the operation after this long. Default: no limit. */
  readonly timeoutMillis?: number;
  /** As in `Operation`. */
  readonly isFinal?: boolean;
  /** The server that is asked. */
  readonly node?: string;
}

/** The result of `Recorder.record`: the operation, and the error unless its outcome is `ok`. */
export type RecordResult = AnnotatedOperation & { readonly cause?: unknown };

/** Collects operations and faults. Times are microseconds since it was created. */
export interface Recorder {
  /**
   * Calls `perform`, and records its result or error as an operation of `client`. After an unknown
   * outcome the client continues as a new process (`c1`, `c1.1`, `c1.2`), because that operation
   * may still be running.
   *
   * @throws TypeError if the client has an open operation, or the input or output is not JSON data.
   */
  record(
    client: string,
    input: unknown,
    perform: () => unknown,
    options?: RecordOptions,
  ): Promise<RecordResult>;
  /** Records that a fault begins. The returned function records its end. */
  fault(label: string): () => void;
  /** The current time. No two calls return the same. */
  now(): number;
  /** The operations in invocation order. Those that are still open have an unknown outcome. */
  history(): readonly AnnotatedOperation[];
  faults(): readonly Fault[];
}

/**
 * Creates a recorder for the clients of one process.
 *
 * @example
 * const recorder = createRecorder();
 * await recorder.record('c1', { type: 'get', key: 'x' }, () => store.get('x'), { isRead: true });
 * checkLinearizable(recorder.history(), kv).verdict;
 */
export function createRecorder(): Recorder {
  const operations: AnnotatedOperation[] = [];
  const faults: Fault[] = [];
  const busy = new Set<string>();
  const retirements = new Map<string, number>();
  const begin = performance.now();
  let last = -1;
  const now = (): number => {
    last = Math.max(last + 1, Math.round(1000 * (performance.now() - begin)));
    return last;
  };
  return {
    now,
    history: () => [...operations],
    faults: () => [...faults],
    fault(label) {
      const index = faults.push({ label, from: now(), to: null }) - 1;
      return () => {
        faults[index] = { ...faults[index]!, to: now() };
      };
    },
    async record(client, input, perform, options = {}) {
      if (busy.has(client)) throw new TypeError(`${client} already has an open operation`);
      const { node, isFinal, isRead, isDefinite, timeoutMillis } = options;
      const retired = retirements.get(client) ?? 0;
      const open: AnnotatedOperation = {
        process: retired === 0 ? client : `${client}.${retired}`,
        input: copyOf(input),
        invoke: now(),
        outcome: 'info',
        return: Infinity,
        ...(node !== undefined && { node }),
        ...(isFinal === true && { isFinal }),
      };
      const index = operations.push(open) - 1;
      busy.add(client);
      const [result] = await Promise.allSettled([withTimeout(perform, timeoutMillis)]);
      busy.delete(client);
      if (result.status === 'fulfilled') {
        const output = copyOf(result.value ?? null);
        operations[index] = { ...open, outcome: 'ok', return: now(), output };
        return operations[index];
      }
      const cause: unknown = result.reason;
      const hasFailed = isRead || (!(cause instanceof TimedOut) && isDefinite?.(cause));
      if (!hasFailed) retirements.set(client, retired + 1);
      const ending = hasFailed ? ({ outcome: 'fail', return: now() } as const) : {};
      operations[index] = { ...open, ...ending, error: errorText(cause) };
      return { ...operations[index], cause };
    },
  };
}

const copyOf = (value: unknown): unknown => structuredClone(exact(value));

export class TimedOut extends Error {
  override readonly message = 'timed out';
}

/** The result of `work`, or a TimedOut error. The work itself continues. */
export async function withTimeout<T>(work: () => T | Promise<T>, millis?: number): Promise<T> {
  if (millis === undefined) return work();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new TimedOut()), millis);
  });
  try {
    return await Promise.race([work(), late]);
  } finally {
    clearTimeout(timer);
  }
}

/** The error's code, if it has one, and the first line of its message. */
export function errorText(error: unknown): string {
  const { code = '', message = error } = Object(error) as { code?: unknown; message?: unknown };
  const [line = ''] = String(message).split('\n');
  return (line.includes(String(code)) ? line : `${code} ${line}`).trim().slice(0, 200);
}
