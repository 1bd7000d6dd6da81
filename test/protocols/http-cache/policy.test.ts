/**
 * The header rules of the HTTP cache: checked by the examples of the RFCs, and against another
 * implementation.
 */

import fc from 'fast-check';
import CachePolicy from 'http-cache-semantics';
import { describe, expect, test } from 'vitest';
import { receive } from '../../../impl/http-cache/cache.ts';
import type { Cache } from '../../../impl/http-cache/cache-state.ts';
import { httpCache } from '../../../impl/http-cache/http-cache.ts';
import type { Request, Response } from '../../../impl/http-cache/message.ts';
import { matches, mayStore, policyOf, varyOf } from '../../../impl/http-cache/policy.ts';
import { requestedPart } from '../../../impl/http-cache/range.ts';
import { forward } from '../../../impl/http-cache/serve.ts';
import { emptyStore, withResponse } from '../../../impl/http-cache/store.ts';
import {
  directivesOf,
  type Fields,
  fieldOf,
  listOf,
} from '../../../impl/lib/http-fields/fields.ts';
import { formatDate, parseDate } from '../../../impl/lib/http-fields/http-date.ts';

const get = (...fields: Fields): Request => ({ method: 'GET', uri: '/', fields });
const ok = (...fields: Fields): Response => ({ status: 200, fields, body: '' });
const control = (value: string) => ok(['Cache-Control', value]);
const sunday = 'Sun, 06 Nov 1994 08:49:37 GMT';

describe('fields', () => {
  test('have names in any case, and values that may come in pieces (RFC 9110, 5.3)', () => {
    const fields: Fields = [
      ['Example-Field', 'Foo, Bar'],
      ['example-field', 'Baz'],
      ['constructor', 'x'],
    ];
    expect(fieldOf(fields, 'example-field')).toBe('Foo, Bar, Baz');
    expect(fieldOf(fields, 'constructor')).toBe('x');
    expect(fieldOf(fields, 'tostring')).toBe(undefined);
  });

  test('are lists whose members may have commas in quotes (RFC 9110, 5.5)', () => {
    expect(listOf('"http://example.com/a.html,foo", , "a \\", b"')).toEqual([
      '"http://example.com/a.html,foo"',
      '"a \\", b"',
    ]);
    expect(listOf('"never closed, x')).toEqual(['"never closed, x']);
  });

  test('of Cache-Control are directives, of which the first of a name counts', () => {
    const { fields } = control('Private="set-cookie, x", max-age = "5", max-age=9, no-cache');
    expect([...directivesOf(fields)]).toEqual([
      ['private', 'set-cookie, x'],
      ['max-age', '5'],
      ['no-cache', ''],
    ]);
  });
});

describe('dates', () => {
  test('are read in the two obsolete formats', () => {
    const weekday = new Intl.DateTimeFormat('en', { weekday: 'long', timeZone: 'UTC' });
    const seconds = fc.integer({ min: 0, max: Date.UTC(2070, 0) / 1000 - 1 });
    for (const date of fc.sample(seconds, { seed: 6, numRuns: 300 })) {
      const [name = '', day = '', month, year = '', time] = formatDate(date).split(/,? /);
      const rfc850 = `${weekday.format(date * 1000)}, ${day}-${month}-${year.slice(2)} ${time} GMT`;
      expect(parseDate(rfc850)).toBe(date);
      expect(parseDate(`${name} ${month} ${day.replace(/^0/, ' ')} ${time} ${year}`)).toBe(date);
    }
  });

  test('that are invalid are NaN', () => {
    for (const text of ['0', '', 'yesterday', 'Sun, 06 Foo 1994 08:49:37 GMT', `${sunday} x`])
      expect(parseDate(text)).toBe(Number.NaN);
    expect(parseDate(undefined)).toBe(Number.NaN);
  });

  test('agree with those of JavaScript, from 1970 to 9999', () => {
    const seconds = fc.integer({ min: 0, max: 253_402_300_799 });
    const leapDays = [951_782_400, 4_107_542_400, 1_735_689_599, 1_709_251_199];
    for (const date of [0, ...leapDays, ...fc.sample(seconds, { seed: 5, numRuns: 2_000 })]) {
      const text = new Date(date * 1000).toUTCString();
      expect(formatDate(date)).toBe(text);
      expect(parseDate(text)).toBe(date);
    }
  });
});

