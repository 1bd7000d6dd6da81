/**
 * Requirements on the links, which LamportMutex.tla takes to be reliable queues: their bound, and
 * retransmission.
 */

import { stepProperty, within } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import { type Message, type Operation, retryTicks } from '../../impl/logical-clocks/message.ts';
import { isTimer, messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import { limits } from './scopes.ts';
import { settings } from './settings.ts';

const { sent } = messageReaders<Message>();

export const stepProperties = [
  stepProperty<LockNode>(
    'a request is refused exactly if a link has waitingMax unacknowledged messages, or the lock is held already',
    ({ event }) => event.type === 'call' && (event.operation as Operation).type === 'acquire',
    (step) => {
      const { known } = step.before;
      const { lock } = (step.event as { operation: Operation }).operation;
      const { waitingMax } = settings.of(step.world) ?? limits;
      const isFull = [...known.links.values()].some(({ waiting }) => waiting.length >= waitingMax);
      const isHeld = known.queue.get(lock)?.has(known.self) === true;
      return (outcomeIn(step)?.type === 'fail') === (isFull || isHeld);
    },
  ),
  // A step may have several events, so a later record can follow a message.
  stepProperty(
    'an event is durable before a message reveals it',
    ({ effects }) => effects.some(({ kind }) => kind === 'persist'),
    persistsFirst,
  ),
];

export const timed = [
  within<LockNode>('each link retransmits its unacknowledged messages periodically', {
    pending: ({ known }) =>
      [...known.links].flatMap(([peer, { waiting }]) => (waiting.length > 0 ? [peer] : [])),
    closes: (step) =>
      isTimer(step, 'retry') && sent(step, 'Request', 'Reply', 'Release').map(({ dest }) => dest),
    ticks: retryTicks,
  }),
];
