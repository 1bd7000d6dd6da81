/** The soak of the broker: each tenant fills its quota, while some work fails, takes longer, or ends as a dead letter. */
import { defineSoak, type Event, type SoakView } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker.ts';
import type { Consumer } from '../../impl/message-broker/consumer.ts';
import { type Operation, ticks } from '../../impl/message-broker/message.ts';
import { messageBroker } from '../../impl/message-broker/message-broker.ts';
import type { Stored } from '../../impl/message-broker/queue.ts';
import { processedIn } from './log.ts';
import { fail, redrive, takeLonger } from './workload.ts';

interface Drawn {
  readonly receivesMax: number;
  readonly quota: number;
  readonly weight: number;
}

/** For each message, how often the operator has made its work fail or take longer. */
type Troubles = Map<string, number>;

const producers = ['alice', 'bob', 'carol'];
const consumers = new Map([
  ['dave', 'jobs'],
  ['erin', 'jobs'],
  ['frank', 'mail'],
  ['grace', 'mail'],
]);
const operatorTicks = 4;
const roundTrip = 2;
/** Together longer than the visibility timeout. */
const extensions = Math.ceil(ticks.visibility / operatorTicks) + 1;

function storedIn({ state }: SoakView): readonly Stored[] {
  const queues = state<Broker>('broker')?.queues.values() ?? [];
  return [...queues].flatMap(({ messages }) => [...messages.values()]);
}

/** Of each eight messages, one takes longer, and one fails until it is a dead letter. Dead letters are redriven. */
function operator(view: SoakView<Drawn, Troubles>): readonly Event[] {
  const { memory, setting, state } = view;
  const troubles = [...consumers.keys()].flatMap((node) => {
    const { queue, number = 0 } = state<Consumer>(node)?.work ?? {};
    const key = `${number} ${queue}`;
    const count = memory.get(key) ?? 0;
    const isSlow = number % 8 === 3 && count < extensions;
    if (!isSlow && !(number % 8 === 7 && count < setting.receivesMax)) return [];
    memory.set(key, count + 1);
    return [isSlow ? takeLonger(node) : fail(node)];
  });
  const dead = storedIn(view).filter(({ place }) => place === 'dead');
  return [...troubles, ...dead.map(({ number, queue }) => redrive(number, queue))];
}

/** One consumer serves two rounds of turns, of which one is slow and one fails. Then the producer retries. */
function roomTicks({ receivesMax, weight }: Drawn): number {
  const attempts = 2 * (weight + producers.length - 1) + receivesMax;
  return attempts * (ticks.work + roundTrip) + extensions * operatorTicks + ticks.ask + ticks.retry;
}

export const soak = defineSoak<Drawn, Troubles>({
  draw: (fc) =>
    fc.record({
      receivesMax: fc.constantFrom(1, 2, 3),
      quota: fc.constantFrom(1, 2, 5),
      weight: fc.constantFrom(1, 2),
    }),
  memory: () => new Map(),
  cluster: ({ weight, ...limits }) =>
    messageBroker({
      ...limits,
      broker: 'broker',
      producers,
      consumers,
      weights: new Map([['alice', weight]]),
    }),
  load: ({ client, random, sequence }): Operation => ({
    type: 'send',
    queue: random.chance(0.7) ? 'jobs' : 'mail',
    tenant: client,
    group: random.pick(['g', 'g1', 'g10']),
    body: `m${sequence}`,
  }),
  operator,
  operatorTicks,
  survives: [{ kind: 'node down', among: [...consumers.keys()] }, 'packet loss'],
  recoversFrom: [{ kind: 'node down', name: 'broker down', among: ['broker'] }, 'network outage'],
  runs: 5,
  settleTicks: (drawn) => (drawn.quota + 1) * roomTicks(drawn),
  condition: { waived: 'it reads all records, which the soak compacts' },
  checks: [
    { name: 'the queues are empty', at: 'rest', holds: (view) => storedIn(view).length === 0 },
    {
      name: 'every confirmed message is processed',
      at: 'rest',
      holds({ world }) {
        const done = new Set(processedIn(world).map(({ body }) => body));
        return world.history.every(
          ({ operation, outcome }) =>
            outcome?.type !== 'ok' || done.has((operation as Operation).body),
        );
      },
    },
  ],
  bounds: {
    // A lost delivery or acknowledgement costs a visibility timeout.
    recoveryTicks: (drawn) => ticks.visibility + roomTicks(drawn),
    failoverTicks: (drawn) => 2 * ticks.visibility + ticks.retry + roomTicks(drawn),
    starvationTicks: roomTicks,
    errorRate: 0,
    // Five for a message, its share of the troubles, and the polls of a producer and the consumers while it waits.
    messagesPerOperation: 5 + 4 + 2 * consumers.size,
    messagesPerTickInOutage: consumers.size / ticks.work + producers.length / ticks.retry,
    messagesPerTickAtRest: (1.1 * consumers.size) / ticks.ask,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: {
      factor: 1.5,
      except: { processed: 'the record stands for the work of the application, and is its data' },
    },
  },
});
