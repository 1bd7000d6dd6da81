/** Follows a run's use of timers and clocks, for its report, its oracles and the search. */
import { seededRandom } from '../../harness/tla/modules/host.ts';
import { sourceLine } from '../control/source-line.ts';
import type { Test } from '../options.ts';
import type { RunParts } from './requests.ts';

/** By how many milliseconds a timer may miss its time, in the variation `timers`. */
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
  time.observe = (millis, cancel) => {
    const { process } = control.owner ?? {};
    recording.uses.add('timer');
    if (process?.isAlive === false) cancel();
    process?.onCrash.add(cancel);
    // Servers and drivers have many timers. Immediates get no row, and adjacent timers share one.
    if (services() !== undefined && millis <= 1) return () => process?.noteActivity();
    const where = recording.isDetailed ? control.outside(sourceLine) : undefined;
    const group = services() ?? {};
    return () => {
      process?.noteActivity();
      const { elapsed } = time;
      recording.add(control.owner?.column, () => `  a timer fires at ${elapsed} ms`, where, group);
    };
  };
}
