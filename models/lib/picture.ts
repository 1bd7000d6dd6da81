/**
 * What the pictures of the study site share: finding the nodes of a kind, and short texts for
 * cells.
 */
import type { Cell, NodeId, RecordedOperation, World } from 'lockstep/model';
import { restartState } from './recovered-state.ts';

/** A node in a picture. For one that is down, `state` is what it would restart with. */
export interface Drawn<State> {
  readonly name: NodeId;
  readonly up: boolean;
  readonly state: State;
}

/** The nodes whose state has this field. */
export function nodesWith<State>(
  world: World,
  field: keyof State & string,
): readonly Drawn<State>[] {
  return [...world.nodes].flatMap(([name, node]) => {
    const state = node.up ? node.state : restartState(world, name);
    const isOfKind = typeof state === 'object' && state !== null && field in state;
    return isOfKind ? [{ name, up: node.up, state: state as State }] : [];
  });
}

/** The row of a node. One that is down has the note `down`, and faint cells. */
export function rowOf({ name, up }: Drawn<unknown>, note: string, cells: readonly Cell[]) {
  if (up) return { label: name, note, cells };
  const faint = cells.map((cell): Cell => ({ ...cell, tone: 'faint' }));
  return { label: name, note: 'down', cells: faint };
}

/** The tone of something that is final or not yet. */
export const toneOf = (isFinal: boolean): 'solid' | 'pending' => (isFinal ? 'solid' : 'pending');

const textMax = 12;

/** A value as the text of a cell. */
export function valueText(value: unknown): string {
  if (value === null || value === undefined) return '–';
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > textMax ? `${text.slice(0, textMax - 1)}…` : text;
}

/** The cell of a list of names or values. */
export const listCell = (items: readonly string[]): Cell => ({ text: items.join(' ') || '–' });

/** An operation that has succeeded, with its output. */
export function withOutput<Operation, Output>({ operation, outcome }: RecordedOperation) {
  return { ...(operation as Operation), output: (outcome as { readonly output: Output }).output };
}

interface KeyOperation {
  readonly type: string;
  readonly key?: string;
  readonly value?: unknown;
  readonly to?: unknown;
}

/** An operation of a key-value store, such as `x=1` or `get x`. */
export function operationText({ type, key = '', value, to }: KeyOperation): string {
  if (type === 'put') return `${key}=${valueText(value)}`;
  if (type === 'append') return `${key}+=${valueText(value)}`;
  return type === 'cas' ? `cas ${key}=${valueText(to)}` : `${type} ${key}`.trim();
}
