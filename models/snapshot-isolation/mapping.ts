/**
 * Maps the store to SnapshotIsolation.tla. Variables of the spec
 * are functions of all transactions and keys, fields of the code are of those that there are;
 * values are the code's own. The log is the disk. A request that finds nothing to do, because it
 * was done before, changes nothing.
 */
import {
  defineMapping,
  type Mapped,
  type MappingContext,
  type NodeWorld,
  orStutter,
  type SpecAction,
  stutter,
  type World,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { isIn, type Key } from '../../impl/lib/transactions/keys.ts';
import {
  type Access,
  type Message,
  type Request,
  storeName,
} from '../../impl/lib/transactions/message.ts';
import { numberOf, sessionOf, type Tx } from '../../impl/lib/transactions/names.ts';
import { lastReaderOf } from '../../impl/snapshot-isolation/conflicts.ts';
import { restart } from '../../impl/snapshot-isolation/recovery.ts';
import { transactionOf } from '../../impl/snapshot-isolation/session.ts';
import {
  hasRead,
  type LogRecord,
  type Store,
  type Transaction,
} from '../../impl/snapshot-isolation/store.ts';
import type { StoreInput } from '../../impl/snapshot-isolation/store-program.ts';
import { mapOf } from '../lib/collections.ts';
import { messageReaders } from '../lib/step-io.ts';
import { type Setting, settingOf } from './scopes.ts';

export const mapping = defineMapping({
  module: 'SnapshotIsolation',
  strict: true,

  abstraction: (world) => {
    const node = storeNode(world);
    // A step of a client or of the network leaves the store's node the same object.
    return remembered(settingOf(world), node, () => abstractionOf(world, node));
  },

  actions: {
    deliver: (context) => {
      const message = context.event.message as Message;
      return message.type === 'Reply' ? stutter : served(context, message);
    },
    input: (context) =>
      context.node === storeName ? decided(context, context.event.input as StoreInput) : stutter,
    timer: (context) => due(context, context.event.timer),
    crash: ({ node }) => (node === storeName ? ['Crash'] : stutter),
    restart: ({ node }) => (node === storeName ? ['Restart'] : stutter),
    // The specification has neither clients nor messages.
    call: stutter,
  },
});

const { sent } = messageReaders<Message>();

type Abstract = Readonly<Record<string, unknown>>;

const { state: empty } = restart([]);

/** A store that is down has the state with which it will restart. */
function abstractionOf(world: World, node: NodeWorld): Abstract {
  const setting = settingOf(world);
  const { txs, keys } = setting;
  const records = node.records as readonly LogRecord[];
  const store = (node.state as Store | undefined) ?? empty;
  const waiting = new Map(store.pending.map(({ tx, out }) => [tx, out]));
  const used = usedNumbers(records, node.state as Store | undefined);
  return {
    ...remembered(setting, records, () => ({
      mode: records.find((record) => record.type === 'mode')?.mode ?? 'None',
      log: commitsOf(records).map(({ tx, writes }) => ({
        tx,
        keys: new Set(writes.keys()),
      })),
    })),
    up: node.up,
    clock: store.clock,
    vers: remembered(setting, store.chains, () => versionsOf(setting, store)),
    siread: remembered(setting, store.oldReads, () =>
      mapOf(keys, (key) => lastReaderOf(store.oldReads, key)),
    ),
    st: new Map(
      txs.map((tx) => {
        const phase =
          store.transactions.get(tx)?.phase ?? (waiting.has(tx) ? 'validated' : undefined);
        const isUsed = numberOf(tx) <= (used.get(sessionOf(tx)) ?? 0);
        return [tx, phase ?? (isUsed ? 'ended' : 'idle')];
      }),
    ),
    ...remembered(setting, store.transactions, () => runningOf(setting, store)),
    outFirst: mapOf(txs, (tx) => store.transactions.get(tx)?.outFirst ?? waiting.get(tx) ?? 0),
    crashes: node.crashes,
  };
}

const memories = new WeakMap<Setting, WeakMap<object, unknown>>();

/** Memoized by the part of the store, because the engine caches its conversions by identity. */
function remembered<T>(setting: Setting, part: object, compute: () => T): T {
  const memory = memories.get(setting) ?? new WeakMap<object, unknown>();
  memories.set(setting, memory);
  if (!memory.has(part)) memory.set(part, compute());
  return memory.get(part) as T;
}

function versionsOf({ keys }: Setting, { chains }: Store): ReadonlyMap<Key, unknown> {
  return mapOf(keys, (key) => (chains.get(key) ?? []).map(({ ts, out }) => ({ ts, out })));
}

/** The state of the running transactions. All others have an empty one. */
function runningOf(setting: Setting, { transactions }: Store): Abstract {
  const { txs } = setting;
  const perTx = <T>(pick: (transaction: Transaction) => T, none: T) =>
    new Map(
      txs.map((tx) => {
        const transaction = transactions.get(tx);
        return [tx, transaction === undefined ? none : pick(transaction)];
      }),
    );
  const sets = (transaction: Transaction) =>
    remembered(setting, transaction, () => ({
      reads: readsOf(setting, transaction),
      writes: new Set(transaction.writes.keys()),
    }));
  return {
    snap: perTx(({ snapshot }) => snapshot, 0),
    rs: perTx<ReadonlySet<unknown>>((transaction) => sets(transaction).reads, nothing),
    ws: perTx<ReadonlySet<unknown>>((transaction) => sets(transaction).writes, nothing),
    conflicts: new Set(
      [...transactions].flatMap(([tx, { outConflicts }]) =>
        outConflicts.map((writer) => [tx, writer]),
      ),
    ),
    inMax: perTx(({ inMax }) => inMax, 0),
    outSecond: perTx(({ outSecond }) => outSecond, 0),
  };
}

const nothing: ReadonlySet<unknown> = new Set();

function commitsOf(records: readonly LogRecord[]) {
  return records.filter((record) => record.type === 'commit');
}

/**
 * The progress of each session. After a crash only the log has it, and only for committed
 * transactions.
 */
function usedNumbers(
  records: readonly LogRecord[],
  store: Store | undefined,
): ReadonlyMap<string, number> {
  if (store === undefined)
    return new Map(commitsOf(records).map(({ tx }) => [sessionOf(tx), numberOf(tx)]));
  return new Map([...store.sessions].map(([session, { number }]) => [session, number]));
}

function readsOf({ keys }: Setting, transaction: Transaction): ReadonlySet<unknown> {
  const seen = keys.map((key) => [key, hasRead(transaction, key)?.ts] as const);
  return new Set(seen.filter(([, ts]) => ts !== undefined));
}

/**
 * A new number of a session aborts its previous transaction. The request itself is executed when it
 * is retransmitted.
 */
function served(context: MappingContext, request: Request): Mapped {
  const { source, number } = request;
  const store = storeOf(context.before);
  const tx = transactionOf(store, request);
  const transaction = store.transactions.get(tx);
  if (request.type === 'Begin') {
    if (transaction !== undefined) return stutter;
    const older = [...store.transactions.keys()].find(
      (other) => sessionOf(other) === source && numberOf(other) < number,
    );
    if (older !== undefined) return ['Abort', older];
    const session = store.sessions.get(source);
    const isPast = session !== undefined && (session.number >= number || session.end === 'open');
    return store.mode === null || isPast ? stutter : ['Begin', tx];
  }
  // A request from before a restart is refused, even if its transaction has begun again.
  const isRefused = sent(context, 'Reply').some(({ result }) => result.type === 'gone');
  if (transaction === undefined || isRefused) return stutter;
  if (request.type === 'Commit') return ended(context, tx);
  if (request.type === 'Abort') return ['Abort', tx];
  if (request.step !== transaction.steps) return stutter;
  return accessed(context.before, tx, request.access);
}

function accessed(world: World, tx: Tx, access: Access): readonly SpecAction[] {
  const transaction = storeOf(world).transactions.get(tx) as Transaction;
  const isKnown = (key: Key) =>
    transaction.writes.has(key) || hasRead(transaction, key) !== undefined;
  if (access.type === 'scan') {
    const range = settingOf(world).keys.filter((key) => isIn(access, key));
    return range.every(isKnown) ? [] : [['ReadRange', tx, new Set(range)]];
  }
  const { key } = access;
  const read: readonly SpecAction[] = isKnown(key) ? [] : [['Read', tx, key]];
  if (access.type === 'read') return read;
  const write: readonly SpecAction[] = transaction.writes.has(key) ? [] : [['Write', tx, key]];
  return access.type === 'append' ? [...read, ...write] : write;
}

/** The log shows whether a writer was validated, and the session's state shows it for a reader. */
function ended({ effects, after }: MappingContext, tx: Tx): Mapped {
  if (effects.some(({ kind }) => kind === 'persist')) return ['Validate', tx];
  const session = (storeNode(after).state as Store | undefined)?.sessions.get(sessionOf(tx));
  return [session?.end === 'gone' ? 'Reject' : 'Validate', tx];
}

function decided(context: MappingContext, input: StoreInput): Mapped {
  switch (input.type) {
    case 'configure':
      return ['Configure', input.mode];
    case 'begin':
      return ['Begin', input.tx];
    case 'commit':
      return ended(context, input.tx);
    case 'abort':
      return ['Abort', input.tx];
    case 'scan':
      return accessed(context.before, input.tx, { type: 'scan', ...input.range });
    case 'read':
      return accessed(context.before, input.tx, { type: 'read', key: input.key });
    case 'write':
      return accessed(context.before, input.tx, { type: 'write', key: input.key, value: '' });
  }
}

/** One timer may install several commits, or vacuum several keys. */
function due({ before, after, node }: MappingContext, timer: string): Mapped {
  if (node !== storeName) return stutter;
  const { pending, chains } = storeOf(before);
  const [what, name] = timerParts(timer);
  switch (what) {
    case 'install':
      return pending
        .slice(0, pending.length - storeOf(after).pending.length)
        .map(({ tx }): SpecAction => ['Commit', tx]);
    case 'safe':
      return ['SafeSnapshot', name];
    case 'expire':
      return ['Abort', name];
    case 'vacuum':
      return [...chains]
        .filter(([key, chain]) => storeOf(after).chains.get(key)?.length !== chain.length)
        .map(([key]): SpecAction => ['Vacuum', key]);
    default:
      // No read lock may be old enough.
      return orStutter(['ForgetReaders']);
  }
}

function storeNode({ nodes }: World): NodeWorld {
  return nodes.get(storeName) as NodeWorld;
}

function storeOf(world: World): Store {
  return storeNode(world).state as Store;
}
