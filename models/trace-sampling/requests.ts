/**
 * The call trees of the workloads, numbered as in TraceContext.tla, and the IDs of their traces.
 */

import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';
import type { Limits, Span, Work } from '../../impl/trace-sampling/message.ts';

/** `Trees` of MCTraceContext.tla. */
export const trees: readonly (readonly number[])[] = [
  [1, 2, 5, 7],
  [1, 2],
  [1, 2, 5, 6],
  [1, 4, 11],
  [1, 2, 7, 22],
];

export interface Plan {
  readonly tree: readonly number[];
  readonly serviceOf: (span: number) => string;
  /** The span that fails, if any. */
  readonly failing?: number;
  readonly log?: string;
}

/** The work below the root. Each piece is named by the number of its span. */
export function workOf({ tree, serviceOf, failing, log = '' }: Plan): Work {
  const of = (span: number): Work => ({
    service: serviceOf(span),
    name: `${span}`,
    via: span % 3 === 1 ? 'queue' : 'rpc',
    fails: span === failing,
    log: `${log} in span ${span}`,
    children: tree.filter((child) => Math.floor((child + 1) / 3) === span).map(of),
  });
  return of(tree[1] as number);
}

export const allOf = (work: Work): readonly Work[] => [work, ...work.children.flatMap(allOf)];

export const numberOf = ({ name }: Pick<Span, 'name'>): number =>
  name === 'request' ? 1 : Number(name);

/** A second definition of the sampled share: the first `percent` of 100 buckets. */
export function isInShare(stage: string, traceId: string, percent: number): boolean {
  return (murmur3(`${stage} ${traceId}`) % 100) + 1 <= percent;
}

/** Whether the tail sampling policy asks for the trace of this span. */
export function matches(
  { slowTicks, tailPercent }: Limits,
  { isError, ticks, traceId }: Span,
): boolean {
  return isError || !(ticks < slowTicks) || isInShare('tail', traceId, tailPercent);
}

export const remoteParent = '00000000000000ab';

/** Trace IDs that differ in one digit. */
export const traceIdFor = (number: number): string => `${number + 1}`.padStart(32, '0');

export function traceparentOf(traceId: string, flags: string): Fields[number] {
  return ['traceparent', `00-${traceId}-${remoteParent}-${flags}`];
}
