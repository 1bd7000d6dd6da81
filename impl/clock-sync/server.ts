/**
 * A time server. Its wall clock stands for a reference clock, such as a GPS receiver. It keeps
 * nothing about its clients.
 */
import { send } from '../lib/effects.ts';
import { integer, type Shape, variants } from '../lib/validation/shape.ts';
import type { Effect, Program, Step, Time } from '../protocol.ts';
import type { TimeReply, TimeRequest } from './message.ts';

export interface TimeServer {
  /** Added to the reference clock, until the next restart. */
  readonly calibration: number;
}

/**
 * Corrects a known bias of the reference clock, like ntpd's `fudge time1`. A wrong offset makes the
 * server a falseticker.
 */
export interface Calibrate {
  readonly type: 'calibrate';
  readonly offset: number;
}

export const calibration: Shape<Calibrate> = variants<Calibrate>({
  calibrate: { offset: integer(-1_000_000, 1_000_000) },
} satisfies object);

export function timeServerProgram(
  errorTicks: number,
): Program<TimeServer, TimeRequest, never, never, Calibrate, Effect<TimeReply>> {
  return {
    start: () => ({ state: { calibration: 0 }, effects: [] }),
    receive: (server, request, now: Time) => reply(server, { request, errorTicks }, now),
    input: (_, { offset }) => ({ state: { calibration: offset }, effects: [] }),
  };
}

/** @spec ClockSync!Reply */
export function reply(
  server: TimeServer,
  { request, errorTicks }: { readonly request: TimeRequest; readonly errorTicks: number },
  now: Time,
): Step<TimeServer, Effect<TimeReply>> {
  const { source: dest, dest: source, epoch, origin } = request;
  const time = now.wall + server.calibration;
  const answer = send({ type: 'TimeReply', source, dest, epoch, origin, time, error: errorTicks });
  return { state: server, effects: [answer] };
}
