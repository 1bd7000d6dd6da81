/**
 * What producers and consumers rely on: a message that was confirmed is processed at least once, or lies among the dead
 * letters. It is in one place, those of a group are processed in their order, and nobody acknowledges what another one has.
 */
import {
  type Condition,
  type FinishedRun,
  idleTimer,
  openOperations,
  type RecordedOperation,
  type World,
} from 'lockstep/model';
import type { BrokerRecord, Operation } from '../../impl/message-broker/message.ts';
import { unfairTurn } from './fair-turns.ts';
import { groupOf, isSame, logOf, processedIn, type Told, tellOn, told, type Wrong } from './log.ts';
import { limits } from './scopes.ts';

export const atLeastOnce: Condition = {
  name: 'at least once, in order per group, and fair',
  judge: ({ world }) =>
    verdictOf(
      notInOnePlace(world) ?? reordered(world) ?? wrongStep(world) ?? unfairTurn(logOf(world)),
    ),
};

/** The next stronger condition, which no broker can guarantee by itself. */
export const exactlyOnce: Condition = {
  name: 'exactly once',
  judge({ world }) {
    const seen = new Set<string>();
    for (const { queue, number, body } of processedIn(world)) {
      const name = JSON.stringify([queue, number]);
      if (seen.has(name))
        return verdictOf(['at most once', `'${body}' was processed a second time`]);
      seen.add(name);
    }
    return { verdict: 'ok' };
  },
};

function verdictOf(wrong: Wrong): ReturnType<Condition['judge']> {
  if (wrong === undefined) return { verdict: 'ok' };
  const [broken, words] = wrong;
  return { verdict: 'violation', broken, words };
}

/** Every message of the workload has a body of its own. */
const bodyOf = ({ operation }: RecordedOperation) => (operation as Operation).body;

function notInOnePlace(world: World): Wrong {
  const messages = told(logOf(world));
  for (const entry of world.history) {
    const body = bodyOf(entry);
    const places = messages.filter((message) => message.body === body).map(({ place }) => place);
    if (places.length > 1) return ['one place', `'${body}' is ${places.join(' and ')}`];
    if (places.length === 0 && entry.outcome?.type === 'ok')
      return ['durable', `'${body}' was confirmed, and the broker does not have it`];
  }
  return undefined;
}

/** What was confirmed before another message was sent comes before it in the queue. */
function reordered(world: World): Wrong {
  const numbers = new Map(told(logOf(world)).map(({ body, number }) => [body, number]));
  const numberOf = (entry: RecordedOperation) => numbers.get(bodyOf(entry)) ?? Infinity;
  for (const later of world.history) {
    const { queue } = later.operation as Operation;
    const earlier = world.history.find(
      (entry) =>
        (entry.return ?? Infinity) < later.invoke &&
        (entry.operation as Operation).queue === queue &&
        entry.outcome?.type === 'ok' &&
        numberOf(entry) > numberOf(later),
    );
    if (earlier !== undefined)
      return ['in order', `'${bodyOf(later)}' comes before '${bodyOf(earlier)}'`];
  }
  return undefined;
}

function wrongStep(world: World): Wrong {
  const processed = processedIn(world);
  let messages: readonly Told[] = [];
  for (const record of logOf(world)) {
    const message = messages.find((one) => isAbout(record, one));
    if (message !== undefined && record.type === 'received') {
      const earlier = messages.find((other) => isBefore(other, message));
      if (earlier !== undefined)
        return ['in order', `'${message.body}' was handed out, and '${earlier.body}' is not done`];
      if (message.receives >= limits.receivesMax)
        return ['a limit', `'${message.body}' is tried more often than it should be`];
    }
    if (message !== undefined && record.type === 'acknowledged') {
      const { body, receipts } = message;
      if (record.receipt !== receipts.at(-1))
        return ['own receipts', `'${body}' was acknowledged, and somebody else has it`];
      if (!processed.some((work) => isSame(work, record)))
        return ['at least once', `'${body}' was acknowledged, and nobody has processed it`];
    }
    messages = tellOn(messages, record);
  }
  return undefined;
}

function isAbout(record: BrokerRecord, { queue, number }: Told): boolean {
  return record.type !== 'sent' && record.queue === queue && record.number === number;
}

/** It holds up the other one, which is in the same group. */
function isBefore(other: Told, message: Told): boolean {
  if (other.queue !== message.queue || groupOf(other) !== groupOf(message)) return false;
  return other.place === 'taken' || (other.place === 'waiting' && other.number < message.number);
}

/** When the faults have stopped: every message is done or dead, and a client that waits for an answer waits for room. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const messages = told(logOf(world));
  const left = messages.find(({ place }) => place === 'waiting' || place === 'taken');
  if (left !== undefined) return `nobody processes '${left.body}': SettlesProp`;
  const dead = messages.filter(({ place }) => place === 'dead');
  const open = openOperations(world).find((entry) => {
    const { queue, tenant } = entry.operation as Operation;
    const full = dead.filter((message) => message.queue === queue && message.tenant === tenant);
    return full.length < limits.quota;
  });
  if (open !== undefined) return `${open.process} waits for an answer`;
  return idleTimer(run);
}
