/**
 * Builds the tree of a trace from parent IDs. Clocks of different services disagree, so times never
 * decide the structure.
 */
import type { Span, Trace } from './message.ts';

/**
 * A child cannot start before its parent, and a call ends before it. One that seems to is centred
 * in its parent, as in Jaeger.
 */
function correctedStart(span: Span, parent: Span): number {
  if (span.via === 'queue') return Math.max(span.start, parent.start);
  const slack = Math.max(0, parent.ticks - span.ticks);
  const fits = span.start >= parent.start && span.start <= parent.start + slack;
  return fits ? span.start : parent.start + Math.floor(slack / 2);
}

/**
 * A span whose parent is missing is shown at the top, with its subtree. A trace is complete if no
 * parent or child is missing.
 */
export function assemble(spans: readonly Span[]): Trace {
  const childrenOf = new Map<string | null, Span[]>(spans.map(({ id }) => [id, []]));
  const tops: Span[] = [];
  for (const span of spans) (childrenOf.get(span.parentId) ?? tops).push(span);
  const below = ({ id }: Span): readonly Span[] => childrenOf.get(id) as Span[];
  const subtree = (span: Span, depth: number): Trace['spans'] => [
    { ...span, depth },
    ...below(span).flatMap((child) =>
      subtree({ ...child, start: correctedStart(child, span) }, depth + 1),
    ),
  ];
  const isComplete =
    tops.every(({ via }) => via === 'root') &&
    spans.every((span) => below(span).length === span.children);
  return { isComplete, spans: tops.flatMap((top) => subtree(top, 0)) };
}