describe('a response may be served', () => {
  test('for as long as RFC 5861 says in its examples', () => {
    const revalidating = control('max-age=600, stale-while-revalidate=30');
    expect(policyOf(revalidating, true)).toEqual({
      lifetime: 600,
      whileRevalidate: 630,
      ifError: 600,
    });
    const failing = control('max-age=600, stale-if-error=1200');
    expect(policyOf(failing, true)).toEqual({
      lifetime: 600,
      whileRevalidate: 600,
      ifError: 1800,
    });
  });

  test.each(['Sun, 06 Nov 1994 08:48:37 GMT', '0'])('not at all if it expires at %s', (value) => {
    expect(policyOf(ok(['Date', sunday], ['Expires', value]), true).lifetime).toBe(0);
  });

  test('never stale where the origin forbids it (4.2.4)', () => {
    const stale = 'max-age=5, stale-while-revalidate=9, stale-if-error=9';
    const lastsFor = (value: string, isShared: boolean) =>
      policyOf(control(`${value}, ${stale}`), isShared).ifError;
    expect(lastsFor('public', true)).toBe(14);
    expect(lastsFor('must-revalidate', false)).toBe(5);
    expect(lastsFor('no-cache', false)).toBe(0);
    expect([true, false].map((isShared) => lastsFor('proxy-revalidate', isShared))).toEqual([
      5, 14,
    ]);
    expect([true, false].map((isShared) => lastsFor('s-maxage=7', isShared))).toEqual([7, 14]);
  });

  test('not at all where its lifetime is invalid (4.2.1), and long where it is too large', () => {
    for (const value of ['max-age=-1', 'max-age=x', 'max-age', 'max-age=1.5'])
      expect(policyOf(control(value), true).lifetime).toBe(0);
    expect(policyOf(control('max-age=99999999999999999999'), true).lifetime).toBe(2 ** 31);
  });
});

/**
 * Its clock stands still: a slow machine may need more than a minute here, and what was fresh would
 * be stale.
 */
class StillPolicy extends CachePolicy {
  now(): number {
    return 0;
  }
}

/**
 * Another implementation must give the same answers. Left out is what it reads otherwise: quotes
 * and repeated directives, lifetimes that are guessed, cookies, `Expires: 0`, which JavaScript
 * takes for the year 2000, and `must-revalidate`, for which it asks the origin even while a
 * response is fresh.
 */
