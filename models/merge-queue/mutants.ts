/** Known bugs of merge queues, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/merge-queue/${name}.ts`;
const green = 'MainAlwaysGreenInv';

export const mutants: readonly Mutant[] = [
  {
    name: 'a pull request is tested on the main from which it was branched',
    source: 'Hoare 2014',
    harm: 'Two changes that pass alone break main together.',
    code: [
      patch(file('builds'), 'startRun', '[...queue.files]', '[...config.initial]'),
      patch(file('builds'), 'startRun', 'stack.map(', 'stack.slice(-1).map('),
    ],
    spec: brokenSpec('MCMergeQueueBrokenStaleMain.cfg', green),
    demonstration: names.conflict,
  },
  {
    name: 'a result is reused for another tree after a rebase',
    source: 'Zuul, Project Gating: a gate reset must discard later builds',
    harm: 'An untested tree lands.',
    code: [patch(file('commit'), 'commitOn', '[parent.id, content]', 'content')],
    spec: brokenSpec('MCMergeQueueBrokenReuse.cfg', green),
  },
  {
    name: 'a push is accepted although main has moved',
    source: 'A merge button without a compare-and-swap',
    harm: 'Main gets a tree that was never built.',
    code: [
      patch(
        file('repository'),
        'push',
        'commit.parent === headOf(repository).id',
        'repository.log.get(commit.height)?.id !== commit.id',
      ),
    ],
    spec: brokenSpec('MCMergeQueueBrokenNoCompare.cfg', green),
    demonstration: names.moved,
  },
  {
    name: 'the approval of an older revision counts',
    source: 'GitHub without dismissal of stale approvals',
    harm: 'Code lands that no reviewer has seen.',
    code: [patch(file('review'), 'isApproved', 'approved === revision', 'approved > 0')],
    spec: brokenSpec('MCMergeQueueBrokenOldApproval.cfg', 'LandOnlyApprovedProp'),
    demonstration: names.approval,
  },
  {
    name: 'a build is rerun until it passes',
    source: 'Retrying until green',
    harm: 'A bug that a test finds only most of the time lands.',
    code: [
      patch(file('builds'), 'verdictOf', 'config.passesMin', '1'),
      patch(file('builds'), 'verdictOf', 'config.failuresMin', 'Infinity'),
    ],
    spec: brokenSpec('MCMergeQueueBrokenUntilGreen.cfg', green),
  },
  {
    name: 'after a crash the queue does not recognize its own commit',
    source: 'A crash between push and dequeue',
    harm: 'The change is rebased, and lands twice.',
    code: [
      patch(
        file('queue'),
        'fetchCommit',
        "{ type: 'fetch', commit }",
        "{ type: 'fetch', commit: queue.candidates[0]?.passes > 0 ? commit : { ...commit, changes: commit.changes.map((change) => ({ ...change, pull: null })) } }",
      ),
    ],
    spec: brokenSpec('MCMergeQueueBrokenLandTwice.cfg', 'InOrderOnceInv'),
    demonstration: names.crash,
  },
  {
    name: 'a duplicated result counts as another run',
    source: 'At-least-once webhooks',
    harm: 'One flaky failure ejects a good change.',
    code: [patch(file('builds'), 'report', 'result.run !== runOf(candidate)', 'false')],
  },
];
