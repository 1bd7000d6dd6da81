/** The properties that need the true time: every reading contains it, and polls are on schedule. */
import { type TimedProperty, within } from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import { type Clock, read } from '../../impl/clock-sync/clock.ts';
import type { Message } from '../../impl/clock-sync/message.ts';
import type { ClockSettings } from '../../impl/clock-sync/options.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

const containsTrueTime = observing(
  'every returned interval contains the true time',
  () => (step) => {
    const outcome = outcomeIn(step);
    if (outcome?.type !== 'ok') return undefined;
    const [{ earliest, latest }, now] = [outcome.output as Output, Math.floor(step.at)];
    return (earliest <= now && now <= latest) || `it is [${earliest}, ${latest}] at ${now}`;
  },
);

/** Polls after `horizon`, on the client's monotonic clock, need not be followed by another one. */
export function timedOf(settings: ClockSettings, horizon: number): readonly TimedProperty[] {
  const { pollTicks, pollRetryTicks } = settings;
  const pollsWithin = (name: string, ticks: number, isSynchronized: boolean) =>
    within<Clock>(name, {
      opens: (step) =>
        sent(step, 'TimeRequest').flatMap(({ origin, dest }) => {
          const hasReading = step.after && read(settings, step.after, origin) !== undefined;
          return origin < horizon && hasReading === isSynchronized ? dest : [];
        }),
      closes: (step) => sent(step, 'TimeRequest').map(({ dest }) => dest),
      ticks,
    });
  return [
    containsTrueTime,
    pollsWithin('a client polls every server again within `pollTicks`', pollTicks, true),
    pollsWithin(
      'a client without a reading does so within `pollRetryTicks`',
      pollRetryTicks,
      false,
    ),
  ];
}
