/** The picture of the caches: the rows of the database, and what each process holds or loads. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Database } from '../../impl/local-cache/database.ts';
import type { Process } from '../../impl/local-cache/process-state.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

function rowCell(key: string, value: unknown, tone: NonNullable<Cell['tone']>): Cell {
  return { text: `${key}=${valueText(value)}`, group: key, tone };
}

function processCells(
  { cache, loads, dirty, batch }: Process,
  rows: Database['rows'],
): readonly Cell[] {
  const cached = [...cache.links].map(([key, { value }]): Cell => {
    const isRow = value === null || typeof value === 'string' || typeof value === 'number';
    if (!isRow) return { text: `${key} failed`, group: key, tone: 'faint' };
    return rowCell(key, value, value === (rows.get(key) ?? null) ? 'solid' : 'bad');
  });
  const unwritten = [...(batch?.writes ?? []), ...dirty].map(([key, value]) =>
    rowCell(key, value, 'pending'),
  );
  const loading = [...loads.values()].map(
    ({ key }): Cell => ({ text: `loading ${key}`, group: key, tone: 'pending' }),
  );
  return [...cached, ...unwritten, ...loading];
}

function picture(world: World): readonly Widget[] {
  return nodesWith<Database>(world, 'rows').map((database) => {
    const { rows } = database.state;
    const stored = [...rows].map(([key, value]) => rowCell(key, value, 'solid'));
    const caches = nodesWith<Process>(world, 'cache').map((node) =>
      rowOf(node, 'cache', processCells(node.state, rows)),
    );
    const title = 'Rows and their cached copies';
    return { kind: 'queue', title, rows: [rowOf(database, 'database', stored), ...caches] };
  });
}

export const lesson: Lesson = { picture };
