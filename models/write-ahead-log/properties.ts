/** Properties below the specification: the exchange with clients, the room for rollbacks, and every delay of the store. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/write-ahead-log/client.ts';
import { firstNeeded } from '../../impl/write-ahead-log/durability.ts';
import { lastLsn } from '../../impl/write-ahead-log/log.ts';
import type { Message, Reply } from '../../impl/write-ahead-log/message.ts';
import {
  committedNumbers,
  type Store,
  toUndo,
  updatesOf,
} from '../../impl/write-ahead-log/store.ts';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import { idleTimeout, probedMax, retransmission, retryTicks } from '../lib/idle-timeout.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();

const isRunning = ({ mode }: Store, node: string): boolean =>
  node === storeName && mode === 'running';

const inPhase = ({ st }: Store, wanted: string): readonly string[] =>
  [...st].filter(([, phase]) => phase === wanted).map(([tx]) => tx);

/** The frames that the log holds if all open transactions are rolled back. */
const framesNeeded = (store: Store): number =>
  [...inPhase(store, 'active'), ...inPhase(store, 'rolling back')].reduce(
    (frames, tx) => frames + toUndo(store, tx).length + 1,
    store.log.entries.length,
  );

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Store>(
    'the length of the file of pages is recorded up to its last durable page',
    isRunning,
    ({ home, pageCount }) => {
      const durable = [...home.values()].filter((lsn) => lsn > 0).length;
      return durable <= pageCount && pageCount <= home.size;
    },
  ),
];

/** Late requests of the transaction before this one. The network rarely delays one for so long. */
function lateRequests({ dest: source, number }: Reply, page: string): readonly Message[] {
  const late = { source, dest: storeName, number: number - 1, step: 0 };
  return [
    { type: 'Put', ...late, page, value: 'late' },
    { type: 'Commit', ...late, writes: 1 },
    { type: 'Abort', ...late },
    { type: 'AbortOld', ...late },
  ];
}

const repliesOf = (step: NodeStep, type: Reply['result']['type']): readonly Reply[] =>
  sent(step, 'Reply').filter(({ result }) => result.type === type);

const flushDelays = ({ effects }: NodeStep): readonly number[] =>
  effects.flatMap((effect) =>
    effect.kind === 'setTimer' && effect.timer.startsWith('flush ') ? [effect.ticks] : [],
  );

const storeProperties = [
  stepProperty<Store>(
    'a flush is delayed unless the log holds more than eight pages',
    (step) => flushDelays(step).length > 0,
    (step) => {
      const pages = step.after.log.entries.flatMap((record) =>
        'page' in record ? [record.page] : [],
      );
      return flushDelays(step).every((ticks) => (ticks === 0) === new Set(pages).size > 8);
    },
  ),
  stepProperty<Store>(
    'a commit is acknowledged if and only if its record has become durable, and again on request',
    (step) => step.node === storeName && (step.event.type === 'sync' || !!received(step, 'Commit')),
    (step) => {
      const acknowledged = repliesOf(step, 'committed');
      const ended = inPhase(step.before, 'committing').filter(
        (tx) => step.after.mode === 'running' && !step.after.st.has(tx),
      );
      const isDurable = ({ dest, number }: Pick<Reply, 'dest' | 'number'>) =>
        committedNumbers(step.after, step.after.log.synced + 1).get(dest) === number;
      const request = received(step, 'Commit');
      const isRepeated =
        step.before.mode === 'running' &&
        !!request &&
        isDurable({ ...request, dest: request.source });
      const due = isRepeated ? 1 : step.world.protocol.clients.length && ended.length;
      return (
        acknowledged.every(isDurable) &&
        (acknowledged.length === due || (step.after.st.size > 0 && isRepeated))
      );
    },
  ),
  stepProperty<Store>(
    'a commit record follows exactly the puts of its operation',
    (step) => !!received(step, 'Commit') && lastLsn(step.after.log) > lastLsn(step.before.log),
    (step) => {
      const { source, number, writes } = received(step, 'Commit') as Message & { writes: number };
      const puts = updatesOf(step.after, source + number).map(([, { page, after }]) => [
        page,
        after,
      ]);
      const client = step.world.nodes.get(source)?.state as Client | undefined;
      if (client?.number !== number || client.open?.type !== 'write') return puts.length === writes;
      return (
        JSON.stringify(puts.sort()) === JSON.stringify(Object.entries(client.open.values).sort())
      );
    },
  ),
  stepProperty<Store>(
    'a read is answered at once: with the values, or with `locked` if an open transaction wrote a page',
    (step) => !!received(step, 'Read') && step.before.mode === 'running',
    (step) => {
      const { st, mem } = step.after;
      const { pages } = received(step, 'Read') as { pages: readonly string[] };
      const written = [...st.keys()].flatMap((tx) =>
        updatesOf(step.after, tx).map(([, { page }]) => page),
      );
      const values = Object.fromEntries(pages.map((page) => [page, mem.get(page)?.value ?? null]));
      const result = pages.some((page) => written.includes(page))
        ? { type: 'locked' }
        : { type: 'values', values };
      return JSON.stringify(sent(step, 'Reply')[0]?.result) === JSON.stringify(result);
    },
  ),
  stepProperty<Store>(
    'a late request of an earlier transaction would not disturb an open one, and its own abort would end it',
    (step) => repliesOf(step, 'done').some(({ number }) => number <= probedMax),
    (step) => {
      const [reply] = repliesOf(step, 'done') as [Reply];
      const { dest: source, number } = reply;
      const stateAfter = (request: Message) =>
        (step.world.protocol.program(storeName).receive?.(step.after, request)?.state ??
          step.after) as Store;
      if (step.after.st.get(source + number) !== 'active') return true;
      const { page } = received(step, 'Put') as { page: string };
      const ends = (type: 'Abort' | 'AbortOld') =>
        stateAfter({ type, source, dest: storeName, number, step: 0 }).st.get(source + number) ===
        'rolling back';
      return (
        lateRequests(reply, page).every((late) => stateAfter(late) === step.after) &&
        ends('Abort') &&
        ends('AbortOld')
      );
    },
  ),
];