describe('http-cache-semantics agrees', () => {
  const seconds = fc.constantFrom('0', '60', '3600');
  const directive = fc.oneof(
    fc.constantFrom('public', 'private', 'no-store', 'no-cache', 'must-revalidate'),
    fc
      .tuple(fc.constantFrom('max-age', 's-maxage', 'stale-while-revalidate'), seconds)
      .map((pair) => pair.join('=')),
  );
  const name = (one: string) => one.split('=')[0];
  const directives = fc.uniqueArray(directive, { selector: name, maxLength: 4 });
  const maybe = (field: string, values: readonly string[]) =>
    fc
      .option(fc.constantFrom(...values), { nil: undefined })
      .map((value) => (value === undefined ? [] : [[field, value] as const]));
  const response = fc
    .tuple(
      directives.map((list) => (list.length ? [['cache-control', list.join(', ')] as const] : [])),
      maybe('expires', ['Sun, 06 Nov 1994 08:50:37 GMT', sunday, 'never']),
      maybe('vary', ['accept-language', 'Accept-Language, cookie', '*']),
    )
    .map((fields) => [['date', sunday] as const, ...fields.flat()]);
  const request = fc
    .tuple(maybe('authorization', ['x']), maybe('accept-language', ['en', 'de']))
    .map((fields) => fields.flat());
  const status = fc.constantFrom(200, 204, 301, 404);

  const cases = fc.record({ response, request, other: request, status, shared: fc.boolean() });
  const samples = fc.sample(cases, { seed: 14, numRuns: 5_000 });
  const policies = samples.map((one) => {
    const headers = Object.fromEntries(one.request);
    const answer = { status: one.status, headers: Object.fromEntries(one.response) };
    const options = { shared: one.shared, cacheHeuristic: 0 };
    return {
      ...one,
      theirs: new StillPolicy({ headers, method: 'GET', url: '/' }, answer, options),
    };
  });

  test('on what is stored', () => {
    // They also store what no later request can match.
    const judged = policies.filter((one) => !varyOf(one.response).includes('*'));
    expect(judged.length).toBeGreaterThan(2_000);
    for (const { request: asked, response: fields, status: code, shared, theirs } of judged)
      expect(
        mayStore(get(...asked), { status: code, fields, body: '' }, shared),
        JSON.stringify({ asked, fields, code, shared }),
      ).toBe(theirs.storable());
  });

  test('on how long it is fresh', () => {
    const stored = policies.filter(
      (one) => one.theirs.storable() && !varyOf(one.response).includes('*'),
    );
    expect(stored.length).toBeGreaterThan(1_000);
    for (const { response: fields, shared, theirs } of stored)
      expect(policyOf(ok(...fields), shared).lifetime, JSON.stringify({ fields, shared })).toBe(
        theirs.maxAge(),
      );
  });

  test('on which requests it matches', () => {
    const fresh = policies.filter(
      (one) =>
        one.theirs.storable() &&
        one.theirs.maxAge() > 0 &&
        !directivesOf(one.response).has('must-revalidate'),
    );
    expect(fresh.length).toBeGreaterThan(300);
    for (const { request: asked, other, response: fields, theirs } of fresh)
      expect(matches({ request: get(...asked), response: ok(...fields) }, get(...other))).toBe(
        theirs.satisfiesWithoutRevalidation({
          headers: Object.fromEntries(other),
          method: 'GET',
          url: '/',
        }),
      );
  });
});

test.each([
  ['2-4', 206, '234'],
  ['7-', 206, '789'],
  ['7-20', 206, '789'],
  ['-3', 206, '789'],
  ['10-', 416, ''],
  ['-0', 416, ''],
  ['4-2', 200, '0123456789'],
  ['0-1,4-5', 200, '0123456789'],
])('the byte range %s gives %i (RFC 9110, 14.1.2)', (range, status, body) => {
  const page = { ...ok(), body: '0123456789' };
  expect(requestedPart(get(['Range', `bytes=${range}`]), page)).toMatchObject({ status, body });
});

test.each(['capacity', 'timeoutTicks'])('%s must be positive', (name) => {
  expect(() => httpCache({ origin: 'o', clients: ['c'], capacity: 1, [name]: 0 })).toThrow(name);
});

test('a full store evicts the page that came first, even if it was renewed since', () => {
  const response = control('max-age=60');
  const stored = { response, born: 0, policy: policyOf(response, true) };
  const kept = (...uris: readonly string[]) => {
    const { pages } = uris.reduce(
      (store, uri) => withResponse(store, { ...stored, request: { ...get(), uri } }, 2),
      emptyStore,
    );
    return [...pages.keys()].sort();
  };
  expect(kept('b', 'a', 'c')).toEqual(['a', 'c']);
  expect(kept('b', 'a', 'b', 'c')).toEqual(['a', 'c']);
  expect(kept('b', 'a', 'c', 'b')).toEqual(['b', 'c']);
});

test('a revalidation with no-store removes the page, unless it is a 429', () => {
  const program = httpCache({ origin: 'o', clients: ['c'], capacity: 1 }).program('c');
  const fetched = (cache: Cache, response: Response): Cache => {
    const { state } = forward(cache, { node: 'c', id: '', request: get() });
    const header = { type: 'Response', source: 'o', dest: 'c', id: `0.${state.asked}` } as const;
    return receive(state, { ...header, response })?.state as Cache;
  };
  const empty = program.start('c', [], new Map()).state as Cache;
  const cache = fetched(empty, control('stale-if-error=9'));
  expect(fetched(cache, control('no-store')).pages.size).toBe(0);
  expect(fetched(cache, { ...ok(), status: 429 }).pages).toBe(cache.pages);
});
