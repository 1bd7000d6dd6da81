/**
 * Scenarios of the merge queue. A result lists the commits of main, and then the open pull
 * requests.
 */
import {
  arrive,
  call,
  crash,
  type FinishedRun,
  lose,
  type Move,
  type Moves,
  restart,
  type Scenario,
  scenario,
} from 'lockstep/model';
import type { Operation } from '../../impl/merge-queue/message.ts';
import { mainOf, queueOf } from './mapping.ts';
import { type Patch, patches, patchOf } from './project.ts';

export const names = {
  conflict: 'two pull requests pass alone and fail together, and the second is ejected',
  bisection: 'a batch that fails is bisected until the culprit is alone',
  crash: 'the queue crashes between its push and the dequeue, and the change lands once',
  moved: 'a direct push moves main after the build, and the change is tested again',
  approval: 'a new revision needs a new approval',
};

const command = (client: string, operation: Operation): Moves => [
  call(client, operation),
  ...arrive(`Request ${client}`, `Reply ${client}`),
];

const approve: (pull: string) => Move = (pull) => (world) => [
  call('bob', { type: 'approve', pull, revision: queueOf(world).pulls.get(pull)?.revision }),
];

const submit = (pull: string, patch: Patch): Moves =>
  command('alice', { type: 'submit', pull, edits: patches[patch] });

/** Submits, approves and enqueues the pull requests a, b and so on. No build has run yet. */
const enqueued = (...contents: readonly Patch[]): Moves =>
  contents.flatMap((patch, index) => {
    const pull = 'abcd'.charAt(index);
    const approval = [approve(pull), ...arrive('Request bob', 'Reply bob')];
    return [...submit(pull, patch), ...approval, ...command('alice', { type: 'enqueue', pull })];
  });

const build = arrive('Build', 'Result');
const pushDirectly = (patch: Patch): Moves =>
  command('bob', { type: 'push', edits: patches[patch] });

function result({ world }: FinishedRun): string {
  const commits = mainOf(world).map(({ changes }) =>
    changes.map(({ edits }) => patchOf(edits)).join('+'),
  );
  const open = [...queueOf(world).pulls].map(
    ([name, { failure }]) => `${name}: ${failure === null ? 'open' : 'ejected'}`,
  );
  return [`main: ${commits.join(', ') || 'empty'}`, ...open].join('; ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a pull request is approved, built on top of main, and lands')
    .from('Hoare 2014')
    .play(enqueued('docs'), build, arrive('Push', 'Commits'))
    .expect(result, 'main: docs'),
  scenario(names.conflict)
    .from('Hoare, The Not Rocket Science Rule, 2014')
    .play(enqueued('rename', 'caller'))
    .settle()
    .expect(result, 'main: rename; b: ejected'),
  scenario(names.bisection)
    .from('bors-ng')
    .play(enqueued('docs', 'rename', 'broken', 'uncall'))
    .settle()
    .expect(result, 'main: docs, rename, uncall; c: ejected'),
  scenario(names.crash)
    .from('a push and a dequeue are not atomic')
    .play(
      enqueued('docs'),
      build,
      arrive('Push'),
      crash('queue'),
      lose('Commits'),
      restart('queue'),
    )
    .settle()
    .expect(result, 'main: docs'),
  scenario(names.moved)
    .from('a push is a compare-and-swap')
    .play(enqueued('caller'), build, pushDirectly('rename'), lose('Commits'), arrive('Push'))
    .settle()
    .expect(result, 'main: rename; a: ejected'),
  scenario(names.approval)
    .from('GitHub, dismissal of stale approvals')
    .play(enqueued('docs'), submit('a', 'rename'), command('alice', { type: 'enqueue', pull: 'a' }))
    .settle()
    .expect(result, 'main: empty; a: open'),
];
