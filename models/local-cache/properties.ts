/** What the specification leaves out: the linked list, the replies, and the invalidations that a process sends. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { SingleAttemptClient } from '../../impl/lib/client/single-attempt.ts';
import type { Database } from '../../impl/local-cache/database.ts';
import type { Entry, Lru } from '../../impl/local-cache/lru.ts';
import type { Message, MessageOf, Value } from '../../impl/local-cache/message.ts';
import type { CacheSettings } from '../../impl/local-cache/options.ts';
import { failed, type Process, type Waiters } from '../../impl/local-cache/process-state.ts';
import { isTimer, messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

/** From the least recently used entry on. It stops even if the list has a cycle. */
export function entriesOf<T>({ links, oldest }: Lru<T>): readonly (Entry<T> & { key: string })[] {
  const entries: (Entry<T> & { key: string })[] = [];
  for (let key = oldest; key !== null && entries.length <= links.size; ) {
    const link = links.get(key);
    if (link !== undefined) entries.push({ key, value: link.value, expires: link.expires });
    key = link?.newer ?? null;
  }
  return entries;
}

export const isProcess = (state: object): boolean => 'cache' in state;

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Process>(
    'the cache is within its capacity',
    isProcess,
    ({ cache }) => cache.links.size <= cache.capacity,
  ),
  nodeInvariant<Process>(
    'the list links all entries in both directions',
    isProcess,
    ({ cache }) => {
      const keys = entriesOf(cache).map(({ key }) => key);
      return (
        keys.length === cache.links.size &&
        cache.newest === (keys.at(-1) ?? null) &&
        keys.every((key, at) => cache.links.get(key)?.older === (keys[at - 1] ?? null))
      );
    },
  ),
  nodeInvariant<Process>('every current load is in flight', isProcess, ({ current, loads }) =>
    [...current].every(([key, number]) => loads.get(number)?.key === key),
  ),
  nodeInvariant<Process>(
    'a writer waits only for writes that are sent next',
    isProcess,
    ({ writers, dirty, isDue, batch }) =>
      isDue ? dirty.size > 0 && batch !== null : writers.size === 0,
  ),
  nodeInvariant<Database>(
    'a deleted key takes no memory',
    (state) => 'rows' in state,
    ({ rows }) => ![...rows.values()].includes(null),
  ),
];

/** The step sends these replies and no others. `undefined` stands for a failure. */
function answers(
  step: NodeStep<Process>,
  waiters: Waiters | undefined,
  output: object | undefined,
): boolean {
  const given = sent(step, 'Reply');
  const epoch = step.before.epoch;
  return (
    sameData(
      given.map(({ dest, number }) => `${dest} ${number}`).sort(),
      [...(waiters ?? [])].map((one) => one.join(' ')).sort(),
    ) &&
    given.every(({ result }) =>
      sameData(result.type === 'ok' ? result.output : undefined, output && { epoch, ...output }),
    )
  );
}

const outputOf = (value: Value | typeof failed | undefined) =>
  value === failed ? undefined : { value };

function serves(step: NodeStep<Process>, { policy, dirtyMax }: CacheSettings): boolean {
  const { source, number, operation } = received(step, 'Request') as MessageOf<'Request'>;
  const { before, after } = step;
  const caller = new Map([[source, number]]);
  const waitsIn = (waiters: Waiters | undefined) =>
    waiters?.get(source) === number && answers(step, undefined, {});
  const waitsForLast = () => waitsIn(after.dirty.size > 0 ? after.writers : after.batch?.waiters);
  if (operation.type === 'invalidate') return answers(step, caller, {});
  if (operation.type === 'flush')
    return before.dirty.size > 0 || before.batch !== null
      ? waitsForLast()
      : answers(step, caller, { durable: true });
  const { key } = operation;
  if (operation.type !== 'get') {
    if (new Set([...before.dirty.keys(), key]).size > dirtyMax)
      return answers(step, caller, undefined);
    const latest = after.dirty.has(key) ? after.dirty : after.batch?.writes;
    const isKept = latest?.get(key) === (operation.type === 'put' ? operation.value : null);
    return (
      isKept &&
      (policy === 'write-back' ? answers(step, caller, { durable: false }) : waitsForLast())
    );
  }
  const pending = new Map(
    policy === 'write-back' ? [...(before.batch?.writes ?? []), ...before.dirty] : [],
  );
  if (pending.has(key))
    return sent(step, 'Revalidate').length > 0 || answers(step, caller, outputOf(pending.get(key)));
  const entry = after.cache.links.get(key);
  if (entry !== undefined)
    return after.cache.newest === key && answers(step, caller, outputOf(entry.value));
  return waitsIn(after.loads.get(after.current.get(key) ?? 0)?.waiters);
}

