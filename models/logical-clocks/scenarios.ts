/** Scenarios: what a lock without a server assumes about names, links and disks. */
import { arrive, type FinishedRun, reboot, type Scenario, scenario, work } from 'lockstep/model';
import type { Ticket } from '../../impl/logical-clocks/lamport-clock.ts';
import type { Operation } from '../../impl/logical-clocks/message.ts';
import { acquire, release } from './workload.ts';

/**
 * `alice acquire 1, bob release true, carol acquire open`: in the order of the calls, with the
 * times of tickets.
 */
function summary({ world: { history } }: FinishedRun): string {
  const outcomes = history.map(({ process, operation, outcome }) => {
    const answer = outcome?.type === 'ok' ? outcome.output : outcome?.reason;
    const end = typeof answer === 'object' ? (answer as Ticket).time : answer;
    return `${process} ${(operation as Operation).type} ${end ?? 'open'}`;
  });
  return outcomes.join(', ');
}

/** Delivers all messages, and their replies. */
const talk = work('alice', 'bob', 'carol');

const lamport = 'Lamport 1978';

export const scenarios: readonly Scenario[] = [
  scenario('Alice holds the lock, and Bob gets it when she releases it')
    .from(`${lamport}: the five rules`)
    .play(acquire('alice'), talk, acquire('bob'), talk, release('alice'), talk, release('bob'))
    .settle()
    .expect(summary, 'alice acquire 1, bob acquire 3, alice release true, bob release true'),
  scenario('Alice and Bob ask at the same time, and her name comes first')
    .from(`${lamport}: an arbitrary total order of the processes breaks ties`)
    .play(acquire('bob'), acquire('alice'), talk, release('alice'), talk)
    .expect(summary, 'bob acquire 1, alice acquire 1, alice release true'),
  scenario("Bob's reply overtakes his request, and Carol does not enter on it")
    .from(`${lamport}: messages are received in the order in which they are sent`)
    .play(acquire('bob'), acquire('carol'), arrive('Request carol alice', 'Reply alice carol'))
    // Now she waits for him alone, and does not know that he has asked as well.
    .play(arrive('Request carol bob', 'Reply bob carol'), talk)
    .expect(summary, 'bob acquire 1, carol acquire open'),
  scenario('Alice crashes while she holds the lock, and Bob gets the lock when she is back')
    .from(`${lamport}: every process must take part`)
    .play(acquire('alice'), talk, acquire('bob'), talk, reboot('alice'), talk)
    .expect(summary, 'alice acquire 1, bob acquire 3'),
  scenario('Bob restarts, and still knows that Alice holds the lock')
    .from('a process that forgets its queue misses the requests of others')
    .play(acquire('alice'), talk, reboot('bob'), acquire('bob'), talk)
    .expect(summary, 'alice acquire 1, bob acquire open'),
];
