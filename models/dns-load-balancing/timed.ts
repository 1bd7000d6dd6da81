/** The durations, and the two mechanisms that need a memory of earlier steps: health checks and round robin. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Client } from '../../impl/dns-load-balancing/client.ts';
import type { Message } from '../../impl/dns-load-balancing/message.ts';
import type { Settings } from '../../impl/dns-load-balancing/options.ts';
import type { Planner } from '../../impl/dns-load-balancing/planner.ts';
import { exactly } from '../lib/exact-duration.ts';
import { observing } from '../lib/observing.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';
import { planIn } from './mapping.ts';

const { sent, received } = messageReaders<Message>();

function healthChecks({ endpoints, missesMax }: Settings): TimedProperty {
  return observing('a plan has the endpoints that answered one of their last checks', () => {
    // The first round is part of the initial state.
    const unanswered = new Map([...endpoints.keys()].map((node) => [node, missesMax]));
    return (step) => {
      const plan = (step.after as Planner | undefined)?.plan;
      if (step.node !== 'planner' || plan === undefined) return undefined;
      const healthy = [...endpoints].filter(([node]) => (unanswered.get(node) ?? 0) < missesMax);
      const wanted = (healthy.length > 0 ? healthy : [...endpoints]).map(([, address]) => address);
      if (step.event.type === 'restart') {
        for (const [node, address] of endpoints)
          unanswered.set(node, plan.addresses.includes(address) ? 0 : missesMax);
      }
      const reply = received(step, 'Healthy');
      if (reply !== undefined) unanswered.set(reply.source, 0);
      for (const { dest } of sent(step, 'HealthCheck'))
        unanswered.set(dest, (unanswered.get(dest) ?? 0) + 1);
      if (!isTimer(step, 'check')) return undefined;
      return (
        plan.addresses.join() === wanted.join() || `it has [${plan.addresses}], not [${wanted}]`
      );
    };
  });
}

const roundRobin = observing('each address of a record set comes first in turn', () => {
  const firsts = new Map<string, readonly string[]>();
  return (step) => {
    if (step.node === 'ns' && step.after === undefined) firsts.clear();
    const [answer] = sent(step, 'Answer');
    if (answer === undefined || step.after === undefined) return undefined;
    const { generation, addresses } = planIn(answer.records);
    const key = `${generation} ${answer.name}`;
    const recent = [...addresses.slice(0, 1), ...(firsts.get(key) ?? [])].slice(
      0,
      addresses.length,
    );
    firsts.set(key, recent);
    return new Set(recent).size === recent.length || `the last answers began with ${recent}`;
  };
});

function cacheRules({ ttlSeconds, secondTicks, clients }: Settings): readonly TimedProperty[] {
  const appliesTo = (_: Client, node: string): boolean => clients.includes(node);
  const ticks = ttlSeconds * secondTicks;
  const filled = (step: TimedStep<Client>): string | false => {
    const answer = received(step, 'Answer');
    const isUsed = step.effects.length > 0 && step.after !== undefined;
    return (
      isUsed && answer !== undefined && planIn(answer.records).addresses.length > 0 && answer.name
    );
  };
  return [
    within<Client>('an answer is cached no longer than its TTL', {
      appliesTo,
      pending: ({ cache }) => cache.keys(),
      closes: filled,
      ticks,
    }),
    notBefore<Client>('an answer is cached for its whole TTL', {
      appliesTo,
      opens: filled,
      forbids: ({ before, after }) =>
        [...(before?.cache.keys() ?? [])].filter((name) => after?.cache.has(name) === false),
      ticks,
    }),
  ];
}

export function timedOf(settings: Settings): readonly TimedProperty[] {
  const checks = (step: TimedStep): readonly string[] =>
    sent(step, 'HealthCheck').map(({ dest }) => dest);
  const reads = (step: TimedStep): boolean => sent(step, 'Read').length === settings.names.length;
  const attempts = (step: TimedStep): boolean => sent(step, 'Question', 'Connect').length > 0;
  const hasEnded = (step: TimedStep): boolean => outcomeIn(step) !== undefined;
  return [
    healthChecks(settings),
    roundRobin,
    ...cacheRules(settings),
    ...exactly('an endpoint is checked again after the interval', {
      opens: checks,
      closes: checks,
      ticks: settings.checkTicks,
    }),
    ...exactly('an enactor reads the zone again after the interval', {
      opens: reads,
      closes: (step) => step.event.type === 'timer' && reads(step),
      cancels: (step) => step.event.type === 'deliver' && reads(step),
      ticks: settings.pollTicks,
    }),
    ...exactly('a client makes its next attempt after the attempt delay', {
      opens: attempts,
      closes: (step) => step.event.type === 'timer' && attempts(step),
      cancels: (step) => hasEnded(step) || (step.event.type === 'deliver' && attempts(step)),
      ticks: settings.attemptTicks,
    }),
    ...exactly('an operation times out at its deadline', {
      opens: ({ event }) => event.type === 'call',
      closes: (step) => step.event.type === 'timer' && hasEnded(step),
      cancels: (step) => step.event.type !== 'timer' && hasEnded(step),
      ticks: settings.deadlineTicks,
    }),
  ];
}
