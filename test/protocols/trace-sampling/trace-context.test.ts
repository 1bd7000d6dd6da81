/** The W3C headers, against a plain reading of their grammar. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Fields } from '../../../impl/lib/http-fields/fields.ts';
import {
  extract,
  formatTracestate,
  headersOf,
  parseTracestate,
  withMember,
} from '../../../impl/trace-sampling/trace-context.ts';
import { carriedBy, edgeCases, passedOn } from '../../../models/trace-sampling/headers.ts';

const options = { seed: 48, numRuns: 600 };
const textOf = (characters: string, minLength: number, maxLength = minLength) =>
  fc.string({ unit: fc.constantFrom(...characters), minLength, maxLength, size: 'max' });
const hex = (length: number) => textOf('0123456789abcdef', length);

const traceparent = fc
  .tuple(fc.oneof(fc.constant('00'), hex(2)), hex(32), hex(16), hex(2))
  .map((parts) => parts.join('-'));
const member = fc
  .tuple(
    textOf('ab1', 1),
    textOf('ab_-*/@', 0, 2),
    fc.oneof(textOf('x ~!', 0, 4), textOf('x', 100, 255)),
  )
  .map(([first, rest, value]) => `${first}${rest}=${value}z`);
const tracestate = fc
  .array(member, { maxLength: 34, size: 'max' })
  .map((members) => members.join(' ,\t'));

/** The text, or the text with a few characters inserted or replaced. */
function damaged(texts: fc.Arbitrary<string>): fc.Arbitrary<string> {
  const edit = fc.tuple(texts, fc.nat(), fc.nat(2), textOf('0aGF-=, \t\né', 0, 2));
  return fc.oneof(
    texts,
    edit.map(([text, place, removed, inserted]) => {
      const at = place % (text.length + 1);
      return text.slice(0, at) + inserted + text.slice(at + removed);
    }),
  );
}

const headers = fc.tuple(damaged(traceparent), damaged(tracestate)).map(
  ([parent, state]): Fields => [
    ['traceparent', parent],
    ['tracestate', state],
  ],
);

function parsed(fields: Fields) {
  const context = extract(fields);
  if (context === undefined) return undefined;
  const { traceId, spanId: parentId, isSampled, isRandom, state } = context;
  const flags = (isSampled ? 1 : 0) + (isRandom ? 2 : 0);
  return { traceId, parentId, flags, members: state.map((pair) => pair.join('=')) };
}

test('headers are accepted and read exactly as the grammar says', () => {
  const agrees = fc.property(headers, (fields) => {
    expect(parsed(fields)).toEqual(carriedBy(fields));
  });
  fc.assert(agrees, {
    ...options,
    examples: edgeCases.map((fields) => [fields]),
    numRuns: 600 + edgeCases.length,
  });
});

test('a context survives its headers, which have version 00 and no unknown flags', () => {
  const survives = fc.property(headers, (fields) => {
    const context = extract(fields);
    fc.pre(context !== undefined);
    const written = headersOf(context);
    expect(written[0]?.[1]).toMatch(/^00-.{49}-0[0-3]$/);
    expect(written.every(([, value]) => value !== '')).toBe(true);
    expect(extract(written)).toEqual({
      ...context,
      state: parseTracestate(formatTracestate(context.state)),
    });
  });
  fc.assert(survives, options);
});

test('an updated member comes first, and truncation removes whole members, the long ones first', () => {
  const truncates = fc.property(tracestate, (text) => {
    const state = parseTracestate(text);
    const expected = passedOn(
      'a=new',
      state.map((pair) => pair.join('=')),
    );
    expect(formatTracestate(withMember(state, ['a', 'new']))).toBe(expected.join());
  });
  fc.assert(truncates, options);
});

test('a later version is read as far as it is known', () => {
  const context = extract([
    ['TraceParent', `7e-${'1'.repeat(32)}-${'2'.repeat(16)}-fd-anything`],
    ['tracestate', 'shop= 1 ,,'],
    ['tracestate', 'bank@eu=2'],
  ]);
  expect(context && headersOf(context)).toEqual([
    ['traceparent', `00-${'1'.repeat(32)}-${'2'.repeat(16)}-01`],
    ['tracestate', 'shop= 1,bank@eu=2'],
  ]);
});
