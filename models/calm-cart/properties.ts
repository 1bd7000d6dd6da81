/** What CalmCart.tla leaves out: that no operation waits for another replica, acknowledgements, and all durations. */
import {
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/calm-cart/client.ts';
import type { Config, Message, Operation } from '../../impl/calm-cart/message.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { exactly } from '../lib/exact-duration.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();
export const isReplica = (node: string): boolean => /^r\d$/.test(node);

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Replica>(
    'a checkout waits only while a fact of its manifest is missing',
    (_, node) => isReplica(node),
    ({ waiting, carts }) =>
      [...waiting.keys()].every((cart) => {
        const positions = [...(carts.get(cart)?.keys() ?? [])];
        return positions.length < Math.max(0, ...positions);
      }),
  ),
];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Replica>(
    'a request is answered in the same step, after its facts are durable, unless it is a checkout that waits',
    (step) => received(step, 'Request') !== undefined,
    (step) => {
      const { cart = '', number = 0, query, facts = [] } = received(step, 'Request') ?? {};
      const answered = step.effects.findIndex(
        (effect) => effect.kind === 'send' && effect.message.type === 'Response',
      );
      const waiting = step.after.waiting.get(cart)?.number;
      if (
        !facts.every(([position, fact]) =>
          sameData(step.after.carts.get(cart)?.get(position), fact),
        )
      )
        return 'a fact is not stored';
      if (answered >= 0)
        return answered > step.effects.findLastIndex(({ kind }) => kind === 'persist');
      return (
        query === 'checkout' &&
        waiting === Math.max(number, step.before.waiting.get(cart)?.number ?? 0)
      );
    },
  ),
  stepProperty<Replica>(
    'a new fact is passed on at once to every replica but its sender',
    ({ node, before, after }) => isReplica(node) && before.carts !== after.carts,
    (step) => {
      const sender = step.event.type === 'deliver' ? step.event.message.source : '';
      const peers = step.world.protocol.nodes.filter(
        (node) => isReplica(node) && node !== step.node && node !== sender,
      );
      return sameData(new Set(sent(step, 'Gossip').map(({ dest }) => dest)), new Set(peers));
    },
  ),
  stepProperty<Replica>(
    'a fact leaves the queue of a peer only if that peer has it',
    (step) => received(step, 'GossipAck') !== undefined,
    ({ before, after, world }) =>
      [...before.unacknowledged].every(([peer, queue]) => {
        const carts = (world.nodes.get(peer)?.state as Replica | undefined)?.carts;
        return [...queue].every(
          ([id, { cart, position }]) =>
            after.unacknowledged.get(peer)?.has(id) ||
            !carts ||
            carts.get(cart)?.has(position) === true,
        );
      }),
  ),
  stepProperty<Replica>(
    'an acknowledgement is logged exactly if it removes a fact from a queue',
    (step) => received(step, 'GossipAck') !== undefined,
    ({ before, after, effects }) =>
      effects.some(({ kind }) => kind === 'persist') !==
      sameData(before.unacknowledged, after.unacknowledged),
  ),
  stepProperty<Replica>(
    'the expiry timer of a checkout is cancelled when the checkout is answered',
    (step) => sent(step, 'Response').some(({ query }) => query === 'checkout'),
    (step) =>
      sent(step, 'Response').every(
        ({ cart, query }) =>
          query !== 'checkout' ||
          step.effects.some((effect) =>
            sameData(effect, { kind: 'cancelTimer', timer: `expire ${cart}` }),
          ),
      ),
  ),
  stepProperty<Client>(
    'a client returns only the response to its open request',
    (step) => outcomeIn(step)?.type === 'ok',
    (step) => received(step, 'Response')?.number === step.before.number,
  ),
  stepProperty<Client>(
    'if the caller gave up after a request is sent, a query would fail, and an update or checkout be indeterminate',
    (step) => sent(step, 'Request').length > 0,
    (step) => {
      const { node, after, world } = step;
      const abandoned = world.protocol.program(node).input?.(after, { type: 'give up' });
      const outcome = outcomeIn({ ...step, effects: abandoned?.effects ?? [] });
      const hasFacts = sent(step, 'Request').some(({ facts }) => facts.length > 0);
      return outcome?.type === (hasFacts ? 'info' : 'fail');
    },
  ),
];

/** An update is refused exactly if its cart is sealed or full. */
export function refusals(updatesMax: number): StepProperty {
  return stepProperty<Client>(
    'a call is refused only for an update of a sealed or full cart',
    (step) => step.event.type === 'call',
    (step) => {
      const operation = (step.event as { operation?: unknown }).operation as Operation;
      const facts = [...(step.before.carts.get(`${step.node} ${operation.cart}`)?.values() ?? [])];
      const isClosed = facts.length >= updatesMax || facts.some(({ type }) => type === 'seal');
      const outcome = outcomeIn(step);
      if (outcome?.type === 'fail' && !outcome.reason) return 'the refusal has no reason';
      return (outcome?.type === 'fail') === ('item' in operation && isClosed);
    },
  );
}

/** The carts with a waiting checkout in `one` that `other` does not have. */
function changedCheckouts(one: Replica | undefined, other: Replica | undefined): readonly string[] {
  return [...(one?.waiting ?? [])]
    .filter(([cart, asked]) => asked !== other?.waiting.get(cart))
    .map(([cart]) => cart);
}

export function timedFor({
  retryTicks,
  gossipTicks,
  gossipMax,
}: Omit<Config, 'replicas'>): readonly TimedProperty[] {
  const period = (timer: string, ticks: number): TimedProperty =>
    notBefore(`the ${timer} timer fires at most once in its period`, {
      opens: (step) => isTimer(step, timer),
      forbids: (step) => isTimer(step, timer),
      ticks,
    });
  return [
    within<Replica>('the oldest unacknowledged facts are retransmitted in every period', {
      appliesTo: (_, node) => isReplica(node),
      pending: ({ unacknowledged }) =>
        [...unacknowledged].flatMap(([peer, queue]) =>
          [...queue.keys()].slice(0, gossipMax).map((id) => `${peer} ${id}`),
        ),
      closes: (step) => sent(step, 'Gossip').map(({ dest, id }) => `${dest} ${id}`),
      ticks: gossipTicks,
    }),
    within<Client>('an open request goes to another replica in every period', {
      appliesTo: (_, node) => !isReplica(node),
      pending: ({ open }) => open !== undefined,
      closes: (step) => sent(step, 'Request').some(({ dest }) => dest !== step.before?.replica),
      ticks: retryTicks,
    }),
    ...exactly<Replica>('a checkout that waits expires after `retryTicks`', {
      appliesTo: (_, node) => isReplica(node),
      opens: ({ before, after }) => changedCheckouts(after, before),
      cancels: ({ event, before, after }) =>
        event.type === 'timer' ? [] : changedCheckouts(before, after),
      closes: ({ event, before, after }) =>
        event.type === 'timer' && changedCheckouts(before, after),
      ticks: retryTicks,
    }),
    period('gossip', gossipTicks),
    period('retry', retryTicks),
  ];
}
