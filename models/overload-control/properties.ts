/** What the specifications omit: the contents of messages, work conservation, the adaptive limit and the timers. */
import {
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { ConcurrencyLimit, LearningLimits } from '../../impl/overload-control/limit.ts';
import type { LoadShedder } from '../../impl/overload-control/load-shedder.ts';
import type { Job, Message, MessageOf, Setting } from '../../impl/overload-control/message.ts';
import type { Stage } from '../../impl/overload-control/stage.ts';
import { isClientStep, reportsReplies } from '../lib/attempt-checks.ts';
import { expectedTimers } from '../lib/expected-timers.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';
import { setupOf, stagesIn } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
const atShedder = ({ node }: NodeStep): boolean => node === 'door';
const atStage = ({ node, world }: NodeStep): boolean => stagesIn(world).includes(node);
const isLast = ({ node, world }: NodeStep): boolean => stagesIn(world).at(-1) === node;
const renewed = (job: Job): Job => ({ ...job, age: 0 });
const jobFields = ['client', 'number', 'body', 'urgent', 'age'] as const;
const isSameJob = (one: Job, other: Job | undefined): boolean =>
  jobFields.every((field) => one[field] === other?.[field]);

/** These depend on the setting, so the drawn settings and the soak check them. */
export const invariantsOf = ({ limit: initial, learning }: Setting) => [
  nodeInvariant<Stage>(
    'the concurrency limit and its counters stay in their ranges',
    (_, node) => /^s\d/.test(node),
    ({ concurrency: { limit, fast, stale }, jobs, ready }) =>
      (learning ? limit >= 1 && limit <= learning.limitMax : limit === initial) &&
      fast < limit &&
      Math.max(stale, ready) <= jobs.length,
  ),
];

/** The requests that the load shedder holds during a step, with the age that a stage must see. */
function requestsIn(step: NodeStep<LoadShedder>): readonly Job[] {
  const call = received(step, 'Call');
  const queued = step.before.queue.waiting.map(renewed);
  if (call === undefined) return queued;
  const { source: client, number, body, urgent } = call;
  return [...queued, { client, number, body, urgent, age: 0 }];
}

function shedsOrForwards(step: NodeStep<LoadShedder>): boolean | string {
  const { before, after, world } = step;
  const { beatTicks, longWait, shortWait } = setupOf(world);
  const waitMax = after.queue.standing < longWait ? longWait : shortWait;
  if (after.queue.waiting.some(({ age }) => age >= waitMax))
    return 'an expired request stays queued';
  const result = { type: 'refused', comeBackTicks: (before.queue.standing + 1) * beatTicks };
  const [replies, forwarded] = [sent(step, 'Reply'), sent(step, 'Work').map(({ job }) => job)];
  if (replies.some((reply) => !sameData(reply.result, result)))
    return `a refusal must say ${JSON.stringify(result)}`;
  const kept = [...forwarded, ...after.queue.waiting.map(renewed)];
  const requests = requestsIn(step);
  const isAccounted = (job: Job): boolean =>
    kept.some((other) => isSameJob(other, job)) ||
    replies.some(({ dest, number }) => dest === job.client && number === job.number);
  if (kept.length + replies.length !== requests.length || !requests.every(isAccounted))
    return 'a request is lost, changed or duplicated';
  return after.credits.count === 0 || after.queue.waiting.length === 0 || 'a credit is unused';
}

/** The jobs that a stage holds during a step, oldest first. */
function jobsIn(step: NodeStep<Stage>): readonly Job[] {
  const beats = isTimer(step, 'beat') ? 1 : 0;
  const jobs = step.before.jobs.map((job) => ({ ...job, age: job.age + beats }));
  const work = received(step, 'Work');
  return work === undefined ? jobs : [...jobs, work.job];
}

function forwardsInOrder(step: NodeStep<Stage>): boolean | string {
  const { before, after } = step;
  const jobs = jobsIn(step);
  const gone = jobs.slice(0, jobs.length - after.jobs.length);
  if (!after.jobs.every((job, at) => isSameJob(job, jobs[gone.length + at])))
    return 'the remaining jobs have changed';
  if (after.ready + gone.length !== before.ready + (isTimer(step, 'work') ? 1 : 0))
    return 'a job has left without its service time, or needs it twice';
  if (after.ready > 0 && (isLast(step) || after.credits.count > 0)) return 'a finished job waits';
  const outputs = sent(step, 'Work', 'Reply').map((one) =>
    one.type === 'Work' ? one.job : [one.dest, one.number, one.result.type],
  );
  const wanted = gone.map((job) =>
    isLast(step) ? [job.client, job.number, 'done'] : renewed(job),
  );
  return sameData(outputs, wanted) || `the stage must send ${JSON.stringify(wanted)}`;
}

/** AIMD: halve on a slow request, once for each window; add one after a whole window of fast requests at half the limit or more. */
function expectedLimit(step: NodeStep<Stage>, learning: LearningLimits): ConcurrencyLimit {
  let { limit, fast, stale } = step.before.concurrency;
  const jobs = jobsIn(step);
  for (const [index, { age }] of jobs.slice(0, jobs.length - step.after.jobs.length).entries()) {
    const held = jobs.length - index;
    if (stale > 0) stale -= 1;
    else if (age > learning.targetBeats) [limit, fast, stale] = [limit >> 1 || 1, 0, held - 1];
    else if (held >= limit / 2) fast += 1;
    if (fast === limit) [limit, fast] = [Math.min(limit + 1, learning.limitMax), 0];
  }
  return { limit, fast, stale };
}

const timerIf = (isNeeded: boolean, timer: string, ticks: number | undefined) =>
  isNeeded && ticks !== undefined ? [[timer, ticks] as const] : [];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<LoadShedder>(
    'the load shedder queues, forwards or refuses each request, and wastes no credit',
    atShedder,
    shedsOrForwards,
  ),
  stepProperty<Stage>(
    'a stage forwards jobs unchanged and in order, as soon as they are finished and it has credits',
    atStage,
    forwardsInOrder,
  ),
  stepProperty<Stage>('a stage grants exactly its free capacity', atStage, (step) => {
    const { jobs, granted, concurrency } = step.after;
    const free = concurrency.limit - jobs.length - granted.count;
    return sent(step, 'Credit').length > 0 ? free === 0 : free <= 0 || granted.life === 0;
  }),
  stepProperty<Stage>('the concurrency limit follows latency by AIMD', atStage, (step) => {
    const { learning, limit } = setupOf(step.world);
    const { before, after } = step;
    // Before its first greeting or job, a stage is as it started.
    const isFirst =
      before.granted.life === 0 && before.jobs.length === 0 && received(step, 'Hello');
    if (isFirst && step.world.nodes.get(step.node)?.crashes === 0)
      return sameData(after.concurrency, { limit, fast: 0, stale: 0 });
    const wanted = learning ? expectedLimit(step, learning) : before.concurrency;
    return sameData(after.concurrency, wanted) || `it must be ${JSON.stringify(wanted)}`;
  }),
  expectedTimers<LoadShedder>(
    'the load shedder times a queue that is not empty, and the lack of credits',
    atShedder,
    ({ queue, credits }, { world }) => [
      ...timerIf(queue.waiting.length > 0, 'beat', setupOf(world).beatTicks),
      ...timerIf(credits.count === 0, 'renew', setupOf(world).renewTicks),
    ],
  ),
  expectedTimers<Stage>(
    'a stage times its work, the latency of its jobs, and the lack of credits',
    atStage,
    ({ jobs, ready, credits }, step) => {
      const { stages, learning, beatTicks, renewTicks } = setupOf(step.world);
      const workTicks = stages.find(({ name }) => name === step.node)?.workTicks;
      return [
        ...timerIf(jobs.length > ready, 'work', workTicks),
        ...timerIf(jobs.length > 0 && learning !== undefined, 'beat', beatTicks),
        ...timerIf(credits.count === 0 && !isLast(step), 'renew', renewTicks),
      ];
    },
  ),
  reportsReplies<MessageOf<'Reply'>>(({ result }) => (result.type === 'done' ? 'ok' : 'fail')),
  stepProperty(
    'a client sends the priority of its request, and reports when to come back',
    isClientStep,
    (step) => {
      const [{ event }, outcome, [call]] = [step, outcomeIn(step), sent(step, 'Call')];
      if (event.type === 'call')
        return sameData({ body: call?.body, urgent: call?.urgent }, event.operation);
      const result = received(step, 'Reply')?.result;
      if (outcome?.type !== 'fail' || result?.type !== 'refused') return true;
      return `${outcome.reason}`.includes(` ${result.comeBackTicks} ticks`);
    },
  ),
];
