/** The picture of the replicas: the value of each object that was updated, and the updates that each has seen. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Replica } from '../../impl/crdts/replica.ts';
import type { Operation } from '../../impl/crdts/replica-program.ts';
import { readObject } from '../../impl/crdts/store.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

function valueCell({ schema, store }: Replica, object: string): Cell {
  const value = readObject(schema, store, object);
  const text = Array.isArray(value) ? `[${value.map(valueText).join()}]` : valueText(value);
  return { text, group: `${object} ${text}` };
}

function picture(world: World): readonly Widget[] {
  const replicas = nodesWith<Replica>(world, 'schema');
  const used = new Set(world.history.map(({ operation }) => (operation as Operation).object));
  const objects = Object.keys(replicas[0]?.state.schema ?? {}).filter((name) => used.has(name));
  const rows = replicas.map((node) => {
    const seen = Object.values(node.state.store.context).reduce((sum, count) => sum + count, 0);
    const cells = objects.map((object) => valueCell(node.state, object));
    return rowOf(node, `updates seen: ${seen}`, cells);
  });
  return [{ kind: 'table', title: 'Values at each replica', columns: objects, rows }];
}

export const lesson: Lesson = { picture };
