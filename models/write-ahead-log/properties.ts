/**
 * Properties below the specification: the exchange with clients, the room for rollbacks, and the
 * idle timeout.
 */
import {
  type NodeChecks,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  stepProperty,
} from 'lockstep/model';
import type { Client } from '../../impl/write-ahead-log/client.ts';
import { lastLsn } from '../../impl/write-ahead-log/log.ts';
import type { Message, Reply } from '../../impl/write-ahead-log/message.ts';
import {
  committedNumbers,
  type Store,
  toUndo,
  updatesOf,
} from '../../impl/write-ahead-log/store.ts';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import type { WalOptions } from '../../impl/write-ahead-log/write-ahead-log.ts';
import { defaultIdleTicks, idleTimeout, probedMax } from '../lib/idle-timeout.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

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

const invariants: readonly NodeInvariant[] = [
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

const storeProperties = [
  stepProperty<Store>(
    'a commit is acknowledged only when its record is durable',
    (step) => repliesOf(step, 'committed').length > 0,
    (step) => {
      const durable = committedNumbers(step.after, step.after.log.synced + 1);
      return repliesOf(step, 'committed').every(({ dest, number }) => durable.get(dest) === number);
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
    'a read is refused exactly if an open transaction has written one of its pages',
    (step) => !!received(step, 'Read') && sent(step, 'Reply').length > 0,
    (step) => {
      const updates = [...step.after.st.keys()].flatMap((tx) => updatesOf(step.after, tx));
      const isLocked = updates.some(([, { page }]) => received(step, 'Read')?.pages.includes(page));
      return isLocked === repliesOf(step, 'locked').length > 0;
    },
  ),
  stepProperty<Store>(
    'the store answers no request before recovery has made what it read durable',
    (step) => sent(step, 'Reply').length > 0,
    ({ after }) => after.mode === 'running',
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

export function checks(options: WalOptions): NodeChecks {
  const {
    clients,
    segments,
    segmentFrames,
    lsnMax = Infinity,
    idleTicks = defaultIdleTicks,
  } = options;
  const timeout = idleTimeout<Store>(idleTicks, (store) =>
    inPhase(store, 'active').map((tx) => [tx, updatesOf(store, tx).length]),
  );
  return {
    invariants,
    stepProperties: [
      ...storeProperties,
      ...clientProperties,
      stepProperty<Store>(
        'every new record leaves room to roll back all open transactions',
        ({ node, before, after }) => node === storeName && lastLsn(after.log) > lastLsn(before.log),
        // The exhaustive scopes end at `lsnMax`, and need no room beyond it.
        ({ after }) => Math.min(framesNeeded(after), lsnMax) <= segments * segmentFrames,
      ),
    ],
    // An embedded transaction has no idle timeout.
    timed: clients.length > 0 ? timeout : [],
  };
}
