/** Scenarios that drive the queue or the repository directly, for options and messages that the replay scope does not have. */
import { type Effect, type Scenario, scenario } from 'lockstep/model';
import { type Change, commitOn, root } from '../../impl/merge-queue/commit.ts';
import { type MergeQueueOptions, mergeQueue } from '../../impl/merge-queue/merge-queue.ts';
import type { Build, Message, Operation } from '../../impl/merge-queue/message.ts';
import type { Edit } from '../../impl/merge-queue/tree.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const create = (options: Partial<MergeQueueOptions>) =>
  mergeQueue({ runners: ['ci1', 'ci2'], clients: ['alice', 'bob'], ...options });

const newFile = (path: string, to: string | null = 'x'): Edit => ({ path, from: null, to });
const direct = (edit: Edit): Change => ({ pull: null, revision: 0, ticket: 0, edits: [edit] });

const buildsIn = (effects: readonly Effect[]): readonly Build[] =>
  messagesIn<Message>(effects).filter((message) => message.type === 'Build');

class Server extends DirectNode<Message> {
  private number = 0;

  request(source: string, operation: Operation): readonly Effect[] {
    this.number += 1;
    const { node: dest, number } = this;
    return this.deliver({ type: 'Request', source, dest, number, operation });
  }

  /** The output of the operation, or the reason for its refusal. */
  answer(source: string, operation: Operation): unknown {
    const replies = messagesIn<Message>(this.request(source, operation));
    const outcome = replies.find((message) => message.type === 'Reply')?.outcome;
    return outcome?.type === 'ok' ? outcome.output : outcome?.reason;
  }

  submit(pull: string): unknown {
    return this.answer('alice', { type: 'submit', pull, edits: [newFile(pull)] });
  }

  /** Submits, approves and enqueues a pull request for each letter. Returns the builds that begin. */
  enqueue(pulls: string): readonly Build[] {
    return [...pulls].flatMap((pull) => {
      this.answer('bob', { type: 'approve', pull, revision: this.submit(pull) as number });
      return buildsIn(this.request('alice', { type: 'enqueue', pull }));
    });
  }

  report(build: Build | undefined, run: number, failure: string | null): readonly Effect[] {
    const { id, dest: source } = build as Build;
    return this.deliver({ type: 'Result', source, dest: 'queue', id, run, failure });
  }
}

const queueWith = (options: Partial<MergeQueueOptions>) => new Server(create(options), 'queue');

function isChain({ commits }: Build): boolean {
  return commits.every(({ parent }, index) => parent === (commits[index - 1] ?? root).id);
}

/** The batches, as the builds after a restart show them. */
function batchesOf(pulls: string): string {
  const queue = queueWith({ depth: 1, batchMax: 2 });
  queue.enqueue(pulls);
  const last = buildsIn(queue.restart(create({ depth: pulls.length }))).at(-1);
  return `${last?.commits.map(({ changes }) => changes.map(({ pull }) => pull).join('')).join(' ')}`;
}

function runnersOf(pulls: string): string {
  const builds = queueWith({ depth: pulls.length }).enqueue(pulls);
  return [...new Set(builds.map(({ dest }) => dest))].sort().join(' ');
}

function runnersAfterTimeout(): string {
  const queue = queueWith({});
  const first = queue.enqueue('a');
  const second = buildsIn(queue.fire(`build ${first[0]?.id}`));
  return [...first, ...second]
    .map(({ dest }) => dest)
    .sort()
    .join(' ');
}

/** The second batch has failed, and then a pass arrives for a later run, which began before a restart. */
function afterLatePass(): string {
  const queue = queueWith({ failuresMin: 1 });
  const [, second] = queue.enqueue('ab');
  queue.report(second, 1, 'a test failed');
  return `${queue.report(second, 2, null).length} effects`;
}

