/** The picture of the extent nodes: the blocks of each replica of each extent. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { ExtentNode } from '../../impl/blob-store/extent-node.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<ExtentNode>(world, 'replicas').flatMap((node) => {
    const replicas = [...node.state.replicas].map(([group, replica]) => {
      const { blocks, writing, isFenced, sealedAt } = replica;
      const cells = blocks.map(
        ({ bytes }): Cell =>
          bytes === null
            ? { text: 'corrupt', tone: 'bad' }
            : { text: valueText(bytes), group, tone: 'solid' },
      );
      if (writing !== null) cells.push({ text: valueText(writing.bytes), group, tone: 'pending' });
      const unsealed = isFenced ? 'fenced' : 'open';
      return rowOf(node, `extent ${group}, ${sealedAt === null ? unsealed : 'sealed'}`, cells);
    });
    return replicas.length > 0 ? replicas : [rowOf(node, '', [])];
  });
  return [{ kind: 'queue', title: 'Blocks at each extent node (solid: synced)', rows }];
}

export const lesson: Lesson = { picture };
