/** Tells code that hangs from code that has only reached `stepsMax`, which is a limit of ours and gives `unknown`. */
import { unknown } from '../finding.ts';
import type { Hooks } from './hooks.ts';
import type { RunParts } from './requests.ts';

/** Longer than any timer can be. */
const yearMillis = 365 * 86_400_000;
/** The real time in which a hang must persist before it is reported. */
const lingerMillis = 100;
/** The further steps that busy code gets in a run of the search, and in the run for the report. */
const [graceSteps, reportedGraceSteps] = [100, 50_000];
/** The last rows of a run, which a livelock has all had before. */
const recentRows = 20;

/** Whether the latest requests or answers are new ones. A loop that waits for timers is left out, since it may send the time. */
function isAdvancing({ recording, scheduler }: RunParts): boolean {
  if (scheduler.steps - scheduler.lastIdleStep < graceSteps) return false;
  const texts = recording.rows
    .map((row) => row.text())
    .filter((text) => !text.includes('a timer fires'));
  const earlier = new Set(texts.slice(0, -recentRows));
  return texts.slice(-recentRows).some((text) => !earlier.has(text));
}

/**
 * Something has not returned. This tries to show that it is only slow, in which case the run gets that finding.
 * `progress` changes when it returns. `isBusy`: the run ended at the limit, and not for lack of events.
 */
export async function confirmHang(
  parts: RunParts,
  hooks: Hooks,
  progress: () => unknown,
  isBusy: boolean,
): Promise<void> {
  const { control, recording, scheduler, real } = parts;
  const before = progress();
  const hasMoved = (): boolean => progress() !== before;
  recording.isClosed = true;
  if (!isBusy) {
    const hasNews = (): boolean => hasMoved() || scheduler.pending.length > 0;
    const text =
      'A call waited for something that is not under control, such as a promise or a timer from before the check.';
    if (recording.isDetailed && (await control.waitUntil(hasNews, lingerMillis)))
      recording.finding ??= unknown('escape', text);
    return;
  }
  const limit = `No call returned in ${scheduler.quietSteps} steps`;
  if (isAdvancing(parts)) {
    recording.finding ??= unknown(
      'limit',
      `${limit}, but the code still makes new requests. Raise stepsMax, unless this is an endless loop.`,
    );
    return;
  }
  const steps = recording.isDetailed ? reportedGraceSteps / recording.stepCost : graceSteps;
  const isOver = (): boolean => hasMoved() || scheduler.quietSteps >= steps;
  control.fireTimer(yearMillis);
  await scheduler.play({ ...hooks.calmStage(isOver), isOver });
  const text = `${limit}, but one does when more time passes. Raise stepsMax, or shorten the timeouts of the code.`;
  if (hasMoved() || real.isInFlight) recording.finding ??= unknown('limit', text);
  else
    recording.waits = [
      ...recording.waits,
      `${limit}, nor in ${scheduler.quietSteps} more after a year had passed.`,
    ];
}
