/** The workloads: clients book trips, and read what is left. */
import { call, type Event, freeClients, giveUpAfter, type World } from 'lockstep/model';
import type { Operation } from '../../impl/saga/message.ts';
import { type Cluster, clusterOf, retriable, stepFor, tripOf } from './scopes.ts';

/**
 * `flight gold ticket`: the pivot is the last item in stock. A trip with retriable steps asks for
 * reverse order.
 */
export function book(client: string, words: string, cluster?: Cluster): Event {
  const names = words.split(' ');
  const trip = tripOf(
    names.filter((name) => !retriable.includes(name)),
    cluster,
  );
  const afterPivot = tripOf(names.slice(trip.length), cluster);
  const more = afterPivot.length > 0 ? ({ afterPivot, compensation: 'reverse' } as const) : {};
  return call(client, { type: 'book', trip, ...more } satisfies Operation);
}

export function look(client: string, name: string, cluster?: Cluster): Event {
  const { company, item } = stepFor(name, cluster);
  return call(client, { type: 'look', company, item } satisfies Operation);
}

/** As `AnyTrip` in MCSaga.tla. */
const parts = ['', 'flight', 'room', 'car', 'flight room', 'room flight', 'flight room car'];
const paid = parts.flatMap((part) => [`${part} gold`.trim(), `${part} silver`.trim()]);
/** Their pivot may want what a saga holds, or they have an item twice. */
const contended = ['flight', 'flight room', 'room flight', 'flight flight', 'flight flight gold'];
const ticketed = [
  'flight room gold ticket miles',
  'flight room gold ticket',
  'room flight gold ticket',
  'flight gold ticket',
  'gold miles miles',
];
const trips = [...paid, ...contended, ...contended, ...ticketed, ...ticketed];

export function anything(callsMax: number) {
  return (world: World): readonly Event[] => [
    ...freeClients(world, callsMax).flatMap((client) => [
      ...trips.map((trip) => book(client, trip, clusterOf(world))),
      ...['flight', 'room', 'car', 'gold', ...retriable].map((name) =>
        look(client, name, clusterOf(world)),
      ),
    ]),
    ...giveUpAfter(world, 60),
  ];
}

/**
 * Where there is one of each item, the first two trips want the same ones in opposite orders, or
 * one of them twice.
 */
export function contending(world: World): readonly Event[] {
  const cluster = clusterOf(world);
  const isCrossed = cluster.stock === 1 && cluster.unit === 1;
  const trip = isCrossed ? ['flight room', 'room flight'][world.history.length] : undefined;
  if (trip === undefined) return anything(cluster.stock === 1 ? 4 : 6)(world);
  return freeClients(world).map((client) => book(client, trip, cluster));
}

/** Each client books this trip once. */
export function once(trip: string) {
  return (world: World): readonly Event[] =>
    freeClients(world, 1).map((client) => book(client, trip));
}
