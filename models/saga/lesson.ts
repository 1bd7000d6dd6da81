/** The picture for the study site: the steps of each saga, and the stock of the companies. */
import type { Cell, Lesson } from 'lockstep/model';
import { sagasIn, takenIn } from './mapping.ts';
import { clusterOf, retriable } from './scopes.ts';

const tones: Readonly<Record<string, NonNullable<Cell['tone']>>> = {
  held: 'pending',
  final: 'solid',
  refused: 'bad',
  conflict: 'bad',
};

const phases: Readonly<Record<string, string>> = {
  forward: 'before the pivot',
  paid: 'after the pivot',
  back: 'compensating',
};

export const lesson: Lesson = {
  picture(world) {
    const { items, stock } = clusterOf(world);
    const sagas = sagasIn(world).flatMap(({ plan, phase, did }, index) => {
      const pivot = plan.findLastIndex((name) => !retriable.includes(name));
      const cells = plan.map((name, step): Cell => {
        const mark = did[step] ?? 'nothing';
        const isUndone = mark === 'returned' || mark === 'void';
        const text = `${isUndone ? 'undo ' : ''}${name}${step === pivot ? '*' : ''}`;
        return { text, group: name, tone: tones[mark] ?? 'faint' };
      });
      return phase === 'new'
        ? []
        : [{ label: `saga ${index + 1}`, note: phases[phase] ?? phase, cells }];
    });
    const counts = items.map((label) => {
      const { held, sold } = takenIn(world, label);
      return {
        label,
        cells: [stock - held - sold, held, sold].map((count) => ({ text: `${count}` })),
      };
    });
    return [
      { kind: 'log', title: 'The steps of each saga (* is the pivot)', rows: sagas.slice(-5) },
      { kind: 'table', title: 'Stock, in steps', columns: ['free', 'held', 'sold'], rows: counts },
    ];
  },
};
