/**
 * Scenarios: how messages are delivered, repeated and dead-lettered, and how a consumer group
 * rebalances.
 */
import {
  arrive,
  type Event,
  type FinishedRun,
  type Moves,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Consumed, Processed, QueueMessage } from '../../impl/message-broker/message.ts';
import { recordsIn } from '../lib/step-io.ts';
import { logOf, messagesIn } from './log.ts';
import { append, fail, redrive, send } from './workload.ts';

const stored = (who: string, body: string, message?: Partial<QueueMessage>): Moves => [
  send(who, body, message),
  ...arrive(`Send ${who}`, `Sent ${who}`),
];
const takes = (who: string): Moves => arrive(`Receive ${who}`, `Deliver ${who}`);
const finishes = (who: string): Event => timer(who, 'work');
const works = (who: string): Moves => [
  ...takes(who),
  finishes(who),
  ...arrive(`Acknowledge ${who}`),
];
const fails = (who: string): Moves => [...takes(who), fail(who), ...arrive(`GiveBack ${who}`)];
const timeout = timer('broker', '1 jobs');

const appended = (body: string): Moves => [
  append('alice', body, { key: 'alice' }),
  ...arrive('Append alice', 'Appended alice'),
];
const joins = (who: string): Moves => arrive(`Join ${who}`, `Assign ${who}`);
const reads = (who: string): Moves => arrive(`Fetch ${who}`, `Batch ${who}`);

/**
 * `dave a, erin a; a done`: who processed what, and then the places of the messages, or the
 * commits.
 */
function summary({ world, steps }: FinishedRun): string {
  const work = steps.flatMap(({ node, effects }) =>
    recordsIn<Processed | Consumed>(effects).flatMap((record) => {
      const isWork = record.type === 'processed' || record.type === 'consumed';
      return isWork ? [`${node} ${record.body}`] : [];
    }),
  );
  const places = messagesIn(world).map(({ body, place }) => `${body} ${place}`);
  const commits = logOf(world).flatMap((record) =>
    record.type === 'committed' ? [`${record.member} commits ${record.offset}`] : [],
  );
  return `${work.join(', ')}; ${[...places, ...commits].join(', ')}`;
}

const patterns = 'Hohpe and Woolf, Enterprise Integration Patterns, 2003';
const kafka = 'Apache Kafka documentation, the consumer group protocol';

export const scenarios: readonly Scenario[] = [
  scenario('a message is sent, processed and acknowledged')
    .from(`${patterns}: Point-to-Point Channel`)
    .play(stored('alice', 'a'), works('dave'))
    .expect(summary, 'dave a; a done'),
  scenario('a consumer crashes before it acknowledges, and the work is done twice')
    .from(`${patterns}: Idempotent Receiver`)
    .play(stored('alice', 'a'), takes('dave'), { ...finishes('dave'), crashAfter: 1 } as Event)
    .settle()
    .expect(summary, 'dave a, dave a; a done'),
  scenario('a slow consumer acknowledges with an old receipt, and is ignored')
    .from('OptimalBits/bull, issue 308: a job whose lock has expired is completed by its old owner')
    .play(stored('alice', 'a'), takes('dave'), timeout, takes('erin'))
    .play(finishes('dave'), arrive('Acknowledge dave'), finishes('erin'))
    .play(arrive('Acknowledge erin'))
    .expect(summary, 'dave a, erin a; a done'),
  scenario('a poison message becomes a dead letter, its group continues, and it is redriven')
    .from(`${patterns}: Dead Letter Channel`)
    .play(stored('alice', 'poison'), stored('alice', 'b'), takes('dave'), arrive('Receive erin'))
    .play(fail('dave'), arrive('GiveBack dave'), fails('dave'), works('dave'))
    .play(redrive(1), works('dave'))
    .expect(summary, 'dave b, dave poison; poison done, b done'),
  scenario('a second member joins, and takes over a partition at its committed offset')
    .from(kafka)
    .play(appended('a'), joins('grace'), reads('grace'), arrive('Join heidi'))
    .play(arrive('Fetch grace', 'Rejoin grace', 'Join grace', 'Assign heidi'))
    .play(appended('b'), reads('heidi'), arrive('Fetch heidi'))
    .expect(summary, 'grace a, heidi b; grace commits 1, heidi commits 2'),
  scenario('a zombie commits after its session has expired, and is fenced')
    .from(kafka)
    .play(appended('a'), joins('grace'), reads('grace'), timer('broker', 'session grace billing'))
    .play(joins('heidi'), arrive('Fetch grace', 'Rejoin grace'), reads('heidi'))
    .play(arrive('Fetch heidi'))
    .expect(summary, 'grace a, heidi a; heidi commits 1'),
];
