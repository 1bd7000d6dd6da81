/**
 * The headers `traceparent` and `tracestate` of W3C Trace Context, level 2. An invalid header is
 * ignored, never repaired.
 */
import { type Fields, fieldOf } from '../lib/http-fields/fields.ts';

export type Member = readonly [key: string, value: string];

/** What a span passes to its children. */
export interface TraceContext {
  /**
   * 32 and 16 lower-case hexadecimal digits, not all zero. `spanId` is the header's `parent-id`.
   */
  readonly traceId: string;
  readonly spanId: string;
  /** The head sampling decision. */
  readonly isSampled: boolean;
  /** Whether the last 7 bytes of the trace ID are random. It is passed on unchanged. */
  readonly isRandom: boolean;
  /** The members of `tracestate`, the most recently updated first. */
  readonly state: readonly Member[];
}

const membersMax = 32;
const stateLengthMax = 512;
const longMemberLength = 128;

/** Without optional whitespace, which is only spaces and tabs. */
function trimmed(text: string): string {
  const isBlank = (at: number): boolean => text[at] === ' ' || text[at] === '\t';
  let start = 0;
  let end = text.length;
  while (isBlank(start)) start++;
  while (isBlank(end - 1)) end--;
  return text.slice(start, end);
}

/** A later version may append fields, which are skipped. Unknown flags are dropped. */
export function parseTraceparent(header: string): Omit<TraceContext, 'state'> | undefined {
  const match = /^([\da-f]{2})-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})(-|$)/.exec(trimmed(header));
  if (match === null) return undefined;
  const [, version, traceId, spanId, flags, more] = match as unknown as [
    string,
    string,
    string,
    string,
    string,
    string,
  ];
  if (version === 'ff' || (version === '00' && more !== '')) return undefined;
  if (/^0+$/.test(traceId) || /^0+$/.test(spanId)) return undefined;
  const bits = Number.parseInt(flags, 16);
  return { traceId, spanId, isSampled: (bits & 1) !== 0, isRandom: (bits & 2) !== 0 };
}

/**
 * One invalid member, or too many, discards the whole header. Of members with the same key, the
 * first counts.
 */
export function parseTracestate(header: string): readonly Member[] {
  const texts = header
    .split(',')
    .map(trimmed)
    .filter((text) => text !== '');
  if (texts.length > membersMax) return [];
  const members = new Map<string, string>();
  for (const text of texts) {
    const [, key, value] = /^([a-z\d][a-z\d_*/@-]{0,255})=([ -<>-~]{1,256})$/.exec(text) ?? [];
    if (key === undefined) return [];
    if (!members.has(key)) members.set(key, value as string);
  }
  return [...members];
}

/** An updated member moves to the front. If the list is full, the last one goes. */
export function withMember(state: readonly Member[], member: Member): readonly Member[] {
  return [member, ...state.filter(([key]) => key !== member[0])].slice(0, membersMax);
}

/**
 * A header that is too long loses whole members: first the long ones, and then those at the end.
 */
export function formatTracestate(state: readonly Member[]): string {
  const texts = state.map(([key, value]) => `${key}=${value}`);
  while (texts.join(',').length > stateLengthMax) {
    // Without a long member the index is -1, which is the last one.
    texts.splice(
      texts.findLastIndex(({ length }) => length > longMemberLength),
      1,
    );
  }
  return texts.join(',');
}

/**
 * The context in these headers. Several `tracestate` headers are one list, but several
 * `traceparent` headers are invalid.
 */
export function extract(headers: Fields): TraceContext | undefined {
  const [first, second] = headers.filter(([name]) => name.toLowerCase() === 'traceparent');
  const parent =
    first !== undefined && second === undefined ? parseTraceparent(first[1]) : undefined;
  return parent && { ...parent, state: parseTracestate(fieldOf(headers, 'tracestate') ?? '') };
}

/** The headers for this context, always in version 00. */
export function headersOf({ traceId, spanId, isSampled, isRandom, state }: TraceContext): Fields {
  const flags = Number(isSampled) + 2 * Number(isRandom);
  const traceparent = ['traceparent', `00-${traceId}-${spanId}-0${flags}`] as const;
  const tracestate = formatTracestate(state);
  return tracestate === '' ? [traceparent] : [traceparent, ['tracestate', tracestate]];
}
