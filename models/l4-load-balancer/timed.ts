/** Properties that span several steps. Every duration of the settings is kept, and a removed backend gets no packets. */
import { notBefore, type TimedProperty, type TimedStep } from 'lockstep/model';
import type { Balancer } from '../../impl/l4-load-balancer/balancer.ts';
import type { Client } from '../../impl/l4-load-balancer/client.ts';
import type { Controller } from '../../impl/l4-load-balancer/controller.ts';
import { flowOf, type Message, type Pool } from '../../impl/l4-load-balancer/message.ts';
import type { Settings } from '../../impl/l4-load-balancer/options.ts';
import type { Router } from '../../impl/l4-load-balancer/router.ts';
import { exactTimeout } from '../lib/exact-timeout.ts';
import { observing } from '../lib/observing.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

const missing = (before: Iterable<string>, after: Iterable<string>): readonly string[] => {
  const kept = new Set(after);
  return [...before].filter((key) => !kept.has(key));
};

/** The newest pool that a balancer has ever had counts, also after a restart or a delayed update. */
function avoidsRemovedBackends({ balancers }: Settings): TimedProperty {
  return observing('a balancer sends nothing to a backend that it has learned is removed', () => {
    const newest = new Map<string, Pool>();
    return (step) => {
      const { node } = step;
      if (!balancers.includes(node)) return undefined;
      const pool = (step.after as Balancer | undefined)?.pool;
      if (pool && pool.generation > (newest.get(node)?.generation ?? 0)) newest.set(node, pool);
      const known = newest.get(node);
      const [packet] = sent(step, 'Encapsulated');
      if (known === undefined || packet === undefined) return undefined;
      return (
        known.members.some(({ backend }) => backend === packet.dest) ||
        `${node} forwards to ${packet.dest}, although it has had pool ${known.generation} without it`
      );
    };
  });
}

export function timedOf(settings: Settings): readonly TimedProperty[] {
  const { balancers, backends } = settings;
  const starts = (step: TimedStep, node: string): boolean =>
    step.node === node && step.before === undefined && step.after !== undefined;
  const announces = (step: TimedStep): boolean => sent(step, 'Announce', 'Poll').length === 2;
  const probes = (step: TimedStep): boolean => sent(step, 'Probe').length === backends.length;
  const flowIn = (step: TimedStep, kind: string): string | false => {
    const packet = received(step, 'Routed')?.packet;
    return packet?.kind === kind && flowOf(packet);
  };
  const completes = (step: TimedStep): boolean => outcomeIn(step) !== undefined;
  const transmits = (step: TimedStep): boolean =>
    step.event.type !== 'input' &&
    sent(step, 'Inbound').some(({ packet }) => packet.kind !== 'Fin');
  return [
    avoidsRemovedBackends(settings),
    exactTimeout('a balancer announces and polls after announceTicks', {
      ticks: settings.announceTicks,
      opens: announces,
      ends: announces,
    }),
    exactTimeout('backends are probed after probeTicks', {
      ticks: settings.probeTicks,
      opens: probes,
      ends: probes,
    }),
    exactTimeout<Router>('the route of a silent balancer is withdrawn after holdTicks', {
      ticks: settings.holdTicks,
      opens: (step) =>
        starts(step, 'router') ? balancers : (received(step, 'Announce')?.source ?? false),
      ends: ({ node, before, after }) =>
        node === 'router' && after !== undefined && missing(before?.routes ?? [], after.routes),
    }),
    exactTimeout<Balancer>('an idle connection is forgotten after idleTicks', {
      ticks: settings.idleTicks,
      opens(step) {
        const flow = flowIn(step, 'Data');
        return flow !== false && step.after?.tracked.has(flow) === true && flow;
      },
      cancels: (step) => flowIn(step, 'Fin'),
      ends: ({ event, node, before, after }) =>
        event.type === 'timer' &&
        balancers.includes(node) &&
        after !== undefined &&
        missing(before?.tracked.keys() ?? [], after.tracked.keys()),
    }),
    exactTimeout<Client>('a client retransmits after retryTicks', {
      ticks: settings.retryTicks,
      opens: transmits,
      cancels: completes,
      ends: (step) => isTimer(step, '') && transmits(step),
    }),
    exactTimeout<Client>('a call times out after timeoutTicks', {
      ticks: settings.timeoutTicks,
      opens: (step) => step.event.type === 'call' && transmits(step),
      cancels: (step) => !isTimer(step, '') && completes(step),
      ends: (step) => isTimer(step, '') && completes(step),
    }),
  ].flat();
}

/** For the soak: few histories of replay have so many rounds of probes. */
export function noEarlyRemoval(settings: Settings): TimedProperty {
  return notBefore<Controller>('a backend is not removed within unhealthyTicks of a passed check', {
    ticks: settings.unhealthyTicks,
    opens: (step) => received(step, 'Healthy')?.source ?? false,
    forbids: ({ event, node, before, after }) =>
      event.type === 'timer' &&
      node === 'controller' &&
      after !== undefined &&
      missing(before?.pool.active ?? [], after.pool.active),
  });
}
