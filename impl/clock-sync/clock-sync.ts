/**
 * Clock synchronization as in NTP and TrueTime: clients poll time servers, intersect their answers,
 * and report the time as an interval. Other protocols embed the clock of clock.ts, and add the
 * servers of server.ts.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { variants } from '../lib/validation/shape.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { clientProgram, type Now } from './client.ts';
import { type ClockOptions, clockSettings } from './options.ts';
import { calibration, timeServerProgram } from './server.ts';

export interface ClockSyncOptions extends ClockOptions {
  readonly clients: readonly NodeId[];
}

/**
 * A client's operation `{ type: 'now' }` gives `{ earliest, latest, time, epoch }`, or fails while
 * the clock is not synchronized. A server takes the input `{ type: 'calibrate', offset }`. Throws
 * RangeError if an option is out of range.
 */
export function clockSync({ clients, ...options }: ClockSyncOptions): Protocol {
  const settings = clockSettings(options);
  const programs = new Programs();
  for (const name of settings.timeServers)
    programs.set(name, timeServerProgram(settings.errorTicks));
  for (const name of clients) programs.set(name, clientProgram(settings));
  const checked = validated(
    { ...protocolOf('clock-sync', programs, clients), readsClock: true },
    { operations: variants<Now>({ now: {} }), inputs: [[settings.timeServers, calibration]] },
  );
  return withOptions(checked, settings, {
    fixed: ['timeServers'],
    changeable: [
      'falsetickersMax',
      'errorTicks',
      'driftOneIn',
      'slewOneIn',
      'pollTicks',
      'pollRetryTicks',
    ],
  });
}
