/**
 * Runs a program that reads the monotonic clock where it is given no time: in a protocol without
 * `readsClock`, or in a unit test. The program then counts its own timers, so a pause of its
 * process goes unnoticed.
 */
import type { Protocol, Time } from '../protocol.ts';
import type { SetTimer } from './effects.ts';

export interface FallbackClock<State> {
  /** The ticks that the state has counted, including those of a timer that has just fired. */
  ticks(state: State, timer?: string): number;
  /** For a program that has no periodic timer of its own: such a timer, and the state after it. */
  readonly periodic?: { readonly set: SetTimer; fired(state: State, now: Time): State };
}

/** A protocol without `readsClock` is given a time that throws when it is read. */
function isReadable(now: Time | undefined): now is Time {
  try {
    return now?.monotonic !== undefined;
  } catch {
    return false;
  }
}

export function withFallbackClock<State, P extends ReturnType<Protocol['program']>>(
  program: P,
  { ticks, periodic }: FallbackClock<State>,
): P {
  const timeOf = (state: State, now?: Time, timer?: string): Time =>
    isReadable(now) ? now : { monotonic: ticks(state, timer), wall: 0 };
  const { start, receive, call, input, timeout } = program;
  return {
    ...program,
    start(self, records, files, now) {
      const step = start(self, records, files, now);
      if (periodic === undefined || isReadable(now)) return step;
      return { ...step, effects: [...step.effects, periodic.set] };
    },
    receive: (state, message, now) => receive(state, message, timeOf(state, now)),
    ...(call && { call: (state, operation, now) => call(state, operation, timeOf(state, now)) }),
    ...(input && { input: (state, given, now) => input(state, given, timeOf(state, now)) }),
    timeout(state, timer, now) {
      const time = timeOf(state, now, timer);
      if (timer !== periodic?.set.timer) return timeout?.(state, timer, time);
      return { state: periodic.fired(state, time), effects: [periodic.set] };
    },
  } satisfies P;
}
