/**
 * Tells code that hangs from code that has only reached `stepsMax`. A hang needs evidence: nothing
 * more can happen, or the test's own `recoveryMillis` has passed. Code that is still busy may end
 * at its next step, and gives `unknown`.
 */
import { unknown } from '../finding.ts';
import type { RunParts } from './requests.ts';

/** The real time in which a hang must persist before it is reported. */
const lingerMillis = 100;

/** Whether nothing can happen before `recoveryMillis` is over. */
export function isOverdue({ control, scheduler }: RunParts, recoveryMillis = Infinity): boolean {
  const { untilNext } = control.time;
  return (
    untilNext < Infinity && scheduler.calmMillis + untilNext > recoveryMillis && scheduler.isCalm
  );
}

export interface Wait {
  /** What has not happened, such as "No call returned". */
  readonly missing: string;
  /** Whether further events were possible. */
  readonly isBusy: boolean;
  /**
   * Absent if the option does not apply to this wait, and `Infinity` if the test has not set it.
   */
  readonly recoveryMillis?: number;
  /** Its value changes when the wait ends. */
  progress(): unknown;
}

/**
 * Examines a wait that has not ended, and closes the recording. The caller may report a hang unless
 * the recording then has one of these:
 *
 * - a `limit`, because the code is still busy and has missed no bound;
 * - a `finding`, because the wait ends in real time, through something that is not under control.
 */
export async function confirmHang(parts: RunParts, wait: Wait): Promise<void> {
  const { control, recording, scheduler } = parts;
  const { missing, isBusy, recoveryMillis, progress } = wait;
  recording.isClosed = true;
  if (isOverdue(parts, recoveryMillis))
    recording.missedBound = `within recoveryMillis: ${recoveryMillis} ms without a fault or a delay`;
  else if (isBusy) {
    const { quietSteps, calmMillis } = scheduler;
    const time = calmMillis > 0 ? ` It has had ${calmMillis} ms without a fault or a delay.` : '';
    const advice =
      recoveryMillis === Infinity && calmMillis > 0
        ? 'or state with recoveryMillis how long it may take, which makes a longer wait a violation'
        : 'unless this is an endless loop';
    const text = `${missing} in ${quietSteps} steps, and the code is still busy.${time} Raise stepsMax, ${advice}.`;
    recording.limit = unknown('limit', 'still-busy', text);
    return;
  }
  const before = progress();
  const hasNews = (): boolean => progress() !== before || scheduler.pending.length > 0;
  const text =
    'A call waited for something that is not under control, such as a promise or a timer from before the check.';
  if (recording.isDetailed && (await control.waitUntil(hasNews, lingerMillis)))
    recording.finding ??= unknown('escape', 'outside-work', text);
}
