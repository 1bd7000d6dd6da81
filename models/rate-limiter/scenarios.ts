/**
 * Scenarios of rate limits. The store's bucket holds three tokens, and each of three limiters has a
 * share of two.
 */
import {
  arrive,
  arriveAndDie,
  copy,
  type Event,
  type FinishedRun,
  lose,
  type Moves,
  restart,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Answer } from '../../impl/rate-limiter/message.ts';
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
  scenario('a sliding window still counts the previous window, less with each tick')
    .from('Cloudflare, 2017')
    .play(take('window'), ticks('window', 3), take('window'), take('window'))
    .play(ticks('window', 1), take('window'), ticks('window', 2), take('window'))
    .expect(answers, 'passed, passed, denied, denied, passed'),
];
