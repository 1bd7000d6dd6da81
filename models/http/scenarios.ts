/** Scenarios of HTTP: how connections fail, and what a client concludes. */
import { arrive, call, crash, giveUp, type Scenario, scenario, tryInput } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import type { Message } from '../../impl/http/message.ts';
import { DirectNode } from '../lib/direct-node.ts';
import { closeIdle, done, newestDone, served, summary, timeOut, tooSlow } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { originScenarios } from './origin-scenarios.ts';
import { server } from './scope.ts';
import { get, post, put, sendAway } from './workload.ts';

const keepAlive = 'github.com/nodejs/node/issues/52649: the keep-alive race';
const retries = 'RFC 9110, section 9.2.2: idempotent methods';

/** The outcome of a PUT whose connection is reset, and whose retry gets this status. */
function outcomeOfRetry(status: number): string | undefined {
  const client = new DirectNode<Message>(http({ clients: ['alice'], server, workMax: 1 }), 'alice');
  const envelope = { source: server, dest: 'alice' };
  client.invoke({ method: 'PUT', path: 'a', ifMatch: '"1"' });
  client.deliver({ ...envelope, type: 'Reset', connection: 1 });
  const response = { ...envelope, type: 'Response', connection: 2, response: { status } } as const;
  return client.deliver(response).find((effect) => effect.kind === 'complete')?.outcome.type;
}

