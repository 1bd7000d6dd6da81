/** The timeouts of builds, polls and clients: not later, and not earlier. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import { type Candidate, type Queue, verdictOf } from '../../impl/merge-queue/builds.ts';
import { type Limits, type Message, queueNode } from '../../impl/merge-queue/message.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';

type Timing = Omit<Limits, 'timeoutsMax'>;

const { sent } = messageReaders<Message>();
const appliesTo = (_: unknown, node: string): boolean => node === queueNode;

const runKey = ({ commit, passes, failures }: Candidate): string =>
  `${commit.id} ${passes + failures.length + 1}`;

/** The runs whose results the queue waits for. */
export function openRuns(limits: Timing, queue: Queue | undefined): readonly string[] {
  return (queue?.candidates ?? [])
    .filter((one) => verdictOf(limits, one) === 'running')
    .map(runKey);
}

export function startedRuns(step: Pick<TimedStep, 'event' | 'effects'>): readonly string[] {
  return sent(step, 'Build').map(({ id, run }) => `${id} ${run}`);
}

export function timedFor(limits: Timing): readonly TimedProperty[] {
  const { buildTicks, pollTicks, retryTicks } = limits;
  const sets = ({ effects }: TimedStep): boolean =>
    effects.some((effect) => effect.kind === 'setTimer' && effect.timer === 'poll');
  return [
    within<Queue>('a run without a result is repeated within the build timeout', {
      appliesTo,
      pending: (queue) => openRuns(limits, queue),
      closes: startedRuns,
      ticks: buildTicks,
    }),
    notBefore<Queue>('a run is not repeated before the build timeout', {
      appliesTo,
      opens: startedRuns,
      forbids: (step) =>
        startedRuns(step).filter((run) => openRuns(limits, step.before).includes(run)),
      ticks: buildTicks,
    }),
    within<Queue>('a queue that is not empty contacts the repository in every period', {
      appliesTo,
      pending: ({ batches }) => batches.length > 0,
      closes: (step) => sent(step, 'Push', 'Fetch').length > 0,
      ticks: pollTicks,
    }),
    notBefore<Queue>('the queue does not poll before the period is over', {
      appliesTo,
      opens: sets,
      forbids: (step) => isTimer(step, 'poll'),
      ticks: pollTicks,
    }),
    ...retriesEvery(retryTicks, (node) => node === 'alice' || node === 'bob'),
  ];
}
