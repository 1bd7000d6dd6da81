/**
 * Scenarios of clock synchronization. A result `12 in [8, 16] at 11` is the slewed time, the
 * interval and the true time.
 */
import {
  arrive,
  crash,
  cut,
  type Event,
  type FinishedRun,
  loseAll,
  type Move,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { calibrate, now } from './workload.ts';

const servers = ['t1', 't2', 't3'];
const requests = arrive(...servers.map((server) => `TimeRequest alice ${server}`));
const replies = arrive(...servers.map((server) => `TimeReply ${server} alice`));
const start: readonly Event[] = [{ type: 'startClock', delay: 3 }, crash('bob')];
const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });

/** Time passes up to Alice's next poll. */
const nextPoll: readonly (Event | Move)[] = [elapse(100), loseAll, timer('alice', 'poll')];

function readings({ steps }: FinishedRun): string {
  return steps
    .flatMap((step) => {
      const outcome = outcomeIn(step);
      if (outcome?.type !== 'ok') return outcome?.reason ?? [];
      const { earliest, latest, time } = outcome.output as Output;
      return `${time} in [${earliest}, ${latest}] at ${step.after.clock?.now}`;
    })
    .join('; ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a symmetric delay gives the exact offset')
    .from('Cristian 1989; RFC 5905, section 8')
    .play(start, now('alice'), elapse(3), requests, elapse(3), replies, now('alice'))
    .expect(readings, 'not synchronized', '6 in [0, 12] at 6'),
  scenario('an asymmetric delay makes the estimate wrong by half of it, and the interval right')
    .from('RFC 5905, section 8')
    .play(start, requests, elapse(6), replies, now('alice'))
    .expect(readings, '3 in [-3, 9] at 6'),
  scenario('a falseticker is outvoted')
    .from('Marzullo and Owicki 1983')
    .play(start, calibrate('t3', 200), requests)
    .play(arrive('TimeReply t3 alice', 'TimeReply t1 alice'), now('alice'))
    .play(arrive('TimeReply t2 alice'), now('alice'))
    .expect(readings, 'not synchronized', '0 in [-3, 3] at 0'),
  scenario('without a sync the interval widens, and still contains the true time')
    .from('Corbett et al. 2012, section 3')
    .play(start, { type: 'drift', node: 'alice', rate: 0.9 }, requests, replies, now('alice'))
    .play(cut(['alice'], servers), nextPoll, nextPoll, nextPoll, now('alice'))
    .expect(readings, '0 in [-3, 3] at 0', '67 in [57, 77] at 75'),
  scenario('a clock that is ahead is slewed, and does not go back')
    .from('RFC 5905, section 11.3')
    .play(start, elapse(6), requests, replies, nextPoll, now('alice'))
    .play(requests, replies, now('alice'), elapse(13), now('alice'))
    .expect(readings, '10 in [4, 16] at 7', '10 in [4, 10] at 7', '20 in [16, 24] at 20'),
  scenario('a leap second sets the wall clock back, and changes no reading')
    .from('Cloudflare, How and why the leap second affected Cloudflare DNS, 2017')
    .play(start, requests, replies, elapse(5), now('alice'))
    .play({ type: 'jump', node: 'alice', offset: -100 }, now('alice'))
    .expect(readings, '5 in [2, 8] at 5', '5 in [2, 8] at 5'),
];
