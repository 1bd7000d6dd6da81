/** The picture of the queue: the commits of main, the batches that wait, and the pull requests. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Queue } from '../../impl/merge-queue/builds.ts';
import type { Change } from '../../impl/merge-queue/commit.ts';
import type { Repository } from '../../impl/merge-queue/repository.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const namesOf = (changes: readonly Change[]): string =>
  changes.map(({ pull }) => pull ?? 'push').join('+');

function batchCells({ batches, candidates }: Queue): readonly Cell[] {
  return batches.map((batch, index): Cell => {
    const { passes = 0, failures = [] } = candidates[index] ?? {};
    const group = namesOf(batch);
    if (passes > 0) return { text: `${group}: passed`, group, tone: 'solid' };
    if (failures.length > 0) return { text: `${group}: failed`, group, tone: 'bad' };
    return { text: group, group, tone: 'pending' };
  });
}

function pullCells({ pulls }: Queue): readonly Cell[] {
  return [...pulls].map(([name, { revision, approved, failure }]): Cell => {
    if (failure !== null) return { text: `${name}: ejected`, group: name, tone: 'bad' };
    return { text: approved === revision ? `${name}: approved` : name, group: name };
  });
}

function picture(world: World): readonly Widget[] {
  const main = nodesWith<Repository>(world, 'log').map((node) => {
    const names = [...node.state.log.values()].map(({ changes }) => namesOf(changes));
    return rowOf(
      node,
      'main',
      names.map((text) => ({ text, group: text, tone: 'solid' })),
    );
  });
  const rows = nodesWith<Queue>(world, 'batches').flatMap((node) => [
    rowOf(node, 'builds', batchCells(node.state)),
    rowOf(node, 'open', pullCells(node.state)),
  ]);
  return [
    { kind: 'log', title: 'Commits', rows: main },
    { kind: 'queue', title: 'Pull requests', rows },
  ];
}

export const lesson: Lesson = { picture };
