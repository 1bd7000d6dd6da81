/**
 * Monitors check properties of the code that need no specification. Each one sees every step of a
 * run, in order.
 */
import type { Applied } from '../../simulation/apply.ts';
import type { World } from '../../simulation/world.ts';
import type { Finding } from '../mapping/finding.ts';

/** Checks the next step of its run. It may remember earlier steps. */
export type Monitor = (step: Applied) => Finding | undefined;

/** Creates the monitor of one run. */
export type StartMonitor = (initial: World) => Monitor;

/**
 * Starts all monitors as one, which reports the first finding. `prefix` has steps that were checked
 * before.
 */
export function startMonitors(
  starts: readonly StartMonitor[],
  initial: World,
  prefix: readonly Applied[] = [],
): Monitor {
  const monitors = starts.map((start) => start(initial));
  const all: Monitor = (step) => {
    let first: Finding | undefined;
    for (const monitor of monitors) {
      const found = monitor(step);
      first ??= found;
    }
    return first;
  };
  for (const step of prefix) all(step);
  return all;
}
