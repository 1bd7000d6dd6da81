/**
 * A *hand-over* is the moment at which a worker takes a repetition's job, although workers.ts and
 * wake-ups.ts should have prevented that. No rollback reaches the worker's own variables, and the
 * worker may send the job anywhere at any time. So the process ends before the worker goes on.
 */

/** The real function, which is saved at the start because it is patched later. */
const { kill } = process;
let report: (reason: string) => void;

/** Must be called at the start. The report must be sent before the function returns. */
export function reportHandOversTo(listener: typeof report): void {
  report = listener;
}

export function endAtHandOver(): void {
  report(
    'a background task that cannot be kept asleep was taking the job of a repetition, so Lockstep ended its process. Stop that task in the tests',
  );
  // A listener for `exit` might still send the job.
  kill(process.pid, 'SIGKILL');
}
