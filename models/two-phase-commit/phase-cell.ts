/** How the lessons of the full and the textbook version draw a phase. */
import type { Cell } from 'lockstep/model';

const looks: Readonly<Record<string, Omit<Cell, 'text'>>> = {
  prepared: { group: 2 },
  committed: { group: 0, tone: 'solid' },
  aborted: { tone: 'bad' },
  left: { tone: 'faint' },
  forgotten: { tone: 'faint' },
};

export const cellOf = (text: string): Cell => ({ text, ...(looks[text] ?? { tone: 'pending' }) });
