/**
 * A node that keeps a synchronized clock, and answers `now` from it without a message. It counts
 * its starts on disk.
 */
import { complete, persist } from '../lib/effects.ts';
import type { Effect, NodeId, Program, Step, Time } from '../protocol.ts';
import { type Clock, newClock, poll, type Reading, read, receiveReply } from './clock.ts';
import type { TimeReply, TimeRequest } from './message.ts';
import type { ClockSettings } from './options.ts';

export interface Now {
  readonly type: 'now';
}

/** Readings of `time` can be compared within one epoch. */
export type Output = Reading & { readonly epoch: number };

export interface Started {
  readonly epoch: number;
}

type ClientEffect = Effect<TimeRequest, Started, Output>;

export function clientProgram(
  settings: ClockSettings,
): Program<Clock, TimeReply, Started, Now, never, ClientEffect> {
  return {
    start(self, records, _files, now: Time) {
      const started = restart(self, records);
      const polled = poll(settings, started.state, now.monotonic);
      return { state: polled.state, effects: [...started.effects, ...polled.effects] };
    },
    timeout: (clock, _timer, now: Time) => poll(settings, clock, now.monotonic),
    receive(clock, reply, now: Time) {
      const state = receiveReply(settings, clock, { reply, monotonic: now.monotonic });
      return state && { state, effects: [] };
    },
    call(clock, _operation, now: Time) {
      const reading = read(settings, clock, now.monotonic);
      const answer =
        reading === undefined
          ? complete({ type: 'fail', reason: 'not synchronized' })
          : complete({ type: 'ok', output: { ...reading, epoch: clock.epoch } });
      return { state: clock, effects: [answer] };
    },
    compacted: (_self, records) => records.slice(-1),
  };
}

/**
 * The new epoch is durable before the first request, so no reply from before a crash is taken for a
 * new one.
 * @spec ClockSync!Restart
 */
export function restart(self: NodeId, records: readonly Started[]): Step<Clock, ClientEffect> {
  const epoch = (records.at(-1)?.epoch ?? 0) + 1;
  return { state: newClock(self, epoch), effects: [persist({ epoch })] };
}
