/**
 * A time limit and Ctrl-C for computations that cannot poll a clock: a single evaluation may
 * enumerate a huge set. V8 terminates the computation, so any data that it was modifying must not
 * be used afterwards.
 */
import { createContext, runInContext } from 'node:vm';
import { wasInterrupted } from './held-interrupts.ts';

/** Returned when the time limit was reached. */
export const tooLate: unique symbol = Symbol('too late');

/** Returned after Ctrl-C. */
export const interrupted: unique symbol = Symbol('interrupted');

/** The result of `work`, or `tooLate`. Without a limit, `work` is called directly. */
export function before<T>(seconds: number | undefined, work: () => T): T | typeof tooLate {
  if (seconds === undefined) return work();
  try {
    const timeout = Math.max(1, Math.ceil(seconds * 1000));
    return runInContext('work()', createContext({ work }), { timeout }) as T;
  } catch (error) {
    if (isTimeout(error)) return tooLate;
    throw error;
  }
}

/**
 * Like `before`, but Ctrl-C also stops the work instead of the process. Inside `holdingInterrupts`,
 * so does a Ctrl-C that came before the work.
 */
export function untilInterrupted<T>(
  seconds: number | undefined,
  work: () => T,
): T | typeof tooLate | typeof interrupted {
  const timeout = seconds === undefined ? {} : { timeout: Math.max(1, Math.ceil(seconds * 1000)) };
  try {
    // The question is asked inside the run, so that no signal fits between it and the work.
    const unlessInterrupted = () => (wasInterrupted() ? interrupted : work());
    return runInContext('work()', createContext({ work: unlessInterrupted }), {
      ...timeout,
      breakOnSigint: true,
    }) as T;
  } catch (error) {
    if (isTimeout(error)) return tooLate;
    if (hasCode(error, 'ERR_SCRIPT_EXECUTION_INTERRUPTED')) return interrupted;
    throw error;
  }
}

function isTimeout(error: unknown): boolean {
  return hasCode(error, 'ERR_SCRIPT_EXECUTION_TIMEOUT');
}

// The error comes from another V8 context, so `instanceof Error` is false.
function hasCode(error: unknown, code: string): boolean {
  return typeof error === 'object' && error !== null && 'code' in error && error.code === code;
}
