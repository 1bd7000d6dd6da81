/** What the specification omits: the contents of messages, the table's indexes, and durations. */
import {
  type NodeId,
  type NodeStep,
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Breaker } from '../../impl/circuit-breaker/breaker.ts';
import type { Message, MessageOf } from '../../impl/circuit-breaker/message.ts';
import { reportsReplies, timesOutAfter } from '../lib/attempt-checks.ts';
import { exactly } from '../lib/exact-duration.ts';
import { expectedTimers } from '../lib/expected-timers.ts';
import { messageReaders } from '../lib/step-io.ts';
import { type Setup, setupOf } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
const isBreaker = (_state: unknown, node: NodeId): boolean => node === 'breaker';
const atBreaker = ({ node }: NodeStep): boolean => node === 'breaker';

const openShards = ({ circuits }: Breaker): readonly string[] =>
  [...circuits.known].filter(([, { mode }]) => mode === 'open').map(([shard]) => shard);

/** The keys of the calls that are in flight in the first state, and not in the second. */
const callsOnlyIn = (one: Breaker | undefined, other: Breaker | undefined): readonly string[] =>
  [...(one?.calls.keys() ?? [])].filter((id) => !other?.calls.has(id));

export const invariants = [
  nodeInvariant<Breaker>(
    'the table, its LRU index, the windows and the probes stay within the limits',
    isBreaker,
    ({ circuits: { known, byUse, limits } }) =>
      known.size <= limits.shardsMax &&
      byUse.size === known.size &&
      [...known].every(
        ([shard, { failures, probesStarted, usedAt }]) =>
          failures.length < limits.threshold &&
          probesStarted <= limits.probes &&
          byUse.get(usedAt) === shard,
      ),
  ),
];

export const stepProperties = [
  stepProperty<Breaker>(
    'a call is either forwarded unchanged, unless its circuit is open, or rejected at once',
    (step) => received(step, 'Ask') !== undefined,
    (step) => {
      const { source: client, number, shard, body } = received(step, 'Ask') as MessageOf<'Ask'>;
      const from = { source: 'breaker', number };
      const request = { ...from, type: 'Request', dest: 'service', client, shard, body };
      const rejection = { ...from, type: 'Answer', dest: client, ending: { type: 'rejected' } };
      const messages = sent(step, 'Request', 'Answer');
      if (sameData(messages, [rejection])) return true;
      return sameData(messages, [request]) && !openShards(step.before).includes(shard);
    },
  ),
  stepProperty<Breaker>(
    'every call, even a rejected one, makes its shard the last to be evicted',
    (step) => received(step, 'Ask') !== undefined,
    (step) => [...step.after.circuits.byUse.values()].at(-1) === received(step, 'Ask')?.shard,
  ),
  stepProperty<Breaker>(
    'a call in flight ends with one answer: the reply of its shard, or a timeout',
    (step) => atBreaker(step) && received(step, 'Ask') === undefined,
    (step) => {
      const result = received(step, 'Result');
      const ended = [...step.before.calls].flatMap(([id, { client, number }]) => {
        const isReplied = result?.client === client && result.number === number;
        const isTimedOut = step.event.type === 'timer' && step.event.timer === `slow ${id}`;
        return isReplied || isTimedOut ? [[client, number, result?.reply ?? { type: 'slow' }]] : [];
      });
      const answers = sent(step, 'Answer').map((one) => [one.dest, one.number, one.ending]);
      return sameData(answers, ended);
    },
  ),
  expectedTimers<Breaker>(
    'the breaker has a timeout for each call in flight, and a cool-down for each open circuit',
    atBreaker,
    (state, { world }) => [
      ...[...state.calls.keys()].map((id) => [`slow ${id}`, setupOf(world).slowTicks] as const),
      ...openShards(state).map((shard) => [`cool ${shard}`, setupOf(world).coolDownTicks] as const),
    ],
  ),
  reportsReplies<MessageOf<'Answer'>>(({ ending: { type } }) => {
    if (type === 'ok') return 'ok';
    return type === 'rejected' ? 'fail' : 'info';
  }),
];

export function timedOf(setup: Setup): readonly TimedProperty[] {
  const { slowTicks, coolDownTicks, patienceTicks, clients } = setup;
  return [
    ...exactly<Breaker>('a call without a reply times out after slowTicks', {
      appliesTo: isBreaker,
      opens: ({ before, after }) => callsOnlyIn(after, before),
      closes: ({ event, before, after }) =>
        event.type === 'timer' && after !== undefined && callsOnlyIn(before, after),
      cancels: ({ event, before, after }) => event.type !== 'timer' && callsOnlyIn(before, after),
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
    ...(patienceTicks === undefined ? [] : timesOutAfter(patienceTicks, clients)),
  ];
}
