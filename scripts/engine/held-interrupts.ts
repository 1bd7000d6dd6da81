/**
 * Keeps Ctrl-C from ending the process while a command still owes its result.
 *
 * `untilInterrupted` catches SIGINT only while its work runs. A listener cannot cover the rest:
 * Node removes the listeners around every such run, and a signal at that moment kills the process.
 * The second SIGINT, which `npx` forwards, tends to arrive just then. So this file keeps Node's own
 * watchdog for SIGINT running, as Node's REPL does. No listener for SIGINT may be added meanwhile,
 * because it would replace the watchdog's handler.
 */

interface Watchdog {
  startSigintWatchdog(): boolean;
  stopSigintWatchdog(): boolean;
  watchdogHasPendingSigint(): boolean;
}

/** The watchdog has no public interface. Without it, Ctrl-C outside a run ends the process. */
function findWatchdog(): Watchdog | undefined {
  try {
    const { binding } = process as unknown as { binding(name: string): Partial<Watchdog> };
    const found = binding('contextify');
    return found.watchdogHasPendingSigint === undefined ? undefined : (found as Watchdog);
  } catch {
    return undefined;
  }
}

let running: Watchdog | undefined;
/** Node forgets a pending signal at the end of each run. */
let hasSeenSignal = false;

/** Runs `work`, which must end by itself, apart from what it passes to `untilInterrupted`. */
export async function holdingInterrupts<T>(work: () => Promise<T>): Promise<T> {
  if (running !== undefined) return work();
  running = findWatchdog();
  running?.startSigintWatchdog();
  try {
    return await work();
  } finally {
    running?.stopSigintWatchdog();
    running = undefined;
    hasSeenSignal = false;
  }
}

/** Whether `holdingInterrupts` has held back a Ctrl-C. */
export function wasInterrupted(): boolean {
  hasSeenSignal ||= running?.watchdogHasPendingSigint() === true;
  return hasSeenSignal;
}
