/** The properties that need the true time: every reading contains it, and polls are on schedule. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import { type Clock, read } from '../../impl/clock-sync/clock.ts';
import type { Message } from '../../impl/clock-sync/message.ts';
import type { ClockSettings } from '../../impl/clock-sync/options.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

const containsTrueTime: TimedProperty = {
  name: 'every interval that a client returns contains the true time',
  observe() {
    let count = 0;
    return {
      advance: () => undefined,
      counts: () => ({ triggered: count, decided: count }),
      step(step) {
        const outcome = outcomeIn(step);
        if (outcome?.type !== 'ok') return undefined;
        count += 1;
        const [{ earliest, latest }, now] = [outcome.output as Output, Math.floor(step.at)];
        if (earliest <= now && now <= latest) return undefined;
        return `${step.node} returned [${earliest}, ${latest}] at ${now}`;
      },
    };
  },
};

/** Polls after `horizon`, on the client's monotonic clock, need not be followed by another one. */
export function timedOf(settings: ClockSettings, horizon: number): readonly TimedProperty[] {
  const { pollTicks, pollRetryTicks, timeServers } = settings;
  const opens = (step: TimedStep<Clock>): string | false => {
    const [request] = sent(step, 'TimeRequest');
    if (request === undefined || step.after === undefined) return false;
    if (request.origin >= horizon) return false;
    return read(settings, step.after, request.origin) === undefined ? 'retry' : 'poll';
  };
  const ticks = (_: Clock, key: unknown): number => (key === 'poll' ? pollTicks : pollRetryTicks);
  const polls = (step: TimedStep<Clock>): readonly string[] =>
    sent(step, 'TimeRequest').length === timeServers.length ? ['poll', 'retry'] : [];
  return [
    containsTrueTime,
    within<Clock>('all servers are polled again within the period', {
      opens,
      closes: polls,
      ticks,
    }),
    notBefore<Clock>('no server is polled before the period is over', {
      opens,
      forbids: polls,
      ticks,
    }),
  ];
}
