/**
 * Requirements below the specification: the index of a set, the cost of a silent peer, and how soon
 * updates spread.
 */

import {
  durableBeforeSent,
  nodeInvariant,
  stepProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import { missingFrom } from '../../impl/crdts/causal-context.ts';
import type { Message } from '../../impl/crdts/message.ts';
import type { OrSet, OrSetUpdate } from '../../impl/crdts/or-set.ts';
import type { Replica, Update } from '../../impl/crdts/replica.ts';
import { readObject } from '../../impl/crdts/store.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

function isIndexed({ additions, dots }: OrSet): boolean {
  const indexed = [...dots].flatMap(([elem, all]) => [...all].map((dot) => [dot, elem] as const));
  return (
    [...dots.values()].every(({ size }) => size > 0) &&
    indexed.length === additions.size &&
    indexed.every(([dot, elem]) => additions.get(dot) === elem)
  );
}

export const invariants = [
  nodeInvariant<Replica>(
    'the index of a set agrees with its additions',
    () => true,
    ({ schema, store }) =>
      [...store.objects].every(
        ([name, set]) => schema[name] !== 'OrSet' || isIndexed(set as OrSet),
      ),
  ),
];

const unansweredBy = ({ unanswered }: Replica, peer: string): number => unanswered.get(peer) ?? 0;

export const stepProperties = [
  durableBeforeSent(),
  stepProperty<Replica>(
    'an update of a set overrides all that its replica has seen of the element',
    ({ event, before, after }) => event.type === 'call' && before.store !== after.store,
    ({ event, after: { schema, store } }) => {
      const { object, update } = (event as { operation?: unknown }).operation as Update;
      if (schema[object] !== 'OrSet') return true;
      const { type, elem } = update as OrSetUpdate;
      return (readObject(schema, store, object) as string[]).includes(elem) === (type === 'add');
    },
  ),
  stepProperty<Replica>(
    'garbage collection leaves at most bufferMax deltas',
    (step) => isTimer(step, 'gc'),
    ({ after }) => after.buffer.size <= after.options.bufferMax,
  ),
  stepProperty<Replica>(
    'a peer gets at most unansweredMax messages with deltas until it answers',
    (step) => sent(step, 'Delta').length > 0,
    (step) => {
      const { before, after, event } = step;
      const heard = event.type === 'deliver' ? event.message.source : undefined;
      const { unansweredMax } = after.options;
      const isCounted = ({ dest }: Message): boolean =>
        (dest === heard ? 0 : unansweredBy(before, dest)) <
        Math.min(unansweredBy(after, dest), unansweredMax);
      return !Number.isFinite(unansweredMax) || sent(step, 'Delta').every(isCounted);
    },
  ),
];

/** The updates that a replica sees for the first time in this step. */
function newDots({ before, after }: TimedStep<Replica>): readonly string[] {
  return before && after ? missingFrom(after.store.context, before.store.context) : [];
}

/** The longest delay of a message that is not late. */
const delayTicks = 2;

export const timed = [
  // At worst a ping and its pong, deltas that an old backup refuses, its report, and the state.
  within<Replica>('every replica sees an update within five periods and delays', {
    acrossNodes: true,
    needsNetwork: true,
    opens: (step) =>
      step.event.type === 'deliver'
        ? []
        : newDots(step).flatMap((dot) => step.after?.peers.map((peer) => `${dot} ${peer}`) ?? []),
    closes: (step) => newDots(step).map((dot) => `${dot} ${step.node}`),
    ticks: ({ options }) => 5 * (options.periodTicks + delayTicks),
  }),
];
