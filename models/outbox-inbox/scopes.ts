/** The clusters in which outbox and inbox are checked. */
import { type Effect, nodeNames, type Protocol, type Step, withSetup } from 'lockstep/model';
import type { Options, Ticks } from '../../impl/outbox-inbox/message.ts';
import { outboxInbox, type Parties } from '../../impl/outbox-inbox/outbox-inbox.ts';
import { withoutDefaults } from '../lib/documented-defaults.ts';
import { type AnyProgram, withProgram } from '../lib/programs.ts';
import { recordsIn } from '../lib/step-io.ts';

export interface Cluster extends Options {
  readonly ticks: Ticks;
  readonly batch: number;
  readonly relays: number;
  readonly orders: readonly string[];
}

export const documented: Options & Pick<Cluster, 'ticks'> = {
  capture: 'polling',
  delivery: 'push',
  backlogMax: 1_000,
  ticks: { transaction: 2, retry: 20, again: 10, visibility: 30 },
};

/** The cluster of the fixed scope. */
export const fixed: Cluster = { ...documented, batch: 2, relays: 2, orders: ['o1', 'o2', 'o3'] };

export const clients = ['alice', 'bob', 'carol'];

export function protocolFor(cluster: Cluster, more: Partial<Parties> = {}): Protocol {
  const { relays, orders: _, ...options } = cluster;
  const servers = { shop: 'shop', broker: 'broker', warehouse: 'warehouse' };
  const parties = { ...servers, relays: nodeNames('relay', relays), clients, ...more };
  const ticks = withoutDefaults(cluster.ticks, documented.ticks);
  return withSetup(outboxInbox({ ...options, ticks, ...parties }), cluster);
}

export const replayed = protocolFor(fixed);

export const tailing: Cluster = { ...fixed, capture: 'tailing', delivery: 'pull' };

const typesIn = (records: readonly unknown[]) =>
  records.map((record) => (record as { readonly type: string }).type);
const writtenBy = (effects: readonly Effect[]) => typesIn(recordsIn(effects));

/**
 * The shop changes orders by itself. The broker stores two events and makes two deliveries with a
 * receipt, repeats included.
 */
function bounded(cluster: Cluster, transactionsMax: number): Protocol {
  const protocol = protocolFor({ ...cluster, relays: 1 }, { transactionsMax, clients: [] });
  // It counts its records, so it does not compact them.
  const { compacted: _, ...broker } = protocol.program('broker');
  const counted = (step: Step<object>, types: readonly string[]) => {
    const [sent, received] = ['sent', 'received'].map((type) =>
      types.filter((one) => one === type),
    );
    const written = [...(sent ?? []), ...(received ?? [])];
    const isOver = Math.max(sent?.length ?? 0, received?.length ?? 0) > 2;
    return isOver ? undefined : { ...step, state: { ...step.state, written } };
  };
  const limited: AnyProgram = {
    ...broker,
    start: (self, records, files) =>
      counted(broker.start(self, records, files), typesIn(records)) as Step<object>,
    receive(state, message) {
      const step = broker.receive(state, message);
      return step && counted(step, [...state.written, ...writtenBy(step.effects)]);
    },
  };
  return withProgram(protocol, 'broker', limited);
}

/** One change, which can be published again. */
export const refined = bounded(fixed, 1);

/** Two changes of one order. */
export const refinedInbox = bounded(fixed, 2);

/** Two changes of any orders, and a warehouse that receives nothing. */
export const refinedOutbox: Protocol = {
  ...refinedInbox,
  program(node) {
    const program = refinedInbox.program(node);
    return node === 'warehouse' ? { ...program, receive: () => undefined } : program;
  },
};

/** Log tailing and the broker's own protocol, with two changes of one order, or of any. */
export const refinedTail = bounded(tailing, 2);
export const refinedTailLarge = bounded(tailing, 2);
