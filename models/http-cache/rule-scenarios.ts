/** The stateless rules of the RFCs as tables of examples. Generated requests reach each combination only rarely. */
import { keyOf, type Scenario, scenario } from 'lockstep/model';
import type { Request, Response } from '../../impl/http-cache/message.ts';
import {
  ageValueOf,
  endToEnd,
  isNotModified,
  mayStore,
  policyOf,
} from '../../impl/http-cache/policy.ts';
import { requestedPart } from '../../impl/http-cache/range.ts';
import { type Fields, fieldOf } from '../../impl/lib/http-fields/fields.ts';

const get = (...fields: Fields): Request => ({ method: 'GET', uri: 'x', fields });
const ok = (...fields: Fields): Response => ({ status: 200, fields, body: '0123456789' });
const control = (value: string): Response => ok(['Cache-Control', value]);

/** A scenario in which `describe` returns the expected text for each example. */
function examples<Example>(
  [name, source]: readonly [name: string, source: string],
  describe: (example: Example) => string,
  rows: readonly (readonly [example: Example, expected: string])[],
): Scenario {
  return scenario(name)
    .from(source)
    .check(() => {
      const row = rows.find(([example, expected]) => describe(example) !== expected);
      return row && `${keyOf(row[0])}: expected '${row[1]}', but got '${describe(row[0])}'`;
    });
}

const storing = examples<Response>(
  ['the status, private and Vary decide which caches store a response', 'RFC 9111, section 3'],
  (response) =>
    `browser ${mayStore(get(), response, false)}, proxy ${mayStore(get(), response, true)}`,
  [
    [control('max-age=5'), 'browser true, proxy true'],
    [control('max-age=5, private'), 'browser true, proxy false'],
    [ok(['Vary', 'Cookie, *']), 'browser false, proxy false'],
    [{ ...control('max-age=5'), status: 206 }, 'browser false, proxy false'],
    [{ ...control('max-age=5'), status: 304 }, 'browser false, proxy false'],
  ],
);

/** The lifetime, and the ages up to which `stale-while-revalidate` and `stale-if-error` apply. */
function limitsOf(response: Response, isShared: boolean): string {
  const { lifetime, whileRevalidate, ifError } = policyOf(response, isShared);
  return `${lifetime} ${whileRevalidate} ${ifError}`;
}

const stale = 'stale-while-revalidate=10, stale-if-error=20';

const directives = examples<string>(
  [
    'Cache-Control limits the age of fresh and stale responses',
    'RFC 9111, section 5.2.2; RFC 5861',
  ],
  (value) => `browser ${limitsOf(control(value), false)}, proxy ${limitsOf(control(value), true)}`,
  [
    [`max-age=5, ${stale}`, 'browser 5 15 25, proxy 5 15 25'],
    [`max-age=5, no-cache, ${stale}`, 'browser 0 0 0, proxy 0 0 0'],
    [`max-age=5, must-revalidate, ${stale}`, 'browser 5 5 5, proxy 5 5 5'],
    [`max-age=5, proxy-revalidate, ${stale}`, 'browser 5 15 25, proxy 5 5 5'],
    [`max-age=5, s-maxage=7, ${stale}`, 'browser 5 15 25, proxy 7 7 7'],
    ['max-age="15"', 'browser 15 15 15, proxy 15 15 15'],
    ['max-age=5, max-age=9', 'browser 5 5 5, proxy 5 5 5'],
    ['max-age=1.5', 'browser 0 0 0, proxy 0 0 0'],
  ],
);

const expiry = examples<string>(
  ['Expires counts from the Date of the response', 'RFC 9111, sections 4.2.1 and 5.3'],
  (value) => limitsOf(ok(['Date', 'Sun, 06 Nov 1994 08:49:37 GMT'], ['Expires', value]), true),
  [
    ['Sun, 06 Nov 1994 08:50:37 GMT', '60 60 60'],
    ['Sun, 06 Nov 1994 08:49:38 GMT', '1 1 1'],
    ['Sun, 06 Nov 1994 08:48:37 GMT', '0 0 0'],
    ['0', '0 0 0'],
  ],
);

