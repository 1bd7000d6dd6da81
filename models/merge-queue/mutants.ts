/** Known bugs of merge queues, in the code and in the specification. Each source ends with what a developer loses. */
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
    shownBy: names.conflict,
    spec: brokenSpec('MCMergeQueueBrokenStaleMain.cfg', green),
  },
  {
    name: 'a result is reused for another tree after a rebase',
    source: 'Zuul, Project Gating: a gate reset must discard later builds',
    harm: 'An untested tree lands.',
    code: [patch(file('commit'), 'commitOn', '[parent.id, content]', 'content')],
    shownBy: names.rebased,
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
    shownBy: names.moved,
    spec: brokenSpec('MCMergeQueueBrokenNoCompare.cfg', green),
  },
  {
    name: 'a batch lands as one commit for each change',
    source: 'Rebase merges of a batch',
    harm: 'Main has red commits, on which `git bisect` stops.',
    code: [
      patch(
        file('repository'),
        'push',
        "[{ type: 'commit', commit }]",
        `commit.changes.reduce<{ type: 'commit'; commit: Commit }[]>((all, change) => [...all, { type: 'commit', commit: commitOn(all.at(-1)?.commit ?? headOf(repository), [change]) }], [])`,
      ),
    ],
    shownBy: names.batch,
    spec: brokenSpec('MCMergeQueueBrokenSplitBatch.cfg', green),
  },
  {
    name: 'the approval of an older revision counts',
    source: 'GitHub without dismissal of stale approvals',
    harm: 'Code lands that no reviewer has seen.',
    code: [patch(file('review'), 'isApproved', 'approved === revision', 'approved > 0')],
    shownBy: names.approval,
    spec: brokenSpec('MCMergeQueueBrokenOldApproval.cfg', 'LandOnlyApprovedProp'),
  },
  {
    name: 'a build is rerun until it passes',
    source: 'Retrying until green',
    harm: 'A bug that a test finds only most of the time lands.',
    code: [
      patch(file('builds'), 'verdictOf', 'config.passesMin', '1'),
      patch(file('builds'), 'verdictOf', 'config.failuresMin', 'Infinity'),
    ],
    shownBy: names.conflict,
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
    shownBy: names.crash,
    spec: brokenSpec('MCMergeQueueBrokenLandTwice.cfg', 'InOrderOnceInv'),
  },
  {
    name: 'a cancellation is accepted while the push is in flight',
    source: 'A race with the merge',
    harm: 'A change lands although its author was told that it would not.',
    code: [patch(file('review'), 'decide', 'state.isLanding &&', 'false &&')],
    shownBy: names.late,
  },
  {
    name: 'a duplicated result counts as another run',
    source: 'At-least-once webhooks',
    harm: 'One flaky failure ejects a good change.',
    code: [patch(file('builds'), 'report', 'result.run !== runOf(candidate)', 'false')],
    shownBy: 27,
  },
  {
    name: 'a run that timed out stays with its runner',
    source: 'A retry without failover',
    harm: 'One dead runner blocks the queue.',
    code: [patch(file('builds'), 'rerun', 'counted.runner + 1', 'counted.runner')],
    shownBy: 'soak',
  },
];
