/** Scenarios of the proxy alone. The script plays its upstream server, which may send any response. */
import { type Scenario, scenario } from 'lockstep/model';
import type { CacheProgram } from '../../impl/http-cache/cache.ts';
import type { Cache, CacheStep } from '../../impl/http-cache/cache-state.ts';
import { type HttpCacheOptions, httpCache } from '../../impl/http-cache/http-cache.ts';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import { type Fields, fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { chain } from './settings.ts';

/** A response answers the proxy's oldest request in flight. */
type Input = Request | Response | 'second';

function stepOf(proxy: CacheProgram, state: Cache, input: Input): CacheStep | undefined {
  if (input === 'second') return proxy.timeout?.(state, input);
  const [id = ''] = state.open.keys();
  const message: Message =
    'method' in input
      ? { type: 'Request', source: 'alice', dest: 'proxy', id: '', request: input }
      : { type: 'Response', source: 'origin', dest: 'proxy', id, response: input };
  return proxy.receive(state, message);
}

function textOf(message: Message): string {
  if (message.type === 'Request') return `${message.request.method} ${message.request.uri}`;
  const { status, fields, body } = message.response;
  const age = fieldOf(fields, 'age');
  return `${status} ${body || 'empty'}${age === undefined ? '' : ` aged ${age}`}`;
}

/** The messages that the proxy sends: `GET x` upstream, and `200 old aged 1` to its users. */
const sentFor =
  (inputs: readonly Input[], options: Partial<HttpCacheOptions> = {}) =>
  (): string => {
    const proxy = httpCache({ ...chain, ...options }).program('proxy') as CacheProgram;
    let { state } = proxy.start('proxy', [], new Map());
    const sent: string[] = [];
    for (const input of inputs) {
      const step = stepOf(proxy, state, input);
      state = step?.state ?? state;
      // The messages of one step go to different nodes, so their order does not matter.
      const messages = step?.effects.flatMap((one) => (one.kind === 'send' ? [one.message] : []));
      sent.push(...(messages ?? []).map(textOf).sort());
    }
    return sent.join(', ');
  };

const get = (uri: string, ...fields: Fields): Request => ({ method: 'GET', uri, fields });
const [x, y, z] = [get('x'), get('y'), get('z')];
const head: Request = { ...x, method: 'HEAD' };
const inLanguage = (language: string): Request => get('x', ['Accept-Language', language]);
const [en, de, fr] = [inLanguage('en'), inLanguage('de'), inLanguage('fr')];

function page(body: string, control = 'max-age=1', ...fields: Fields): Response {
  return { status: 200, fields: [['Cache-Control', control], ...fields], body };
}
const variant = (body: string, control = 'max-age=1'): Response =>
  page(body, control, ['Vary', 'Accept-Language']);
const outage: Response = { ...page('down'), status: 503 };
const revalidated = 'max-age=1, stale-while-revalidate=5';

const rfc = 'RFC 9111, section';
const errors = 'the README: a 5xx response is stored only if it has a lifetime';
const capacity = 'the documentation of the option capacity';

export const proxyScenarios: readonly Scenario[] = [
  scenario('a revalidation that brings a new page replaces the old one')
    .from(`${rfc} 4.3.3`)
    .expect(
      sentFor([x, page('old'), 'second', x, page('new'), x]),
      'GET x, 200 old, GET x, 200 new, 200 new aged 0',
    ),
  scenario('a stored page is served with its current age in place of the one that it came with')
    .from(`${rfc} 4`)
    .expect(
      sentFor([x, page('a', 'max-age=9', ['Age', '3']), 'second', x]),
      'GET x, 200 a aged 3, 200 a aged 4',
    ),
  scenario('an error with a lifetime replaces an expired page, and serves the collapsed requests')
    .from(errors)
    .expect(
      sentFor([x, page('old'), 'second', x, x, outage]),
      'GET x, 200 old, GET x, 503 down aged 0, 503 down aged 0',
    ),
  scenario('a collapsed request gets a delayed error that stale-while-revalidate covers')
    .from('RFC 5861, section 3')
    .expect(
      sentFor([x, x, 'second', { ...page('down', revalidated), status: 503 }]),
      'GET x, 503 down, 503 down aged 1, GET x',
    ),
  scenario('an error with a lifetime does not replace a page that stale-if-error covers')
    .from(errors)
    .expect(
      sentFor([x, page('old', 'max-age=1, stale-if-error=5'), 'second', x, outage]),
      'GET x, 200 old, GET x, 200 old aged 1',
    ),
  scenario('a variant continues to age after another one has expired')
    .from(`${rfc} 4.2`)
    .expect(
      sentFor([en, variant('en'), de, variant('de', 'max-age=2'), 'second', 'second', de]),
      'GET x, 200 en, GET x, 200 de, GET x',
    ),
  scenario('a response with another Vary replaces all variants')
    .from(`${rfc} 4.1`)
    .expect(
      sentFor([en, variant('en'), de, page('any'), en]),
      'GET x, 200 en, GET x, 200 any, 200 any aged 0',
    ),
  scenario('each stale page and each of its variants is revalidated once')
    .from('RFC 5861, section 3')
    .expect(
      sentFor([x, page('x', revalidated), y, page('y', revalidated), 'second', x, y, x]),
      'GET x, 200 x, GET y, 200 y, 200 x aged 1, GET x, 200 y aged 1, GET y, 200 x aged 1',
    )
    .expect(
      sentFor([en, variant('en', revalidated), 'second', de, en]),
      'GET x, 200 en, GET x, 200 en aged 1, GET x',
    ),
  scenario('a request that only the origin can answer is no revalidation')
    .from(`${rfc} 4.3.2`)
    .expect(
      sentFor([x, page('a', revalidated), 'second', get('x', ['If-Match', '"a"']), x]),
      'GET x, 200 a, GET x, 200 a aged 1, GET x',
    ),
  scenario('HEAD is served from a fresh page, without content, only with answersHead')
    .from('RFC 9110, section 9.3.2')
    .expect(sentFor([x, page('a'), head], { answersHead: true }), 'GET x, 200 a, 200 empty aged 0')
    .expect(sentFor([x, page('a'), head]), 'GET x, 200 a, HEAD x'),
  scenario('a full cache evicts its oldest page')
    .from(capacity)
    .expect(
      sentFor([x, page('x'), y, page('y'), z, page('z'), y, x], { capacity: 2 }),
      'GET x, 200 x, GET y, 200 y, GET z, 200 z, 200 y aged 0, GET x',
    ),
  scenario('a page with too many variants loses its oldest one')
    .from(capacity)
    .expect(
      sentFor([en, variant('en'), de, variant('de'), fr, variant('fr'), de, en], { capacity: 2 }),
      'GET x, 200 en, GET x, 200 de, GET x, 200 fr, 200 de aged 0, GET x',
    ),
];
