/**
 * The picture of the store: the versions of each key, and the snapshot, reads and writes of each
 * transaction.
 */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Store } from '../../impl/snapshot-isolation/store.ts';
import { listCell, nodesWith, valueText } from '../lib/picture.ts';
import { operationText } from '../lib/transactions/operation-text.ts';

const assignment = (key: string, value: unknown): string => `${key}=${valueText(value)}`;

function versionsOf({ chains }: Store, up: boolean): Widget {
  const rows = [...chains].map(([key, chain]) => ({
    label: key,
    note: up ? '' : 'down',
    cells: [...chain]
      .sort((one, other) => one.ts - other.ts)
      .map(({ ts, value }) => ({ text: `${valueText(value)} @${ts}`, group: ts })),
  }));
  return { kind: 'queue', title: 'Versions (@1: committed at time 1)', rows };
}

function transactionsOf({ transactions, mode }: Store): Widget {
  const rows = [...transactions].map(([tx, { snapshot, reads, ranges, writes }]) => ({
    label: tx,
    cells: [
      { text: `@${snapshot}`, group: snapshot },
      listCell([...reads.keys(), ...ranges.map(({ from, to }) => `${from}..${to}`)]),
      listCell([...writes].map(([key, value]) => assignment(key, value))),
    ],
  }));
  const title = `Open transactions${mode === null ? '' : ` (${mode})`}`;
  return { kind: 'table', title, columns: ['snapshot', 'tracked reads', 'writes'], rows };
}

function picture(world: World): readonly Widget[] {
  return nodesWith<Store>(world, 'chains').flatMap(({ state, up }) => [
    versionsOf(state, up),
    transactionsOf(state),
  ]);
}

export const lesson: Lesson = { operationText, picture };
