/**
 * Requests with generated methods and header fields. Their pages may claim to be shareable when
 * they are not, so the step properties check them, and the users' conditions do not.
 */
import type { Request } from '../../impl/http-cache/message.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import type { Field, Fields } from '../../impl/lib/http-fields/fields.ts';
import type { Picker } from '../lib/picker.ts';
import { type Alteration, altering } from './gateway.ts';
import { httpDate, pageFor } from './origin-properties.ts';
import { dateIn, header, hopByHop } from './reference.ts';

/** The URIs of such pages begin with this. */
export const generated = '/generated/';

/** Lifetimes are short, because a run settles only when every stored response has expired. */
const lifetimes = [
  'max-age=1',
  'max-age=2',
  'max-age=3',
  'Max-Age = "2", max-age=0',
  'max-age=0',
  'max-age=2x',
  's-maxage=1, max-age=3',
  's-maxage=3, max-age=1',
  'for="a, no-store", max-age=2',
  'public',
];

const stale = [
  'stale-while-revalidate=2',
  'stale-if-error=3',
  'stale-while-revalidate=1, stale-if-error=3',
  'stale-while-revalidate=3, stale-if-error=1',
];

const restrictions = [
  'public',
  'Private',
  'private="set-cookie"',
  'no-store',
  'no-cache',
  'must-revalidate',
  'proxy-revalidate',
  'must-understand',
  'must-understand, no-store',
];

const varies: readonly Fields[] = [
  [['Vary', 'Accept-Language']],
  [['Vary', 'Accept-Language, Cookie']],
  [
    ['Vary', 'accept-language'],
    ['VARY', 'Cookie'],
  ],
  [['Vary', 'Cookie, *']],
];

const hopFields: Fields = [
  ...hopByHop.map((name): Field => [name, name === 'connection' ? 'close, X-Hop' : 'x']),
  ['x-hop', 'gateway'],
  ['Upgraded', 'is end-to-end'],
];

const alterations: readonly Alteration[] = [
  { status: 500 },
  { status: 503, set: [['Cache-Control', 'max-age=2']] },
  { status: 502, set: [['Cache-Control', 'stale-if-error=2']] },
  { status: 599, set: [['Cache-Control', 'max-age=2, must-understand']] },
  { status: 404, set: [['Cache-Control', 'max-age=2, must-understand, no-store']] },
  { status: 299, set: [['Cache-Control', 'max-age=2, must-understand']] },
  { status: 301 },
  { status: 206 },
  { status: 304 },
  { set: [['Age', '1, 0']] },
  { set: [['age', '2']] },
  { set: [['Age', '-1']] },
  { set: [['ETag', 'W/"weak"']] },
  { remove: ['date'] },
  { remove: ['etag'] },
  { set: hopFields },
];

const ranges = [
  '0-0',
  '2-4',
  '3-3',
  '1-',
  '-2',
  '-999',
  '1-999',
  '999-',
  '-0',
  '4-2',
  '-',
  '0-1,4-5',
];

/** With a chance of one in `odds`, the fields. */
function sometimes(pick: Picker, odds: number, fields: () => Fields): Fields {
  return pick([...Array(odds).keys()]) === 0 ? fields() : [];
}

/** A date in one of the three formats of RFC 9110, section 5.6.7, or an invalid one. */
function dateNear(pick: Picker, seconds: number): string {
  const date = httpDate(Math.max(0, seconds + pick([-1, 0, 0, 1, 2])));
  const [, day = '', month, year = '', time] = date.split(' ');
  return pick([
    date,
    date,
    `Thursday, ${day}-${month}-${year.slice(2)} ${time} GMT`,
    `Thu ${month} ${day.replace(/^0/, ' ')} ${time} ${year}`,
    '0',
  ]);
}

