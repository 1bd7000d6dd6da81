/** The clusters in which trips are booked: what companies stock, and what a trip may consist of. */

import type { Protocol } from 'lockstep/model';
import { defineSettings, type FastCheck, setupOf, similarNames, withSetup } from 'lockstep/model';
import type { CompensationOrder, Ticks, Trip, Wanted } from '../../impl/saga/message.ts';
import { saga } from '../../impl/saga/saga.ts';

export interface Cluster {
  /** The specification's names of the items that are in stock. */
  readonly items: readonly string[];
  /** For how many steps each item suffices. */
  readonly stock: number;
  /**
   * The amount of a step, except on a card. If it is above 1, each stock has a remainder that is
   * too small for a step.
   */
  readonly unit: number;
  /** The names of the airline's items `flight` and `car` in the code. */
  readonly names: readonly string[];
  readonly sagasMax: number;
  readonly compensation: CompensationOrder;
  readonly ticks: Ticks;
  readonly clients: readonly string[];
  /** The specification's constant `Sagas`. */
  readonly sagas: number;
}

export const documentedTicks: Ticks = { retry: 20, timeout: 100 };

/** The items of retriable steps. */
export const retriable = ['ticket', 'miles'];

/** The cluster of the fixed scope, with the default options. */
export const fixed: Cluster = {
  items: ['flight', 'room', 'car', 'gold', 'silver'],
  stock: 2,
  unit: 1,
  names: ['flight', 'car'],
  sagasMax: 4,
  compensation: 'parallel',
  ticks: documentedTicks,
  clients: ['alice', 'bob', 'carol'],
  sagas: 18,
};

/** The step for an item of the specification. */
export function stepFor(name: string, { unit, names }: Cluster = fixed): Wanted {
  if (name === 'gold' || name === 'silver') return { company: 'bank', item: name, amount: 100 };
  const company = { room: 'hotel', miles: 'bank' }[name] ?? 'airline';
  return { company, item: names[fixed.names.indexOf(name)] ?? name, amount: unit };
}

/** The specification's name of an item of the code. */
export function nameOf(item: string, { names }: Cluster): string {
  return fixed.names[names.indexOf(item)] ?? item;
}

export function stockOf(name: string, cluster: Cluster): number {
  if (retriable.includes(name)) return 0;
  return cluster.stock * stepFor(name, cluster).amount + cluster.unit - 1;
}

export const tripOf = (names: readonly string[], cluster?: Cluster): Trip =>
  names.map((name) => stepFor(name, cluster));

function protocolFor(cluster: Cluster, services: readonly string[] = retriable): Protocol {
  const { clients, sagasMax, compensation, ticks } = cluster;
  const companies = new Map<string, ReadonlyMap<string, number>>();
  for (const name of [...cluster.items, ...services]) {
    const { company, item } = stepFor(name, cluster);
    companies.set(company, new Map(companies.get(company)).set(item, stockOf(name, cluster)));
  }
  const options = { agency: 'agency', companies, clients, sagasMax, compensation, ticks };
  return withSetup(saga(options), cluster);
}

export const clusterOf = setupOf<Cluster>;

export const replayed = protocolFor(fixed);

/** Enough stock for a cluster that runs for a while. */
export const running = protocolFor({
  ...fixed,
  stock: 500,
  sagasMax: 100,
  compensation: 'reverse',
  sagas: 0,
});

const alone = { ...fixed, items: ['flight', 'gold'], stock: 1, clients: ['alice'], sagas: 1 };
const together = { ...alone, clients: ['alice', 'bob'], sagas: 2 };

/** One trip, with a step that can be compensated. */
export const refined = protocolFor(alone, []);
export const refinedSoldOut = protocolFor({ ...alone, stock: 0 }, []);
/** One trip with two steps before the pivot, and two after it. */
export const refinedReverse = protocolFor({ ...alone, items: ['flight', 'room', 'gold'] });
/** Two sagas of one step, and money for one. */
export const refinedPayments = protocolFor({ ...together, items: ['gold'] }, []);
/** Two trips, and one seat. */
export const refinedTwo = protocolFor(together, []);

export const drawTicks = (fc: FastCheck) =>
  fc.constantFrom(documentedTicks, { retry: 12, timeout: 31 });

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      sagasMax: fc.constantFrom(3, 2, 1, 100),
      stock: fc.constantFrom(1, 1, 2),
      unit: fc.constantFrom(1, 3),
      compensation: fc.constantFrom('reverse', 'parallel', 'reverse'),
      ticks: drawTicks(fc),
      names: fc.oneof(similarNames(fc, 2), fc.constant(['__proto__', ''])),
    }),
  scope: (setting) => ({
    protocol: protocolFor({ ...fixed, ...setting }),
    constants: { Stock: setting.stock, Reverse: setting.compensation === 'reverse' },
  }),
  histories: 72,
});
