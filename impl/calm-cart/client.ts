/**
 * A client owns its carts. It numbers their facts and logs each before it sends it, so it alone
 * knows when a cart has ended, and can seal it without asking any replica. After a timeout it goes
 * on with the next replica.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  abandonRequest,
  beginRequest,
  type ClientState,
  endRequest,
  nextServer,
  type RequestRules,
  retryRequest,
  startClient,
} from '../lib/client/retrying-client.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import { complete, persist } from '../lib/effects.ts';
import type { Effect, GiveUp, NodeId, Program, Step } from '../protocol.ts';
import { type Cart, type Contents, emptyCart, type Fact, isComplete, join } from './cart.ts';
import type { Config, Entry, Message, MessageOf, Operation } from './message.ts';

type Open = Pick<MessageOf<'Request'>, 'cart' | 'facts' | 'query'>;

export interface Client extends ClientState<Open> {
  readonly replica: NodeId;
  readonly carts: ReadonlyMap<string, Cart>;
}

export type ClientRecord = BlockTaken | Entry;
type ClientEffect = Effect<Message, ClientRecord, Contents>;
type ClientStep = Step<Client, ClientEffect>;
type Rules = RequestRules<Client, Message>;

function withFact(carts: Client['carts'], { cart, position, fact }: Entry): Client['carts'] {
  return withEntry(carts, cart, join(carts.get(cart) ?? emptyCart, new Map([[position, fact]])));
}

/**
 * A logged fact counts even if its call is abandoned: the seal lists it, and the checkout sends it
 * again.
 */
function append(client: Client, entry: Entry, rules: Rules): ClientStep {
  const { cart, position, fact } = entry;
  const open: Open = {
    cart,
    facts: [[position, fact]],
    query: fact.type === 'seal' ? 'checkout' : null,
  };
  const { state, effects } = beginRequest(
    { ...client, carts: withFact(client.carts, entry) },
    open,
    rules,
  );
  return { state, effects: [persist(entry), ...effects] };
}

/** @spec CalmCart!Update */
function update(client: Client, cart: string, fact: Fact, rules: Rules & Config): ClientStep {
  const facts = client.carts.get(cart) ?? emptyCart;
  const refuse = (reason: string): ClientStep => ({
    state: client,
    effects: [complete({ type: 'fail', reason })],
  });
  if (isComplete(facts)) return refuse('the cart is sealed');
  if (facts.size >= rules.updatesMax)
    return refuse(`a cart takes at most ${rules.updatesMax} updates`);
  return append(client, { cart, position: facts.size + 1, fact }, rules);
}

/** A repeated checkout sends the same seal, and so gets the same order.
 *  @spec CalmCart!Seal */
function seal(client: Client, cart: string, rules: Rules): ClientStep {
  const facts = client.carts.get(cart) ?? emptyCart;
  const fact = { type: 'seal' } as const;
  if (!isComplete(facts)) return append(client, { cart, position: facts.size + 1, fact }, rules);
  return beginRequest(client, { cart, facts: [[facts.size, fact]], query: 'checkout' }, rules);
}

/**
 * An owner's name with a space is quoted behind a leading space, so that the carts of `a` and of
 * `a b` stay apart.
 */
function cartId(owner: NodeId, name: string): string {
  return owner.includes(' ') ? ` ${JSON.stringify(owner)} ${name}` : `${owner} ${name}`;
}

function begin(client: Client, operation: Operation, rules: Rules & Config): ClientStep {
  const { cart: name, ...action } = operation;
  const cart = cartId(client.self, name);
  if (action.type === 'add' || action.type === 'remove') return update(client, cart, action, rules);
  if (action.type === 'checkout') return seal(client, cart, rules);
  return beginRequest(client, { cart, facts: [], query: action.type }, rules);
}

/**
 * A retried checkout carries the whole cart, because the only replica that has some fact may be
 * down.
 */
function atNextReplica(client: Client, { replicas }: Config): Client {
  const { open, carts } = client;
  const replica = nextServer(replicas, client.replica);
  if (open?.query !== 'checkout') return { ...client, replica };
  return { ...client, replica, open: { ...open, facts: [...(carts.get(open.cart) as Cart)] } };
}

export type ClientProgram = Program<Client, Message, ClientRecord, Operation, GiveUp, ClientEffect>;

export function clientProgram(config: Config, replica: NodeId): ClientProgram {
  const rules: Rules & Config = {
    ...config,
    request: ({ self: source, replica: dest, number }, open) => ({
      type: 'Request',
      source,
      dest,
      number,
      ...open,
    }),
    failover: (client) => atNextReplica(client, config),
    unanswered: ({ facts }) => ({ type: facts.length > 0 ? 'info' : 'fail', reason: 'no answer' }),
  };
  return {
    start(self, records) {
      const blocks = records.filter((record) => typeof record === 'string');
      const entries = records.filter((record) => typeof record !== 'string');
      const carts = entries.reduce(withFact, new Map());
      return { state: { ...startClient(self, blocks), replica, carts }, effects: [] };
    },
    call: (client, operation) => begin(client, operation, rules),
    receive: (client, message) =>
      message.type === 'Response' && message.number === client.number
        ? endRequest(client, { type: 'ok', output: message.contents })
        : undefined,
    timeout: (client) => retryRequest(client, rules),
    input: (client) => abandonRequest(client, rules),
  };
}
