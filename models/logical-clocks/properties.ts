/** Checks of the links, which the specification takes to be reliable queues: the reorder buffer and retransmission. */
import { nodeInvariant, notBefore, stepProperty, within } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import {
  type Message,
  type Operation,
  type ProcessEvent,
  retryTicks,
} from '../../impl/logical-clocks/message.ts';
import { linkTo } from '../../impl/logical-clocks/process.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';
import { driftMax } from './scopes.ts';
import { settings } from './settings.ts';

const { sent } = messageReaders<Message>();
const fixed = { driftMax, waitingMax: 8 };

export const invariants = [
  nodeInvariant<LockNode>(
    'the reorder buffer holds only letters behind a gap, each once',
    () => true,
    ({ known, early }) =>
      early.every(({ source, number }) => number > linkTo(known, source).taken + 1) &&
      new Set(early.map(({ source, number }) => `${number} ${source}`)).size === early.length,
  ),
];

export const linkSteps = [
  stepProperty<LockNode>(
    'a timeout retransmits every unacknowledged message of every link',
    (step) => isTimer(step, 'retry') && step.effects.length > 0,
    (step) =>
      sent(step, 'Request', 'Reply', 'Release').length ===
      [...step.before.known.links.values()].flatMap(({ waiting }) => waiting).length,
  ),
];

/** These depend on the setting of a history. */
export const stepProperties = [
  ...linkSteps,
  stepProperty<LockNode>(
    'a request is refused exactly if a link has waitingMax unacknowledged messages, or the lock is held already',
    ({ event }) => event.type === 'call' && (event.operation as Operation).type === 'acquire',
    (step) => {
      const { known } = step.before;
      const { lock } = (step.event as { operation: Operation }).operation;
      const { waitingMax } = settings.of(step.world) ?? fixed;
      const isFull = [...known.links.values()].some(({ waiting }) => waiting.length >= waitingMax);
      const isHeld = known.queue.get(lock)?.has(known.self) === true;
      return (outcomeIn(step)?.type === 'fail') === (isFull || isHeld);
    },
  ),
  stepProperty<LockNode>(
    'each event has the least hybrid time that is after its causes and not behind the physical clock',
    ({ effects }) => effects.some(({ kind }) => kind === 'persist'),
    ({ before, effects, world }) => {
      const limit = before.now + (settings.of(world) ?? fixed).driftMax;
      let last = before.known.stamp.hybrid;
      return effects.every((effect) => {
        if (effect.kind !== 'persist') return true;
        const event = effect.record as ProcessEvent;
        const heard = event.type === 'take' ? [event.letter.stamp.hybrid] : [];
        const causes = [last, ...heard.filter(({ time }) => time <= limit)];
        const time = Math.max(before.now, ...causes.map((cause) => cause.time));
        const counts = causes.filter((cause) => cause.time === time).map(({ count }) => count + 1);
        last = event.stamp.hybrid;
        return last.time === time && last.count === Math.max(0, ...counts);
      });
    },
  ),
];

export const timed = [
  notBefore<LockNode>('retransmissions are retryTicks apart', {
    opens: (step) => isTimer(step, 'retry'),
    forbids: (step) => isTimer(step, 'retry'),
    ticks: retryTicks,
  }),
  within<LockNode>('unacknowledged letters are retransmitted periodically', {
    pending: ({ known }) => [...known.links.values()].some(({ waiting }) => waiting.length > 0),
    closes: ({ event, effects }) =>
      event.type === 'timer' && effects.some(({ kind }) => kind === 'send'),
    ticks: retryTicks,
  }),
];
