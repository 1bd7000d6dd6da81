/** Queueing time, service time, the renewal of credits and the clients' timeout, checked on a clock. */
import { type NodeId, notBefore, type TimedProperty, within } from 'lockstep/model';
import type { Credits } from '../../impl/overload-control/credits.ts';
import type { LoadShedder } from '../../impl/overload-control/load-shedder.ts';
import type { Message, Setting } from '../../impl/overload-control/message.ts';
import type { Stage } from '../../impl/overload-control/stage.ts';
import { timesOutAfter } from '../lib/attempt-checks.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

export function timedOf(setting: Setting): readonly TimedProperty[] {
  const { stages, longWait, shortWait, beatTicks, renewTicks = Number.POSITIVE_INFINITY } = setting;
  const senders = ['door', ...stages.slice(0, -1).map(({ name }) => name)];
  const queued = {
    appliesTo: (_: LoadShedder, node: NodeId) => node === 'door',
    pending: ({ queue }: LoadShedder) => queue.waiting.map((job) => `${job.number} ${job.client}`),
  };
  const inService = {
    appliesTo: (_: Stage, node: NodeId) => stages.some(({ name }) => name === node),
    pending: ({ jobs, ready }: Stage) => jobs[ready]?.body,
    ticks: ({ self }: Stage) => stages.find(({ name }) => name === self)?.workTicks ?? 0,
  };
  const starved = {
    appliesTo: (_: unknown, node: NodeId) => senders.includes(node),
    pending: ({ credits }: { readonly credits: Credits }) => credits.count === 0 && credits.life,
    ticks: renewTicks,
  };
  return [
    within<LoadShedder>('a queued request is admitted or refused within the longest wait', {
      ...queued,
      ticks: longWait * beatTicks,
    }),
    notBefore<LoadShedder>('a queued request does not expire before the shortest wait', {
      ...queued,
      forbids: (step) =>
        isTimer(step, 'beat') && sent(step, 'Reply').map((one) => `${one.number} ${one.dest}`),
      // The first beat may come at once.
      ticks: (shortWait - 1) * beatTicks,
    }),
    within<Stage>('a stage finishes a job within its service time', inService),
    notBefore<Stage>('a stage does not finish a job before its service time', inService),
    within('a sender without credits starts a new epoch after renewTicks', starved),
    notBefore<{ readonly credits: Credits }>('a sender keeps its epoch for renewTicks', {
      ...starved,
      forbids: (step) => isTimer(step, 'renew') && step.before?.credits.life,
    }),
    ...timesOutAfter(setting.patienceTicks, setting.clients),
  ];
}
