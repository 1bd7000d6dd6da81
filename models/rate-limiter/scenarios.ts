/** Scenarios of rate limits. The store's bucket holds three tokens, and each of three limiters has a share of two. */
import {
  arrive,
  arriveAndDie,
  copy,
  type Event,
  type FinishedRun,
  lose,
  type Moves,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Answer, Setting } from '../../impl/rate-limiter/message.ts';
import { rateLimiter } from '../../impl/rate-limiter/rate-limiter.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { replayed } from './scopes.ts';
import { take } from './workload.ts';

const ticks = (node: string, count: number): readonly Event[] =>
  Array<Event>(count).fill(timer(node, 'tick'));
/** The report period ends. */
const report = timer('l1', 'report');
const refill: Moves = [report, ...arrive('Report l1', 'Refill l1')];

/** `passed, denied, wait 2` */
function answers({ world }: FinishedRun): string {
  const texts = world.history.map(({ outcome }) => {
    const answer = (outcome?.type === 'ok' ? outcome.output : outcome?.reason) as Answer;
    return typeof answer === 'object' ? `wait ${answer.wait}` : answer;
  });
  return texts.join(', ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a limiter spends its share, and the store refills it as far as the bucket allows')
    .from('Google Doorman')
    .play(take('l1', 2), take('l1'), refill, take('l1', 2), refill, take('l1'), take('l1'))
    .expect(answers, 'passed, denied, passed, passed, denied'),
  scenario('while the store is unreachable, a limiter fails open up to a quota')
    .from('a store outage')
    .play(take('l1', 2), report, lose('Report l1'), take('l1'))
    .play(report, take('l1'), take('l1'))
    .expect(answers, 'passed, denied, passed, denied'),
  scenario('a repeated report and a duplicated refill each count once')
    .from('at-least-once delivery')
    .play(take('l1', 2), report, arrive('Report l1'), lose('Refill l1'))
    .play(report, arrive('Report l1'), copy('Refill l1'), arrive('Refill l1'))
    .play(take('l1', 2), arrive('Refill l1'), take('l1'))
    .expect(answers, 'passed, passed, denied'),
  scenario('the store crashes after its first write, and the key is not blocked')
    .from('the Redis documentation of INCR, pattern "rate limiter"')
    .play(take('l1', 2), report, arriveAndDie('Report l1'), restart('store'))
    .settle()
    .play(take('l1', 2))
    .expect(answers, 'passed, passed'),
  scenario("the store's clock continues after a restart")
    .from('a clock that jumps back')
    .play(take('l1', 2), refill, ticks('store', 2), take('l1', 2), refill, reboot('store'))
    .play(ticks('store', 4), take('l1', 2), refill, take('l1', 2))
    .expect(answers, 'passed, passed, passed, passed'),
  scenario('a token bucket admits a burst, and says how long to wait')
    .from('RFC 6585: 429 Too Many Requests')
    .play(take('bucket', 3), take('bucket'), ticks('bucket', 2))
    .play(take('bucket'), take('bucket', 2), take('bucket', 4))
    .expect(answers, 'passed, wait 2, passed, wait 3, at most 3 at once'),
  scenario('a sliding window still counts the previous window, less with each tick')
    .from('Cloudflare, 2017')
    .play(take('window'), ticks('window', 3), take('window'), take('window'))
    .play(ticks('window', 1), take('window'), ticks('window', 2), take('window'))
    .expect(answers, 'passed, passed, denied, denied, passed'),
  scenario('a limiter says when a request can never pass')
    .from('the option share')
    .play(take('l1', 3), take('l1', 2))
    .expect(answers, 'at most 2 at once, passed'),
  refusedOptions<Partial<Setting>>(
    (options) => rateLimiter({ ...replayed, ...options }),
    [
      [{ share: -1 }, 'non-negative integers'],
      [{ reportTicks: 0 }, 'reportTicks'],
      [{ rate: { ...replayed.rate, tokens: 0 } }, 'rate.tokens'],
      [{ rate: { ...replayed.rate, ticks: 0 } }, 'rate.ticks'],
    ],
    [{ alone: 0, reportTicks: 1 }],
  ),
];
