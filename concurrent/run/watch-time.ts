/**
 * Follows a run's use of timers and clocks, by setting the hooks of the virtual time. The report
 * gets a row for each timer that fires, the oracles learn which times the code has read, and the
 * search learns which variations could affect the code.
 */
import { seededRandom } from '../../harness/lib/random.ts';
import { sourceLine } from '../control/source-line.ts';
import type { Test } from '../options.ts';
import type { RunParts } from './requests.ts';

/**
 * In the variation `timers`, each timer misses its time by one of these numbers of milliseconds.
 */
const timerErrors = [-1, -1, 0, 0, 1, 4];

/** `services` returns the run's hosts and databases, once it has any. */
export function watchTime(parts: RunParts, test: Test, services: () => object | undefined): void {
  const { program, control, recording } = parts;
  const { time } = control;
  time.onRead = (millis) => {
    recording.uses.add('clock');
    if (typeof test.object === 'function') recording.readings.add(millis);
  };
  recording.atTime = (millis, body) => control.atTime(millis, body);
  if (program.variation === 'timers') {
    const random = seededRandom(program.seed);
    time.jitter = () => timerErrors[Math.floor(random() * timerErrors.length)]!;
  }
  time.observe = (millis, cancel) => watchTimer(parts, services, millis, cancel);
}

/** Called when the code sets a timer. Returns the function to call when that timer fires. */
function watchTimer(
  { control, recording }: RunParts,
  services: () => object | undefined,
  millis: number,
  cancel: () => void,
): () => void {
  recording.uses.add('timer');
  // The timers of a host end when its process crashes.
  const { process } = control.owner ?? {};
  if (process?.isAlive === false) cancel();
  process?.onCrash.add(cancel);
  // Servers and drivers have so many timers that they would flood the report. So in a run with
  // services, immediates get no row, and all timers are in one group, whose adjacent rows merge.
  const isImmediate = millis <= 1;
  if (services() !== undefined && isImmediate) return () => process?.noteActivity();
  const group = services() ?? {};
  const where = recording.isDetailed ? control.outside(sourceLine) : undefined;
  return () => {
    process?.noteActivity();
    const { elapsed } = control.time;
    recording.addRow(control.owner?.column, () => `  a timer fires at ${elapsed} ms`, where, group);
  };
}
