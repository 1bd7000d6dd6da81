/** Scenarios: how messages are delivered, repeated and dead-lettered, and how a consumer group rebalances. */
import {
  arrive,
  copy,
  type Event,
  type FinishedRun,
  lose,
  type Moves,
  overtake,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type {
  Consumed,
  Message,
  Processed,
  QueueMessage,
} from '../../impl/message-broker/message.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { persistsFirst } from '../lib/step-io.ts';
import { logOf, messagesIn } from './log.ts';
import { optionScenarios } from './option-scenarios.ts';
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

/** `dave a, erin a; a done`: who processed what, and then the places of the messages, or the commits. */
function summary({ world, steps }: FinishedRun): string {
  const work = steps.flatMap(({ node, effects }) =>
    effects.flatMap((effect) => {
      const record =
        effect.kind === 'persist' ? (effect.record as Processed | Consumed) : undefined;
      const isWork = record?.type === 'processed' || record?.type === 'consumed';
      return isWork ? [`${node} ${record.body}`] : [];
    }),
  );
  const places = messagesIn(world).map(({ body, place }) => `${body} ${place}`);
  const commits = logOf(world).flatMap((record) =>
    record.type === 'committed' ? [`${record.member} commits ${record.offset}`] : [],
  );
  return `${work.join(', ')}; ${[...places, ...commits].join(', ')}`;
}

const timersOf =
  (node: string) =>
  ({ world }: FinishedRun): string =>
    [...(world.nodes.get(node)?.timers.keys() ?? [])].join(', ');

/** The timers that the last step has set, and the types of the messages that it has sent. */
function lastStep({ steps }: FinishedRun): string {
  const effects = (steps.at(-1)?.effects ?? []).flatMap((effect) => {
    if (effect.kind === 'send') return [(effect.message as Message).type];
    return effect.kind === 'setTimer' ? [effect.timer] : [];
  });
  return effects.join(', ') || 'nothing';
}

const sqs = 'Amazon SQS Developer Guide';
const patterns = 'Hohpe and Woolf, Enterprise Integration Patterns, 2003';
const kafka = 'Apache Kafka documentation, the consumer group protocol';
const noise = ['n1', 'n2', 'n3', 'n4'];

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
  scenario('a confirmation is lost, and the message is stored once')
    .from(`${sqs}, FIFO queues: deduplication ids`)
    .play(send('alice', 'a'), arrive('Send alice'), lose('Sent alice'))
    .play(timer('alice', 'retry'), arrive('Send alice', 'Sent alice'), works('dave'))
    .expect(summary, 'dave a; a done'),
  scenario('a poison message becomes a dead letter, its group continues, and it is redriven')
    .from(`${patterns}: Dead Letter Channel`)
    .play(stored('alice', 'poison'), stored('alice', 'b'), takes('dave'), arrive('Receive erin'))
    .play(fail('dave'), arrive('GiveBack dave'), fails('dave'), works('dave'))
    .play(redrive(1), works('dave'))
    .expect(summary, 'dave b, dave poison; poison done, b done'),
  scenario('a noisy tenant has a backlog, and the quiet one is served third')
    .from('Yanacek, Avoiding insurmountable queue backlogs')
    .play(...noise.map((body) => stored('alice', body)), stored('carol', 'q'))
    .play(works('dave'), works('dave'), works('dave'))
    .expect(summary, 'dave n1, dave n2, dave q; n1 done, n2 done, n3 waiting, n4 waiting, q done'),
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
  scenario('a delayed join does not end the wait for a member that still owns partitions')
    .from('duplicated and delayed requests')
    .play(appended('a'), copy('Join grace'), joins('grace'), arrive('Fetch grace'))
    .play(arrive('Join heidi'), overtake('Join grace'), arrive('Batch grace', 'Fetch grace'))
    .expect(summary, 'grace a; grace commits 1'),
  scenario('among the tenants that have a turn, the oldest message is first')
    .from('FairBroker.tla')
    .play(stored('carol', 'q'), stored('alice', 'n'), works('dave'))
    .expect(summary, 'dave q; q done, n waiting'),
  scenario('a restarted broker has visibility timeouts only for the messages in flight')
    .from(`${sqs}: visibility timeout`)
    .play(stored('alice', 'a'), stored('alice', 'b'), takes('dave'), reboot('broker'))
    .expect(timersOf('broker'), '1 jobs'),
  scenario('a restarted consumer ignores a copy of the last delivery that it has processed')
    .from(`${patterns}: Idempotent Receiver`)
    .play(...['a', 'b', 'c'].map((body) => stored('alice', body)), works('dave'), works('dave'))
    .play(arrive('Receive dave'), copy('Deliver dave'), arrive('Deliver dave'), finishes('dave'))
    .play(reboot('dave'), arrive('Deliver dave'))
    .expect(timersOf('dave'), 'ask'),
  scenario('a lost assignment is sent again, and is durable before the first fetch')
    .from(kafka)
    .play(arrive('Join grace'), lose('Assign grace'), timer('grace', 'heartbeat'), joins('grace'))
    .check(({ steps }) =>
      persistsFirst(steps.at(-1) ?? { effects: [] }) ? undefined : 'grace fetches first',
    ),
  scenario('a member that waits for a rebalance renews its session by joining again')
    .from(kafka)
    .play(joins('grace'), arrive('Join heidi'), timer('heidi', 'heartbeat'), arrive('Join heidi'))
    .expect(lastStep, 'session heidi billing'),
  scenario('a member ignores a second request to rejoin')
    .from('duplicated and delayed requests')
    .play(joins('grace'), arrive('Join heidi', 'Fetch grace'), copy('Rejoin grace'))
    .play(arrive('Rejoin grace', 'Rejoin grace'))
    .expect(lastStep, 'nothing'),
  scenario('a member whose session has expired is fenced before the next generation begins')
    .from(kafka)
    .play(appended('a'), joins('grace'), reads('grace'), timer('broker', 'session grace billing'))
    .play(arrive('Fetch grace'))
    .expect(summary, 'grace a; '),
  scenario("a member's compaction keeps its work and its last generation")
    .from('the documentation of `Member`')
    .play(appended('a'), appended('b'), joins('grace'), reads('grace'), arrive('Join heidi'))
    .play(arrive('Fetch grace', 'Rejoin grace', 'Join grace', 'Assign grace'))
    .expect(compactedCount('grace'), '4 records compact to 3'),
  ...optionScenarios,
];
