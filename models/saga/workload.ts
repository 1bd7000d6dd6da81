/** What clients want: trips of some parts, in any order, and to know what is left. */
import { call, type Event, freeClients, giveUpAfter, isFree, type World } from 'lockstep/model';
import type { Operation } from '../../impl/saga/message.ts';
import { tripOf } from './scopes.ts';
import { settings } from './settings.ts';

export const book = (client: string, trip: string): Event =>
  call(client, { type: 'book', trip: tripOf(trip) } satisfies Operation);

export function look(client: string, wanted: string): Event {
  const [{ company, item } = { company: '', item: '' }] = tripOf(wanted);
  return call(client, { type: 'look', company, item } satisfies Operation);
}

/** As in MCSaga.tla. */
const parts = ['', 'flight', 'room', 'car', 'flight room', 'room flight', 'flight room car'];
const paid = parts.flatMap((part) => [`${part} gold`.trim(), `${part} silver`.trim()]);
/** Their pivot may want what a saga holds, or they have an item twice. */
const contended = ['flight', 'flight room', 'room flight', 'flight flight', 'flight flight gold'];
const trips = [...paid, ...contended, ...contended];

export function anything(callsMax: number) {
  return (world: World): readonly Event[] => [
    ...freeClients(world, callsMax).flatMap((client) => [
      ...trips.map((trip) => book(client, trip)),
      ...['flight', 'room', 'car', 'gold'].map((item) => look(client, item)),
    ]),
    ...giveUpAfter(world, 60),
  ];
}

/** Where items are scarce, the first two trips want the same items in opposite orders. */
export function contending(world: World): readonly Event[] {
  if (settings.of(world) === undefined) return anything(6)(world);
  const trip = ['flight room', 'room flight'][world.history.length];
  if (trip === undefined) return anything(4)(world);
  return freeClients(world).map((client) => book(client, trip));
}

/** Each client books this trip, once. */
export function once(trip: string) {
  return (world: World): readonly Event[] => {
    const called = new Set(world.history.map(({ process }) => process));
    const left = world.protocol.clients.filter((client) => !called.has(client));
    return left.filter((client) => isFree(world, client)).map((client) => book(client, trip));
  };
}
