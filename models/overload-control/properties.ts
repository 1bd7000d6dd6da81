/**
 * What the specifications omit: work conservation, the adaptive limit, Retry-After and durations.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeId,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { LearningLimits } from '../../impl/overload-control/limit.ts';
import type { LoadShedder } from '../../impl/overload-control/load-shedder.ts';
import type { Message, MessageOf, Setting } from '../../impl/overload-control/message.ts';
import type { Stage } from '../../impl/overload-control/stage.ts';
import { messageReaders } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();
const isShedder = (_: unknown, node: NodeId): boolean => node === 'door';
const isStage = (_: unknown, node: NodeId): boolean => /^s\d/.test(node);

const invariantsOf = ({ limit: initial, learning }: Setting): readonly NodeInvariant[] => [
  nodeInvariant<LoadShedder>(
    'a request waits only for a credit',
    isShedder,
    ({ credits, queue }) => queue.waiting.length === 0 || credits.count === 0,
  ),
  nodeInvariant<Stage>(
    'a stage wastes neither credits nor capacity',
    isStage,
    ({ jobs, ready, credits, granted, concurrency }) =>
      (ready === 0 || credits.count === 0) &&
      (granted.life === 0 || jobs.length + granted.count >= concurrency.limit),
  ),
  nodeInvariant<Stage>(
    'the concurrency limit stays in its range',
    isStage,
    ({ concurrency: { limit } }) =>
      learning ? limit >= 1 && limit <= learning.limitMax : limit === initial,
  ),
];

/** AIMD, for a step in which the oldest job leaves. */
function followsLatency(
  { before, after }: NodeStep<Stage>,
  learning: LearningLimits,
): true | string {
  const { limit, fast, stale } = before.concurrency;
  const next = after.concurrency;
  if (stale > 0)
    return (next.limit === limit && next.stale < stale) || 'a job from before a decrease counts';
  if ((before.jobs[0]?.age ?? 0) > learning.targetBeats)
    return (
      (next.limit < Math.max(2, limit) && next.stale === after.jobs.length) ||
      'a slow job must lower the limit, once for the jobs that are inside'
    );
  if (2 * before.jobs.length < limit) return next.limit === limit || 'an unused limit changes';
  if (fast + 1 < limit)
    return (next.limit === limit && next.fast > fast) || 'the window of fast jobs is miscounted';
  return (
    (next.limit === Math.min(limit + 1, learning.limitMax) && next.fast === 0) ||
    'a window of fast jobs must add one'
  );
}

const stepPropertiesOf = ({
  learning,
  beatTicks,
  renewTicks = 0,
}: Setting): readonly StepProperty[] => [
  stepProperty<Stage>(
    'the concurrency limit follows latency',
    ({ node, before, after }) =>
      isStage(after, node) && after.jobs.length === before.jobs.length - 1,
    (step) => learning === undefined || followsLatency(step, learning),
  ),
  stepProperty(
    'latency does not include the time before a stage',
    (step) => sent(step, 'Work').length > 0,
    (step) => sent(step, 'Work').every(({ job }) => job.age === 0),
  ),
  stepProperty<Stage>(
    'a stage grants no more than its free capacity',
    (step) => sent(step, 'Credit').length > 0,
    ({ after: { jobs, granted, concurrency } }) => jobs.length + granted.count <= concurrency.limit,
  ),
  stepProperty(
    'only the load shedder refuses, and says when to come back',
    (step) => received(step, 'Reply') !== undefined,
    (step) => {
      const { source, result } = received(step, 'Reply') as MessageOf<'Reply'>;
      return result.type === 'done' || (source === 'door' && result.comeBackTicks >= beatTicks);
    },
  ),
  // A beat is the unit of time, and an early renewal voids credits that are on their way.
  timerBounds({ beat: [beatTicks, beatTicks], renew: [renewTicks, Infinity] }),
  durableBeforeSent(),
];

function timedOf(setting: Setting): readonly TimedProperty[] {
  const { stages, learning, longWait, beatTicks, renewTicks = Infinity } = setting;
  const senders = ['door', ...stages.slice(0, -1).map(({ name }) => name)];
  return [
    within<LoadShedder>('a queued request is admitted or refused within the longest wait', {
      appliesTo: isShedder,
      pending: ({ queue }) => queue.waiting.map((job) => `${job.number} ${job.client}`),
      ticks: longWait * beatTicks,
    }),
    within<Stage>('a stage finishes a job within its service time', {
      appliesTo: isStage,
      pending: ({ jobs, ready }) => jobs[ready]?.body,
      ticks: ({ self }) => stages.find(({ name }) => name === self)?.workTicks ?? 0,
    }),
    within<Stage>('a stage that adapts its limit measures the age of every job', {
      appliesTo: isStage,
      pending: ({ jobs }) => learning && jobs.map(({ body, age }) => `${body} ${age}`),
      ticks: beatTicks,
    }),
    within<Stage | LoadShedder>('a sender without credits starts a new epoch after renewTicks', {
      appliesTo: (_, node) => senders.includes(node),
      pending: ({ credits }) => credits.count === 0 && credits.life,
      ticks: renewTicks,
    }),
  ];
}

export const checks = (setting: Setting): NodeChecks => ({
  invariants: invariantsOf(setting),
  stepProperties: stepPropertiesOf(setting),
  timed: timedOf(setting),
});
