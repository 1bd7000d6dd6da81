/**
 * The picture of the store: the locks that each transaction holds or waits for, and the committed
 * values.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import { type Lock, type Locks, only } from '../../impl/two-phase-locking/locks.ts';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';
import { operationText } from '../lib/transactions/operation-text.ts';

function lockCell({ mode, range: { from, to } }: Lock, isHeld: boolean): Cell {
  const keys = only(from).to === to ? from : `${from}..${to}`;
  return { text: `${mode} ${keys}`, group: keys, tone: toneOf(isHeld) };
}

function locksOf({ held, queue }: Locks): Widget {
  const transactions = new Set([...held.keys(), ...queue.map(({ tx }) => tx)]);
  const rows = [...transactions].sort().map((tx) => {
    const holds = (held.get(tx) ?? []).map((lock) => lockCell(lock, true));
    const waits = queue.filter((request) => request.tx === tx).map((lock) => lockCell(lock, false));
    return { label: tx, note: waits.length > 0 ? 'waits' : '', cells: [...holds, ...waits] };
  });
  return { kind: 'queue', title: 'Locks of each transaction (solid: held)', rows };
}

function picture(world: World): readonly Widget[] {
  return nodesWith<Store>(world, 'locks').flatMap((node): Widget[] => {
    const { locks, data } = node.state;
    const cells = [...data].map(([key, value]) => ({ text: `${key}=${valueText(value)}` }));
    const rows = [rowOf(node, '', cells)];
    return [locksOf(locks), { kind: 'queue', title: 'Committed values', rows }];
  });
}

export const lesson: Lesson = { operationText, picture };
