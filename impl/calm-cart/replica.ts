/**
 * A replica joins every fact that it hears of, and passes it on. It has no leader, quorum or lock,
 * and it answers an update without hearing from another replica. Only a sealed checkout waits, and
 * only for the facts of its own cart.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { cancelTimer, optionalTimer, persist, send } from '../lib/effects.ts';
import { dequeue, enqueue, oldestQueued, type SendQueues } from '../lib/send-queues.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import {
  additionsOf,
  type Cart,
  type Contents,
  contentsOf,
  emptyCart,
  isComplete,
  join,
} from './cart.ts';
import type { Config, Entry, Message, MessageOf } from './message.ts';

type Asked = Pick<MessageOf<'Request'>, 'source' | 'number' | 'cart' | 'query'>;

export interface Replica {
  readonly self: NodeId;
  readonly carts: ReadonlyMap<string, Cart>;
  /** The number of facts. The n-th fact that the replica learned has the id n in its gossip. */
  readonly learned: number;
  readonly unacknowledged: SendQueues<Entry>;
  /**
   * The checkouts that wait for facts, by cart. The client retries one that expires, or that a
   * crash loses.
   */
  readonly waiting: ReadonlyMap<string, Asked>;
}

export type ReplicaRecord =
  | { readonly type: 'fact'; readonly entry: Entry; readonly peers: readonly NodeId[] }
  | { readonly type: 'ack'; readonly peer: NodeId; readonly id: number };

type ReplicaEffect = Effect<Message, ReplicaRecord, never>;
type ReplicaStep = Step<Replica, ReplicaEffect>;

const cartAt = ({ carts }: Replica, cart: string): Cart => carts.get(cart) ?? emptyCart;

function withRecord(replica: Replica, record: ReplicaRecord): Replica {
  const { carts, unacknowledged } = replica;
  if (record.type === 'ack')
    return {
      ...replica,
      unacknowledged: dequeue(unacknowledged, record.peer, record.id) ?? unacknowledged,
    };
  const { cart, position, fact } = record.entry;
  const learned = replica.learned + 1;
  return {
    ...replica,
    carts: withEntry(carts, cart, join(cartAt(replica, cart), new Map([[position, fact]]))),
    learned,
    unacknowledged: enqueue(unacknowledged, record.peers, [learned, record.entry]),
  };
}

/** A fact is passed on to all but its sender, so the replicas converge even if that sender is gone.
 *  @spec CalmCart!Learn */
function learn(
  replica: Replica,
  entry: Entry,
  from: NodeId,
  config: Config,
): ReplicaStep | undefined {
  if (cartAt(replica, entry.cart).has(entry.position)) return undefined;
  const { self: source } = replica;
  const peers = config.replicas.filter((peer) => peer !== source && peer !== from);
  const record = { type: 'fact', entry, peers } as const;
  const state = withRecord(replica, record);
  const messages = peers.map((dest) =>
    send({ type: 'Gossip', source, dest, id: state.learned, entry }),
  );
  return { state, effects: [persist(record), ...messages] };
}

function respond(replica: Replica, asked: Asked, contents: Contents): ReplicaStep {
  const { source: dest, number, cart, query } = asked;
  const response = send({
    type: 'Response',
    source: replica.self,
    dest,
    number,
    cart,
    query,
    contents,
  });
  return { state: replica, effects: [response] };
}

/** @spec CalmCart!Added */
function added(replica: Replica, asked: Asked): ReplicaStep {
  return respond(replica, asked, additionsOf(cartAt(replica, asked.cart)));
}

/** The answer depends on which facts have arrived so far.
 *  @spec CalmCart!UnsealedCheckout */
function unsealedCheckout(replica: Replica, asked: Asked): ReplicaStep {
  return respond(replica, asked, contentsOf(cartAt(replica, asked.cart)));
}

const expiryPrefix = 'expire ';

/** @spec CalmCart!Checkout */
function checkout(replica: Replica, cart: string): ReplicaStep | undefined {
  const asked = replica.waiting.get(cart);
  if (asked === undefined) return undefined;
  if (!isComplete(cartAt(replica, cart))) return undefined;
  const state = { ...replica, waiting: without(replica.waiting, cart) };
  const { effects } = respond(state, asked, contentsOf(cartAt(replica, cart)));
  return { state, effects: [...effects, cancelTimer(expiryPrefix + cart)] };
}

