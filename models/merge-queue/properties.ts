/**
 * The requirements that the specification leaves out: answers to clients, the content of builds,
 * limits and timeouts.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import { type Candidate, type Queue, verdictOf } from '../../impl/merge-queue/builds.ts';
import {
  type Command,
  type Message,
  type Operation,
  queueNode,
} from '../../impl/merge-queue/message.ts';
import type { Runner } from '../../impl/merge-queue/runner.ts';
import { messageReaders } from '../lib/step-io.ts';
import { mainOf, stacked } from './mapping.ts';
import { greenness } from './project.ts';
import { type Setting, settingOf } from './settings.ts';

const { received, sent } = messageReaders<Message>();
const asked = (step: NodeStep) => received(step, 'Request')?.operation;

const answer = (step: NodeStep) => sent(step, 'Reply')[0]?.outcome;

const isQueued = ({ batches }: Pick<Queue, 'batches'>, name: string): boolean =>
  batches.flat().some(({ pull }) => pull === name);

const runKey = ({ commit, passes, failures }: Candidate): string =>
  `${commit.id} ${passes + failures.length + 1}`;

/** The runs whose results the queue waits for. */
function openRuns(setting: Setting, queue: Queue): readonly string[] {
  return queue.candidates.filter((one) => verdictOf(setting, one) === 'running').map(runKey);
}

function startedRuns(step: TimedStep): readonly string[] {
  return sent(step, 'Build').map(({ id, run }) => `${id} ${run}`);
}

export const stepProperties: readonly StepProperty[] = [
  durableBeforeSent((step) => asked(step) !== undefined),
  stepProperty<Queue>(
    'an approval counts only for the current revision, and not from its author',
    (step) => asked(step)?.type === 'approve' && step.after.serial > step.before.serial,
    (step) => {
      const { pull, revision } = asked(step) as Extract<Command, { type: 'approve' }>;
      const current = step.before.pulls.get(pull);
      return current?.revision === revision && current.author !== received(step, 'Request')?.source;
    },
  ),
  stepProperty(
    'a repeated command or push gets the same answer',
    (step) =>
      !['status', 'log', undefined].includes(asked(step)?.type) && answer(step) !== undefined,
    (step) => {
      const { source, number } = received(step, 'Request') ?? {};
      return (step.world.network.everSent as Message[]).every(
        (one) =>
          one.type !== 'Reply' ||
          one.dest !== source ||
          one.number !== number ||
          sameData(one.outcome, answer(step)),
      );
    },
  ),
  stepProperty<Queue>(
    'status describes the pull request',
    (step) => asked(step)?.type === 'status',
    (step) => {
      const { pull: name } = asked(step) as Command;
      const pull = step.before.pulls.get(name);
      const output = pull && {
        revision: pull.revision,
        isApproved: pull.approved === pull.revision,
        isQueued: isQueued(step.before, name),
        failure: pull.failure,
      };
      return sameData(answer(step), { type: 'ok', output: output ?? null });
    },
  ),
  stepProperty<Queue>(
    'a pull request shows a failure once it is ejected, and none while it is queued',
    ({ node }) => node === queueNode,
    ({ before, after }) =>
      [...after.pulls].every(([name, { failure }]) => {
        if (isQueued(after, name)) return failure === null;
        return failure !== null || !isQueued(before, name) || after.serial > before.serial;
      }),
  ),
  stepProperty<Runner>(
    'a runner reports whether the exact tree is green, unless a flaky test was injected',
    (step) => received(step, 'Build') !== undefined,
    (step) => {
      const { id, run, commits = [] } = received(step, 'Build') ?? {};
      const [result] = sent(step, 'Result');
      const { flake } = step.before;
      const isFlaky = flake !== null && flake.run === run;
      const passes = isFlaky ? flake.passes : greenness(stacked(step.world, commits)).at(-1);
      return result?.id === id && result?.run === run && (result?.failure === null) === passes;
    },
  ),
  stepProperty(
    'the log is the next page of main',
    (step) => asked(step)?.type === 'log',
    (step) => {
      const { after } = asked(step) as Extract<Operation, { type: 'log' }>;
      const output = mainOf(step.world).slice(after, after + settingOf(step.world).pageMax);
      return sameData(answer(step), { type: 'ok', output });
    },
  ),
];

const appliesTo = (_: unknown, node: string): boolean => node === queueNode;

export function checks(setting: Setting): NodeChecks {
  const { buildTicks, pollTicks, retryTicks, pullsMax, backlog } = setting;
  return {
    invariants: [
      nodeInvariant<Queue>(
        'at most `pullsMax` pull requests are open',
        appliesTo,
        ({ pulls }) => pulls.size <= Math.max(pullsMax, backlog.length),
      ),
    ],
    // A timeout counts against a change, so a build must get all its time.
    stepProperties: [timerBounds({ build: [buildTicks, buildTicks], retry: retryTicks })],
    timed: [
      within<Queue>('a run without a result is repeated within the build timeout', {
        appliesTo,
        pending: (queue) => openRuns(setting, queue),
        closes: startedRuns,
        ticks: buildTicks,
      }),
      within<Queue>('a queue that is not empty contacts the repository in every period', {
        appliesTo,
        pending: ({ batches }) => batches.length > 0,
        closes: (step) => sent(step, 'Push', 'Fetch').length > 0,
        ticks: pollTicks,
      }),
    ],
  };
}
