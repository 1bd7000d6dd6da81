/**
 * Maelstrom's workloads: which of ours generates the load for each, and how its requests and
 * replies are spelt.
 */
import { unreadIn } from '../../../harness/consistency/api.ts';
import type { SystemInput } from '../../../harness/system.ts';
import { type CreateWorkload, counter, workloads } from '../system/workloads.ts';
import { type Body, exactJson } from './messages.ts';

/** One request in Maelstrom's terms. */
export interface Exchange {
  readonly request: Body;
  /** The field of the reply that has the result. Without one, the result is `true`. */
  readonly field?: string;
  readonly convert?: (result: unknown) => unknown;
}

export interface MaelstromWorkload {
  readonly create: CreateWorkload;
  /** The default of `--level`, if it is not the strongest. */
  readonly level?: string;
  /** Whether nodes get a `topology` message after `init`. */
  readonly hasTopology?: boolean;
  exchange(input: SystemInput): Exchange;
}

function ofStore(input: SystemInput): Exchange {
  if (!('key' in input)) throw new TypeError(`a store has no ${input.type}`);
  const key = Number(input.key.slice(1));
  if (input.type === 'get') return { request: { type: 'read', key }, field: 'value' };
  if (input.type === 'put') return { request: { type: 'write', key, value: input.value } };
  return { request: { type: 'cas', key, from: input.from, to: input.to } };
}

const ofTransactions = (input: SystemInput): Exchange => ({
  request: { type: 'txn', txn: input.type === 'txn' ? input.accesses : [] },
  field: 'txn',
});

/**
 * A set or counter. `add` is the request that adds, `argument` its field, and `field` the result of
 * a read.
 */
function convergent(
  create: CreateWorkload,
  [add, argument]: readonly [string, string],
  field: string,
): MaelstromWorkload {
  return {
    create,
    level: 'eventual',
    exchange: (input) =>
      input.type === 'add'
        ? { request: { type: add, [argument]: input.value ?? input.amount } }
        : { request: { type: 'read' }, field },
  };
}

/**
 * Only Maelstrom nodes get this request, so it is not among the inputs that users' systems handle.
 */
const echo: CreateWorkload = () => {
  let count = 0;
  return {
    object: 'echo',
    step: (client) =>
      client.call({ type: 'echo', value: `message ${++count}` } as unknown as SystemInput),
    finalReads: () => [],
  };
};

export const maelstromWorkloads: Readonly<Record<string, MaelstromWorkload>> = {
  echo: {
    create: echo,
    exchange: (input) => ({
      request: { type: 'echo', echo: Reflect.get(input, 'value') },
      field: 'echo',
    }),
  },
  'lin-kv': { create: workloads['cas-register'], exchange: ofStore },
  'txn-list-append': { create: workloads['list-append'], exchange: ofTransactions },
  'txn-rw-register': { create: workloads['rw-register'], exchange: ofTransactions },
  broadcast: {
    ...convergent(workloads.set, ['broadcast', 'message'], 'messages'),
    hasTopology: true,
  },
  'g-set': convergent(workloads.set, ['add', 'element'], 'value'),
  'g-counter': convergent(workloads.counter, ['add', 'delta'], 'value'),
  'pn-counter': convergent(counter(-3, -2, -1, 1, 2, 3, 4), ['add', 'delta'], 'value'),
  'unique-ids': {
    create: workloads['unique-ids'],
    exchange: () => ({
      request: { type: 'generate' },
      field: 'id',
      // Rounding would make distinct 64-bit identifiers equal.
      convert: (id) => (unreadIn(id) === undefined ? id : { json: exactJson(id) }),
    }),
  },
};
