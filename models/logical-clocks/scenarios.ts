/** Scenarios: the assumptions of a lock without a server about names, links, clocks and disks. */
import {
  arrive,
  copyAll,
  crash,
  giveUp,
  loseAll,
  restart,
  type Scenario,
  scenario,
  textIs,
  timer,
  work,
} from 'lockstep/model';
import { logicalClocks } from '../../impl/logical-clocks/logical-clocks.ts';
import type { Message } from '../../impl/logical-clocks/message.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { costing, summary } from './checks.ts';
import { processIn } from './mapping.ts';
import { driftMax } from './scopes.ts';
import { acquire, clockShows, jobs, release, year } from './workload.ts';

/** Delivers all messages, and their replies. */
const talk = work('alice', 'bob', 'carol');

const lamport = 'Lamport 1978';

const order: readonly Scenario[] = [
  scenario('Alice holds the lock, and Bob gets it when she releases it')
    .from(`${lamport}: the five rules`)
    .play(acquire('alice'), talk, acquire('bob'), talk, release('alice'), talk, release('bob'))
    .settle()
    // Twice, for each of the two others: request, reply and release, and acknowledgements of the last two.
    .check(costing(20, 'alice acquire 1, bob acquire 3, alice release true, bob release true')),
  scenario('Alice and Bob ask at the same time, and her name comes first')
    .from(`${lamport}: an arbitrary total order of the processes breaks ties`)
    .play(acquire('bob'), acquire('alice'), talk, release('alice'), talk)
    .expect(summary, 'bob acquire 1, alice acquire 1, alice release true'),
];

const links: readonly Scenario[] = [
  scenario("Bob's reply overtakes his request, and Carol does not enter on it")
    .from(`${lamport}: messages are received in the order in which they are sent`)
    .play(acquire('bob'), acquire('carol'), arrive('Request carol alice', 'Reply alice carol'))
    // Now she waits for him alone, and does not know that he has asked as well.
    .play(arrive('Request carol bob', 'Reply bob carol'), talk)
    .expect(summary, 'bob acquire 1, carol acquire open'),
  scenario('a copy of an old request comes when Alice has left, and Bob need not wait for it')
    .from('a released request that reappears, and is never released again')
    .play(acquire('alice'), copyAll, talk, release('alice'), talk, acquire('bob'), talk)
    .expect(summary, 'alice acquire 1, alice release true, bob acquire 7'),
  scenario('every message is lost once, and Alice still gets the lock')
    .from(`${lamport} assumes that no message is lost`)
    .play(acquire('alice'), loseAll, timer('alice', 'retry'))
    .play(arrive('Request alice bob', 'Request alice carol'), loseAll)
    .play(timer('bob', 'retry'), timer('carol', 'retry'), talk)
    .expect(summary, 'alice acquire 1'),
];

const crashDuringRequest = {
  type: 'call',
  node: 'alice',
  operation: { type: 'acquire', lock: jobs },
  crashAfter: 1,
} as const;

const crashes: readonly Scenario[] = [
  scenario('Bob restarts, and still knows that Alice holds the lock')
    .from('a process that forgets its queue misses the requests of others')
    .play(acquire('alice'), talk, crash('bob'), restart('bob'), acquire('bob'), talk)
    .expect(summary, 'alice acquire 1, bob acquire open'),
  scenario('Alice crashes while she holds the lock, and Bob gets the lock when she is back')
    .from(`${lamport}: every process must take part`)
    .play(acquire('alice'), talk, acquire('bob'), talk, crash('alice'), restart('alice'), talk)
    .expect(summary, 'alice acquire 1, bob acquire 3'),
  scenario('Alice crashes during her request, and the request is withdrawn')
    .from('an event is on disk before any message reveals it')
    .play(crashDuringRequest, restart('alice'), acquire('bob'))
    .settle()
    .expect(summary, 'alice acquire the client crashed, bob acquire 1'),
  scenario('Carol is down: Alice gives up, and Bob enters when Carol is back')
    .from(`${lamport}: every process must take part`)
    .play(crash('carol'), acquire('alice'), talk, giveUp('alice'), acquire('bob'))
    .settle()
    .expect(summary, 'alice acquire has given up, bob acquire 3'),
];

