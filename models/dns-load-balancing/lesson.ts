/** The picture of the zone: its plans, and the plan that each name points to. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Zone } from '../../impl/dns-load-balancing/zone.ts';
import { nodesWith, rowOf, toneOf } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  return nodesWith<Zone>(world, 'plans').flatMap((node): Widget[] => {
    const { plans, active } = node.state;
    const inUse = new Set(active.values());
    const rows = [...plans].map(([generation, addresses]) => ({
      label: `plan ${generation}`,
      cells: addresses.map((text) => ({ text, group: text, tone: toneOf(inUse.has(generation)) })),
    }));
    const names = [...active].map(([name, generation]) => {
      const cell: Cell = plans.has(generation)
        ? { text: `plan ${generation}`, tone: 'solid' }
        : { text: 'deleted plan', tone: 'bad' };
      return { ...rowOf(node, '', [cell]), label: name };
    });
    return [
      { kind: 'queue', title: 'Plans in the zone (solid: in use)', rows },
      { kind: 'table', title: 'Names', columns: ['points to'], rows: names },
    ];
  });
}

export const lesson: Lesson = { picture };
