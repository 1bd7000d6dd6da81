/** The picture of the store: the value of each key at each node, and the hints that wait for a replica. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Entry } from '../../impl/dynamo-store/entry.ts';
import { type Drawn, nodesWith, rowOf, valueText } from '../lib/picture.ts';
import { entriesIn, type NodeState, rangesIn, spareIn } from './layout.ts';

/** Siblings are shown side by side. */
function cellOf(entry: Entry | undefined): Cell {
  if (entry === undefined || entry.versions.length === 0) return { text: '–' };
  const values = entry.versions.map(({ value }) => (value === null ? 'deleted' : valueText(value)));
  const text = values.join(' | ');
  const isTombstone = entry.versions.every(({ value }) => value === null);
  return { text, group: text, tone: isTombstone ? 'faint' : 'solid' };
}

function valuesOf(nodes: readonly Drawn<NodeState>[]): Widget {
  const stores = nodes
    .filter(({ state }) => 'tree' in state || 'ranges' in state)
    .map((node) => ({
      node,
      entries: new Map([...rangesIn(node.state).values()].flatMap(entriesIn)),
    }));
  const stored = [...new Set(stores.flatMap(({ entries }) => [...entries.keys()]))].sort();
  const keys = stored.length > 0 ? stored : ['value'];
  const rows = stores.map(({ node, entries }) =>
    rowOf(
      node,
      '',
      keys.map((key) => cellOf(entries.get(key))),
    ),
  );
  return { kind: 'table', title: 'Values at each replica', columns: keys.map(valueText), rows };
}

function hintsOf(nodes: readonly Drawn<NodeState>[]): readonly Widget[] {
  const rows = nodes.flatMap((node) =>
    [...(spareIn(node.state)?.kept ?? [])]
      .filter(([, { hints }]) => hints.size > 0)
      .map(([replica, { hints }]) =>
        rowOf(node, `for ${replica}`, [...hints.values()].map(cellOf)),
      ),
  );
  return rows.length === 0 ? [] : [{ kind: 'queue', title: 'Hints to hand off', rows }];
}

function picture(world: World): readonly Widget[] {
  const nodes = nodesWith<NodeState>(world, 'self');
  return [valuesOf(nodes), ...hintsOf(nodes)];
}

export const lesson: Lesson = { picture };
