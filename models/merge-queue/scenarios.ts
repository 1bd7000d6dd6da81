/** Scenarios of the merge queue. A result lists the commits of main, and then the open pull requests. */
import {
  arrive,
  call,
  copy,
  crash,
  type FinishedRun,
  lose,
  type Move,
  type Moves,
  overtake,
  restart,
  type Scenario,
  scenario,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/merge-queue/message.ts';
import { directScenarios } from './direct-scenarios.ts';
import { mainOf, queueOf } from './mapping.ts';
import { type Patch, patches, patchOf } from './project.ts';
import { flake } from './workload.ts';

export const names = {
  conflict: 'two pull requests pass alone and fail together, and the second is ejected',
  bisection: 'a batch that fails is bisected until the culprit is alone',
  batch: 'a batch lands as one commit, since only its final tree was tested',
  flaky: 'a flaky failure is rerun, and the change lands',
  crash: 'the queue crashes between its push and the dequeue, and the change lands once',
  moved: 'a direct push moves main after the build, and the change is tested again',
  rebased: 'a direct push discards the result of a speculative build',
  approval: 'a new revision needs a new approval',
  duplicates: 'duplicates of requests arrive after later requests, and change nothing',
  late: 'a cancellation is refused once the push may have been sent',
};

const command = (client: string, operation: Operation): Moves => [
  call(client, operation),
  ...arrive(`Request ${client}`, `Reply ${client}`),
];

/** One copy of the request stays in flight. */
const duplicated = (operation: Operation): Moves => [
  call('alice', operation),
  ({ network }) => network.inFlight.slice(-1).map((message) => ({ type: 'duplicate', message })),
  overtake('Request'),
  ...arrive('Reply'),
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
    ([name, { failure }]) => `${name}: ${failure ?? 'open'}`,
  );
  const refusals = world.history.flatMap(({ outcome }) =>
    outcome?.type === 'fail' ? outcome.reason : [],
  );
  return [`main: ${commits.join(', ') || 'empty'}`, ...open, ...refusals].join('; ');
}

export const scenarios: readonly Scenario[] = [
  scenario(names.conflict)
    .from('Hoare, The Not Rocket Science Rule, 2014')
    .play(enqueued('rename', 'caller'))
    .settle()
    .expect(result, 'main: rename; b: greet is not defined'),
  scenario(names.bisection)
    .from('bors-ng')
    .play(enqueued('docs', 'rename', 'broken', 'uncall'))
    .settle()
    .expect(result, 'main: docs, rename, uncall; c: helper is not defined'),
  scenario(names.batch)
    .from('bors-ng')
    .play(enqueued('docs', 'rename', 'broken', 'fix'))
    .settle()
    .expect(result, 'main: docs, rename, broken+fix'),
  scenario(names.flaky)
    .from('the rerun policy')
    .play(flake('ci1', 1, false), flake('ci2', 1, false), enqueued('docs'))
    .settle()
    .expect(result, 'main: docs'),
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
    .expect(result, 'main: rename; a: greet is not defined'),
  scenario(names.rebased)
    .from('Zuul, Project Gating')
    .play(enqueued('docs', 'caller'), overtake('Build'), copy('Result'), arrive('Result'))
    .play(pushDirectly('rename'), work('queue', 'repo'))
    .settle()
    .expect(result, 'main: rename, docs; b: greet is not defined'),
  scenario(names.approval)
    .from('GitHub, dismissal of stale approvals')
    .play(enqueued('docs'), submit('a', 'rename'), command('alice', { type: 'enqueue', pull: 'a' }))
    .settle()
    .expect(result, 'main: empty; a: open; it is not approved'),
  scenario(names.duplicates)
    .from('at-least-once delivery')
    .play(
      duplicated({ type: 'push', edits: patches.broken }),
      duplicated({ type: 'push', edits: patches.fix }),
    )
    .play(
      duplicated({ type: 'push', edits: patches.docs }),
      duplicated({ type: 'close', pull: 'a' }),
    )
    .play(duplicated({ type: 'submit', pull: 'a', edits: patches.docs }))
    .settle()
    .expect(result, 'main: fix, docs; a: open; helper is not defined; it is not open'),
  scenario(names.late)
    .from('a push in flight cannot be recalled')
    .play(enqueued('docs'), build, crash('queue'), restart('queue'))
    .play(command('alice', { type: 'cancel', pull: 'a' }))
    .settle()
    .expect(result, 'main: docs; it is being merged'),
  scenario('a pull request is approved, built on top of main, and lands')
    .from('Hoare 2014')
    .play(enqueued('docs'), build, arrive('Push', 'Commits'))
    .expect(result, 'main: docs'),
  ...directScenarios,
];
