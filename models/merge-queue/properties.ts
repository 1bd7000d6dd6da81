/** What the specification leaves out: answers to clients, the content of builds, timers, and the transfer of commits. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Queue } from '../../impl/merge-queue/builds.ts';
import {
  type Command,
  type Message,
  queueNode,
  type Request,
  repositoryNode,
} from '../../impl/merge-queue/message.ts';
import type { Repository } from '../../impl/merge-queue/repository.ts';
import type { Runner } from '../../impl/merge-queue/runner.ts';
import { messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import { mainOf, stacked } from './mapping.ts';
import { greenness } from './project.ts';
import { settingOf } from './settings.ts';
import { openRuns, startedRuns } from './timed.ts';

const { received, sent } = messageReaders<Message>();

/** The exhaustive scopes have no clients, runners or timers. */
const isQueue = ({ node, world }: NodeStep): boolean =>
  node === queueNode && world.protocol.clients.length > 0;
const writes = ({ effects }: NodeStep): boolean => effects.some(({ kind }) => kind === 'persist');
const asked = (step: NodeStep) => received(step, 'Request')?.operation;
const answer = (step: NodeStep) => sent(step, 'Reply')[0]?.outcome;

const isQueued = ({ batches }: Pick<Queue, 'batches'>, name: string): boolean =>
  batches.flat().some(({ pull }) => pull === name);

function isAllowed({ before, world }: NodeStep<Queue>, client: string, command: Command): boolean {
  const { batches, isLanding, pulls } = before;
  if (isLanding && isQueued({ batches: batches.slice(0, 1) }, command.pull)) return false;
  const pull = pulls.get(command.pull);
  if (pull === undefined)
    return command.type === 'submit' && pulls.size < settingOf(world).pullsMax;
  const isApproved = pull.approved === pull.revision;
  const isReview = command.type === 'approve' && command.revision === pull.revision;
  return {
    submit: true,
    close: true,
    approve: isReview && !isApproved && pull.author !== client,
    revoke: isApproved,
    enqueue: isApproved && !isQueued(before, command.pull),
    cancel: isQueued(before, command.pull),
  }[command.type];
}

const requests: readonly StepProperty[] = [
  stepProperty<Queue>(
    'a command is refused exactly if the review rules or the limit forbid it',
    (step) => isQueue(step) && asked(step) !== undefined && writes(step),
    (step) => {
      const { source, operation } = received(step, 'Request') as Request<Command>;
      if (!isAllowed(step, source, operation))
        return answer(step)?.type === 'fail' && step.after.serial === step.before.serial;
      const isOwn =
        operation.type !== 'submit' || step.after.pulls.get(operation.pull)?.author === source;
      return isOwn && sameData(answer(step), { type: 'ok', output: step.after.serial });
    },
  ),
  stepProperty(
    'a request that changes something is answered, durably and always alike, unless its client has moved on',
    (step) => !['status', 'log', undefined].includes(asked(step)?.type),
    (step) => {
      const { source, number } = received(step, 'Request') as Request;
      const replies = (step.world.network.everSent as Message[]).flatMap((one) =>
        one.type === 'Reply' && one.dest === source && one.source === step.node ? [one] : [],
      );
      const own = replies.filter((reply) => reply.number === number);
      if (own.length > 1) return 'it got two different answers';
      const records = step.world.nodes.get(step.node)?.records ?? [];
      const stored = (records as { answer?: unknown; client?: string }[]).flatMap((record) => {
        const [client, last] = Array.isArray(record.answer)
          ? record.answer
          : [record.client, record.answer];
        return client === source ? [last.number as number] : [];
      });
      if (stored.some((one, index) => one <= (stored[index - 1] ?? 0)))
        return 'an old one was executed';
      if (answer(step) === undefined) return (stored.at(-1) ?? 0) > number;
      return stored.at(-1) === number;
    },
  ),
  stepProperty(
    'a client returns the answer to its open request',
    (step) => received(step, 'Reply') !== undefined && outcomeIn(step) !== undefined,
    (step) => received(step, 'Reply')?.number === (step.before as { number: number }).number,
  ),
  stepProperty(
    'a server answers a request only after its record is durable',
    (step) => asked(step) !== undefined && writes(step),
    persistsFirst,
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
    'a pull request shows a failure from its ejection until it is revised or enqueued',
    isQueue,
    ({ before, after, ...step }) =>
      [...after.pulls].every(([name, { failure, revision }]) => {
        const old = before.pulls.get(name);
        if (old?.revision !== revision || isQueued(after, name)) return failure === null;
        if (!isQueued(before, name) || after.serial > before.serial) return failure === old.failure;
        return (
          failure === (received(step, 'Result')?.failure ?? before.candidates[1]?.failures.at(-1))
        );
      }),
  ),
];

