/** A state of the specification as tables: a row for each variable, and a column for each node. */
import { showValue } from '../../harness/simulation/describe.ts';
import type { World } from '../../harness/simulation/world.ts';
import { show } from '../../harness/tla/values/print.ts';
import {
  argumentAt,
  imagesOf,
  isFunction,
  Tag,
  type Value,
} from '../../harness/tla/values/value.ts';
import type { StateChange } from './changes.ts';

export interface StateCell {
  readonly text: string;
  readonly isChanged: boolean;
}

/**
 * The variables that are functions on the same nodes. The table of all other variables has no
 * columns.
 */
export interface StateTable {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly StateCell[] }[];
}

const columnsMax = 7;

export function stateTables(
  { variables, before, after }: StateChange,
  nodes: readonly string[],
): readonly StateTable[] {
  if (after === undefined) return [];
  const tables = new Map<string, StateTable>();
  for (const [index, name] of variables.entries()) {
    const was = before?.[index];
    const is = after[index] as Value;
    const byNode = imagesByNode(is, nodes);
    const old = was === undefined ? undefined : imagesByNode(was, nodes);
    const cell = (now: Value, then: Value | undefined): StateCell => ({
      text: show(now),
      isChanged: was !== undefined && now !== then,
    });
    const cells = byNode
      ? [...byNode].map(([node, image]) => cell(image, old?.get(node)))
      : [cell(is, was)];
    const columns = [...(byNode?.keys() ?? [])];
    const rows = tables.get(columns.join())?.rows ?? [];
    tables.set(columns.join(), { columns, rows: [...rows, { name, cells }] });
  }
  return [...tables.values()].sort(
    (a, b) => Math.sign(b.columns.length) - Math.sign(a.columns.length),
  );
}

/** Undefined unless the value is a function on a few nodes or model values. */
function imagesByNode(each: Value, nodes: readonly string[]): Map<string, Value> | undefined {
  if (!isFunction(each)) return undefined;
  const images = imagesOf(each);
  if (images.length === 0 || images.length > columnsMax) return undefined;
  const byNode = new Map<string, Value>();
  for (const [i, image] of images.entries()) {
    const argument = argumentAt(each, i);
    const name = show(argument).replaceAll('"', '');
    if (typeof argument !== 'object' || (argument.tag !== Tag.model && !nodes.includes(name)))
      return undefined;
    byNode.set(name, image);
  }
  return byNode;
}

/** The states of the nodes, for a model without a specification. */
export function nodeTable(before: World, after: World): StateTable {
  const rows = [...after.nodes.keys()].map((name) => {
    const [was, text = ''] = [before, after].map(({ nodes }) =>
      nodes.get(name)?.up ? showValue(nodes.get(name)?.state) : 'down',
    );
    return { name, cells: [{ text, isChanged: text !== was }] };
  });
  return { columns: [], rows };
}
