/**
 * What producers and consumers rely on. A confirmed message is stored once and as it was sent, and
 * is processed at least once, in the order of its message group or partition. Every message of a
 * workload has its own body.
 */
import {
  type Condition,
  type FinishedRun,
  idleTimer,
  openOperations,
  type RecordedOperation,
  sameData,
  type World,
} from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { Operation } from '../../impl/message-broker/message.ts';
import {
  appendedIn,
  blocks,
  consumedBy,
  isOfQueue,
  type Logged,
  logOf,
  messagesAfter,
  messagesIn,
  processedIn,
} from './log.ts';
import { membersOf, subscriptionsOf } from './scopes.ts';
import { clusterOf } from './settings.ts';

/** The violated guarantee, and the explanation. */
type Problem = readonly [broken: string, words: string] | undefined;

export const atLeastOnce: Condition = {
  name: 'at least once, in order per message group and partition',
  judge: ({ world }) =>
    verdictOf(notStoredOnce(world) ?? reordered(world) ?? queueProblem(world) ?? skipped(world)),
};

/** The next stronger condition, which no broker can guarantee by itself. */
export const exactlyOnce: Condition = {
  name: 'exactly once',
  judge({ world }) {
    const work = [
      ...processedIn(world).map(({ body }) => body),
      ...[...membersOf(clusterOf(world))].flatMap(([member, group]) =>
        consumedBy(world, member).map(({ body }) => `${body} (${group})`),
      ),
    ];
    const twice = work.find((body, index) => work.indexOf(body) < index);
    return verdictOf(twice ? ['at most once', `'${twice}' was processed twice`] : undefined);
  },
};

function verdictOf(problem: Problem): ReturnType<Condition['judge']> {
  if (problem === undefined) return { verdict: 'ok' };
  const [broken, words] = problem;
  return { verdict: 'violation', broken, words };
}

const operationOf = ({ operation }: RecordedOperation) => operation as Operation;

/**
 * Each stored message as the operation that must have stored it, with its log, its place there, and
 * the reply.
 */
function storedIn(world: World) {
  return [
    ...messagesIn(world).map(({ queue, tenant, group, body, number }) => ({
      operation: { type: 'send', queue, tenant, group, body },
      log: `queue ${queue}`,
      place: number,
      output: null,
    })),
    ...appendedIn(world).map(({ topic, partition, offset, body }) => ({
      operation: { type: 'append', topic, partition, body },
      log: `partition ${partition} of ${topic}`,
      place: offset,
      output: { partition, offset },
    })),
  ];
}

function expected(operation: Operation, world: World): object {
  if (operation.type === 'send') return operation;
  const { key, ...others } = operation;
  return { ...others, partition: murmur3(key) % clusterOf(world).partitions };
}

function notStoredOnce(world: World): Problem {
  const stored = storedIn(world);
  for (const entry of world.history) {
    const { body } = operationOf(entry);
    const [first, second] = stored.filter(({ operation }) => operation.body === body);
    if (second !== undefined) return ['stored once', `'${body}' is stored twice`];
    if (first && !sameData(first.operation, expected(operationOf(entry), world)))
      return ['as sent', `'${body}' is stored as ${JSON.stringify(first.operation)}`];
    if (entry.outcome?.type === 'ok' && !(first && sameData(first.output, entry.outcome.output)))
      return ['durable', `'${body}' was confirmed, but is not where the reply says`];
  }
  return undefined;
}

/** A message that was confirmed before another was sent has the earlier place. */
function reordered(world: World): Problem {
  const stored = new Map(storedIn(world).map((one) => [one.operation.body, one]));
  for (const later of world.history) {
    const second = stored.get(operationOf(later).body);
    for (const earlier of world.history) {
      const first = stored.get(operationOf(earlier).body);
      if (!first || !second || (earlier.return ?? Infinity) >= later.invoke) continue;
      if (first.log === second.log && first.place >= second.place)
        return ['in order', `'${second.operation.body}' is not after '${first.operation.body}'`];
    }
  }
  return undefined;
}

function queueProblem(world: World): Problem {
  const { receivesMax, quota } = clusterOf(world);
  const processed = processedIn(world);
  let messages: readonly Logged[] = [];
  for (const record of logOf(world).filter(isOfQueue)) {
    const before = messages;
    messages = messagesAfter(messages, record);
    if (record.type === 'sent') {
      if (backlogOf(messages, record.letter).length <= quota) continue;
      return ['quota', `'${record.letter.body}' exceeds the quota of its tenant`];
    }
    const message = before.find(
      (one) => one.queue === record.queue && one.number === record.number,
    );
    if (message === undefined) return ['as sent', `message ${record.number} was never sent`];
    const { body, receipts, receives } = message;
    if (record.type === 'received') {
      const earlier = before.find((other) => blocks(other, message));
      if (earlier) return ['in order', `'${body}' was delivered before '${earlier.body}' was done`];
      if (receives >= receivesMax) return ['attempts', `'${body}' was delivered too often`];
    }
    if (record.type !== 'acknowledged') continue;
    if (record.receipt !== receipts.at(-1))
      return ['newest receipt', `'${body}' was acknowledged while another consumer had it`];
    if (!processed.some((work) => work.body === body && work.receipt === record.receipt))
      return ['at least once', `'${body}' was acknowledged, but not processed`];
  }
  return undefined;
}

function backlogOf(messages: readonly Logged[], of: Pick<Logged, 'queue' | 'tenant'>) {
  return messages.filter(
    ({ queue, tenant, place }) =>
      queue === of.queue && tenant === of.tenant && place !== 'done' && place !== 'discarded',
  );
}

/** For each consumer group, the messages of its topic and the work that its members did. */
function progressIn(world: World) {
  const cluster = clusterOf(world);
  return [...subscriptionsOf(cluster)].map(([group, topic]) => ({
    group,
    log: appendedIn(world).filter((message) => message.topic === topic),
    work: [...membersOf(cluster)].flatMap(([member, its]) =>
      its === group ? consumedBy(world, member) : [],
    ),
  }));
}

/** A group processes what was appended, and leaves no gap in a partition. */
function skipped(world: World): Problem {
  for (const { group, log, work } of progressIn(world)) {
    for (const { partition, offset, body } of work) {
      const at = (place: number) => (one: { partition: number; offset: number }) =>
        one.partition === partition && one.offset === place;
      if (log.find(at(offset))?.body !== body)
        return ['as sent', `${group} processed '${body}', which is not at offset ${offset}`];
      if (offset > 0 && !work.some(at(offset - 1)))
        return ['in order', `${group} processed '${body}', but not the message before it`];
    }
  }
  return undefined;
}

/**
 * After the faults: every message is processed or a dead letter, and a producer waits only if dead
 * letters fill its quota.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const messages = messagesIn(world);
  const left = messages.find(({ place }) => place === 'waiting' || place === 'taken');
  if (left !== undefined) return `'${left.body}' is never processed: SettlesProp`;
  for (const { group, log, work } of progressIn(world)) {
    const late = log.find(({ body }) => !work.some((done) => done.body === body));
    if (late !== undefined) return `${group} never processes '${late.body}': LagDrainsProp`;
  }
  const open = openOperations(world).find((entry) => {
    const operation = operationOf(entry);
    if (operation.type === 'append') return true;
    return backlogOf(messages, operation).length < clusterOf(world).quota;
  });
  return open === undefined ? idleTimer(run) : `${open.process} gets no reply`;
}
