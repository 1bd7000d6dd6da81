/** The picture of the balancers: the Maglev table of each, and its connection table. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Balancer, Entry } from '../../impl/l4-load-balancer/balancer.ts';
import { nodesWith, rowOf, toneOf } from '../lib/picture.ts';

const slotsShown = 13;

const entryCell = ({ flow, backend }: Entry, isEstablished: boolean): Cell => ({
  text: `${flow} ${backend}`,
  group: backend,
  tone: toneOf(isEstablished),
});

function picture(world: World): readonly Widget[] {
  const balancers = nodesWith<Balancer>(world, 'tracked');
  const slots = balancers.map((node) => {
    const { table, pool } = node.state;
    const cells = table.slice(0, slotsShown).map((text) => ({ text, group: text }));
    return { ...rowOf(node, `pool ${pool.generation}`, cells), first: 0 };
  });
  const entries = balancers.map((node) =>
    rowOf(node, '', [
      ...[...node.state.tracked.values()].map((entry) => entryCell(entry, true)),
      ...node.state.halfOpen.map((entry) => entryCell(entry, false)),
    ]),
  );
  return [
    { kind: 'log', title: 'Maglev table: the backend of each slot', rows: slots },
    { kind: 'queue', title: 'Tracked connections (solid: established)', rows: entries },
  ];
}

export const lesson: Lesson = { picture };