function preconditions(pick: Picker, origin: Origin | undefined, request: Request): Fields {
  const page = (origin && pageFor(origin, request)) ?? { fields: [] };
  const etag = header(page, 'etag') ?? '"none"';
  const tags = () => pick([etag, etag, `W/${etag}`, `"other", ${etag}`, '"other"', '"weak"', '*']);
  const date = () => dateNear(pick, dateIn(page, 'last-modified') || 0);
  const odds = request.method === 'PUT' ? 8 : 16;
  const length = 'body' in page ? page.body.length : 0;
  const range = () => pick([...ranges, `${length}-`, `${Math.max(0, length - 1)}-${length}`]);
  return [
    ...sometimes(pick, 6, () => [['If-None-Match', tags()]]),
    ...sometimes(pick, 5, () => [['If-Modified-Since', date()]]),
    ...sometimes(pick, odds, () => [['If-Match', tags()]]),
    ...sometimes(pick, odds, () => [['if-unmodified-since', date()]]),
    ...sometimes(pick, 3, () => [
      ['Range', `bytes=${range()}`],
      ...sometimes(pick, 3, () => [['If-Range', pick([etag, '"other"', 'W/"weak"', date()])]]),
    ]),
  ];
}

function pageFields(pick: Picker, now: number): Fields {
  return [
    ...pick<Fields>([
      [['Cache-Control', pick(lifetimes)]],
      [['Cache-Control', pick(lifetimes.slice(0, 3))]],
      [['Expires', dateNear(pick, now + 2)]],
      [
        ['Cache-Control', pick(lifetimes)],
        ['expires', dateNear(pick, now + 2)],
      ],
    ]),
    ...pick([0, 1, 2].map((one): Fields => (one ? [['cache-control', pick(stale)]] : []))),
    ...sometimes(pick, 2, () => [['Cache-Control', pick(restrictions)]]),
    ...sometimes(pick, 2, () => pick(varies)),
    ...sometimes(pick, 4, () => [['Last-Modified', httpDate(Math.max(0, now - 1))]]),
    ...sometimes(pick, 4, () => [['Content-Type', 'text/plain']]),
  ];
}

export interface RequestContext {
  readonly uri: string;
  /** A text that no other write has. */
  readonly text: string;
  readonly origin: Origin | undefined;
}

/**
 * Reads of a page that is always storable. They hit, or collapse while `stale-if-error` covers
 * them, which is otherwise rare.
 */
export function hotRequest(pick: Picker, { uri, text, origin }: RequestContext): Request {
  if (!origin?.pages.has(uri)) {
    const control = `max-age=${pick([0, 0, 2])}, stale-if-error=4`;
    const fields: Fields = [
      ['Cache-Control', control],
      ['Last-Modified', httpDate(1)],
    ];
    return { method: 'PUT', uri, fields, body: text };
  }
  const read: Request = { method: 'GET', uri, fields: [] };
  // Half of the alterations are errors, and any may come with hop-by-hop fields.
  const { set = [], ...rest } = pick(pick([alterations.slice(0, 2), alterations]));
  const alteration = { ...rest, set: [...set, ...pick([[], hopFields])] };
  const altered = sometimes(pick, 3, () => [altering(alteration)]);
  return { ...read, fields: [...preconditions(pick, origin, read), ...altered] };
}

export function generatedRequest(pick: Picker, { uri, text, origin }: RequestContext): Request {
  const rare = pick(['HEAD', 'HEAD', 'HEAD', 'DELETE', 'POST', 'OPTIONS', 'BREW']);
  const usual = origin?.pages.has(uri) ? 'GET' : 'PUT';
  const method = pick([usual, usual, usual, usual, 'GET', 'GET', 'PUT', rare]);
  const user: Fields = [
    ['Accept-Language', pick(['en', 'en', 'en', 'de', 'en-GB', 'EN'])],
    ...sometimes(pick, 4, () => [['cookie', pick(['a', 'b'])]]),
    ...sometimes(pick, 5, () => [['Authorization', 'secret']]),
  ];
  const fields = [
    ...user,
    ...preconditions(pick, origin, { method, uri, fields: user }),
    ...sometimes(pick, method === 'GET' ? 3 : 8, () => [altering(pick(alterations))]),
  ];
  if (method !== 'PUT') return { method, uri, fields };
  const body = pick([
    text,
    text,
    `${text} {cookie} é`,
    `${text} {accept-language}`,
    `${text} €`,
    '',
    '{a}'.repeat(17),
  ]);
  const content = body === '' ? pick([{}, { body }]) : { body };
  return { method, uri, fields: [...fields, ...pageFields(pick, origin?.date ?? 0)], ...content };
}
