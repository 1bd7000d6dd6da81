/**
 * For models of protocols that read the clock: variants with other clocks, and the time that steps
 * take.
 */
import { type Applied, type Protocol, withScaledTimers } from 'lockstep/model';
import type { Time } from '../../impl/protocol.ts';
import { mapPrograms } from './programs.ts';

function withClocks(protocol: Protocol, read: (now: Time) => Time): Protocol {
  return mapPrograms(protocol, (program) => {
    const { start, receive, timeout, synced, call, input } = program;
    return {
      ...program,
      start: (self, records, files, now: Time) => start(self, records, files, read(now)),
      receive: (state, message, now: Time) => receive(state, message, read(now)),
      ...(timeout && { timeout: (state, timer, now: Time) => timeout(state, timer, read(now)) }),
      ...(synced && {
        synced: (state, tag, outcome, now: Time) => synced(state, tag, outcome, read(now)),
      }),
      ...(call && { call: (state, operation, now: Time) => call(state, operation, read(now)) }),
      ...(input && { input: (state, given, now: Time) => input(state, given, read(now)) }),
    };
  });
}

const stopped = { monotonic: 0, wall: 0 };

/**
 * The protocol with clocks that stand still, so that only its timers measure time. Its worlds can
 * then repeat, and come to rest.
 */
export function withStoppedClocks(protocol: Protocol): Protocol {
  return { ...withClocks(protocol, () => stopped), readsClock: false };
}

/** The protocol whose timers and monotonic clocks count ticks that are `factor` times as long. */
export function withScaledTicks(protocol: Protocol, factor: number): Protocol {
  const read = ({ monotonic, wall }: Time): Time => ({
    monotonic: Math.floor(monotonic / factor),
    wall,
  });
  return withScaledTimers(withClocks(protocol, read), factor);
}

/** The ticks that pass for all nodes during these steps. */
export function elapsedIn(steps: readonly Applied[]): number {
  return steps.reduce((sum, { event, before, after }) => {
    if (event.type !== 'elapse') return sum;
    return sum + (before.clock && after.clock ? after.clock.now - before.clock.now : event.ticks);
  }, 0);
}
