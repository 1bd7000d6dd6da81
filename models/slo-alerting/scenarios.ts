/** Scenarios of the pipeline and of its alerts. */
import {
  arrive,
  arriveAndDie,
  type FinishedRun,
  giveUp,
  lose,
  type Moves,
  overtake,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import type { Answer } from '../../impl/slo-alerting/message.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { type Cluster, collectorOf, fixed, objective, protocolFor } from './scopes.ts';
import { ask, count, flush, take } from './workload.ts';

/** The answers to the queries, such as `3 requests, 1 bad`. The model's condition checks their quantiles. */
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
const toAlice = work('alice', 'collector');
const acknowledge: Moves = [toAlice, take('alice'), toAlice];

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
const times = (number: number, moves: Moves): Moves => Array(number).fill(moves).flat();

const outcomes = ({ world }: FinishedRun): string =>
  world.history.map(({ outcome }) => outcome?.type).join(' ');

const withWindows = (long: number, short: number): Cluster => ({
  ...fixed,
  services: [['shop', { ...objective, rules: [{ burn: 1, long, short }] }]],
});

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
  scenario('a late delta of an earlier epoch is ignored, although its sequence number is higher')
    .from('counter resets in Prometheus')
    .play(count('h1', 10), push, delivered, count('h1', 10, { bad: true }), push, reboot('h1'))
    .play(count('h1', 20), push, overtake('Push'), query)
    .expect(answers, '2 requests, 0 bad'),
  scenario('an abandoned flush has an unknown outcome')
    .from('a timeout is not a failure')
    .play(count('h1', 10), flush('h1'), giveUp('h1'), delivered)
    .expect(outcomes, 'ok info'),
  scenario('a restarted host needs only its last record')
    .from('compaction')
    .play(reboot('h1'), reboot('h1'))
    .expect(compactedCount('h1'), '3 records compact to 1'),
  scenario('the collector crashes between its record and its acknowledgement')
    .from('a deduplication table must be durable')
    .play(count('h1', 10), push, arriveAndDie('Push', 1), restart('collector'), push, all, query)
    .expect(answers, '1 requests, 0 bad'),
  scenario('an outage pages until an engineer acknowledges it')
    .from(workbook)
    .play(interval(0, 2), lose('Page alice', 'Page bob'), evaluate)
    .play(arrive('Page alice'), take('alice'), arrive('Taken'), interval(8))
    .expect(alerts, '!!.'),
  scenario('missing data pages')
    .from('an outage that takes the monitoring with it')
    .play(interval(1), evaluate, evaluate, arrive('Page alice'), interval(1))
    .expect(alerts, '..!.'),
  scenario('an outage is resolved within the short window')
    .from(workbook)
    .play(times(4, interval(2)), times(3, interval(0, 2)), acknowledge)
    .play(times(2, interval(0, 2)), times(5, interval(2)))
    .expect(alerts, '.....!!aaaa...'),
  scenario('the slow rule notices a moderate error rate')
    .from(workbook)
    .play(times(8, interval(4)), times(9, interval(3, 1)), times(4, interval(4)))
    .expect(alerts, '...............!!....'),
  scenario('one failure at night does not page')
    .from(`${workbook}: low-traffic services`)
    .play(interval(0), interval(0, 1), interval(0))
    .expect(alerts, '...'),
  scenario('a brief spike does not page')
    .from(workbook)
    .play(times(4, interval(4)), interval(0, 4), interval(4))
    .expect(alerts, '......'),
  scenario('a gap in the data does not resolve an alert')
    .from('an alert that resolves when its data is missing')
    .play(times(2, interval(0, 2)), times(2, interval(2)), evaluate, interval(2))
    .expect(alerts, '!!!!!.'),
  scenario('the acknowledgement of an earlier incident does not stop a new page')
    .from('a delayed acknowledgement')
    .play(interval(0, 2), toAlice, interval(8), interval(0, 20))
    .play(take('alice'), overtake('Taken'), interval(0, 2))
    .expect(alerts, '!.!!'),
  scenario('a late page of an earlier incident is ignored')
    .from('reordered messages')
    .play(interval(0, 2), interval(8), interval(0, 20), overtake('Page alice'), acknowledge)
    .play(tryInput('h1', { type: 'give up' }), interval(0, 2))
    .expect(alerts, '!.!a'),
  refusedOptions(
    protocolFor,
    [
      [{ ...fixed, error: 0 }, 'error must be between'],
      [{ ...fixed, error: 1 }, 'error must be between'],
      [withWindows(2, 0), 'windows must be'],
      [withWindows(2, 3), 'windows must be'],
      [withWindows(2.5, 1), 'windows must be'],
    ],
    [withWindows(1, 1)],
  ),
];
