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
  textIs,
  timer,
} from 'lockstep/model';
import type { Message, Response } from '../../impl/http-cache/message.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { eachControl } from './cache-control-scenarios.ts';
import { byDate } from './date-scenarios.ts';
import {
  aged,
  allTheWay,
  anyChoice,
  byCookie,
  expiring,
  inLanguage,
  rfc,
  second,
  settle,
  summary,
  talk,
  translated,
  write,
} from './moves.ts';
import { getRequest, putRequest } from './pages.ts';
import { get, memoryIsShort, put } from './workload.ts';

export const scenarios: readonly Scenario[] = [
  scenario('Alice fills the proxy, and Bob needs no origin')
    .from(`${rfc} 4`)
    .play(get('alice'), allTheWay('alice'), get('bob'), arrive('Request', 'Response'))
    .expect(summary, 'alice: first, bob: first; 1 asked'),
  scenario('Christmas 2015: Bob does not get the account page of Alice')
    .from(
      'Valve, Update on Christmas Issues, 30 December 2015: a cache kept pages of users who were logged in',
    )
    .play(
      call('alice', {
        ...putRequest('alice', 'private', '', { uri: 'account' }),
        body: 'account of {cookie}',
      }),
    )
    .play(talk, byCookie('alice', 'account'), talk, byCookie('bob', 'account'), talk)
    .expect(summary, 'alice: 204, alice: account of alice, bob: account of bob; 2 asked'),
  scenario('a request with Authorization is enough to keep the answer private')
    .from(`${rfc} 3.5`)
    .play(put('alice', 'personal', 'account'), settle)
    .play(get('alice'), allTheWay('alice'), get('bob'), allTheWay('bob'))
    .expect(summary, 'alice: 204, alice: account for alice, bob: account for bob; 2 asked'),
  scenario('Alice reads English, and Bob reads German')
    .from(`${rfc} 4.1: Vary`)
    .play(put('alice', 'varied', 'news'), settle)
    .play(get('alice'), allTheWay('alice'), get('bob'), allTheWay('bob'))
    .expect(summary, 'alice: 204, alice: news in en, bob: news in de; 2 asked'),
  scenario('what was old in the proxy is old in the browser')
    .from(`${rfc} 4.2.3: Age`)
    .play(get('alice'), allTheWay('alice'), second('proxy'))
    // Served stale by the proxy, which asks for a new one.
    .play(get('bob'), arrive('Request bob proxy', 'Response proxy bob'), second('bob'))
    .play(get('bob'), arrive('Request bob proxy'))
    .expect(summary, 'alice: first, bob: first, bob: waits; 2 asked'),
  scenario('an answer that was long under way is old when it comes')
    .from(`${rfc} 4.2.3: response_delay`)
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(second('proxy'), second('proxy'), arrive('Response', 'Response'))
    .play(get('bob'), arrive('Request bob'))
    .expect(summary, 'alice: first, bob: waits; 2 asked'),
  scenario('Carol writes, and what was under way is not stored')
    .from('RFC 9111, section 4.4, says nothing of responses that are under way')
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(put('carol', 'open', 'new'), arrive('Request carol', 'Request proxy origin'))
    .play(overtake('Response'), arrive('Response proxy carol'))
    // From before the write.
    .play(arrive('Response origin proxy', 'Response proxy alice'), get('bob'), allTheWay('bob'))
    .expect(summary, 'alice: first, carol: 204, bob: new; 2 asked'),
  scenario('a browser that has the page is told that it is still good, and gets no copy')
    .from(`${rfc} 4.3`)
    .play(get('alice'), talk, second('alice'), second('alice'), get('alice'), talk)
    // Bob's precondition and range are not forwarded.
    .play(
      call('bob', {
        ...getRequest('bob', 'y'),
        fields: [
          ['If-None-Match', '"x"'],
          ['Range', 'bytes=0-1'],
        ],
      }),
    )
    .play(talk)
    .check((run) => {
      const messages = run.world.network.everSent as readonly Message[];
      const statuses = messages.flatMap((one) =>
        one.type === 'Response' && one.dest === 'alice'
          ? [`${one.response.status} ${one.response.body}`]
          : [],
      );
      if (statuses.join() !== '200 first,304 ') return `Alice was answered ${statuses}`;
      const last = messages.findLast((one) => one.type === 'Request');
      if (last?.type === 'Request' && last.request.fields.length > 0)
        return 'the origin is asked for a part';
      return textIs(summary, 'alice: first, alice: first, bob: 404; 2 asked')(run);
    }),
  scenario('a page that is asked for does not keep another one old')
    .from(
      'RFC 5861, section 3: a stale response is served while it is validated, and so it must be',
    )
    .play(get('alice'), talk, second('proxy'), get('carol', 'y'), arrive('Request carol'))
    .play(get('bob'), arrive('Request bob'))
    .expect(summary, 'alice: first, carol: waits, bob: waits; 3 asked'),
  scenario('the origin is down, and Alice gets the old page rather than none')
    .from('RFC 5861, section 4')
    .play(write('y', 'max-age=1, stale-if-error=1', 'old'), talk, byCookie('bob', 'y'), talk)
    .play(second('proxy'), byCookie('alice', 'y'), arrive('Request alice'))
    .play(lose('Request proxy origin'), timer('proxy', 'wait 0.3'), arrive('Response'))
    // And a second later it is too old for that.
    .play(second('proxy'), byCookie('carol', 'y'), arrive('Request carol'))
    .play(lose('Request proxy origin'), timer('proxy', 'wait 0.4'), arrive('Response'))
    .expect(summary, 'alice: 204, bob: old, alice: old, carol: status 504; 3 asked'),
  scenario(
    'the origin is down and the proxy has nothing, and Alice gets the old page of her browser',
  )
    .from('RFC 5861, section 4: what the next cache answers may be an error, too')
    .play(write('y', 'max-age=1, stale-if-error=9', 'old'), talk, byCookie('alice', 'y'), talk)
    .play(memoryIsShort, second('alice'), byCookie('alice', 'y'), arrive('Request alice'))
    .play(lose('Request proxy origin'), timer('proxy', 'wait 0.3'), arrive('Response'))
    .expect(summary, 'alice: 204, alice: old, alice: old; 2 asked'),
  scenario('a page that has not changed is not sent again, neither to the proxy nor to Alice')
    .from(`${rfc} 4.3`)
    .play(write('y', 'max-age=1', 'page'), talk, byCookie('alice', 'y'), talk)
    .play(second('proxy'), second('alice'), byCookie('alice', 'y'), talk)
    .check((run) => {
      const sent = (run.world.network.everSent as readonly Message[]).filter(
        (one) => one.type === 'Response' && one.response.body !== '',
      );
      if (sent.length !== 2) return `the page is sent ${sent.length} times`;
      return textIs(summary, 'alice: 204, alice: page, alice: page; 2 asked')(run);
    }),
  scenario('a full proxy forgets the page that it has kept for longest')
    .from('strangers can ask for any number of pages')
    // There is room for three.
    .play(['a', 'b', 'c', 'd'].flatMap((uri) => [write(uri, 'max-age=9', uri), talk]))
    .play(['a', 'b', 'c', 'd'].flatMap((uri) => [byCookie('alice', uri), talk]))
    .play(['d', 'c', 'b', 'a'].flatMap((uri) => [byCookie('bob', uri), talk]))
    .check(aged('+ + + + 0 0 0 +')),
  scenario('of a page in four languages the proxy keeps three')
    .from('strangers can ask for any number of languages')
    .play(call('carol', putRequest('carol', 'varied', 'news', { uri: 'y' })), talk)
    .play(['en', 'de', 'fr', 'it'].flatMap((language) => [inLanguage('alice', language), talk]))
    .play(['it', 'fr', 'de', 'en'].flatMap((language) => [inLanguage('bob', language), talk]))
    .check(aged('+ + + + 0 0 0 +')),
  scenario('a page that was asked for again is fresh again')
    .from(`${rfc} 4.3.4`)
    .play(second('origin'), get('alice'), talk, second('proxy'), second('proxy'))
    .play(second('origin'), get('bob'), talk, get('carol'), talk)
    .expect(summary, 'alice: first, bob: first, carol: first; 2 asked'),
  scenario('what a proxy may keep need not be for browsers')
    .from(`${rfc} 5.2.2.10: s-maxage`)
    .play(write('y', 's-maxage=9', 'page'), talk, byCookie('alice', 'y'), talk)
    .play(byCookie('alice', 'y'), arrive('Request alice proxy'))
    .expect(summary, 'alice: 204, alice: page, alice: waits; 1 asked'),
  scenario('a page that is the same in all languages replaces each of them')
    .from(`${rfc} 4: the most recent response`)
    .play(call('alice', translated), talk, inLanguage('bob', 'de'), talk, second('bob'))
    .play(inLanguage('bob', 'en'), talk, second('origin'), write('y', 'max-age=1', 'plain'), talk)
    // The German page is too old by now, and the English one is not.
    .play(inLanguage('bob', 'de'), talk, inLanguage('bob', 'en'), talk)
    .expect(
      summary,
      'alice: 204, bob: news in de, bob: news in en, alice: 204, bob: plain, bob: plain; 3 asked',
    ),
  scenario('Bob does not get the password with which Alice has written a page')
    .from('a page has fields of its own, and the request that brings them has others')
    .play(put('alice', 'open', 'new'), talk, get('bob'), talk)
    .check(({ world }) => {
      const { outcome } = world.history.at(-1) ?? {};
      if (outcome?.type !== 'ok') return 'Bob got nothing';
      const { fields } = outcome.output as Response;
      return fieldOf(fields, 'authorization') === undefined ? undefined : 'Bob has got it';
    }),
  scenario('an older answer comes last, and the newer one stays')
    .from(`${rfc} 4: the most recent response, by Date`)
    // The proxy asks for Bob, who does not wait for it, and a second later for Carol.
    .play(get('alice'), talk, second('proxy'), get('bob'))
    .play(arrive('Request bob', 'Response proxy bob'), second('proxy'))
    .play(get('carol'), arrive('Request carol', 'Request proxy origin'), second('origin'))
    .play(arrive('Request proxy origin'), overtake('Response origin proxy'))
    .play(arrive('Response origin proxy', 'Response proxy carol'))
    .play(second('bob'), get('bob'), arrive('Request bob', 'Response proxy bob'))
    .check(aged('+ 1 + 0')),
  scenario('a collapsed request times out, and each waiting user is forwarded')
    .from('request serialization, as Varnish calls it')
    .play(
      ['alice', 'bob', 'carol'].flatMap((user) => [get(user), ...arrive(`Request ${user} proxy`)]),
    )
    .play(timer('proxy', 'wait 0.1'), talk)
    .check(textIs(summary, 'alice: status 504, bob: first, carol: first; 3 asked')),
  scenario('a page that is another one each time is not kept')
    .from(`${rfc} 4.1: Vary: *`)
    .play(call('carol', { ...putRequest('carol', 'open', 'now', { uri: 'y' }), ...anyChoice }))
    .play(talk, byCookie('alice', 'y'), talk, byCookie('bob', 'y'), talk)
    .check(aged('+ +')),
  scenario('a page is fresh until it expires, and one that has expired never is')
    .from(`${rfc} 5.3: Expires`)
    .play(second('origin'), expiring('y', '02'), talk, expiring('z', '00'), talk)
    .play(
      ['alice', 'bob'].flatMap((user) => [byCookie(user, 'y'), talk, byCookie(user, 'z'), talk]),
    )
    .play(second('proxy'), byCookie('carol', 'y'), talk)
    .check(aged('+ + 0 + +')),
  scenario('a page that was deleted is gone, from the proxy as well')
    .from(`${rfc} 4.4`)
    .play(write('y', 'max-age=9', 'page'), talk, byCookie('alice', 'y'), talk)
    .play(call('carol', { method: 'DELETE', uri: 'y', fields: [] }), talk)
    .play(byCookie('bob', 'y'), talk)
    .expect(summary, 'alice: 204, alice: page, carol: 204, bob: 404; 2 asked'),
  scenario('on what condition a page is written is for the origin to know')
    .from('RFC 9110, section 13.1.1: If-Match')
    .play(call('alice', { method: 'PUT', uri: 'y', fields: [['If-Match', '"x"']], body: 'page' }))
    .play(talk)
    .check(({ world }) => {
      const asked = (world.network.everSent as readonly Message[]).filter(
        (one) => one.type === 'Request' && fieldOf(one.request.fields, 'if-match') === '"x"',
      );
      return asked.length === 2 ? undefined : 'the condition is lost on the way';
    }),
  scenario('a page goes on to age in the browser')
    .from(`${rfc} 5.1: Age`)
    .play(write('y', 'max-age=9', 'page'), talk, byCookie('alice', 'y'), talk, second('proxy'))
    .play(byCookie('bob', 'y'), talk, second('bob'), byCookie('bob', 'y'))
    .check(aged('+ 1 2')),
  scenario('Alice keeps her own account page in her browser')
    .from(`${rfc} 5.2.2.7: private`)
    .play(put('alice', 'private', 'account'), settle)
    .play(get('alice'), allTheWay('alice'), get('alice'))
    .expect(summary, 'alice: 204, alice: account for alice, alice: account for alice; 1 asked'),
  scenario('HEAD brings no page, and a method that the origin does not know is refused')
    .from('RFC 9110, sections 9.3.2 and 15.6.2')
    .play(write('y', 'max-age=9', 'page'), talk)
    .play(
      ['HEAD', 'BREW', 'GET'].flatMap((method) => [
        call('alice', { method, uri: 'y', fields: [] }),
        talk,
      ]),
    )
    .expect(summary, 'alice: 204, alice: 200, alice: status 501, alice: page; 1 asked'),
  scenario('the origin crashes when it has written a page, and has it afterwards')
    .from('a success must not overtake its record')
    .play(second('origin'), put('alice', 'open', 'new'), arrive('Request alice'))
    .play(arriveAndDie('Request proxy origin'), restart('origin'))
    .play(timer('proxy', 'wait 0.1'), arrive('Response proxy'), get('bob'), talk)
    .expect(summary, 'alice: status 504, bob: new; 1 asked'),
  scenario('a proxy that has crashed takes no answer for that to another question')
    .from(
      'OpenAI, March 20 ChatGPT outage, 2023: after a cancelled request a connection was one answer behind',
    )
    .play(put('alice', 'private', 'account'), settle)
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(crash('proxy'), restart('proxy'), get('bob'), arrive('Request bob'))
    .play(arrive('Response origin proxy'), lose('Request proxy origin'))
    .play(timer('proxy', 'wait 1.1'), arrive('Response proxy bob'))
    .expect(summary, 'alice: 204, alice: waits, bob: status 504; 2 asked'),
  eachControl,
  byDate,
];
