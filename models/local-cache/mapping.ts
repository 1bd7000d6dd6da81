/**
 * The mapping to specs/local-cache/LocalCache.tla, for one process and all keys. The values of the
 * workloads are numbers.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  setupOf,
  stutter,
  timeOf,
  type World,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { Committed } from '../../impl/local-cache/database.ts';
import type { Entry, Lru } from '../../impl/local-cache/lru.ts';
import type { Message, MessageOf, Value, Write } from '../../impl/local-cache/message.ts';
import { failed, type Process } from '../../impl/local-cache/process-state.ts';
import { cachedBySent } from '../lib/cached.ts';
import { messageReaders } from '../lib/step-io.ts';
import { uninterrupted } from '../lib/whole-step.ts';
import { recordsOf, stateOf } from '../lib/world.ts';
import { type Counted, database, type Setup, watched } from './scopes.ts';

const spec = defineSignature({
  module: 'LocalCache',
  variables: [
    'db',
    'committed',
    'others',
    'now',
    'cache',
    'loads',
    'dirty',
    'batch',
    'requests',
    'rows',
    'crashes',
    'notices',
  ],
  actions: {
    Hit: ['k'],
    Coalesce: ['c', 'k'],
    StartLoad: ['c', 'k'],
    ReadRow: ['id'],
    FinishLoad: ['row'],
    FailLoad: ['id'],
    Invalidate: ['k'],
    Put: ['k', 'v'],
    SendBatch: [],
    Commit: ['id'],
    FinishBatch: [],
    WriteElsewhere: ['k', 'v'],
    Elapse: ['ticks'],
    Crash: [],
  },
});

type Action = ActionOf<typeof spec>;

const { sent } = messageReaders<Message>();

export const processIn = (world: World) => stateOf<Process>(world, watched);
const recordsIn = (world: World) => recordsOf<Committed>(world, database);

const keyOf = (world: World, key: string): number => setupOf<Setup>(world).keys.indexOf(key) + 1;
const numberOf = (value: Value | typeof failed): Value => (value === failed ? -1 : (value ?? 0));

const writesOf = (world: World, writes: Iterable<Write>) =>
  new Set([...writes].map(([key, value]) => ({ key: keyOf(world, key), value: numberOf(value) })));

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

interface Traffic {
  readonly requests: readonly object[];
  readonly rows: ReadonlySet<object>;
  /** The position of the request with this number. */
  readonly idOf: (number: number | undefined) => number;
}

export const trafficOf = cachedBySent((world: World): Traffic => {
  const everSent = world.network.everSent as readonly Message[];
  const own = everSent.filter(
    (one): one is MessageOf<'Load' | 'Store'> =>
      one.source === watched && ['Load', 'Store'].includes(one.type),
  );
  const idOf = (number: number | undefined) => own.findIndex((one) => one.number === number) + 1;
  const requests = own.map((one) =>
    one.type === 'Load'
      ? { type: one.type, key: keyOf(world, one.key) }
      : { type: one.type, writes: writesOf(world, one.writes) },
  );
  const rows = everSent.flatMap((one) =>
    one.type === 'Row' && one.dest === watched
      ? [{ id: idOf(one.number), value: numberOf(one.value) }]
      : [],
  );
  return { requests, rows: new Set(rows), idOf };
});

export const writesElsewhere = (world: World): readonly Write[] =>
  recordsIn(world).flatMap(({ batch, writes }) => (batch?.writer === watched ? [] : writes));

function abstraction(world: World) {
  const { requests, rows, idOf } = trafficOf(world);
  const process = processIn(world);
  const records = recordsIn(world);
  const table = new Map(records.flatMap(({ writes }) => writes));
  const batches = process?.batch ? [process.batch] : [];
  return {
    db: setupOf<Setup>(world).keys.map((key) => numberOf(table.get(key) ?? null)),
    committed: idOf(records.findLast(({ batch }) => batch?.writer === watched)?.batch?.number),
    others: writesElsewhere(world).length,
    now: timeOf(world, watched).monotonic,
    cache: (process ? entriesOf(process.cache) : []).map(({ key, value, expires }) => ({
      key: keyOf(world, key),
      value: numberOf(value),
      expires,
    })),
    loads: new Set(
      [...(process?.loads ?? [])].map(([number, { key, sentAt, waiters }]) => ({
        id: idOf(number),
        key: keyOf(world, key),
        at: sentAt,
        waiters: new Set(waiters.keys()),
        current: process?.current.get(key) === number,
      })),
    ),
    dirty: writesOf(world, process?.dirty ?? []),
    batch: new Set(
      batches.map(({ number, sentAt, spoiled }) => ({
        id: idOf(number),
        at: sentAt,
        spoiled: new Set([...spoiled].map((key) => keyOf(world, key))),
      })),
    ),
    requests,
    rows,
    crashes: world.nodes.get(watched)?.crashes,
    notices: (process as Counted | undefined)?.notices ?? 0,
  };
}

