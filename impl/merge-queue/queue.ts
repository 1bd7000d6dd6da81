/**
 * The queue service. Only the first batch is ever decided: the result of a later one may be caused
 * by those before it.
 */
import { requestStatus } from '../lib/client/request-table.ts';
import { cancelTimer, persist, send, setTimer } from '../lib/effects.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Outcome, Program } from '../protocol.ts';
import {
  buildTimedOut,
  type Candidate,
  type Queue,
  type QueueEffect,
  type QueueStep,
  report,
  speculated,
  verdictOf,
} from './builds.ts';
import type { Commit } from './commit.ts';
import { type Entry, restored, snapshotOf, withJournalEntry } from './journal.ts';
import {
  type Answer,
  type Command,
  type Commits,
  type Config,
  type Message,
  type Output,
  queueNode,
  type Request,
  replyTo,
  repositoryNode,
} from './message.ts';
import { decide, statusOf } from './review.ts';
import { operations } from './shapes.ts';

export type QueueProgram = Program<Queue, Message, Entry>;

const toRepository = { source: queueNode, dest: repositoryNode } as const;

function written(queue: Queue, entry: Entry): QueueStep {
  return { state: { ...queue, ...withJournalEntry(queue, entry) }, effects: [persist(entry)] };
}

function fetchRequest({ head }: Queue): QueueEffect {
  return send({ type: 'Fetch', ...toRepository, after: head.height });
}

/** Repeats the push in flight, or else looks for direct pushes whose announcement was lost. */
function poll({ pollTicks }: Config, state: Queue): QueueStep {
  const [first] = state.candidates;
  if (first === undefined) return { state, effects: [fetchRequest(state)] };
  const request = state.isLanding
    ? send({ type: 'Push', ...toRepository, commit: first.commit })
    : fetchRequest(state);
  return { state, effects: [request, setTimer('poll', pollTicks)] };
}

/**
 * The decision is durable before the push is sent, so that no cancellation is accepted after it,
 * not even after a crash.
 * @spec MergeQueue!Land
 */
function land(config: Config, queue: Queue): QueueStep {
  return andThen(written(queue, { type: 'land' }), (state) => poll(config, state));
}

/** @spec MergeQueue!Bisect */
function bisect(config: Config, queue: Queue): QueueStep {
  return andThen(written(queue, { type: 'bisect' }), (state) => speculated(config, state));
}

/** @spec MergeQueue!Eject */
function eject(config: Config, queue: Queue, { commit, failures }: Candidate): QueueStep {
  const [pull, failure] = [commit.changes[0]?.pull, failures.at(-1)] as [string, string];
  const step = written(queue, { type: 'eject', pull, failure });
  return andThen(step, (state) => speculated(config, state));
}

function decideFirst(config: Config, queue: Queue): QueueStep | undefined {
  const [first] = queue.candidates;
  if (first === undefined || queue.isLanding) return undefined;
  const verdict = verdictOf(config, first);
  if (verdict === 'running') return undefined;
  if (verdict === 'passed') return land(config, queue);
  return first.commit.changes.length > 1 ? bisect(config, queue) : eject(config, queue, first);
}

/**
 * Takes the next commit of main, and dequeues the pull requests in it.
 * @spec MergeQueue!FetchCommit
 */
function fetchCommit(queue: Queue, commit: Commit): QueueStep | undefined {
  return commit.parent === queue.head.id ? written(queue, { type: 'fetch', commit }) : undefined;
}

function receiveCommits(config: Config, queue: Queue, { commits, height }: Commits): QueueStep {
  const fetched = forEachItem({ state: queue, effects: [] }, commits, fetchCommit);
  const { state, effects } = andThen(fetched, (now) => speculated(config, now));
  // The first copy of a page has asked for the next one. If every copy did, each poll would add a
  // stream of fetches.
  const isNews = commits.some((commit) => commit.height > queue.head.height);
  const isBehind = isNews && state.head.height < height;
  return { state, effects: isBehind ? [...effects, fetchRequest(state)] : effects };
}

function serve(config: Config, queue: Queue, request: Request): QueueStep | undefined {
  const { source: client, number, operation } = request;
  const reply = (state: Queue, outcome: Outcome<Output>): QueueStep => ({
    state,
    effects: [send(replyTo(request, outcome))],
  });
  if (operation.type === 'status')
    return reply(queue, { type: 'ok', output: statusOf(queue, operation.pull) });
  const status = requestStatus(queue.requests, client, number);
  if (status === 'stale') return undefined;
  if (status === 'duplicate') return reply(queue, (queue.requests.get(client) as Answer).outcome);
  const decision =
    operations.check(operation, 'command') ?? decide(config, queue, client, operation as Command);
  const [command, outcome] =
    typeof decision === 'string'
      ? ([null, { type: 'fail', reason: decision }] as const)
      : ([decision, { type: 'ok', output: queue.serial + 1 }] as const);
  const step = written(queue, { type: 'request', client, answer: { number, outcome }, command });
  const replied = andThen(step, (state) => reply(state, outcome));
  return andThen(replied, (state) => speculated(config, state));
}

function handle(config: Config, queue: Queue, message: Message): QueueStep | undefined {
  if (message.type === 'Request') return serve(config, queue, message);
  if (message.type === 'Result') return report(config, queue, message);
  return message.type === 'Commits' ? receiveCommits(config, queue, message) : undefined;
}

/** The queue polls only while it is not empty. */
function adjustPolling(config: Config, before: Queue, state: Queue): QueueStep | undefined {
  const [wasEmpty, isEmpty] = [before, state].map(({ batches }) => batches.length === 0);
  if (wasEmpty === isEmpty) return undefined;
  return isEmpty ? { state, effects: [cancelTimer('poll')] } : poll(config, state);
}

export function queueProgram(config: Config): QueueProgram {
  const decided = (before: Queue, handled: QueueStep | undefined): QueueStep | undefined => {
    const step = andThen(handled, (state) => decideFirst(config, state));
    return andThen(step, (state) => adjustPolling(config, before, state));
  };
  return {
    start(_, entries) {
      const queue = { ...restored(config.initial, entries), candidates: [] };
      return andThen(speculated(config, queue), (state) => poll(config, state));
    },
    receive: (queue, message) => decided(queue, handle(config, queue, message)),
    timeout: (queue, timer) =>
      timer === 'poll' ? poll(config, queue) : decided(queue, buildTimedOut(config, queue, timer)),
    compacted: (_, entries) => [snapshotOf(restored(config.initial, entries))],
  };
}
