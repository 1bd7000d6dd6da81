/**
 * What clients rely on: updates and sealed checkouts behave as on one server, and the order of
 * delivery does not matter.
 */
import {
  type Condition,
  checkLinearizable,
  explainViolation,
  keyOf,
  type SequentialObject,
  toHistory,
  type World,
} from 'lockstep/model';
import type { Contents } from '../../impl/calm-cart/cart.ts';
import type { Message, Operation, Query } from '../../impl/calm-cart/message.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';

interface State {
  readonly contents: Contents;
  readonly isSealed: boolean;
}

const oneCart: SequentialObject<State, Operation, Contents> = {
  name: 'shopping cart',
  initial: { contents: [], isSealed: false },
  key: keyOf,
  describe: (operation, output) => `${keyOf(operation)}: ${keyOf(output ?? null)}`,
  partition: ({ cart }) => cart,
  apply(state, operation) {
    if (!('item' in operation)) {
      const isSealed = state.isSealed || operation.type === 'checkout';
      return [{ state: { ...state, isSealed }, output: state.contents }];
    }
    if (state.isSealed) return [];
    const quantities = new Map(state.contents);
    const { item } = operation;
    if (operation.type === 'remove') quantities.delete(item);
    else quantities.set(item, (quantities.get(item) ?? 0) + operation.quantity);
    const contents = [...quantities].sort(([a], [b]) => (a < b ? -1 : 1));
    return [{ state: { ...state, contents }, output: [] }];
  },
};

/** Linearizability of the history without the given queries. */
export function linearizableWithout(...ignored: readonly string[]): Condition {
  return {
    name: 'linearizable in its updates and sealed checkouts',
    judge({ world }) {
      const calls = world.history.flatMap((call) => {
        const operation = call.operation as Operation;
        const cart = `${call.process} ${operation.cart}`;
        return ignored.includes(operation.type)
          ? []
          : [{ ...call, operation: { ...operation, cart } }];
      });
      const history = toHistory(calls) as never;
      const result = checkLinearizable(history, oneCart);
      if (result.verdict !== 'violation') return result;
      const words = explainViolation(history, oneCart, result);
      return { verdict: 'violation', broken: 'linearizability', words };
    },
  };
}

const orderCount = 6;

/**
 * Replays all requests and gossip of a run at a new replica, in several orders and with duplicates.
 * Describes how the final carts, or the answers to the query, depend on the order. Undefined means
 * that the run is confluent.
 */
export function divergence({ network, protocol }: World, query: Query): string | undefined {
  const program = protocol.program('r1');
  const inputs = (network.everSent as readonly Message[]).filter(
    ({ type }) => type === 'Request' || type === 'Gossip',
  );
  const outcomes = Array.from({ length: orderCount }, (_, seed) => {
    const shuffled = [...inputs, ...inputs.slice(0, seed)]
      .map((message, index) => ({ message, rank: murmur3(`${index}`, seed) }))
      .sort((a, b) => a.rank - b.rank);
    let replica: Replica = program.start('r1', [], new Map()).state;
    const answers = new Set<string>();
    for (const { message } of shuffled) {
      const step = program.receive(replica, message);
      replica = step?.state ?? replica;
      for (const { message: sent } of step?.effects ?? [])
        if (sent?.query === query) answers.add(keyOf([sent.cart, sent.contents]));
    }
    return `answers ${[...answers].sort()} and carts ${keyOf(replica.carts)}`;
  });
  const other = outcomes.find((outcome) => outcome !== outcomes[0]);
  return other && `not confluent: one order gives ${outcomes[0]}, and another ${other}`;
}