export const scenarios: readonly Scenario[] = [
  scenario('two requests share one connection')
    .from('RFC 9112, section 9.3: persistence')
    .play(served(post('alice', 'milk')), served(get('alice')))
    .expect(summary, 'alice: 200 "1"', 'alice: 200 "1" milk'),
  scenario('the keep-alive timeout races with a POST, whose outcome is unknown')
    .from(keepAlive)
    .play(served(get('alice')), closeIdle('alice'), post('alice', 'milk'))
    .play(arrive('Reset alice', 'Request alice', 'Reset alice'))
    .expect(summary, 'alice: 200 "0" ', 'alice: the connection broke'),
  scenario('the keep-alive timeout races with a GET, which is retried')
    .from(keepAlive)
    .play(served(post('alice', 'milk')), closeIdle('alice'), get('alice'))
    .settle()
    .expect(summary, 'alice: 200 "1"', 'alice: 200 "1" milk'),
  scenario('a POST times out after it took effect, and is not retried')
    .from(retries)
    .play(post('alice', 'milk'), arrive('Request alice'), done('alice'), timeOut('alice'))
    .settle()
    .play(served(get('bob')))
    .expect(summary, 'alice: the connection broke', 'bob: 200 "1" milk'),
  scenario('a POST after the last request of a GOAWAY is retried')
    .from('RFC 9113, section 6.8: later streams can be retried safely')
    .play(served(get('alice')), sendAway('alice'), post('alice', 'milk'))
    .play(arrive('GoAway alice'))
    .settle()
    .expect(summary, 'alice: 200 "0" ', 'alice: 200 "1"'),
  scenario('a POST that was accepted before a GOAWAY is completed, and not retried')
    .from('RFC 9113, section 6.8: earlier streams may still complete')
    .play(post('alice', 'milk'), arrive('Request alice'), sendAway('alice'), arrive('GoAway alice'))
    .settle()
    .play(served(get('bob')))
    .expect(summary, 'alice: 200 "1"', 'bob: 200 "1" milk'),
  scenario('a retry is not retried')
    .from(retries)
    .play(crash(server), get('alice'), timeOut('alice'), timeOut('alice'))
    .expect(summary, 'alice: the connection broke'),
  scenario('If-Match prevents a lost update')
    .from('RFC 9110, section 13.1.1')
    .play(served(put('alice', '"0"', 'milk')), served(put('bob', '"0"', 'eggs')))
    .play(served(get('bob')))
    .expect(summary, 'alice: 200 "1"', 'bob: 412', 'bob: 200 "1" milk'),
  scenario('a weak ETag never satisfies If-Match')
    .from('RFC 9110, section 13.1.1: the strong comparison')
    .play(served(post('alice', 'milk')), served(put('carol', '"1"', 'tea')))
    .play(served(put('bob', 'W/"1"', 'eggs')), served(get('carol')))
    .expect(summary, 'alice: 200 "1"', 'carol: 200 "2"', 'bob: 412', 'carol: 200 "2" tea'),
  scenario('a 412 for a retried PUT does not mean that the PUT failed')
    .from(retries)
    .play(put('alice', '"0"', 'milk'), arrive('Request alice'), done('alice'), timeOut('alice'))
    .settle()
    .play(served(get('alice')))
    .expect(summary, 'alice: the status is 412', 'alice: 200 "1" milk'),
  scenario('a PUT with If-None-Match is not retried, and one without a precondition gets 428')
    .from('RFC 9110, section 13.1.2; RFC 6585, section 3')
    .play(call('alice', { method: 'PUT', path: 'a', body: 'milk', ifNoneMatch: '"7"' }))
    .play(arrive('Request alice'), done('alice'), timeOut('alice'))
    .settle()
    .play(served(call('bob', { method: 'PUT', path: 'a', body: 'tea' })), served(get('bob')))
    .expect(summary, 'alice: the connection broke', 'bob: 428', 'bob: 200 "1" milk'),
  scenario('a PUT whose If-Match could match twice is not retried')
    .from('RFC 9110, section 13.1.1')
    .play(put('alice', '*', 'milk'), arrive('Request alice'), done('alice'), timeOut('alice'))
    .settle()
    .play(put('bob', '"1", "2"', 'tea'), arrive('Request bob'), done('bob'), timeOut('bob'))
    .settle()
    .play(served(get('carol')))
    .expect(
      summary,
      'alice: the connection broke',
      'bob: the connection broke',
      'carol: 200 "2" tea',
    ),
  scenario('the response to an abandoned request is not taken for the next one')
    .from('openai.com/index/march-20-chatgpt-outage: a cancelled request left its response behind')
    .play(served(post('bob', 'milk', 'b')), get('alice', 'b'), arrive('Request alice'))
    .play(giveUp('alice'), get('alice'), arrive('Request alice'), newestDone('alice'))
    .play(done('alice'), arrive('Response alice', 'Response alice'))
    // Giving up after the response changes nothing.
    .play(tryInput('alice', { type: 'give up' }))
    .expect(summary, 'bob: 200 "1"', 'alice: no answer', 'alice: 200 "0" '),
  scenario('a request gets a 500, and takes effect all the same')
    .from('RFC 9110, section 15.6')
    .play(post('alice', 'milk'), arrive('Request alice'), tooSlow('alice'))
    .play(arrive('Response alice'), done('alice'), served(get('bob')))
    .expect(summary, 'alice: the status is 500', 'bob: 200 "1" milk'),
  scenario('the handlers of abandoned connections keep their slots')
    .from('CVE-2023-44487, HTTP/2 rapid reset')
    .play(get('alice'), arrive('Request alice'), timeOut('alice'))
    .play(arrive('Request alice'), timeOut('alice'))
    .play(get('alice'), arrive('Request alice'), giveUp('alice'))
    .play(post('alice', 'milk'), arrive('Request alice', 'GoAway alice'))
    .play(done('alice'), arrive('Request alice'), newestDone('alice'), arrive('Response alice'))
    .expect(summary, 'alice: the connection broke', 'alice: no answer', 'alice: 200 "1"'),
  scenario('responses do not pile up behind a slow request')
    .from('RFC 9112, section 9.3.2: head-of-line blocking')
    .play(get('alice'), arrive('Request alice'), giveUp('alice'), get('alice'))
    .play(arrive('Request alice'), newestDone('alice'), giveUp('alice'), get('alice'))
    .play(arrive('Request alice'), newestDone('alice'), giveUp('alice'), post('alice', 'milk'))
    .play(arrive('Request alice', 'GoAway alice', 'Request alice'), newestDone('alice'))
    .play(arrive('Response alice'))
    .expect(summary, ...Array(3).fill('alice: no answer'), 'alice: 200 "1"'),
  scenario('a retried write that is refused has an unknown outcome')
    .from('RFC 9110, section 9.2.2: the first copy may have taken effect')
    .expect(() => [399, 400, 412].map(outcomeOfRetry).join(' '), 'ok info info'),
  ...originScenarios,
  ...optionScenarios,
];