const clientProperties = [
  stepProperty<Client>(
    'an operation that has sent Commit does not fail',
    (step) =>
      step.node !== storeName && (sent(step, 'Commit').length > 0 || step.before.askedToCommit),
    (step) => (outcomeIn(step) ? outcomeIn(step)?.type !== 'fail' : step.after.askedToCommit),
  ),
  stepProperty<Client>(
    'a write that fails, or waits for a lock, asks for its rollback',
    (step) => {
      if (step.node === storeName || step.before.open?.type !== 'write') return false;
      const reply = received(step, 'Reply');
      const isCurrent = reply?.number === step.before.number && reply.step === step.before.step;
      return outcomeIn(step)?.type === 'fail' || (isCurrent && reply.result.type === 'locked');
    },
    (step) => sent(step, 'Abort')[0]?.number === step.before.number,
  ),
  stepProperty<Client>(
    'a reply to another transaction or step would not change the client',
    (step) => sent(step, 'Put', 'Commit', 'Read').some(({ number }) => number <= probedMax),
    ({ node, after, world }) => {
      const reply = {
        type: 'Reply',
        source: storeName,
        dest: node,
        number: after.number,
        step: after.step,
      } as const;
      const results: readonly Reply['result'][] = [
        { type: 'done' },
        { type: 'gone' },
        { type: 'locked' },
        { type: 'values', values: {} },
      ];
      const stale: readonly Reply[] = [
        { ...reply, number: after.number - 1, result: { type: 'committed' } },
        ...results.flatMap((result) => [
          { ...reply, number: after.number - 1, result },
          { ...reply, step: after.step - 1, result },
          { ...reply, step: after.step + 1, result },
        ]),
      ];
      return stale.every(
        (one) => (world.protocol.program(node).receive?.(after, one)?.state ?? after) === after,
      );
    },
  ),
];

/** `frames` is the size of the ring. */
export const stepProperties = (frames: number) => [
  ...storeProperties,
  ...clientProperties,
  stepProperty<Store>(
    'every new record leaves room to roll back all open transactions',
    ({ node, before, after }) => node === storeName && lastLsn(after.log) > lastLsn(before.log),
    ({ after }) => framesNeeded(after) <= frames,
  ),
];

const [syncTicks, undoTicks, flushTicks, checkpointTicks] = [2, 1, 12, 20];

const awaitsSync = ({ log }: Store): boolean => log.syncing === 0 && lastLsn(log) > log.synced;
const awaitsCheckpoint = (store: Store): boolean =>
  store.cutting === null && firstNeeded(store) > store.log.start;

/** The delays of the store that do not depend on clients. */
export const storeTimed: readonly TimedProperty[] = [
  within<Store>('a sync of new records begins within the group commit delay', {
    appliesTo: isRunning,
    pending: awaitsSync,
    ticks: syncTicks,
  }),
  notBefore<Store>('a sync waits for other commits to share it', {
    appliesTo: isRunning,
    pending: awaitsSync,
    forbids: (step) => isTimer(step, 'sync'),
    ticks: syncTicks,
  }),
  within<Store>('a rollback takes a step in every tick', {
    appliesTo: isRunning,
    pending: (store) =>
      inPhase(store, 'rolling back').map((tx) => `${tx} ${toUndo(store, tx).length}`),
    ticks: undoTicks,
  }),
  within<Store>('a dirty page whose record is durable causes a flush', {
    appliesTo: isRunning,
    pending: ({ flushing, mem, home, log }) =>
      flushing === null &&
      [...mem]
        .filter(([page, { lsn }]) => lsn > (home.get(page) ?? 0) && lsn <= log.synced)
        .map(([page]) => page),
    ticks: flushTicks,
  }),
  within<Store>('a log that can be truncated gets a checkpoint', {
    appliesTo: isRunning,
    pending: awaitsCheckpoint,
    ticks: checkpointTicks,
  }),
];

export const timed = (idleTicks: number): readonly TimedProperty[] => [
  ...retransmission,
  within<Client>('a restarted client repeats its rollback request until it is confirmed', {
    appliesTo: (_, node) => node !== storeName,
    opens: (step) => sent(step, 'AbortOld').length > 0,
    closes: (step) => {
      const reply = received(step, 'Reply');
      return (
        sent(step, 'AbortOld').length > 0 ||
        (reply?.result.type === 'ended' && reply.number === step.before?.old)
      );
    },
    ticks: retryTicks,
  }),
  ...idleTimeout<Store>(idleTicks, (store) =>
    inPhase(store, 'active').map((tx) => [tx, updatesOf(store, tx).length]),
  ),
  ...storeTimed,
];
