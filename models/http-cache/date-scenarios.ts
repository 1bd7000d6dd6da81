/** Conditional requests by date, in the three formats of HTTP. */
import { call, type Scenario, scenario } from 'lockstep/model';
import type { Message } from '../../impl/http-cache/message.ts';
import { type Fields, fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { summary, talk } from './moves.ts';

const modified = 'Wed, 05 Mar 2003 10:20:30 GMT';
const earlier = 'Wed, 05 Mar 2003 10:20:29 GMT';

const get = (...fields: Fields) => [call('bob', { method: 'GET', uri: 'y', fields }), talk];
const put = (...conditions: Fields) => [
  call('alice', {
    method: 'PUT',
    uri: 'y',
    fields: [['Last-Modified', modified], ...conditions],
    body: 'page',
  }),
  talk,
];

export const byDate: Scenario = scenario('Last-Modified validates a page, unless there is an ETag')
  .from('RFC 9110, sections 5.6.7, 13.1.3 and 13.1.4')
  .play(put(), get(['If-Modified-Since', earlier]), get(['If-Modified-Since', modified]))
  .play(get(['If-Modified-Since', 'Wednesday, 05-Mar-03 10:20:30 GMT']))
  .play(get(['If-Modified-Since', 'Wed Mar  5 10:20:30 2003']))
  .play(get(['If-Modified-Since', modified], ['If-None-Match', '"other"']))
  .play(put(['If-Unmodified-Since', earlier]), put(['If-Unmodified-Since', modified]))
  .expect(
    summary,
    'alice: 204, bob: page, bob: 304, bob: 304, bob: 304, bob: page, alice: 412, alice: 204; 5 asked',
  )
  .check(({ world }) => {
    const isRevalidated = (world.network.everSent as readonly Message[]).some(
      (one) =>
        one.type === 'Request' && fieldOf(one.request.fields, 'if-modified-since') === modified,
    );
    return isRevalidated ? undefined : 'no cache revalidates by date';
  });
