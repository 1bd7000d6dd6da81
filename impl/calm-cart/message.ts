/** The operations, messages and configuration of the cart service. */
import type { NodeId } from '../protocol.ts';
import type { Contents, Fact, Update } from './cart.ts';

/**
 * `unsealedCheckout` is the checkout that goes wrong. It is here to be compared with the others.
 */
export type Query = 'added' | 'unsealedCheckout' | 'checkout';

/** Each client has its own carts, which it names. An update returns no contents. */
export type Operation = (
  | Update
  | { readonly type: 'added' }
  | { readonly type: 'unsealedCheckout' }
  | { readonly type: 'checkout' }
) & { readonly cart: string };

/**
 * A fact of a cart. `cart` is the name of the owner, a space, and the owner's name for the cart.
 */
export interface Entry {
  readonly cart: string;
  readonly position: number;
  readonly fact: Fact;
}

interface Bodies {
  /** The replica joins the facts to the cart, and then answers the query, if there is one. */
  Request: {
    number: number;
    cart: string;
    facts: readonly (readonly [number, Fact])[];
    query: Query | null;
  };
  Response: { number: number; cart: string; query: Query | null; contents: Contents };
  Gossip: { id: number; entry: Entry };
  GossipAck: { id: number };
}

export type MessageOf<Type extends keyof Bodies> = Readonly<
  { type: Type; source: NodeId; dest: NodeId } & Bodies[Type]
>;
export type Message = { [Type in keyof Bodies]: MessageOf<Type> }[keyof Bodies];

export interface Config {
  readonly replicas: readonly NodeId[];
  readonly updatesMax: number;
  readonly retryTicks: number;
  readonly gossipTicks: number;
  readonly gossipMax: number;
}
