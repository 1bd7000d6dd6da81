/**
 * Requirements that the specification leaves out: staleness in true time, the replies to clients,
 * and the timeouts.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  nodeInvariant,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Committed, Database } from '../../impl/local-cache/database.ts';
import type { Message, Value } from '../../impl/local-cache/message.ts';
import type { CacheSettings } from '../../impl/local-cache/options.ts';
import type { Process } from '../../impl/local-cache/process-state.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, recordsIn } from '../lib/step-io.ts';
import { database, type Setup } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

const isProcess = (state: object): boolean => 'cache' in state;

/** The records that the database writes in this step. */
function commitsIn({ node, effects }: TimedStep): readonly Committed[] {
  if (node !== database) return [];
  return recordsIn<Committed>(effects);
}

function boundedStaleness({ ttlTicks, negativeTicks }: CacheSettings): TimedProperty {
  return observing('a hit returns a value that the database had within its TTL', () => {
    const rows = new Map<string, Value>();
    const replacedAt = new Map<string, number>();
    const lastBatch = new Map<string, number>();
    const noteCommits = (step: TimedStep): void => {
      for (const { batch, writes } of commitsIn(step)) {
        if (batch !== undefined) lastBatch.set(batch.writer, batch.number);
        for (const [key, value] of writes) {
          replacedAt.set(`${rows.get(key) ?? null} ${key}`, step.at);
          rows.set(key, value);
        }
      }
    };
    return (step) => {
      noteCommits(step);
      const operation = received(step, 'Request')?.operation;
      const result = sent(step, 'Reply')[0]?.result;
      if (operation?.type !== 'get' || result?.type !== 'ok') return undefined;
      const { key } = operation;
      const { value } = result.output;
      // A write that has yet to reach the database is newer than its row.
      const { dirty, batch } = step.before as Process;
      const inFlight = batch?.number === lastBatch.get(step.node) ? undefined : batch?.writes;
      if ([rows.get(key) ?? null, dirty.get(key), inFlight?.get(key)].includes(value)) return true;
      // Clocks count whole ticks, which adds less than one.
      const age = step.at - (replacedAt.get(`${value} ${key}`) ?? -Infinity);
      const isFresh = age < (value === null ? negativeTicks : ttlTicks) + 1;
      return isFresh || `${step.node} returned ${value} for ${key}, replaced ${age} ticks ago`;
    };
  });
}

const durability = observing('`durable` means that the database has all earlier writes', () => {
  const lastBatch = new Map<string, number>();
  /** For each request, the lowest number of a batch that can complete the writes up to it. */
  const needed = new Map<string, number>();
  return (step) => {
    for (const { batch } of commitsIn(step)) if (batch) lastBatch.set(batch.writer, batch.number);
    const request = received(step, 'Request');
    if (request !== undefined && step.after !== undefined) {
      const { dirty, number, batch } = step.after as Process;
      const lowest = dirty.size > 0 ? number + 1 : (batch?.number ?? 0);
      needed.set(`${request.source} ${request.number}`, lowest);
    }
    const told = sent(step, 'Reply').filter(
      ({ result }) => result.type === 'ok' && result.output.durable,
    );
    if (told.length === 0) return undefined;
    const stored = lastBatch.get(step.node) ?? 0;
    const early = told.find(({ dest, number }) => stored < (needed.get(`${dest} ${number}`) ?? 0));
    return early === undefined || `${step.node} answered ${early.dest} too early`;
  };
});

function waitersOf({ loads, batch, writers }: Process): readonly (readonly [string, number])[] {
  const readers = [...loads.values()].flatMap(({ waiters }) => [...waiters]);
  return [...readers, ...writers, ...(batch?.waiters ?? [])];
}

const noLostRequest = stepProperty<Process>(
  'a request waits until it is answered, or until its client sends another one',
  ({ before }) => isProcess(before),
  (step) => {
    const request = received(step, 'Request');
    const open = waitersOf(step.before).filter(([client]) => client !== request?.source);
    if (request !== undefined) open.push([request.source, request.number]);
    const handled = [
      ...waitersOf(step.after),
      ...sent(step, 'Reply').map(({ dest, number }) => [dest, number]),
      ...sent(step, 'Revalidate').flatMap(({ waiters }) => waiters),
    ].map(String);
    return open.every((waiter) => handled.includes(String(waiter)));
  },
);

const readProperties: readonly StepProperty[] = [
  stepProperty<Process>(
    'the readers of a load get its row, and fail if it times out',
    ({ before, after }) => isProcess(before) && after.loads.size < before.loads.size,
    (step) =>
      sent(step, 'Reply').every(
        ({ result }) =>
          (result.type === 'ok' ? result.output.value : undefined) === received(step, 'Row')?.value,
      ),
  ),
  stepProperty<Process>(
    'a key is loaded only if no read can join a load of it',
    (step) => sent(step, 'Load').length > 0,
    (step) => sent(step, 'Load').every(({ key }) => !step.before.current.has(key)),
  ),
];

function writeProperties({ policy, dirtyMax, processes }: CacheSettings): readonly StepProperty[] {
  return [
    stepProperty<Process>(
      'a write is refused only by a full buffer, and only write-back acknowledges it from memory',
      (step) => ['put', 'delete'].includes(received(step, 'Request')?.operation.type ?? ''),
      (step) => {
        const outcome = sent(step, 'Reply')[0]?.result.type;
        if (outcome === 'fail') return step.before.dirty.size >= dirtyMax;
        return (outcome === 'ok') === (policy === 'write-back');
      },
    ),
    stepProperty<Process>(
      'the keys of a stored batch are invalidated in every other process',
      (step) => received(step, 'Stored') !== undefined && step.before.batch !== step.after.batch,
      (step) => {
        const written = [...(step.before.batch?.writes.keys() ?? [])];
        const isTold = (peer: string, key: string): boolean =>
          sent(step, 'Invalidate').some(({ dest, keys }) => dest === peer && keys.includes(key));
        const peers = processes.filter((node) => node !== step.node);
        return peers.every((peer) => written.every((key) => isTold(peer, key)));
      },
    ),
  ];
}

export function checks({ settings }: Setup): NodeChecks {
  const { clients, capacity, loadTicks, flushTicks, retryTicks, callTicks } = settings;
  // The scopes of refine have no clients, replies or timers.
  if (clients.length === 0) return {};
  return {
    invariants: [
      nodeInvariant<Process>(
        'the cache is within its capacity',
        isProcess,
        ({ cache }) => cache.links.size <= capacity,
      ),
      nodeInvariant<Database>(
        'a deleted key takes no memory',
        (state) => 'rows' in state,
        ({ rows }) => ![...rows.values()].includes(null),
      ),
    ],
    stepProperties: [
      noLostRequest,
      ...readProperties,
      ...writeProperties(settings),
      durableBeforeSent(),
      timerBounds({
        load: [loadTicks, loadTicks],
        timeout: [callTicks, callTicks],
        retry: retryTicks,
      }),
    ],
    timed: [
      boundedStaleness(settings),
      durability,
      within<Process>('a dirty write is due within `flushTicks`, however many follow it', {
        appliesTo: isProcess,
        pending: ({ dirty, isDue }) => dirty.size > 0 && !isDue,
        ticks: flushTicks,
      }),
    ],
  };
}
