/** What the specification omits: the answers, the table's index, and durations. */
import {
  type NodeChecks,
  type NodeId,
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Breaker } from '../../impl/circuit-breaker/breaker.ts';
import type { Message } from '../../impl/circuit-breaker/message.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import type { Setup } from './scopes.ts';

const { received, sent } = messageReaders<Message>();

const isBreaker = (_state: unknown, node: NodeId): boolean => node === 'breaker';

const openShards = ({ circuits }: Breaker): readonly string[] =>
  [...circuits.known].filter(([, { mode }]) => mode === 'open').map(([shard]) => shard);

const invariants = [
  nodeInvariant<Breaker>(
    'the table and its LRU index stay within their limit',
    isBreaker,
    ({ circuits: { known, byUse, limits } }) =>
      Math.max(known.size, byUse.size) <= limits.shardsMax,
  ),
];

const stepProperties = [
  stepProperty<Breaker>(
    'each call is in flight or answered, and an answer passes the reply on',
    ({ node }) => node === 'breaker',
    (step) => {
      const answers = sent(step, 'Answer');
      const result = received(step, 'Result');
      const calls = step.before.calls.size + (received(step, 'Ask') ? 1 : 0);
      return (
        calls === step.after.calls.size + answers.length &&
        answers.every(({ ending }) => !result || sameData(ending, result.reply))
      );
    },
  ),
  stepProperty(
    'a caller learns that a rejected call had no effect',
    (step) => received(step, 'Answer')?.ending.type === 'rejected',
    (step) => outcomeIn(step)?.type !== 'info',
  ),
];

export const checks = ({ slowTicks, coolDownTicks }: Setup): NodeChecks => ({
  invariants,
  // An early timeout counts a healthy call as a failure.
  stepProperties: [...stepProperties, timerBounds({ slow: [slowTicks, Infinity] })],
  timed: [
    within<Breaker>('a call ends within slowTicks', {
      appliesTo: isBreaker,
      pending: ({ calls }) => calls.keys(),
      ticks: slowTicks,
    }),
    within<Breaker>('an open circuit becomes half-open after the cool-down', {
      appliesTo: isBreaker,
      pending: openShards,
      ticks: coolDownTicks,
    }),
    notBefore<Breaker>('an open circuit stays open during the cool-down, unless it is evicted', {
      appliesTo: isBreaker,
      pending: openShards,
      cancels: ({ before, after }) =>
        before && openShards(before).filter((shard) => !after?.circuits.known.has(shard)),
      ticks: coolDownTicks,
    }),
  ],
});