/** The requests that wait, each as its client and number. */
function waitingIn({ loads, batch, writers }: Process): readonly (readonly [string, number])[] {
  const groups = [
    ...[...loads.values()].map(({ waiters }) => waiters),
    batch?.waiters ?? [],
    writers,
  ];
  return groups.flatMap((waiters) => [...waiters]);
}

function processProperties(settings: CacheSettings): readonly StepProperty[] {
  return [
    stepProperty<Process>(
      'a request is answered from the latest value, or waits for the load or batch that answers it',
      (step) => received(step, 'Request') !== undefined,
      (step) => serves(step, settings),
    ),
    stepProperty<Process>(
      'a load that ends gives its row, or its failure, to all its waiters',
      ({ before, after }) => isProcess(before) && after.loads.size < before.loads.size,
      (step) => {
        const [, load] =
          [...step.before.loads].find(([number]) => !step.after.loads.has(number)) ?? [];
        const row = received(step, 'Row');
        return answers(step, load?.waiters, row && { value: row.value });
      },
    ),
    stepProperty<Process>(
      'only its own acknowledgement ends a batch, answers its waiters and invalidates the other processes',
      (step) => received(step, 'Stored') !== undefined,
      (step) => {
        const { node: source, before, after } = step;
        const { batch } = before;
        if (batch === null || batch.number !== received(step, 'Stored')?.number)
          return step.effects.length === 0;
        const peers = settings.processes.filter((node) => node !== source);
        const expected = peers.map((dest) => ({
          type: 'Invalidate',
          source,
          dest,
          keys: [...batch.writes.keys()],
        }));
        const isOver =
          after.batch?.number !== batch.number && answers(step, batch.waiters, { durable: true });
        return isOver && sameData(sent(step, 'Invalidate'), expected);
      },
    ),
    stepProperty<Process>(
      'a waiting request is dropped only for its reply, or for a later request of its client',
      ({ before }) => isProcess(before),
      (step) => {
        const left = [
          ...waitingIn(step.after).map(([client, number]) => `${client} ${number}`),
          ...sent(step, 'Reply').map(({ dest, number }) => `${dest} ${number}`),
        ];
        const caller = received(step, 'Request')?.source;
        return waitingIn(step.before).every(
          ([client, number]) => client === caller || left.includes(`${client} ${number}`),
        );
      },
    ),
  ];
}

export function stepPropertiesOf(settings: CacheSettings): readonly StepProperty[] {
  return [
    ...processProperties(settings),
    stepProperty<Process>(
      'a key is loaded only if no read can join a load of it',
      (step) => sent(step, 'Load').length > 0,
      (step) => sent(step, 'Load').every(({ key }) => !step.before.current.has(key)),
    ),
    stepProperty<Process>(
      'a full buffer is sent without delay',
      ({ before }) => isProcess(before),
      (step) => step.after.dirty.size < settings.dirtyMax || step.after.isDue,
    ),
    stepProperty<Process>(
      'under write-back, a write causes a batch only if it fills the buffer',
      (step) => ['put', 'delete'].includes(received(step, 'Request')?.operation.type ?? ''),
      (step) =>
        settings.policy !== 'write-back' ||
        step.before.dirty.size + 1 >= settings.dirtyMax ||
        (step.after.isDue === step.before.isDue && sent(step, 'Store').length === 0),
    ),
    stepProperty<Database>(
      'the database acknowledges exactly the last batch that it has stored',
      (step) => received(step, 'Store') !== undefined,
      (step) => {
        const { source, number } = received(step, 'Store') as MessageOf<'Store'>;
        const last = step.before.applied.get(source) ?? 0;
        const isAcknowledged = sent(step, 'Stored').some(
          (one) => one.dest === source && one.number === number,
        );
        return isAcknowledged === number >= last && persistsFirst(step) === number > last;
      },
    ),
    stepProperty<Process>(
      'a timer is cancelled when its load or batch ends',
      (step) => isTimer(step, 'load') || isTimer(step, 'retry'),
      ({ before, after, effects }) => effects.length > 0 || !sameData(before, after),
    ),
    stepProperty<SingleAttemptClient>(
      'a client sends its operation once, to its own process',
      ({ event }) => event.type === 'call',
      (step) => {
        const { processes, clients } = settings;
        const own = processes[clients.indexOf(step.node) % processes.length];
        const requests = sent(step, 'Request').map(({ dest, operation }) => [dest, operation]);
        return 'operation' in step.event && sameData(requests, [[own, step.event.operation]]);
      },
    ),
    stepProperty<SingleAttemptClient>(
      'a client returns the reply to its open request, and otherwise an unknown outcome',
      (step) => step.event.type !== 'call' && settings.clients.includes(step.node),
      (step) => {
        const reply = received(step, 'Reply');
        if (reply === undefined)
          return outcomeIn(step)?.type === 'info' && step.after.number > step.before.number;
        return sameData(
          outcomeIn(step),
          reply.number === step.before.number ? reply.result : undefined,
        );
      },
    ),
  ];
}
