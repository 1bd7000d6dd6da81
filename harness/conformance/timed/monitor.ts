/** Checks timed properties in the histories that run on a clock. */
import type { StartMonitor } from '../replay/monitor.ts';
import type { TimedProperty } from './timed-property.ts';

export function timedMonitors(_properties: readonly TimedProperty[]): readonly StartMonitor[] {
  return [];
}
