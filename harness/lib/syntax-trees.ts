/** Reads the syntax trees of acorn, and inserts text at their positions. */
import type { AnyNode } from 'acorn';

/** A text, and the position in the code before which it goes. */
export type Insertion = readonly [position: number, text: string];

export function childrenOf(node: AnyNode): readonly AnyNode[] {
  return Object.values(node)
    .flat()
    .filter((child) => typeof child?.type === 'string');
}

/** Insertions at one position keep their order, so nested ones stay nested. */
export function withInsertions(code: string, insertions: readonly Insertion[]): string {
  const sorted = insertions.toSorted(([a], [b]) => a - b);
  const pieces = sorted.map(([at, text], i) => code.slice(sorted[i - 1]?.[0], at) + text);
  return pieces.join('') + code.slice(sorted.at(-1)?.[0]);
}