const givingUp: readonly Scenario[] = [
  scenario(
    'Alice gives up while Bob is inside, word of it is lost, and Carol does not wait for her',
  )
    .from('a client that has a deadline')
    .play(acquire('bob'), talk, acquire('alice'), talk, giveUp('alice'))
    .play(loseAll, release('bob'), acquire('carol'))
    .settle()
    .expect(
      summary,
      'bob acquire 1, alice acquire has given up, bob release true, carol acquire 5',
    ),
];

const refusals: readonly Scenario[] = [
  scenario('Alice requests a lock that she holds, and releases one that she does not')
    .from('a lock that counts how often it was taken is another one')
    .play(acquire('alice'), talk, acquire('alice'), release('alice', 'constructor'))
    .play(release('alice'))
    .expect(
      summary,
      'alice acquire 1, alice acquire is inside already, alice release is not inside, alice release true',
    ),
  scenario('Carol is down, and Alice refuses requests when her link to Carol is full')
    .from('the queue for a failed process would grow without bound')
    .play(
      crash('carol'),
      [1, 2, 3, 4].flatMap(() => [acquire('alice'), giveUp('alice'), talk]),
    )
    .play(acquire('alice'))
    .settle()
    .play(acquire('alice'))
    .settle()
    .check((run) => {
      const { history } = run.world;
      const [last, next] = history.slice(-2).map(({ outcome }) => outcome?.type);
      return last === 'fail' && next === 'ok' ? undefined : `she gets ${last}, and ${next}`;
    }),
];

const clocks: readonly Scenario[] = [
  scenario("Carol's clock is a year ahead, and no other process follows it")
    .from('CockroachDB: a node whose clock is too far from the others stops')
    .play(['alice', 'bob', 'carol'].map((name) => clockShows(name, 100)))
    .play(clockShows('carol', 100 + year), acquire('carol'), talk)
    .play(release('carol'), talk, acquire('alice'), talk)
    .check((run) => {
      const times = ['alice', 'bob'].map((name) => processIn(run.world, name).stamp.hybrid.time);
      if (times.some((time) => time !== 100)) return `hybrid clocks show ${times.join(', ')}`;
      // The lock is not affected.
      return textIs(summary, 'carol acquire 1, carol release true, alice acquire 7')(run);
    }),
  scenario(
    "Bob's clock is as slow as allowed, and his events are still later than the messages that he has received",
  )
    .from('Kulkarni et al. 2014: the hybrid clock takes the larger time')
    .play(clockShows('alice', 100 + driftMax), clockShows('bob', 100), acquire('alice'))
    .play(arrive('Request alice bob'))
    .check(({ world }) => {
      const { time, count } = processIn(world, 'bob').stamp.hybrid;
      return time === 100 + driftMax && count === 1
        ? undefined
        : `his hybrid clock shows ${time}.${count}`;
    }),
  scenario('Bob restarts with a physical clock that was set back, and his hybrid clock continues')
    .from('a physical clock may be set back while its process is down')
    .play(clockShows('bob', 100), acquire('bob'), crash('bob'), restart('bob'))
    .play(clockShows('bob', 50), acquire('bob'))
    .check(({ world }) => {
      const { time, count } = processIn(world, 'bob').stamp.hybrid;
      return time === 100 && count === 2 ? undefined : `his hybrid clock shows ${time}.${count}`;
    }),
];

/** How many of alice's four requests bob acknowledges, if they arrive in this order and he buffers two. */
function acknowledgedAfter(...order: readonly number[]): string {
  const protocol = logicalClocks({
    processes: ['alice', 'bob'],
    driftMax,
    waitingMax: 4,
    reorderMax: 2,
  });
  const alice = new DirectNode<Message>(protocol, 'alice');
  const requests = ['a', 'b', 'c', 'd'].flatMap((lock) =>
    messagesIn<Message>(alice.invoke({ type: 'acquire', lock })),
  );
  const arriving = order.map((number) => requests[number - 1] as Message);
  const sent = messagesIn<Message>(new DirectNode<Message>(protocol, 'bob').deliver(...arriving));
  return String(sent.at(-1)?.taken);
}

const reordering = scenario('a process buffers exactly reorderMax messages that overtake another')
  .from('the option reorderMax')
  .expect(() => acknowledgedAfter(4, 3, 2, 1), '3');

export const scenarios: readonly Scenario[] = [
  ...order,
  ...links,
  reordering,
  ...crashes,
  ...givingUp,
  ...refusals,
  ...clocks,
];
