/** Scenarios of a chain of caches: what a cache saves, and what it must not do. */
import {
  arrive,
  arriveAndDie,
  call,
  crash,
  lose,
  overtake,
  restart,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';
import { deliverAll, getWithCookie, miss, second, summary, write } from './moves.ts';
import { get, put } from './workload.ts';

const rfc = 'RFC 9111, section';
const modified = 'Wed, 05 Mar 2003 10:20:30 GMT';

/** Carol's request passes a response that is still on its way to the proxy. */
const overtakingMiss = [
  ...arrive('Request carol', 'Request proxy origin'),
  overtake('Response'),
  ...arrive('Response proxy carol'),
];

const getWith = (user: string, ...fields: Fields) => [
  call(user, { method: 'GET', uri: 'y', fields }),
  deliverAll,
];
const putWith = (body: string, ...fields: Fields) => [
  call('alice', {
    method: 'PUT',
    uri: 'y',
    fields: [['Cache-Control', 'max-age=9'], ...fields],
    body,
  }),
  deliverAll,
];

export const scenarios: readonly Scenario[] = [
  scenario('a miss fills the proxy, and the next request is a hit')
    .from(`${rfc} 4`)
    .play(get('alice'), miss('alice'), get('bob'), arrive('Request', 'Response'))
    .expect(summary, 'alice: first, bob: first; 1 GET'),
  scenario('a stale page is served while the proxy revalidates it')
    .from(`RFC 5861, section 3; ${rfc} 4.3`)
    .play(get('alice'), miss('alice'), second('proxy'), second('origin'), get('bob'))
    .play(arrive('Request bob', 'Response proxy bob', 'Request proxy origin', 'Response origin'))
    .play(get('carol'), arrive('Request', 'Response'))
    .expect(summary, 'alice: first, bob: first, carol: first; 2 GET'),
  scenario('a private page is not served to another user')
    .from('Valve, Update on Christmas Issues, 30 December 2015')
    .play(put('alice', 'private', 'account'), miss('alice'), get('alice'), miss('alice'))
    .play(get('bob'), deliverAll, get('alice'))
    .expect(
      summary,
      'alice: 204, alice: account for alice, bob: account for bob, alice: account for alice; 2 GET',
    ),
  scenario('Authorization is enough to keep a response out of a shared cache')
    .from(`${rfc} 3.5`)
    .play(put('alice', 'personal', 'account'), deliverAll)
    .play(get('alice'), miss('alice'), get('bob'), deliverAll)
    .expect(summary, 'alice: 204, alice: account for alice, bob: account for bob; 2 GET'),
  scenario('Vary keeps the languages apart')
    .from(`${rfc} 4.1`)
    .play(put('alice', 'varied', 'news'), deliverAll)
    .play(get('alice'), miss('alice'), get('bob'), deliverAll)
    .expect(summary, 'alice: 204, alice: news in en, bob: news in de; 2 GET'),
  scenario('every line of Vary counts')
    .from('RFC 9110, section 5.3')
    .play(putWith('for {cookie}', ['Vary', 'Accept-Language'], ['Vary', 'Cookie']))
    .play(getWith('alice', ['Cookie', 'alice']), getWith('bob', ['Cookie', 'bob']))
    .expect(summary, 'alice: 204, alice: for alice, bob: for bob; 2 GET'),
  scenario('a cache evaluates If-Modified-Since, and leaves If-Match to the origin')
    .from(`${rfc} 4.3.2`)
    .play(putWith('page', ['Last-Modified', modified]), getWith('bob'))
    .play(getWith('bob', ['If-Modified-Since', 'Wed Mar  5 10:20:30 2003']))
    .play(getWith('bob', ['If-Match', '"other"']), putWith('new', ['If-Match', '"other"']))
    .expect(summary, 'alice: 204, bob: page, bob: 304, bob: 412, alice: 412; 2 GET'),
  scenario('the age in the proxy counts in the browser')
    .from(`${rfc} 4.2.3: Age`)
    .play(get('alice'), miss('alice'), second('proxy'))
    // The proxy serves the stale page, and revalidates it.
    .play(get('bob'), arrive('Request bob proxy', 'Response proxy bob'), second('bob'))
    .play(get('bob'))
    .expect(summary, 'alice: first, bob: first, bob: waits; 2 GET'),
  scenario('a delayed response is old when it arrives')
    .from(`${rfc} 4.2.3: response_delay`)
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(second('proxy'), second('proxy'), arrive('Response', 'Response'))
    .play(get('bob'), arrive('Request bob'))
    .expect(summary, 'alice: first, bob: waits; 2 GET'),
  scenario('a response that is overtaken by a write is not stored')
    .from(`${rfc} 4.4, says nothing about responses in flight`)
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(put('carol', 'open', 'new'), overtakingMiss)
    .play(arrive('Response origin proxy', 'Response proxy alice'), get('carol'), deliverAll)
    .expect(summary, 'alice: first, carol: 204, carol: new; 2 GET'),
  scenario('a delayed 304 applies to the copy that it validates, not to a newer one')
    .from(`${rfc} 4.3.4`)
    .play(get('alice'), miss('alice'), second('proxy'), second('proxy'))
    .play(get('bob'), arrive('Request bob', 'Request proxy origin'))
    .play(put('carol', 'open', 'new'), overtakingMiss, get('carol'), overtakingMiss, deliverAll)
    .expect(summary, 'alice: first, bob: first, carol: 204, carol: new; 3 GET'),
  scenario('stale-if-error serves all waiting users while the origin is down')
    .from('RFC 5861, section 4')
    .play(write('y', 'max-age=1, stale-if-error=1', 'old'), deliverAll)
    .play(
      getWithCookie('carol', 'y'),
      deliverAll,
      second('proxy'),
      second('carol'),
      second('carol'),
    )
    .play(getWithCookie('alice', 'y'), getWithCookie('bob', 'y'), arrive('Request', 'Request bob'))
    .play(lose('Request proxy origin'), timer('proxy', 'wait 0.3'), arrive('Response', 'Response'))
    // A second later the page is too old for that.
    .play(second('proxy'), getWithCookie('carol', 'y'), arrive('Request carol'))
    .play(lose('Request proxy origin'), timer('proxy', 'wait 0.4'), arrive('Response'))
    .expect(summary, 'alice: 204, carol: old, alice: old, bob: old, carol: status 504; 3 GET'),
  scenario('an older response arrives last, and the newer one stays')
    .from(`${rfc} 4: the most recent response, by Date`)
    // The proxy revalidates in the background for Bob, and a second later fetches the page for Carol.
    .play(get('alice'), deliverAll, second('proxy'), second('origin'), get('bob'))
    .play(arrive('Request bob', 'Response proxy bob'), second('proxy'))
    .play(get('carol'), arrive('Request carol', 'Request proxy origin'), second('origin'))
    .play(arrive('Request proxy origin'), overtake('Response origin proxy'), deliverAll)
    .play(second('bob'), get('bob'), deliverAll)
    .expect(summary, 'alice: first, bob: first, carol: first, bob: first; 3 GET'),
  scenario('a collapsed request times out, and each waiting user is forwarded')
    .from('request serialization, as Varnish calls it')
    .play(
      ['alice', 'bob', 'carol'].flatMap((user) => [get(user), ...arrive(`Request ${user} proxy`)]),
    )
    .play(timer('proxy', 'wait 0.1'), deliverAll)
    .expect(summary, 'alice: status 504, bob: first, carol: first; 3 GET'),
  scenario('the origin crashes after a write, and recovers the page')
    .from('a response must not precede its record')
    .play(second('origin'), put('alice', 'open', 'new'), arrive('Request alice'))
    .play(arriveAndDie('Request proxy origin'), restart('origin'))
    .play(timer('proxy', 'wait 0.1'), arrive('Response proxy'), get('bob'), deliverAll)
    .expect(summary, 'alice: status 504, bob: new; 1 GET'),
  scenario('a restarted proxy does not match an old response to a new request')
    .from('OpenAI, March 20 ChatGPT outage, 2023: a connection was one response behind')
    .play(put('alice', 'private', 'account'), deliverAll, crash('proxy'), restart('proxy'))
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(crash('proxy'), restart('proxy'), get('bob'), arrive('Request bob'), deliverAll)
    .expect(summary, 'alice: 204, alice: waits, bob: account for bob; 2 GET'),
];