function afterFirstPage(): string {
  const commits = [commitOn(root, [direct(newFile('a'))])];
  const page = { type: 'Commits', source: 'repo', dest: 'queue', commits, height: 2 } as const;
  const queue = queueWith({});
  const sent = messagesIn<Message>(queue.deliver(page));
  const fetches = [...sent, ...messagesIn<Message>(queue.restart())];
  return fetches.map((one) => (one.type === 'Fetch' ? `after ${one.after}` : one.type)).join(', ');
}

function submissions(...pulls: readonly string[]): string {
  const queue = queueWith({ pullsMax: 2 });
  return pulls.map((pull) => queue.submit(pull)).join(', ');
}

function staleApproval(): string {
  const queue = queueWith({});
  const revision = queue.submit('a') as number;
  queue.submit('a');
  return `${queue.answer('bob', { type: 'approve', pull: 'a', revision })}`;
}

function pushes(...edits: readonly Edit[]): string {
  const repository = new Server(create({}), 'repo');
  return `${edits.map((edit) => repository.answer('bob', { type: 'push', edits: [edit] })).at(-1)}`;
}

/** Whether the server refuses the operation with a reason. */
const refuses = (server: string, operation: Operation): boolean =>
  typeof new Server(create({}), server).answer('alice', operation) === 'string';

function distinctIds(...edits: readonly Edit[]): string {
  return `${new Set(edits.map((edit) => commitOn(root, [direct(edit)]).id)).size}`;
}

export const directScenarios: readonly Scenario[] = [
  scenario('each speculative commit is on top of the one before it')
    .from('Zuul, Project Gating')
    .expect(() => queueWith({ depth: 3 }).enqueue('abc').map(isChain).join(' '), 'true true true'),
  scenario('pull requests that wait fill one batch after another')
    .from('the documentation of `batchMax`')
    .expect(() => batchesOf('abcde'), 'a bc de'),
  scenario('speculative builds are spread over the runners')
    .from('Zuul, Project Gating')
    .expect(() => runnersOf('abcdefghijkl'), 'ci1 ci2'),
  scenario('a run without a result moves to the other runner')
    .from('the documentation of `buildTicks`')
    .expect(runnersAfterTimeout, 'ci1 ci2'),
  scenario('a late result does not change a verdict')
    .from('the rerun policy')
    .expect(afterLatePass, '0 effects'),
  scenario('the queue stores a page of commits and fetches the next, also after a restart')
    .from('the documentation of `pageMax`')
    .expect(afterFirstPage, 'after 1, after 1'),
  scenario('at the limit of open pull requests, only new revisions are accepted')
    .from('the documentation of `pullsMax`')
    .expect(() => submissions('a', 'b', 'a', 'c'), '1, 2, 3, too many pull requests are open'),
  scenario('an approval of a replaced revision is refused')
    .from('GitHub, dismissal of stale approvals')
    .expect(staleApproval, 'that is not its current revision'),
  scenario('a direct push with a merge conflict is refused, and the reason names the file')
    .from('a three-way merge')
    .expect(() => pushes(newFile('a', 'x'), newFile('a', 'y')), 'merge conflict in a'),
  scenario('the servers refuse a change without edits, which a client did not validate')
    .from('servers do not trust their clients')
    .expect(() => `${refuses('queue', { type: 'submit', pull: 'a', edits: [] })}`, 'true')
    .expect(() => `${refuses('repo', { type: 'push', edits: [] })}`, 'true'),
  scenario('commits that differ in a path or in its content have different IDs')
    .from('as in Git, an ID identifies one exact tree')
    .expect(
      () => distinctIds(newFile('a'), newFile('b'), newFile('a', 'y'), newFile('a', null)),
      '4',
    ),
  refusedOptions(create, [
    [{ runners: [] }, 'there must be a runner'],
    [{ clients: ['repo'] }, 'the same name'],
    [{ depth: 0 }, 'depth must be a whole number'],
    [{ files: { app: 'use x' } }, 'x is not defined'],
  ]),
];
