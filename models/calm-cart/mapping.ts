/** The mapping to specs/calm-cart/CalmCart.tla. Carts and items are numbered from 1. */
import {
  type ActionOf,
  defineSignature,
  type Mapping,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Fact } from '../../impl/calm-cart/cart.ts';
import type { ClientRecord } from '../../impl/calm-cart/client.ts';
import type { Entry, Message } from '../../impl/calm-cart/message.ts';
import type { Replica, ReplicaRecord } from '../../impl/calm-cart/replica.ts';
import { everSent, recordsOf, stateOf } from '../lib/world.ts';
import { isReplica } from './properties.ts';
import { clients, namesOf } from './settings.ts';

const spec = defineSignature({
  module: 'CalmCart',
  variables: ['log', 'known', 'received', 'answers'],
  actions: {
    Update: ['k', 'change'],
    Seal: ['k'],
    Learn: ['r', 'k', 'p'],
    Gossip: ['r', 'peer', 'k', 'p'],
    Added: ['r', 'k'],
    UnsealedCheckout: ['r', 'k'],
    Checkout: ['r', 'k'],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

const actionOfQuery = {
  added: 'Added',
  unsealedCheckout: 'UnsealedCheckout',
  checkout: 'Checkout',
} as const;

const cartsOf = (world: World): readonly string[] =>
  clients.flatMap((client) => namesOf(world).carts.map((name) => `${client} ${name}`));

function entryOf(record: unknown): readonly Entry[] {
  const known = record as ClientRecord | ReplicaRecord;
  if (typeof known === 'string') return [];
  if (!('type' in known)) return [known];
  return known.type === 'fact' ? [known.entry] : [];
}

function factOf(world: World, fact: Fact): object {
  return fact.type === 'seal'
    ? fact
    : { ...fact, item: namesOf(world).items.indexOf(fact.item) + 1 };
}

/** The mapping for a configuration with this many carts and items. */
export function mappingFor(cartCount: number, itemCount: number): Mapping {
  return spec.mapping({
    strict: true,
    abstraction(world) {
      const carts = cartsOf(world).slice(0, cartCount);
      const items = namesOf(world).items.slice(0, itemCount);
      const entries = (node: string, cart: string): readonly Entry[] =>
        recordsOf(world, node)
          .flatMap(entryOf)
          .filter((entry) => entry.cart === cart);
      const durable = (replica: string, cart: string) =>
        new Set(entries(replica, cart).map(({ position }) => position));
      const inMemory = (replica: string, cart: string) => {
        const state = stateOf<Replica>(world, replica);
        return state ? new Set(state.carts.get(cart)?.keys()) : durable(replica, cart);
      };
      const perReplica = (positions: typeof durable) =>
        new Map(
          world.protocol.nodes
            .filter(isReplica)
            .map((r) => [r, carts.map((cart) => positions(r, cart))]),
        );
      const answers = everSent<Message>(world).flatMap((message) => {
        if (message.type !== 'Response' || message.query === null) return [];
        const quantities = new Map(message.contents);
        const contents = items.map((item) => quantities.get(item) ?? 0);
        return [{ query: message.query, cart: carts.indexOf(message.cart) + 1, contents }];
      });
      return {
        log: carts.map((cart) =>
          clients.flatMap((client) => entries(client, cart)).map(({ fact }) => factOf(world, fact)),
        ),
        known: perReplica(inMemory),
        received: perReplica(durable),
        answers: new Set(answers),
      };
    },
    actions: { call: actionsOf, deliver: actionsOf, crash: stutter, restart: stutter },
  });
}

function actionsOf({ node, event, effects, after }: MappingContext): Actions {
  const numberOf = (cart: string): number => cartsOf(after).indexOf(cart) + 1;
  return effects.flatMap((effect): Actions => {
    if (effect.kind === 'send') {
      const message = effect.message as Message;
      if (message.type !== 'Response' || message.query === null) return [];
      return [[actionOfQuery[message.query], node, numberOf(message.cart)]];
    }
    const [entry] = effect.kind === 'persist' ? entryOf(effect.record) : [];
    if (entry === undefined) return [];
    const { fact, position } = entry;
    const cart = numberOf(entry.cart);
    if (event.type !== 'deliver')
      return [fact.type === 'seal' ? ['Seal', cart] : ['Update', cart, factOf(after, fact)]];
    const { source } = event.message;
    return [
      isReplica(source)
        ? ['Gossip', node, source, cart, position]
        : ['Learn', node, cart, position],
    ];
  });
}
