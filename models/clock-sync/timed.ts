/** The properties that need the true time: every reading contains it, and polls are on schedule. */
import { type TimedProperty, within } from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import type { Clock } from '../../impl/clock-sync/clock.ts';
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
    const { earliest, latest } = outcome.output as Output;
    const now = Math.floor(step.at);
    return (earliest <= now && now <= latest) || `it is [${earliest}, ${latest}] at ${now}`;
  },
);

/** Polls after `horizon`, on the client's monotonic clock, need not be followed by another one. */
export function timedOf(settings: ClockSettings, horizon: number): readonly TimedProperty[] {
  const { pollTicks, pollRetryTicks } = settings;
  const polls = (name: string, until: number, unsynchronized: number) =>
    within<Clock>(`a client polls every server again ${name}`, {
      opens: (step) =>
        sent(step, 'TimeRequest').flatMap(({ origin, dest }) => (origin < until ? dest : [])),
      closes: (step) => sent(step, 'TimeRequest').map(({ dest }) => dest),
      ticks: ({ slew }) => (slew === null ? unsynchronized : pollTicks),
    });
  const early = polls('soon after its start', 1, pollRetryTicks);
  return [containsTrueTime, polls('within its period', horizon, pollTicks), early];
}
