/** The worlds in which trips are booked: what companies have, and what a trip may consist of. */
import type { World } from 'lockstep/model';
import type { Trip } from '../../impl/saga/message.ts';
import { type Parties, saga } from '../../impl/saga/saga.ts';

const price = 100;

/** Who has the item, and how much of it one trip takes. The airline rents cars as well. */
const offers: Readonly<Record<string, Trip[number]>> = {
  flight: { company: 'airline', item: 'flight', amount: 1 },
  room: { company: 'hotel', item: 'room', amount: 1 },
  car: { company: 'airline', item: 'car', amount: 1 },
  gold: { company: 'bank', item: 'gold', amount: price },
  silver: { company: 'bank', item: 'silver', amount: price },
};

/** `flight room gold`: the card is the last one. */
export function tripOf(words: string): Trip {
  return words.split(' ').flatMap((item) => offers[item] ?? []);
}

/** How much of it one trip takes. */
export const amountOf = (item: string) => offers[item]?.amount ?? 0;

/** Each of these items is there for so many trips. */
function partiesWith(items: string, trips: number): Omit<Parties, 'clients' | 'sagasMax'> {
  const companies = new Map<string, ReadonlyMap<string, number>>();
  for (const { company, item, amount } of tripOf(items))
    companies.set(company, new Map(companies.get(company)).set(item, trips * amount));
  return { agency: 'agency', companies };
}

/** As in the .cfg of the scope. */
export interface Bounds {
  readonly items: readonly string[];
  readonly stock: number;
  readonly sagas: number;
}

function scope(items: string, stock: number, parties: Omit<Parties, 'agency' | 'companies'>) {
  const protocol = saga({ ...partiesWith(items, stock), ...parties });
  return { protocol, items: items.split(' '), stock };
}

export const replayed = {
  ...scope('flight room car gold silver', 2, { clients: ['alice', 'bob', 'carol'], sagasMax: 4 }),
  sagas: 18,
};

function scarceWith(sagasMax: number): typeof replayed {
  const { clients } = replayed.protocol;
  return { ...replayed, ...scope(replayed.items.join(' '), 1, { clients, sagasMax }) };
}

/** One of each item, by `sagasMax`. */
export const scarce = { 2: scarceWith(2), 3: scarceWith(3) };

/** Enough for a cluster that runs for a while. */
export const running = {
  ...scope('flight room car gold silver', 500, {
    clients: replayed.protocol.clients,
    sagasMax: 100,
  }),
  sagas: 0,
};

const alone = { clients: ['alice'], sagasMax: 1 };
const together = { clients: ['alice', 'bob'], sagasMax: 2 };

/** One trip, with a step that can be compensated. */
export const refined = { ...scope('flight gold', 1, alone), sagas: 1 };
/** There is no seat. */
export const refinedSoldOut = { ...scope('flight gold', 0, alone), sagas: 1 };
/** Two sagas of one step, and money for one. */
export const refinedPayments = { ...scope('gold', 1, together), sagas: 2 };
/** Two trips, and one seat. */
export const refinedTwo = { ...scope('flight gold', 1, together), sagas: 2 };

const others = [
  running,
  scarce[2],
  scarce[3],
  refined,
  refinedSoldOut,
  refinedPayments,
  refinedTwo,
];

export function boundsOf({ protocol }: World): Bounds {
  return others.find((one) => one.protocol === protocol) ?? replayed;
}