const hops = examples<Fields>(
  ['hop-by-hop fields are removed, and those that Connection names', 'RFC 9110, section 7.6.1'],
  (fields) =>
    endToEnd(ok(...fields))
      .fields.map(([name]) => name)
      .join(', '),
  [
    [
      [
        ['Keep-Alive', 'timeout=5'],
        ['X-Trace', '1'],
      ],
      'X-Trace',
    ],
    [
      [
        ['Connection', 'close, X-Trace'],
        ['x-trace', '1'],
        ['ETag', '"a"'],
      ],
      'ETag',
    ],
  ],
);

const ages = examples<string>(
  [
    'the first member of Age that is not empty counts',
    'RFC 9111, section 5.1; RFC 9110, section 5.6.1.2',
  ],
  (value) => `${ageValueOf([['Age', value]])}`,
  [
    ['3, 1', '3'],
    [' , 3', '3'],
    ['-3', '0'],
  ],
);

const notModified = examples<string>(
  ['only a read is answered with 304', 'RFC 9110, section 13.1.2'],
  (method) => `${isNotModified({ ...get(['If-None-Match', '"a"']), method }, ok(['ETag', '"a"']))}`,
  [
    ['GET', 'true'],
    ['HEAD', 'true'],
    ['PUT', 'false'],
  ],
);

function partOf(request: Request, response: Response): string {
  const { status, fields, body } = requestedPart(request, response);
  const described = ['content-range', 'content-length'].flatMap(
    (name) => fieldOf(fields, name) ?? [],
  );
  return [status, ...described, body].join(' | ');
}

const whole = '200 | 10 | 0123456789';
const page = (...fields: Fields): Response => ok(['Content-Length', '10'], ...fields);
const firstByte = get(['Range', 'bytes=0-0']);

const ranges = examples<string>(
  ['one byte range is served from the whole page', 'RFC 9110, sections 14.1.2 and 14.4'],
  (range) => partOf(get(['Range', `bytes=${range}`]), page()),
  [
    ['2-4', '206 | bytes 2-4/10 | 3 | 234'],
    ['2-2', '206 | bytes 2-2/10 | 1 | 2'],
    ['7-', '206 | bytes 7-9/10 | 3 | 789'],
    ['7-20', '206 | bytes 7-9/10 | 3 | 789'],
    ['-3', '206 | bytes 7-9/10 | 3 | 789'],
    ['-20', '206 | bytes 0-9/10 | 10 | 0123456789'],
    ['10-', '416 | bytes */10 | '],
    ['-0', '416 | bytes */10 | '],
    ['4-2', whole],
    ['-', whole],
    ['0-1,4-5', whole],
  ],
);

const withoutRanges = examples<readonly [Request, Response]>(
  ['Range applies only to a GET of a page of bytes', 'RFC 9110, section 14.2'],
  ([request, response]) => partOf(request, response),
  [
    [[{ ...firstByte, method: 'POST' }, page()], whole],
    [[firstByte, { ...ok(), body: '€5' }], '200 | €5'],
  ],
);

const ifRange = examples<readonly [validator: string, etag: string]>(
  ['If-Range must name the strong ETag of the page', 'RFC 9110, section 13.1.5'],
  ([validator, etag]) =>
    partOf(get(...firstByte.fields, ['If-Range', validator]), page(['ETag', etag])),
  [
    [['"a"', '"a"'], '206 | bytes 0-0/10 | 1 | 0'],
    [['"b"', '"a"'], whole],
    [['W/"a"', 'W/"a"'], whole],
  ],
);

export const ruleScenarios: readonly Scenario[] = [
  storing,
  directives,
  expiry,
  hops,
  ages,
  notModified,
  ranges,
  withoutRanges,
  ifRange,
];
