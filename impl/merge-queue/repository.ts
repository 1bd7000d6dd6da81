/**
 * The repository. Its main branch only grows: by a fast-forward push of the queue, or by a direct
 * push that passes the tests.
 */
import { type RequestTable, recordRequest, requestStatus } from '../lib/client/request-table.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import { persist, send } from '../lib/effects.ts';
import type { Effect, NodeId, Outcome, Program, Step } from '../protocol.ts';
import { type Commit, commitOn, editsOf, type Head, root } from './commit.ts';
import {
  type Answer,
  type Commits,
  type Config,
  type Message,
  type Output,
  queueNode,
  type Request,
  replyTo,
  repositoryNode,
} from './message.ts';
import { operations } from './shapes.ts';
import { type Edit, edited, mergeAndTest, type Tree } from './tree.ts';

export interface Repository {
  /** The commits of main, by height. */
  readonly log: ReadonlyMap<number, Commit>;
  readonly files: Tree;
  readonly requests: RequestTable<Answer>;
}

/**
 * A direct push stores its commit and its answer in one record, so that a retry cannot push it
 * again.
 */
export type RepositoryRecord =
  | { readonly type: 'commit'; readonly commit: Commit; readonly answer?: Answered }
  | { readonly type: 'answer'; readonly answer: Answered };

type Answered = readonly [client: NodeId, answer: Answer];
type RepositoryStep = Step<Repository, Effect<Message, RepositoryRecord>>;
export type RepositoryProgram = Program<Repository, Message, RepositoryRecord>;

function withRecord(repository: Repository, record: RepositoryRecord): Repository {
  const { log, files, requests: known } = repository;
  const requests = record.answer === undefined ? known : recordRequest(known, ...record.answer);
  if (record.type === 'answer') return { log, files, requests };
  const { commit } = record;
  return {
    log: withEntry(log, commit.height, commit),
    files: editsOf(commit).reduce(edited, files),
    requests,
  };
}

const headOf = ({ log }: Repository): Head => log.get(log.size) ?? root;

function pageAfter({ pageMax }: Config, { log }: Repository, after: number): readonly Commit[] {
  const length = Math.min(pageMax, log.size - after);
  return Array.from({ length }, (_, index) => log.get(after + index + 1) as Commit);
}

function commitsAfter(config: Config, repository: Repository, after: number): Commits {
  const commits = pageAfter(config, repository, after);
  const height = repository.log.size;
  return { type: 'Commits', source: repositoryNode, dest: queueNode, commits, height };
}

/**
 * A compare-and-swap on main. A refused push gets the same kind of answer: the queue reads from
 * main whether its commit is there.
 * @spec MergeQueue!Push
 */
function push(config: Config, repository: Repository, commit: Commit): RepositoryStep {
  const isFastForward = commit.parent === headOf(repository).id;
  const records: readonly RepositoryRecord[] = isFastForward ? [{ type: 'commit', commit }] : [];
  const state = records.reduce(withRecord, repository);
  const answer = commitsAfter(config, state, commit.height - 1);
  return { state, effects: [...records.map(persist), send(answer)] };
}

/**
 * A push that bypasses review and the queue. A hook tests the merged tree first.
 * @spec MergeQueue!DirectPush
 */
function directPush(
  config: Config,
  repository: Repository,
  request: Request,
  edits: readonly Edit[],
): RepositoryStep {
  const { source, number } = request;
  const reason =
    operations.check(request.operation, 'push') ?? mergeAndTest(repository.files, edits);
  if (reason !== null) {
    const outcome = { type: 'fail', reason } as const;
    const record: RepositoryRecord = { type: 'answer', answer: [source, { number, outcome }] };
    const effects = [persist(record), send(replyTo(request, outcome))];
    return { state: withRecord(repository, record), effects };
  }
  const commit = commitOn(headOf(repository), [{ pull: null, revision: 0, ticket: 0, edits }]);
  const outcome = { type: 'ok', output: [commit] } as const;
  const record: RepositoryRecord = {
    type: 'commit',
    commit,
    answer: [source, { number, outcome }],
  };
  const state = withRecord(repository, record);
  const webhook = commitsAfter(config, state, repository.log.size);
  return { state, effects: [persist(record), send(webhook), send(replyTo(request, outcome))] };
}

function serve(config: Config, state: Repository, request: Request): RepositoryStep | undefined {
  const { source, number, operation } = request;
  const reply = (outcome: Outcome<Output>) => ({
    state,
    effects: [send(replyTo(request, outcome))],
  });
  if (operation.type === 'log')
    return reply({ type: 'ok', output: pageAfter(config, state, operation.after) });
  const status = requestStatus(state.requests, source, number);
  if (status === 'duplicate') return reply((state.requests.get(source) as Answer).outcome);
  if (status === 'stale' || operation.type !== 'push') return undefined;
  return directPush(config, state, request, operation.edits);
}

export function repositoryProgram(config: Config): RepositoryProgram {
  const restored = (records: readonly RepositoryRecord[]): Repository =>
    records.reduce(withRecord, { log: new Map(), files: config.initial, requests: new Map() });
  return {
    start: (_, records) => ({ state: restored(records), effects: [] }),
    receive(state, message) {
      if (message.type === 'Request') return serve(config, state, message);
      if (message.type === 'Push') return push(config, state, message.commit);
      if (message.type !== 'Fetch' || message.after >= state.log.size) return undefined;
      return { state, effects: [send(commitsAfter(config, state, message.after))] };
    },
    compacted(_, records) {
      const { log, requests } = restored(records);
      return [
        ...[...log.values()].map((commit) => ({ type: 'commit', commit }) as const),
        ...[...requests].map((answer) => ({ type: 'answer', answer }) as const),
      ];
    },
  };
}