/**
 * A checkout waits for `retryTicks`. By then its client has retried with the whole cart, or is
 * gone.
 */
function answer(replica: Replica, asked: Asked, config: Config): ReplicaStep | undefined {
  const { cart, number, query } = asked;
  if (query === null) return respond(replica, asked, []);
  if (query === 'added') return added(replica, asked);
  if (query === 'unsealedCheckout') return unsealedCheckout(replica, asked);
  if (number < (replica.waiting.get(cart)?.number ?? 0)) return undefined;
  return {
    state: { ...replica, waiting: withEntry(replica.waiting, cart, asked) },
    effects: optionalTimer(expiryPrefix + cart, config.retryTicks),
  };
}

function receiveRequest(
  replica: Replica,
  request: MessageOf<'Request'>,
  config: Config,
): ReplicaStep {
  const { source, number, cart, facts, query } = request;
  const first: ReplicaStep = { state: replica, effects: [] };
  const joined = forEachItem(first, facts, (state, [position, fact]) =>
    learn(state, { cart, position, fact }, source, config),
  );
  const answered = andThen(joined, (state) =>
    answer(state, { source, number, cart, query }, config),
  );
  return andThen(answered, (state) => checkout(state, cart));
}

/** @spec CalmCart!Gossip */
function gossip(
  replica: Replica,
  { source, id, entry }: MessageOf<'Gossip'>,
  config: Config,
): ReplicaStep {
  const { state, effects } = learn(replica, entry, source, config) ?? {
    state: replica,
    effects: [],
  };
  const ack = send({ type: 'GossipAck', source: replica.self, dest: source, id });
  const step: ReplicaStep = { state, effects: [...effects, ack] };
  return andThen(step, (next) => checkout(next, entry.cart));
}

function dispatch(replica: Replica, message: Message, config: Config): ReplicaStep | undefined {
  if (message.type === 'Request') return receiveRequest(replica, message, config);
  if (message.type === 'Gossip') return gossip(replica, message, config);
  if (message.type !== 'GossipAck' || !replica.unacknowledged.get(message.source)?.has(message.id))
    return undefined;
  const record = { type: 'ack', peer: message.source, id: message.id } as const;
  return { state: withRecord(replica, record), effects: [persist(record)] };
}

function restore(self: NodeId, records: readonly ReplicaRecord[]): Replica {
  const empty = {
    self,
    carts: new Map(),
    learned: 0,
    unacknowledged: new Map(),
    waiting: new Map(),
  };
  return records.reduce<Replica>(withRecord, empty);
}

/**
 * Keeps the facts in their order, which gives them their ids, and folds the acknowledgements into
 * them.
 */
function compacted(self: NodeId, records: readonly ReplicaRecord[]): readonly ReplicaRecord[] {
  const { unacknowledged } = restore(self, records);
  return records
    .filter((record) => record.type === 'fact')
    .map((record, index) => ({
      ...record,
      peers: record.peers.filter((peer) => unacknowledged.get(peer)?.has(index + 1)),
    }));
}

export type ReplicaProgram = Program<Replica, Message, ReplicaRecord, never, never, ReplicaEffect>;

export function replicaProgram(config: Config): ReplicaProgram {
  const timer = optionalTimer('gossip', config.gossipTicks);
  const isBusy = ({ unacknowledged }: Replica): boolean => unacknowledged.size > 0;
  return {
    start(self, records) {
      const state = restore(self, records);
      return { state, effects: isBusy(state) ? timer : [] };
    },
    receive(replica, message) {
      const step = dispatch(replica, message, config);
      // A running timer is left alone, so that load cannot postpone it.
      if (step === undefined || isBusy(replica) === isBusy(step.state)) return step;
      const change = isBusy(replica) ? [cancelTimer('gossip')] : timer;
      return { ...step, effects: [...step.effects, ...change] };
    },
    timeout(replica, name) {
      if (name.startsWith(expiryPrefix)) {
        const waiting = without(replica.waiting, name.slice(expiryPrefix.length));
        return { state: { ...replica, waiting }, effects: [] };
      }
      const messages = oldestQueued(replica.unacknowledged, config.gossipMax).map(
        ({ peer, id, item }) =>
          send({ type: 'Gossip', source: replica.self, dest: peer, id, entry: item }),
      );
      return { state: replica, effects: [...messages, ...timer] };
    },
    compacted,
  };
}
