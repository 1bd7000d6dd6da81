/** Scenarios of a chain of caches: what a cache saves, and what it must not do. */
import {
  arrive,
  type FinishedRun,
  overtake,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Message, Response } from '../../impl/http-cache/message.ts';
import { get, put, second } from './workload.ts';

/**
 * `alice: first, bob: 204; 1 GET`: the result of each call, and the number of GET requests to the
 * origin.
 */
function summary({ world }: FinishedRun): string {
  const answers = world.history.map(({ process, outcome }) => {
    if (outcome?.type !== 'ok') return `${process}: ${outcome?.reason ?? 'waits'}`;
    const { status, body } = outcome.output as Response;
    return `${process}: ${body === '' ? status : body}`;
  });
  const reads = (world.network.everSent as readonly Message[]).filter(
    (one) => one.type === 'Request' && one.dest === 'origin' && one.request.method === 'GET',
  );
  return `${answers.join(', ')}; ${reads.length} GET`;
}

/** A miss: from the browser through the proxy to the origin, and back. */
const miss = (user: string) =>
  arrive(
    `Request ${user} proxy`,
    'Request proxy origin',
    'Response origin proxy',
    `Response proxy ${user}`,
  );

/** All messages arrive, and no time passes. */
const deliverAll = work('alice', 'bob', 'carol', 'proxy', 'origin');

const rfc = 'RFC 9111, section';

/** Carol's request passes a response that is still on its way to the proxy. */
const overtakingMiss = [
  ...arrive('Request carol', 'Request proxy origin'),
  overtake('Response'),
  ...arrive('Response proxy carol'),
];

export const scenarios: readonly Scenario[] = [
  scenario('a miss fills the proxy, and the next request is a hit')
    .from(`${rfc} 4`)
    .play(get('alice'), miss('alice'), get('bob'), arrive('Request', 'Response'))
    .expect(summary, 'alice: first, bob: first; 1 GET'),
  scenario('a stale page is served while the proxy revalidates it')
    .from(`RFC 5861, section 3; ${rfc} 4.3`)
    .play(get('alice'), miss('alice'), second, timer('origin', 'second'), get('bob'))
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
  scenario('Vary keeps the languages apart')
    .from(`${rfc} 4.1`)
    .play(put('alice', 'varied', 'news'), deliverAll)
    .play(get('alice'), miss('alice'), get('bob'), deliverAll)
    .expect(summary, 'alice: 204, alice: news in en, bob: news in de; 2 GET'),
  scenario('a response that is overtaken by a write is not stored')
    .from(`${rfc} 4.4, says nothing about responses in flight`)
    .play(get('alice'), arrive('Request alice', 'Request proxy origin'))
    .play(put('carol', 'open', 'new'), overtakingMiss)
    .play(arrive('Response origin proxy', 'Response proxy alice'), get('carol'), deliverAll)
    .expect(summary, 'alice: first, carol: 204, carol: new; 2 GET'),
];
