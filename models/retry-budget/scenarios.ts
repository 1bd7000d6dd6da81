/**
 * Scenarios of deadlines, retries and hedges. Each call deposits one token, and a retry or hedge
 * costs two.
 */
import {
  arrive,
  crash,
  type FinishedRun,
  lose,
  type Move,
  type Moves,
  type NodeId,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { attemptsMadeIn } from './scopes.ts';
import { ask } from './workload.ts';

/** All messages arrive, and no timer fires. */
const deliver = work('alice', 'bob', 'carol', 'dave', 'front', 's1', 's2');
const finishes = (server: NodeId): Moves => [timer(server, 'work'), deliver];
/** A successful call, which deposits a token. */
const deposit = (body: string): Moves => [ask('dave', body), deliver, ...finishes('s1')];
/** The timeout or backoff of the client's first call ends. */
const waitEnds = (client: NodeId) => timer('front', `wait 1 ${client}`);
const allWaitsEnd: Move = ({ nodes }) =>
  ['alice', 'bob']
    .filter((client) => nodes.get('front')?.timers.has(`wait 1 ${client}`))
    .map(waitEnds);

/** `alice: ok; attempts: 1` */
function summary({ world }: FinishedRun): string {
  const outcomes = world.history.map((one) => `${one.process}: ${one.outcome?.type ?? 'open'}`);
  return [...outcomes, `attempts: ${attemptsMadeIn(world)}`].join('; ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a call carries its deadline to the server')
    .from('Site Reliability Engineering, chapter 22: deadline propagation')
    .play(ask('alice', 'o1'), deliver, finishes('s1'))
    .expect(summary, 'alice: ok', 'attempts: 1'),
  scenario('a queued call expires, and is retried')
    .from('Site Reliability Engineering, chapter 22')
    .play(ask('bob', 'o1'), deliver, ask('alice', 'o2'), deliver)
    .play(timer('s1', 'late 2 front'), deliver, finishes('s1'))
    .play(waitEnds('alice'), deliver, finishes('s1'))
    .expect(summary, 'bob: ok', 'alice: ok', 'attempts: 3'),
  scenario('a hedge wins, and the slow attempt is cancelled')
    .from('Dean and Barroso, The Tail at Scale, 2013')
    .play(ask('bob', 'o1'), deliver, ask('alice', 'a1'), deliver)
    .play(timer('front', 'hedge 1 alice'), deliver, finishes('s2'), finishes('s1'))
    .expect(summary, 'bob: ok', 'alice: ok', 'attempts: 3'),
  scenario('a response is lost, and a call that is not idempotent is not retried')
    .from('RFC 9110, section 9.2.2')
    .play(deposit('o12'), ask('alice', 'o1'), deliver, timer('s1', 'work'), lose('Response s1'))
    .play(waitEnds('alice'), deliver)
    .settle()
    .expect(summary, 'dave: ok', 'alice: info', 'attempts: 2'),
  scenario('in an outage, two calls pay for one retry')
    .from('Site Reliability Engineering, chapter 21: retry budgets')
    .play(crash('s1'), ask('alice', 'a1'), ask('bob', 'a2'), arrive('Request alice', 'Request bob'))
    .play(Array(4).fill(allWaitsEnd), deliver)
    .expect(summary, 'alice: info', 'bob: info', 'attempts: 3'),
  scenario('a call with too little time is refused before any work')
    .from('Site Reliability Engineering, chapter 22')
    .play(ask('alice', 'a1', { left: 8 }), deliver, ask('bob', 'a2', { left: 12 }), deliver)
    .play(ask('carol', 'a3', { left: 13 }), deliver, finishes('s1'))
    .expect(summary, 'alice: fail', 'bob: fail', 'carol: ok', 'attempts: 2'),
];
