/** The soak: trips that are booked, trips that are refused at each step, and trips that contend for one suite. */
import { defineSoak, type SoakView } from 'lockstep/model';
import type { Company } from '../../impl/saga/company.ts';
import type { Trip, Wanted } from '../../impl/saga/message.ts';
import { saga } from '../../impl/saga/saga.ts';
import { soldWrongly } from './condition.ts';
import { retryTicks, timedInSoak, timeoutTicks } from './properties.ts';

const clients = ['alice', 'bob', 'carol'];
const plenty = 1e9;
const companies = new Map([
  ['airline', new Map([['seat', plenty]])],
  ['hotel', new Map(Object.entries({ room: plenty, suite: 1 }))],
  ['bank', new Map([['card', plenty]])],
]);

const seat: Wanted = { company: 'airline', item: 'seat', amount: 1 };
const room: Wanted = { company: 'hotel', item: 'room', amount: 2 };
const card: Wanted = { company: 'bank', item: 'card', amount: 100 };
const suite: Wanted = { ...room, item: 'suite', amount: 1 };
const noCard: Wanted = { ...card, item: 'blocked card' };
const noRoom: Wanted = { ...room, amount: plenty + 1 };

/** The suite is never paid for, so it is held and given back again and again. */
const trips: readonly Trip[] = [
  [seat],
  [seat, card],
  [seat, seat, card],
  [room, seat, card],
  [seat, noRoom, card],
  [room, noCard],
  [seat, suite, noCard],
];

const stepsMax = 3;
/** A pause; a round trip for the request, for each step and for the closing; and one step that waits for the suite. */
const sagaTicks = 2 + 2 * (stepsMax + 2) + timeoutTicks;
/** A new saga may have to wait until the oldest one has ended, and is then requested again. */
const waitTicks = 2 * sagaTicks + retryTicks;

function areBooksRight({ state, world }: SoakView): boolean | string {
  const wrong = [...companies.keys()].flatMap((name) =>
    [...(state(name) as Company).shelf].flatMap(([item, seen]) =>
      seen.held > 0 ? `${item} is held for nobody` : (soldWrongly(world, item, seen) ?? []),
    ),
  );
  return wrong[0] ?? true;
}

const sameSizes = { waived: 'a message has one step or one trip' };
const noFailover = { waived: 'a trip needs the agency and each of its companies' };

export const soak = defineSoak({
  draw: (fc) => fc.record({ sagasMax: fc.constantFrom(8, 16, 100) }),
  cluster: ({ sagasMax }) => saga({ agency: 'agency', companies, clients, sagasMax }),
  load({ random }) {
    if (random.chance(0.8)) return { type: 'book', trip: random.pick(trips) };
    const { company, item } = random.pick([seat, suite, card, noCard]);
    return { type: 'look', company, item };
  },
  giveUpTicks: waitTicks,
  recoversFrom: ['node down', 'one link cut', 'network outage'],
  runs: 4,
  timed: timedInSoak,
  bounds: {
    starvationTicks: waitTicks,
    // The operation that the fault interrupted is retried, and ends first.
    recoveryTicks: retryTicks + 2 * waitTicks,
    failoverTicks: noFailover,
    errorRate: 0,
    errorRateWithFault: noFailover,
    // The request and its answer, and two round trips for each step.
    messagesPerOperation: 2 + 4 * stepsMax,
    messagesPerOperationWithFault: noFailover,
    bytesPerOperation: sameSizes,
    bytesPerOperationWithFault: sameSizes,
    // Trips that avoid the fault go on, with at most one message for each step and half tick.
    messagesPerTickInOutage: clients.length * stepsMax * 2,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'exactly the booked trips are sold, and nothing is held',
      at: 'rest',
      holds: areBooksRight,
    },
  ],
});
