/**
 * The options of the merge queue, merging and commit IDs, and the strength of the condition that
 * clients are checked by.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { apply } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { type Commit, commitOn, root } from '../../../impl/merge-queue/commit.ts';
import { mergeQueue } from '../../../impl/merge-queue/merge-queue.ts';
import { mergeAndTest } from '../../../impl/merge-queue/tree.ts';
import { commitsSeen, greenMain } from '../../../models/merge-queue/condition.ts';
import { files, greenness, type Patch, patches } from '../../../models/merge-queue/project.ts';
import { clusterOf, fixed } from '../../../models/merge-queue/settings.ts';

test.each([
  [{ runners: [] }, 'there must be a runner'],
  [{ clients: ['repo'] }, 'have one name'],
  [{ depth: 0 }, 'depth must be a whole number'],
  [{ files: { app: 'use x' } }, 'x is not defined'],
])('the options %j are refused', (options, message) => {
  expect(() => mergeQueue({ runners: ['ci1'], clients: ['alice'], ...options })).toThrow(message);
});

const line = fc.constantFrom(
  'define a',
  'define ab',
  'use a',
  'use ab',
  'use greet',
  'reuse b',
  '',
);
const text = fc.option(
  fc.array(line, { maxLength: 2 }).map((lines) => lines.join('\n')),
  { freq: 2 },
);
const from = fc.oneof(text, fc.constantFrom(null, files.lib));
const edits = fc.array(
  fc.record({ path: fc.constantFrom('lib', 'a', '__proto__'), from, to: text }),
  { maxLength: 3 },
);
const direct = { pull: null, revision: 0, ticket: 0 };

test('merging and testing agree with a plain definition', () => {
  const agrees = fc.property(edits, (some) => {
    const [isGreen] = greenness([{ changes: [{ ...direct, edits: some }] }]);
    return (mergeAndTest(new Map(Object.entries(files)), some) === null) === isGreen;
  });
  fc.assert(agrees, { seed: 48, numRuns: 1000 });
});

test('a commit ID depends on the parent, the ticket, each path and each content', () => {
  const edit = { path: 'a', from: null, to: 'x' };
  const others = [{ path: 'b' }, { to: 'y' }, { to: null }, { to: 'null' }, { path: 'ax', to: '' }];
  const change = { ...direct, edits: [edit] };
  const commits = [
    commitOn(root, [change]),
    commitOn(root, [change, change]),
    commitOn({ id: 'other', height: 0 }, [change]),
    commitOn(root, [{ ...change, ticket: 1 }]),
    ...others.map((other) => commitOn(root, [{ ...change, edits: [{ ...edit, ...other }] }])),
  ];
  expect(new Set(commits.map(({ id }) => id)).size).toBe(commits.length);
});

/** Each operation is followed by all that it causes. */
function played(...calls: readonly (readonly [node: string, operation: unknown])[]): World {
  return calls.reduce<World>(
    (world, [node, operation]) =>
      settle(apply(world, { type: 'call', node, operation }) as World).world,
    createWorld(clusterOf(fixed)),
  );
}

const merge = (pull: Patch, revision: number) =>
  [
    ['alice', { type: 'submit', pull, edits: patches[pull] }],
    ['bob', { type: 'approve', pull, revision }],
    ['alice', { type: 'enqueue', pull }],
  ] as const;

const conflict = played(...merge('rename', 1), ...merge('caller', 4), [
  'bob',
  { type: 'log', after: 0 },
]);

test.each([
  ['always green', { pull: 'caller', revision: 4, ticket: 6, edits: patches.caller }],
  ['in order, once', { pull: 'rename', revision: 1, ticket: 3, edits: patches.rename }],
  ['reviewed', { pull: 'caller', revision: 4, ticket: 6, edits: patches.docs }],
])('the condition rejects a main that is not %s', (broken, change) => {
  const output = [commitOn(commitsSeen(conflict)[0] as Commit, [change])];
  const read = {
    process: 'bob',
    operation: { type: 'log' },
    invoke: 999,
    outcome: { type: 'ok', output },
  } as const;
  const world = { ...conflict, history: [...conflict.history, read] };
  expect(greenMain.judge({ world, steps: [] })).toMatchObject({ broken });
});

test('the servers refuse a malformed operation that a client did not validate', () => {
  const { history } = played(['alice', { type: 'submit', pull: 'a' }], ['alice', { type: 'push' }]);
  expect(history.map(({ outcome }) => outcome?.type)).toEqual(['fail', 'fail']);
});
