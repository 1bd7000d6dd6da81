/** Scenarios of HTTP: how connections fail, and what a client concludes. */
import { arrive, giveUp, type Scenario, scenario } from 'lockstep/model';
import { closeIdle, done, newestDone, served, summary, timeOut, tooSlow } from './moves.ts';
import { get, post, put } from './workload.ts';

const keepAlive = 'github.com/nodejs/node/issues/52649: the keep-alive race';

const retries = 'RFC 9110, section 9.2.2: idempotent methods';

export const scenarios: readonly Scenario[] = [
  scenario('two requests share one connection')
    .from('RFC 9112, section 9.3: persistence')
    .play(served(post('alice', 'milk')), served(get('alice')))
    .expect(summary, 'alice: 200 "1"', 'alice: 200 "1" milk'),
  scenario('the keep-alive timeout races with a POST, whose outcome is unknown')
    .from(keepAlive)
    .play(served(get('alice')), closeIdle('alice'), post('alice', 'milk'))
    .play(arrive('Reset alice', 'Request alice', 'Reset alice'))
    .expect(summary, 'alice: 200 "0" ', 'alice: unknown'),
  scenario('a POST times out after it took effect, and is not retried')
    .from(retries)
    .play(post('alice', 'milk'), arrive('Request alice'), done('alice'), timeOut('alice'))
    .settle()
    .play(served(get('bob')))
    .expect(summary, 'alice: unknown', 'bob: 200 "1" milk'),
  scenario('If-Match prevents a lost update')
    .from('RFC 9110, section 13.1.1')
    .play(served(put('alice', '"0"', 'milk')), served(put('bob', '"0"', 'eggs')))
    .play(served(get('bob')))
    .expect(summary, 'alice: 200 "1"', 'bob: 412', 'bob: 200 "1" milk'),
  scenario('the response to an abandoned request is not taken for the next one')
    .from('openai.com/index/march-20-chatgpt-outage: a cancelled request left its response behind')
    .play(served(post('bob', 'milk', 'b')), get('alice', 'b'), arrive('Request alice'))
    .play(giveUp('alice'), get('alice'), arrive('Request alice'), newestDone('alice'))
    .play(done('alice'), arrive('Response alice', 'Response alice'))

    .expect(summary, 'bob: 200 "1"', 'alice: unknown', 'alice: 200 "0" '),
  scenario('a request gets a 500, and takes effect all the same')
    .from('RFC 9110, section 15.6')
    .play(post('alice', 'milk'), arrive('Request alice'), tooSlow('alice'))
    .play(arrive('Response alice'), done('alice'), served(get('bob')))
    .expect(summary, 'alice: unknown', 'bob: 200 "1" milk'),
];
