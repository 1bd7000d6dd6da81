/** The properties that need a clock: the time to converge, and the timing of resyncs, requeues and retries. */
import { keyOf, notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { ApiRecord, ApiServer } from '../../impl/reconciliation-loop/api-server.ts';
import type { Controller } from '../../impl/reconciliation-loop/controller.ts';
import type { Informer } from '../../impl/reconciliation-loop/informer.ts';
import type { Message } from '../../impl/reconciliation-loop/message.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { isStable } from './properties.ts';
import { api, autoscaler, type Cluster, replicasMax, watchersOf } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

export const delayTicks = 1;

/** A pod may be made ready, be removed, be created and be made ready again. Then the status is written. */
export const writesPerEdit = 4 * replicasMax + 1;

/** A resync and a requeue repair what was lost. Each write needs an event, a watch and its answer after a gap, and itself. */
export const convergenceTicks = ({ resyncTicks, requeueTicksMax }: Cluster): number =>
  resyncTicks + requeueTicksMax + (writesPerEdit + 1) * 4 * delayTicks;

/** The name that a user or the autoscaler changes in this step. */
function edited(step: TimedStep<ApiServer>): readonly string[] {
  if (!received(step, 'Request') && received(step, 'Write')?.source !== autoscaler) return [];
  return step.effects.flatMap((effect) =>
    effect.kind === 'persist' ? ((effect.record as ApiRecord).change?.name ?? []) : [],
  );
}

/** Follows the writes that each controller sends, and does not read its counters. */
function backsOff({ requeueTicks, requeueTicksMax }: Cluster): TimedProperty {
  return {
    name: 'a write is repeated after a wait that doubles up to its limit',
    observe() {
      type Sent = { readonly write: string; readonly at: number; readonly wait: number };
      const byNode = new Map<string, Map<string, Sent>>();
      let count = 0;
      return {
        advance: () => undefined,
        counts: () => ({ triggered: count, decided: count }),
        step(step) {
          const { node, at } = step;
          if (node === autoscaler) return undefined;
          const latest = (step.after !== undefined && byNode.get(node)) || new Map<string, Sent>();
          byNode.set(node, latest);
          if (step.after === undefined) return undefined;
          for (const { name, mutation } of sent(step, 'Write')) {
            const [last, write] = [latest.get(name), keyOf(mutation)];
            const isRepeat = last?.write === write;
            const wait = isRepeat ? Math.min(2 * last.wait, requeueTicksMax) : requeueTicks;
            latest.set(name, { write, at, wait });
            count += Number(isRepeat);
            if (isRepeat && Math.abs(at - last.at - last.wait) > 0.01)
              return `${node} repeated ${write} after ${at - last.at} ticks, not ${last.wait}`;
          }
          const { expectations } = step.after as Partial<Controller>;
          for (const name of latest.keys()) if (!expectations?.has(name)) latest.delete(name);
          return undefined;
        },
      };
    },
  };
}

export function timedOf(cluster: Cluster): readonly TimedProperty[] {
  const { resyncTicks, requeueTicksMax, retryTicks, clients } = cluster;
  const watchers = watchersOf(cluster);
  const isResync = (step: TimedStep<Informer>): boolean =>
    isTimer(step, 'resync') &&
    sent(step, 'Watch').some(({ after }) => after === step.before?.cache.revision);
  return [
    within<ApiServer>('a set is stable soon after its last edit', {
      appliesTo: (_, node) => node === api,
      pending: ({ objects }) =>
        [...objects.groups].flatMap(([name, group]) => (isStable(group) ? [] : name)),
      closes: edited,
      ticks: convergenceTicks(cluster),
      needsNetwork: true,
    }),
    within<Informer>('every watcher asks for missed events once in a period', {
      appliesTo: (_, node) => watchers.includes(node),
      pending: () => true,
      closes: isResync,
      ticks: resyncTicks,
    }),
    notBefore<Informer>('a watcher does not resync before the period is over', {
      appliesTo: (_, node) => watchers.includes(node),
      opens: (step) => step.event.type === 'restart' || isResync(step),
      forbids: isResync,
      ticks: resyncTicks,
    }),
    within<Controller>('a write in flight is repeated', {
      appliesTo: (state) => 'expectations' in state,
      pending: ({ expectations }) => [...expectations.keys()],
      closes: (step) => sent(step, 'Write').map(({ name }) => name),
      ticks: requeueTicksMax,
    }),
    backsOff(cluster),
    ...retriesEvery(retryTicks, (node) => clients.includes(node)),
  ];
}
