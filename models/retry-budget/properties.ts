/** The invariants of fronts, and the step properties of all roles. */
import {
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { FrontState } from '../../impl/retry-budget/front.ts';
import type { Call, Message, MessageOf } from '../../impl/retry-budget/message.ts';
import type { Server } from '../../impl/retry-budget/server.ts';
import { isClientStep, reportsReplies } from '../lib/attempt-checks.ts';
import { expectedTimers } from '../lib/expected-timers.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { frontProperties } from './front-properties.ts';
import { setupOf } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
const atServer = ({ world, node }: NodeStep): boolean => setupOf(world).servers.includes(node);

export const invariants = [
  nodeInvariant<FrontState>(
    'the index of a front holds exactly the attempts of its open calls',
    (_, node) => node === 'front' || node === 'edge',
    ({ calls, byAttempt }) => {
      const open = [...calls.values()].flatMap(({ key, attempts }) =>
        attempts.map(({ number }) => byAttempt.get(number) === key),
      );
      return open.length === byAttempt.size && !open.includes(false);
    },
  ),
];

/** The keys in the queue after the step, and the response, by the definition of a bounded FIFO queue with deadlines. */
function expectedOf(step: NodeStep<Server>): readonly [readonly string[], readonly unknown[]] {
  const { event, before, world } = step;
  const { queueMax, workTicks } = setupOf(world);
  const keys = before.queue.map(({ key }) => key);
  const refusing = (key: string | undefined) => {
    const rest = keys.filter((other) => other !== key);
    const refusal = { type: 'refused', after: rest.length * workTicks };
    return [rest, key === undefined ? [] : [[key, refusal]]] as const;
  };
  if (isTimer(step, 'work'))
    return [keys.slice(1), [[keys[0], { type: 'done', receipt: before.receipts + 1 }]]];
  if (event.type === 'timer') return refusing(timerParts(event.timer)[1]);
  if (event.type !== 'deliver') return refusing(keys[0]);
  const message = event.message as Message;
  const key = `${message.number} ${message.source}`;
  if (message.type !== 'Request') return [refusing(key)[0], []];
  return keys.length < queueMax && message.left >= workTicks ? [[...keys, key], []] : refusing(key);
}

export const stepProperties: readonly StepProperty[] = [
  ...frontProperties,
  stepProperty<Server>(
    'a server works in order, and refuses what exceeds its queue or its deadline with a Retry-After',
    atServer,
    (step) => {
      const responses = sent(step, 'Response').map((r) => [`${r.number} ${r.dest}`, r.result]);
      const wanted = expectedOf(step);
      const found = [step.after.queue.map(({ key }) => key), responses];
      return sameData(found, wanted) || `queue and responses must be ${JSON.stringify(wanted)}`;
    },
  ),
  expectedTimers<Server>(
    'a server times its current call, and the last moment at which each queued one can start',
    atServer,
    ({ queue }, step) => {
      const { workTicks } = setupOf(step.world);
      const slack = (received(step, 'Request')?.left ?? 0) - workTicks;
      return queue.map(({ key }, at) => (at === 0 ? ['work', workTicks] : [`late ${key}`, slack]));
    },
    (timer, { before, after }) => timer === 'work' && before.queue[0] !== after.queue[0],
  ),
  stepProperty<Server>(
    'each call gets the whole service time',
    (step) => atServer(step) && ![undefined, step.before.queue[0]].includes(step.after.queue[0]),
    ({ effects }) => effects.some((one) => one.kind === 'setTimer' && one.timer === 'work'),
  ),
  reportsReplies<MessageOf<'Response'>>(
    ({ result }) => (({ done: 'ok', refused: 'fail', unknown: 'info' }) as const)[result.type],
  ),
  stepProperty<{ readonly number: number }>(
    'a client sends its call once, with a margin on its deadline, and cancels it at the deadline',
    (step) => isClientStep(step) && step.event.type !== 'deliver',
    (step) => {
      const { node: source, event, before, effects, world } = step;
      const [{ node: dest, policy }] = setupOf(world).fronts;
      const envelope = { source, dest, number: before.number };
      const messages = sent(step, 'Request', 'Cancel');
      if (event.type !== 'call') return sameData(messages, [{ type: 'Cancel', ...envelope }]);
      const call = event.operation as Call;
      const request = { type: 'Request', ...envelope, ...call, left: call.left - policy.wayTicks };
      const isTimed = effects.some((one) => one.kind === 'setTimer' && one.ticks === call.left);
      return isTimed && sameData(messages, [request]);
    },
  ),
];
