/**
 * The picture of the data centres: the visible value of each key, and the writes that wait for a
 * dependency.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Write } from '../../impl/cops-causal/message.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';

const writeCell = ({ key, value, version }: Write, isVisible: boolean): Cell => ({
  text: `${key}=${valueText(value)}`,
  group: version,
  tone: toneOf(isVisible),
});

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Shard>(world, 'unreplicated').map((node) => {
    const { store, pending } = node.state;
    const visible = [...store.versions.values()].flatMap((writes) =>
      [...writes.values()].sort((one, other) => other.version - one.version).slice(0, 1),
    );
    return rowOf(node, '', [
      ...visible.map((write) => writeCell(write, true)),
      ...[...pending.values()].map(({ write }) => writeCell(write, false)),
    ]);
  });
  return [{ kind: 'queue', title: 'Writes at each shard (solid: visible)', rows }];
}

export const lesson: Lesson = { picture };
