/** Scenarios of the pipeline and of its alerts. */
import {
  arrive,
  type FinishedRun,
  lose,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Answer } from '../../impl/slo-alerting/message.ts';
import { collectorOf } from './scopes.ts';
import { ask, count, flush, take } from './workload.ts';

/**
 * The answers to the queries, such as `3 requests, 1 bad`. The model's condition checks their
 * quantiles.
 */
function answers({ world }: FinishedRun): string {
  return world.history
    .flatMap(({ outcome }) => (outcome?.type === 'ok' ? [outcome.output as Answer | null] : []))
    .flatMap((one) =>
      one?.requests === undefined ? [] : `${one.requests} requests, ${one.bad} bad`,
    )
    .join('; ');
}

/** One character for each evaluation: `.` inactive, `!` firing, `a` acknowledged. */
function alerts({ steps }: FinishedRun): string {
  const signs = { quiet: '.', rings: '!', taken: 'a' };
  return steps
    .filter(({ event }) => event.type === 'timer' && event.timer === 'beat')
    .map(({ after }) => signs[collectorOf(after).watches.get('shop')?.page ?? 'quiet'])
    .join('');
}

const push = timer('h1', 'push');
const evaluate = timer('collector', 'beat');
const all = work('h1', 'h2', 'alice', 'collector');
const query: Moves = [ask('alice'), all];
const delivered = arrive('Push', 'Added');

/** One evaluation interval with these numbers of good and bad requests. */
function interval(good: number, bad = 0): Moves {
  return [
    ...(good > 0 ? [count('h1', 10, { requests: good })] : []),
    ...(bad > 0 ? [count('h1', 10, { requests: bad, bad: true })] : []),
    push,
    work('h1', 'collector'),
    evaluate,
  ];
}

const workbook = 'The Site Reliability Workbook, chapter 5';

export const scenarios: readonly Scenario[] = [
  scenario('the histograms of two hosts are merged')
    .from('Masson, Rim and Lee 2019')
    .play(count('h1', 10), flush('h1'), delivered)
    .play(count('h2', 900, { bad: true }), flush('h2'), delivered, ask('alice', 1), all)
    .expect(answers, '2 requests, 1 bad'),
  scenario('a retransmitted delta is counted once')
    .from('at-least-once delivery')
    .play(count('h1', 10), push, arrive('Push'), lose('Added'), push, delivered, query)
    .expect(answers, '1 requests, 0 bad'),
  scenario("a restart resets a host's sequence numbers, and its new epoch tells them apart")
    .from('counter resets in Prometheus')
    .play(count('h1', 10), flush('h1'), delivered, reboot('h1'))
    .play(count('h1', 20, { bad: true }), flush('h1'), delivered, query)
    .expect(answers, '2 requests, 1 bad'),
  scenario('an outage pages until an engineer acknowledges it')
    .from(workbook)
    .play(interval(0, 2), lose('Page alice', 'Page bob'), evaluate)
    .play(arrive('Page alice'), take('alice'), arrive('Taken'), interval(8))
    .expect(alerts, '!!.'),
  scenario('missing data pages')
    .from('an outage that takes the monitoring with it')
    .play(interval(1), evaluate, evaluate, arrive('Page alice'), interval(1))
    .expect(alerts, '..!.'),
];
