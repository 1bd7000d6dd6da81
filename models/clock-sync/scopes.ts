/** The clusters in which the clock is checked, and the settings that random histories draw. */
import {
  defineSettings,
  type FastCheck,
  nodeNames,
  type Protocol,
  setupOf,
  withoutEffects,
  withSetup,
} from 'lockstep/model';
import type { Clock } from '../../impl/clock-sync/clock.ts';
import { clockSync } from '../../impl/clock-sync/clock-sync.ts';
import type { ClockSettings } from '../../impl/clock-sync/options.ts';
import { timedOf } from './timed.ts';

export const clients = ['alice', 'bob'];

/** The client that the specification describes. */
export const watched = 'alice';

export const replayed: ClockSettings = {
  timeServers: nodeNames('t', 3),
  falsetickersMax: 1,
  errorTicks: 1,
  driftOneIn: 10,
  slewOneIn: 4,
  pollTicks: 30,
  pollRetryTicks: 7,
};

export const settingsOf = setupOf<ClockSettings>;

/** The last servers may lie. */
export function falsetickers({ timeServers, falsetickersMax }: ClockSettings): readonly string[] {
  return timeServers.slice(timeServers.length - falsetickersMax);
}

export const pollsMax = 6;

/**
 * A synchronized client stops polling after `pollsMax` periods, so that a history comes to rest, in
 * holdover.
 */
export function finite(settings: ClockSettings): Protocol {
  const protocol = clockSync({ ...settings, clients });
  const client = withoutEffects(
    protocol.program(watched),
    ({ kind }, { samples, slew }: Clock, { monotonic }) =>
      kind === 'setTimer' &&
      monotonic >= pollsMax * settings.pollTicks &&
      slew !== null &&
      samples.size >= settings.timeServers.length,
  );
  const program = (node: string) => (clients.includes(node) ? client : protocol.program(node));
  return withSetup({ ...protocol, program }, settings);
}

export const drawSettings = (fc: FastCheck) =>
  fc.record({
    servers: fc.constantFrom([3, 1], [1, 0], [2, 0], [4, 1], [5, 2], [5, 1]),
    errorTicks: fc.constantFrom(1, 3),
    driftOneIn: fc.constantFrom(10, 4, 50),
    slewOneIn: fc.constantFrom(4, 1, 9),
    pollTicks: fc.constantFrom(30, 13),
    pollRetryTicks: fc.constantFrom(7, 4),
  });

type Drawn = Omit<ClockSettings, 'timeServers' | 'falsetickersMax'> & {
  readonly servers: readonly number[];
};

export function settingsFor({ servers: [count = 3, faulty = 1], ...rest }: Drawn): ClockSettings {
  return { ...rest, timeServers: nodeNames('t', count), falsetickersMax: faulty };
}

/** Every fault is at the bound that the settings allow for. */
export function clockScope({ driftOneIn, errorTicks }: ClockSettings) {
  return { share: 1, delay: 3, drift: 1 / driftOneIn, jump: errorTicks, pause: 25 };
}

export const settings = defineSettings({
  histories: 28,
  draw: drawSettings,
  scope(drawn) {
    const own = settingsFor(drawn);
    return {
      protocol: finite(own),
      clock: clockScope(own),
      timed: timedOf(own, pollsMax * own.pollTicks),
      survives: [falsetickers(own)],
      constants: {
        Server: new Set(own.timeServers),
        MaxFalse: own.falsetickersMax,
        Falseticker: new Set(falsetickers(own)),
        Error: own.errorTicks,
        Drift: own.driftOneIn,
        MaxAge: 8 * own.pollTicks,
        Slew: own.slewOneIn,
      },
    };
  },
});
