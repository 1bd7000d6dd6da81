/** The worlds in which shop and warehouse are looked at, and the orders that each of them has. */
import { defineSettings, type NodeId, nodeNames, type Protocol, type World } from 'lockstep/model';
import type { Broker, BrokerProgram } from '../../impl/outbox-inbox/broker.ts';
import type { BrokerRecord, Message } from '../../impl/outbox-inbox/message.ts';
import { outboxInbox } from '../../impl/outbox-inbox/outbox-inbox.ts';

const nodes = { shop: 'shop', broker: 'broker', warehouse: 'warehouse', batch: 2 };

/** Batches are smaller than what may wait. */
export const replayed = outboxInbox({
  ...nodes,
  relays: ['relay1', 'relay2'],
  clients: ['alice', 'bob', 'carol'],
});

export const settings = defineSettings({
  histories: 16,
  draw: (fc) => fc.record({ batch: fc.constantFrom(1, 3, 16), relays: fc.constantFrom(1, 3) }),
  scope: ({ batch, relays }) => ({
    protocol: outboxInbox({
      ...nodes,
      batch,
      relays: nodeNames('relay', relays),
      clients: replayed.clients,
    }),
    survives: relays > 1 ? [['relay1', 'relay2']] : [],
  }),
});

/** Without clients: the shop changes orders by itself. The broker takes so many events; those that come again count. */
function alone(transactionsMax: number, eventsMax: number): Protocol {
  const protocol = outboxInbox({ ...nodes, transactionsMax, relays: ['relay1'], clients: [] });
  const program: Protocol['program'] = (node) => {
    const honest = protocol.program(node);
    return node === nodes.broker ? limited(honest as BrokerProgram, eventsMax) : honest;
  };
  return { ...protocol, program };
}

type LimitedBroker = Broker & { readonly taken: number };

/** It counts the records, so it does not compact them. */
function limited({ compacted: _, ...broker }: BrokerProgram, eventsMax: number) {
  const count = (records: readonly unknown[]) =>
    records.filter((record) => (record as BrokerRecord).type === 'kept').length;
  return {
    ...broker,
    start(self: NodeId, records: readonly BrokerRecord[]) {
      const step = broker.start(self, records, new Map());
      return { ...step, state: { ...step.state, taken: count(records) } };
    },
    receive(state: LimitedBroker, message: Message) {
      const step = broker.receive(state, message);
      if (step === undefined) return undefined;
      const written = step.effects.flatMap((effect) =>
        effect.kind === 'persist' ? [effect.record] : [],
      );
      const taken = state.taken + count(written);
      return taken > eventsMax ? undefined : { ...step, state: { ...step.state, taken } };
    },
  };
}

/** One change, which can be published again. */
export const refined = alone(1, 2);

/** Two changes of one order. */
export const refinedInbox = alone(2, 2);

/** The same, with a warehouse that hears nothing. */
export const refinedOutbox: Protocol = {
  ...refinedInbox,
  program(node) {
    const program = refinedInbox.program(node);
    return node === nodes.warehouse ? { ...program, receive: () => undefined } : program;
  },
};

export function ordersOf({ protocol }: World): readonly string[] {
  if (protocol.clients.length > 0) return ['o1', 'o2', 'o3'];
  return protocol === refinedOutbox ? ['o1', 'o2'] : ['o1'];
}