const builds: readonly StepProperty[] = [
  stepProperty<Runner>(
    'a runner reports whether the exact tree is green, unless a flaky test was injected',
    (step) => received(step, 'Build') !== undefined,
    (step) => {
      const { id, run, commits = [] } = received(step, 'Build') ?? {};
      const [result] = sent(step, 'Result');
      const { flake } = step.before;
      const isFlaky = flake !== null && flake.run === run;
      const passes = isFlaky ? flake.passes : greenness(stacked(step.world, commits)).at(-1);
      if (!sameData(step.after.flake, isFlaky ? null : flake)) return 'a flake lasts for one run';
      return result?.id === id && result?.run === run && (result?.failure === null) === passes;
    },
  ),
  stepProperty<Queue>(
    'a build has the tree of main, and all batches up to its own',
    (step) => sent(step, 'Build').length > 0,
    (step) => {
      const stack = step.after.candidates.map(({ commit }) => commit);
      const repository = step.world.nodes.get(repositoryNode)?.state as Repository | undefined;
      const isCurrent = repository?.log.size === step.after.head.height;
      return sent(step, 'Build').every(({ id, commits, files }) => {
        const index = stack.findIndex((commit) => commit.id === id);
        if (isCurrent && !sameData(new Map(files), new Map(repository.files))) return false;
        return index < 0 || sameData(commits, stack.slice(0, index + 1));
      });
    },
  ),
  stepProperty<Queue>(
    'a run starts at once, and exactly the open runs and the poll have timers',
    isQueue,
    (step) => {
      const { before, after, world } = step;
      const [were, are] = [openRuns(settingOf(world), before), openRuns(settingOf(world), after)];
      if (!are.every((run) => were.includes(run) || startedRuns(step).includes(run))) return false;
      const timers = are.map((run) => `build ${run.split(' ')[0]}`);
      if (after.batches.length > 0) timers.push('poll');
      return sameData(new Set(world.nodes.get(queueNode)?.timers.keys()), new Set(timers));
    },
  ),
  stepProperty<Queue>(
    'a result counts exactly if its run is open',
    (step) => received(step, 'Result') !== undefined,
    (step) => {
      const { id, run } = received(step, 'Result') ?? {};
      const isOpen = openRuns(settingOf(step.world), step.before).includes(`${id} ${run}`);
      return isOpen !== sameData(step.before, step.after);
    },
  ),
  stepProperty<Queue>(
    'the first batch is decided as soon as its build is, and then pushed',
    isQueue,
    (step) => {
      const { isLanding, candidates } = step.after;
      const first = { ...step.after, candidates: candidates.slice(0, 1) };
      if (!isLanding)
        return openRuns(settingOf(step.world), first).length === first.candidates.length;
      const isNew = !step.before.isLanding || step.before.head.id !== step.after.head.id;
      return !isNew || sent(step, 'Push').length === 1;
    },
  ),
];

const transfers: readonly StepProperty[] = [
  stepProperty<Queue>(
    'the queue fetches when it stops being empty, and once for each new page that leaves it behind',
    isQueue,
    (step) => {
      const { before, after } = step;
      const { height = 0, commits = [] } = received(step, 'Commits') ?? {};
      const isNews = commits.some((commit) => commit.height > before.head.height);
      const isBehind = isNews && height > after.head.height;
      const isNeeded = isBehind || (before.batches.length === 0 && after.batches.length > 0);
      const fetches = sent(step, 'Fetch');
      if (fetches.some((fetch) => fetch.after !== after.head.height)) return 'from a wrong height';
      return step.event.type === 'timer' || isNeeded === fetches.length > 0;
    },
  ),
  stepProperty(
    'the repository answers with the next page of main, and announces a direct push that is green',
    ({ node, event }) => node === repositoryNode && event.type === 'deliver',
    (step) => {
      const main = mainOf(step.world);
      const page = (after: number) => main.slice(after, after + settingOf(step.world).pageMax);
      const operation = asked(step);
      if (operation?.type === 'log')
        return sameData(answer(step), { type: 'ok', output: page(operation.after) });
      const old = (step.before as Repository).log.size;
      if (operation?.type === 'push' && writes(step)) {
        const changes = [{ pull: null, revision: 0, ticket: 0, edits: operation.edits }];
        const isGreen = greenness([...main.slice(0, old), { changes }]).at(-1);
        const outcome = answer(step);
        if (
          isGreen ? !sameData(outcome, { type: 'ok', output: page(old) }) : outcome?.type !== 'fail'
        )
          return 'a direct push got the wrong answer';
      }
      const pushed = received(step, 'Push')?.commit;
      const commits = page(pushed ? pushed.height - 1 : (received(step, 'Fetch')?.after ?? old));
      const pages = sent(step, 'Commits').map((one) => [one.commits, one.height]);
      return sameData(pages, commits.length > 0 ? [[commits, main.length]] : []);
    },
  ),
];

export const stepProperties: readonly StepProperty[] = [...requests, ...builds, ...transfers];
