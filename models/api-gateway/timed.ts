/** The timeouts, the spread of load over instances, and the judge of admissions. */
import type { TimedProperty, TimedStep } from 'lockstep/model';
import type { Message } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { exactly } from '../lib/exact-duration.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { admission } from './admission.ts';

const { sent } = messageReaders<Message>();

/** Of three instances, one misses this many requests by chance less than once in 10^10 times. */
const skippedMax = 60;

function spread({ services }: Settings): TimedProperty {
  return observing('every instance gets requests', () => {
    const skipped = new Map<string, number>();
    return (step) => {
      const forwards = sent(step, 'Forward');
      for (const { dest } of forwards) {
        const peers = [...services.values()].find((instances) => instances.includes(dest)) ?? [];
        for (const peer of peers)
          skipped.set(peer, peer === dest ? 0 : (skipped.get(peer) ?? 0) + 1);
      }
      if (forwards.length === 0) return undefined;
      return (
        [...skipped.values()].every((count) => count <= skippedMax) || `skipped: ${[...skipped]}`
      );
    };
  });
}

export function timedOf(settings: Settings, skew: number): readonly TimedProperty[] {
  const asks = (step: TimedStep): readonly string[] =>
    sent(step, 'Forward', 'FetchView', 'Introspect').flatMap(({ call }) => call || []);
  const advances = (step: TimedStep): readonly string[] =>
    settings.gateways.includes(step.node)
      ? [...asks(step), ...sent(step, 'Response').map(({ number, dest }) => `${number} ${dest}`)]
      : [];
  const hasEnded = (step: TimedStep): boolean => outcomeIn(step) !== undefined;
  return [
    admission(settings, skew),
    spread(settings),
    ...exactly('a gateway retries or responds when a round is over', {
      opens: asks,
      closes: (step) => step.event.type === 'timer' && advances(step),
      cancels: (step) => step.event.type !== 'timer' && advances(step),
      ticks: settings.tryTicks,
    }),
    ...exactly('a client gives up after its timeout', {
      opens: ({ event }) => event.type === 'call',
      closes: (step) => step.event.type === 'timer' && hasEnded(step),
      cancels: (step) => step.event.type !== 'timer' && hasEnded(step),
      ticks: settings.clientTicks,
    }),
  ];
}
