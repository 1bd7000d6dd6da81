/** The picture of tracing: the spans that collectors hold, and the trees in the store. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Collector } from '../../impl/trace-sampling/collector.ts';
import { oldestFirst } from '../../impl/trace-sampling/fifo-map.ts';
import type { Span } from '../../impl/trace-sampling/message.ts';
import type { Store } from '../../impl/trace-sampling/store.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

type Tree = Extract<Widget, { kind: 'tree' }>['roots'][number];

function spanCell({ service, isError, traceId }: Span, tone: 'solid' | 'pending'): Cell {
  if (isError) return { text: `${service} error`, group: traceId, tone: 'bad' };
  return { text: service, group: traceId, tone };
}

/** Each span states its number of children, so the missing ones can be drawn. */
function treesOf(spans: readonly Span[]): readonly Tree[] {
  const missing: Tree = { text: 'missing', tone: 'faint' };
  const below = (span: Span): Tree => {
    const present = spans.filter(({ parentId }) => parentId === span.id).map(below);
    const absent = Array.from({ length: span.children - present.length }, () => missing);
    return { ...spanCell(span, 'solid'), children: [...present, ...absent] };
  };
  return spans
    .filter(({ parentId }) => !spans.some(({ id }) => id === parentId))
    .map((top) => (top.via === 'root' ? below(top) : { ...missing, children: [below(top)] }));
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Collector>(world, 'decisions').map((node) => {
    const { buffer, decisions } = node.state;
    const kept = oldestFirst(decisions).filter(([, isKept]) => isKept).length;
    const cells = oldestFirst(buffer).flatMap(([, spans]) =>
      spans.map((span) => spanCell(span, 'pending')),
    );
    return rowOf(node, `kept ${kept}, dropped ${decisions.entries.size - kept}`, cells);
  });
  const roots = nodesWith<Store>(world, 'traces').flatMap(({ state }) =>
    oldestFirst(state.traces).flatMap(([, spans]) => treesOf(spans)),
  );
  return [
    { kind: 'queue', title: 'Spans that wait for a decision', rows },
    { kind: 'tree', title: 'Traces in the store', roots },
  ];
}

export const lesson: Lesson = { picture };
