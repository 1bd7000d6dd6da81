/**
 * The picture of the replicas: the value of each object that is in use, and the state from which a
 * replica computes it.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { GCounter } from '../../impl/crdts/g-counter.ts';
import type { LwwRegister } from '../../impl/crdts/lww-register.ts';
import type { OrSet } from '../../impl/crdts/or-set.ts';
import type { Replica } from '../../impl/crdts/replica.ts';
import type { Operation, Output } from '../../impl/crdts/replica-program.ts';
import { readObject } from '../../impl/crdts/store.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

const textOf = (value: unknown): string =>
  Array.isArray(value) ? value.map(valueText).join(' ') || 'empty' : valueText(value);

/** A part has the colour of the replica that made it. The first incarnation needs no number. */
const part = (actor: string, text: string): Cell => ({
  text: text.replace(/#1\b/, ''),
  group: actor.charAt(0),
});

const partsOf: Readonly<Record<string, (state: never) => readonly Cell[]>> = {
  GCounter: (state: GCounter) =>
    [...state].sort().map(([actor, count]) => part(actor, `${actor}: ${count}`)),
  OrSet: ({ additions }: OrSet) =>
    [...additions].map(([dot, elem]) => part(dot, `${valueText(elem)}, tag ${dot}`)),
  LwwRegister: (state: LwwRegister) =>
    state
      ? [part(state.actor, `${valueText(state.value)}, time ${state.time}, by ${state.actor}`)]
      : [],
};

function picture(world: World): readonly Widget[] {
  const replicas = nodesWith<Replica>(world, 'schema');
  const used = new Set(world.history.map(({ operation }) => (operation as Operation).object));
  const objects = Object.entries(replicas[0]?.state.schema ?? {}).filter(([name]) =>
    used.has(name),
  );
  const values = replicas.map((node) => {
    const { schema, store } = node.state;
    const seen = Object.values(store.context).reduce((sum, count) => sum + count, 0);
    const cells = objects.map(([name]): Cell => {
      const text = `${name}: ${textOf(readObject(schema, store, name))}`;
      return { text, group: text, tone: 'solid' };
    });
    return rowOf(node, `updates seen: ${seen}`, cells);
  });
  const states = objects.flatMap(([name, type]): Widget[] => {
    const parts = partsOf[type];
    if (parts === undefined) return [];
    const rows = replicas.map((node) =>
      rowOf(node, '', parts(node.state.store.objects.get(name) as never)),
    );
    return [{ kind: 'queue', title: `What each replica stores for ${name}`, rows }];
  });
  return [{ kind: 'nodes', title: '', rows: values }, ...states];
}

export const lesson: Lesson = {
  picture,
  operationText: (operation: Operation) =>
    operation.type === 'read'
      ? `read ${operation.object}`
      : textOf(Object.values(operation.update as object)),
  outputText: (output: Output) => ('value' in output ? textOf(output.value) : 'ok'),
};
