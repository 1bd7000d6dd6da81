/**
 * Requirements that CalmCart.tla leaves out: no operation waits for another replica,
 * acknowledgements, and timeouts.
 */
import {
  type NodeChecks,
  type NodeInvariant,
  nodeInvariant,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/calm-cart/client.ts';
import type { Config, Message, Operation } from '../../impl/calm-cart/message.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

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
    'a request is answered without coordination, after its facts are durable, unless it is a checkout',
    (step) => received(step, 'Request') !== undefined,
    (step) => {
      const answered = step.effects.findIndex(
        (effect) => effect.kind === 'send' && effect.message.type === 'Response',
      );
      if (answered < 0) return received(step, 'Request')?.query === 'checkout';
      return answered > step.effects.findLastIndex(({ kind }) => kind === 'persist');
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
  stepProperty<Client>(
    'a client returns only the response to its open request',
    (step) => outcomeIn(step)?.type === 'ok',
    (step) => received(step, 'Response')?.number === step.before.number,
  ),
  stepProperty<Client>(
    'an abandoned update or checkout has an unknown outcome',
    ({ event, before }) => event.type === 'input' && (before.open?.facts.length ?? 0) > 0,
    (step) => outcomeIn(step)?.type === 'info',
  ),
];

/** An update is refused exactly if its cart is sealed or full. */
function refusals(updatesMax: number): StepProperty {
  return stepProperty<Client>(
    'a call is refused only for an update of a sealed or full cart',
    (step) => step.event.type === 'call',
    (step) => {
      const operation = (step.event as { operation?: unknown }).operation as Operation;
      const facts = [...(step.before.carts.get(`${step.node} ${operation.cart}`)?.values() ?? [])];
      const isClosed = facts.length >= updatesMax || facts.some(({ type }) => type === 'seal');
      return (outcomeIn(step)?.type === 'fail') === ('item' in operation && isClosed);
    },
  );
}

function timedFor({ retryTicks, gossipTicks }: Limits): readonly TimedProperty[] {
  return [
    within<Replica>(
      'a peer that has not acknowledged a fact gets a retransmission in every period',
      {
        appliesTo: (_, node) => isReplica(node),
        pending: ({ unacknowledged }) => unacknowledged.keys(),
        closes: (step) =>
          sent(step, 'Gossip').flatMap(({ dest, id }) =>
            step.before?.unacknowledged.get(dest)?.has(id) ? dest : [],
          ),
        ticks: gossipTicks,
      },
    ),
    within<Client>('an open request goes to another replica in every period', {
      appliesTo: (_, node) => !isReplica(node),
      pending: ({ open }) => open !== undefined,
      closes: (step) => sent(step, 'Request').some(({ dest }) => dest !== step.before?.replica),
      ticks: retryTicks,
    }),
    within<Replica>('a checkout waits for at most `retryTicks` after its last request', {
      appliesTo: (_, node) => isReplica(node),
      pending: ({ waiting }) => [...waiting.keys()],
      closes: (step) => received(step, 'Request')?.cart,
      ticks: retryTicks,
    }),
  ];
}

export type Limits = Omit<Config, 'replicas'>;

export const checks = (limits: Limits): NodeChecks => ({
  stepProperties: [refusals(limits.updatesMax)],
  timed: timedFor(limits),
});
