/** The picture of the group: each node's delivered and held-back messages. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Member } from '../../impl/broadcast/member.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

function cellsOf({ inbox, kept, buffered, delivered }: Member): readonly Cell[] {
  const waiting = [
    ...kept.flatMap((posts, origin) =>
      posts.filter(({ number }) => number > (delivered[origin] ?? 0)),
    ),
    ...buffered.flatMap((posts) => [...posts.values()]),
  ];
  const cell = (tone: 'solid' | 'pending') => (post: { value: string; origin: string }) => ({
    text: valueText(post.value),
    group: post.origin,
    tone,
  });
  return [...inbox.map(cell('solid')), ...waiting.map(cell('pending'))];
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Member>(world, 'inbox').map((node) => {
    const { removed, setting, delivered } = node.state;
    const isRemoved = removed[setting.nodes.indexOf(node.name)];
    return rowOf(
      node,
      isRemoved ? 'removed' : `delivered [${delivered.join()}]`,
      cellsOf(node.state),
    );
  });
  return [{ kind: 'queue', title: 'Messages (solid: delivered, else held back)', rows }];
}

export const lesson: Lesson = { picture };