export const mapping = spec.mapping({
  strict: true,
  abstraction,
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    input: actionsOf,
    elapse: ({ before, after }) => elapsed(before, after),
    crash: ({ node }) => (node === watched ? ['Crash'] : stutter),
    restart: stutter,
  },
});

/** In the steps of `AnyTicks` in MCLocalCache.tla. */
function elapsed(before: World, after: World): readonly Action[] {
  const actions: Action[] = [];
  let left = timeOf(after, watched).monotonic - timeOf(before, watched).monotonic;
  while (left > 0) {
    const ticks = left <= 32 ? left : 2 ** Math.min(20, Math.floor(Math.log2(left)));
    actions.push(['Elapse', ticks]);
    left -= ticks;
  }
  return actions;
}

function actionsOf(context: MappingContext): readonly Action[] {
  const { event, node, before, after } = context;
  // The scopes of refine give messages and timers as inputs.
  const given = (event.type === 'input' ? event.input : event) as {
    message?: Message;
    timer?: string;
  };
  if (node === database) return atDatabase(context, given.message);
  if (node !== watched) return [];
  const whole = uninterrupted(context);
  const [what, number] = timerParts(given.timer ?? '');
  const own: readonly Action[] =
    what === 'load'
      ? [['FailLoad', trafficOf(before).idOf(Number(number))]]
      : received(before, whole, given.message);
  const isNew = trafficOf(after).requests.length > trafficOf(before).requests.length;
  const batch: readonly Action[] =
    isNew && sent(context, 'Store').length > 0 ? [['SendBatch']] : [];
  return [...elapsed(before, whole), ...own, ...batch];
}

function atDatabase(
  { before, after }: MappingContext,
  message: Message | undefined,
): readonly Action[] {
  if (message?.type === 'Revalidate') return [];
  if (message?.source !== watched) {
    const writes = writesElsewhere(after).slice(writesElsewhere(before).length);
    return writes.map(([key, value]) => ['WriteElsewhere', keyOf(after, key), numberOf(value)]);
  }
  const id = trafficOf(before).idOf('number' in message ? message.number : undefined);
  // A batch that arrives again is only acknowledged.
  return [message.type === 'Load' ? ['ReadRow', id] : orStutter(['Commit', id])];
}

function received(before: World, whole: World, message: Message | undefined): readonly Action[] {
  if (message?.type === 'Row')
    return [
      [
        'FinishLoad',
        { id: trafficOf(before).idOf(message.number), value: numberOf(message.value) },
      ],
    ];
  if (message?.type === 'Stored') return [['FinishBatch']];
  if (message?.type === 'Invalidate')
    return message.keys.map((key) => ['Invalidate', keyOf(before, key)]);
  if (message?.type !== 'Request' || message.operation.type === 'flush') return [];
  const { source, operation } = message;
  const key = keyOf(before, operation.key);
  if (operation.type === 'invalidate') return [['Invalidate', key]];
  const { policy, dirtyMax } = setupOf<Setup>(before).settings;
  const { dirty, batch } = processIn(before) as Process;
  if (operation.type !== 'get') {
    const isRefused = !dirty.has(operation.key) && dirty.size >= dirtyMax;
    return isRefused ? [] : [['Put', key, operation.type === 'put' ? operation.value : 0]];
  }
  // The specification has no action for a read that is answered from a pending write.
  const isPending = dirty.has(operation.key) || batch?.writes.has(operation.key);
  if (policy === 'write-back' && isPending) return [];
  if (processIn(whole)?.cache.links.has(operation.key)) return [['Hit', key]];
  const isLoading = processIn(before)?.current.has(operation.key);
  return [[isLoading ? 'Coalesce' : 'StartLoad', source, key]];
}
