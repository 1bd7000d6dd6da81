/** What lies below the specification: the use of the clock, the lock table, limits and timeouts. */
import {
  durableBeforeSent,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
} from 'lockstep/model';
import { read } from '../../impl/clock-sync/clock.ts';
import { clockSettings } from '../../impl/clock-sync/options.ts';
import { sizeOf } from '../../impl/lib/validation/shape.ts';
import type { Client } from '../../impl/newsql/client.ts';
import type { Leader } from '../../impl/newsql/leader.ts';
import { clientOf, type Message, numberOf, txOf } from '../../impl/newsql/message.ts';
import { settingsOf } from '../../impl/newsql/options.ts';
import { type ShardState, shardMachine } from '../../impl/newsql/shard-state.ts';
import { conflictingHolders, isOlder } from '../../impl/two-phase-locking/locks.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { isServer, type Layout, layoutOf, type Server, shardStateOf } from './layout.ts';
import { abstracted } from './mapping.ts';
import {
  awaitedIsLogged,
  grantsDiffer,
  outcomeIsUnknownAfterPrepare,
  readsWaitForSafeTime,
  refusalEndsWait,
} from './probes.ts';

export const { sent, received } = messageReaders<Message>();

export const isClient = (state: unknown): state is Client =>
  typeof state === 'object' && state !== null && 'attempts' in state;

const leads = (state: unknown): boolean => isServer(state) && state.host !== null;

const { snapshot } = shardMachine({ shard: 0, versionsMax: 1 });
const restorable = new WeakSet<ShardState>();

export function invariantsOf({ options }: Layout): readonly NodeInvariant[] {
  return [
    awaitedIsLogged,
    nodeInvariant<Server>('a Raft snapshot restores the whole shard', isServer, (server) => {
      const state = shardStateOf(server);
      if (restorable.has(state)) return true;
      const isSame = sameData(snapshot.decode(snapshot.encode(state)), state);
      if (isSame) restorable.add(state);
      return isSame;
    }),
    nodeInvariant<Server>('no key has more than versionsMax versions', isServer, (server) => {
      const { chains, horizon } = shardStateOf(server).versions;
      const all = [...chains.values()];
      return (
        all.every(({ length }) => length <= (options.versionsMax ?? 16)) &&
        // The horizon moves only as far as a full chain needs.
        (horizon === 0 || all.some(([oldest]) => oldest?.ts === horizon))
      );
    }),
    nodeInvariant<Server>(
      'a leader holds the locks of every prepared transaction',
      leads,
      (server) => {
        const { locks } = server.host as Leader;
        return [...shardStateOf(server).prepared].every(
          ([tx, { reads, writes, priority }]) =>
            locks.prepared.has(tx) &&
            locks.timestamps.get(tx) === priority &&
            reads.every((range) =>
              conflictingHolders(locks, { tx: '', mode: 'write', range }).includes(tx),
            ) &&
            writes.every(([key]) =>
              locks.held.get(tx)?.some(({ mode, range }) => mode === 'write' && range.from === key),
            ),
        );
      },
    ),
    nodeInvariant<Server>(
      'wound-wait: a younger holder is waited for only if it is prepared',
      leads,
      ({ host }) => {
        const { locks, transactions } = host as Leader;
        return (
          [...locks.timestamps].every(([tx, age]) => transactions.get(tx)?.work.priority === age) &&
          locks.queue.every((request) =>
            conflictingHolders(locks, request).every(
              (tx) => locks.prepared.has(tx) || isOlder(locks, tx, request.tx),
            ),
          )
        );
      },
    ),
  ];
}

function timeAt({ world, node, after }: NodeStep<Server>) {
  const settings = clockSettings(layoutOf(world).options.clock);
  return after.host && read(settings, after.host.clock, timeOf(world, node).monotonic);
}

/** The coordinations whose phase or timestamp this step has changed, with what they were before. */
function moved({ before, after }: NodeStep<Server>) {
  if (!isServer(after) || after.host === null) return [];
  return [...after.host.coordinations].flatMap(([tx, is]) => {
    const was = before.host?.coordinations.get(tx);
    return is.timestamp > 0 && is.phase !== was?.phase ? [{ is, was }] : [];
  });
}

/** These hold in any run. */
export const localStepProperties: readonly StepProperty[] = [
  durableBeforeSent(({ after }) => isClient(after)),
  stepProperty<Server>(
    'a commit is acknowledged only by a replica on which the transaction has ended',
    (step) => sent(step, 'Ack').length > 0,
    (step) => {
      const { prepared, ended } = shardStateOf(step.after);
      const hasEnded = (tx: string) => (ended.get(clientOf(tx))?.number ?? 0) >= numberOf(tx);
      return sent(step, 'Ack').every(({ tx }) => !prepared.has(tx) && hasEnded(tx));
    },
  ),
  stepProperty<Server>(
    'a snapshot is served only at a closed timestamp that is not behind the horizon',
    (step) => sent(step, 'SnapshotReply').length > 0,
    (step) => {
      const { closed, versions } = shardStateOf(step.after);
      const horizon = Math.min(versions.horizon, shardStateOf(step.before).versions.horizon);
      return sent(step, 'SnapshotReply').every(
        ({ timestamp: at }) => horizon <= at && at <= closed,
      );
    },
  ),
  stepProperty<Server>(
    'a release frees the locks of a transaction that is not prepared',
    (step) => received(step, 'Release') !== undefined && leads(step.after),
    (step) => {
      const { locks } = step.after.host as Leader;
      const tx = received(step, 'Release')?.tx ?? '';
      return locks.prepared.has(tx) || !locks.timestamps.has(tx);
    },
  ),
  stepProperty<Client>(
    'a transaction that is executed again keeps its priority',
    ({ before, after }) => isClient(after) && Boolean(before.open && after.open),
    ({ before, after }) => after.priority === before.priority,
  ),
];

const repliesOf = (step: NodeStep<Server>) => [
  ...sent(step, 'ReadReply'),
  ...sent(step, 'SnapshotReply'),
];

/** These read the clocks and the history variables of a simulated world. */
export const stepProperties: readonly StepProperty[] = [
  ...localStepProperties,
  refusalEndsWait,
  grantsDiffer,
  readsWaitForSafeTime,
  outcomeIsUnknownAfterPrepare,
  stepProperty<Server>(
    'the rows of a reply are within rowsBytesMax',
    (step) => repliesOf(step).length > 0,
    (step) => {
      const { rowsBytesMax } = settingsOf(layoutOf(step.world).options);
      return repliesOf(step).every(
        ({ rows }) => rows.reduce((bytes, row) => bytes + sizeOf(row), 0) <= rowsBytesMax,
      );
    },
  ),
  stepProperty<Server>(
    'a commit timestamp obeys the start rule, and has passed before it is proposed',
    (step) => moved(step).length > 0,
    (step) => {
      const { earliest = Number.NaN, latest = Number.NaN } = timeAt(step) ?? {};
      return moved(step).every(({ is: { phase, timestamp, votes } }) =>
        phase === 'waiting'
          ? timestamp >= Math.max(latest, ...votes.values())
          : timestamp < earliest,
      );
    },
  ),
  stepProperty<Server>(
    'a read timestamp is at least now().latest, less the staleness allowed',
    (step) => received(step, 'SnapshotRead')?.timestamp === null && leads(step.after),
    (step) => {
      const { source, staleTicks, tx } = received(step, 'SnapshotRead') as Message & {
        staleTicks: number;
      };
      if (step.before.host?.waitingReads.has(source)) return true;
      const answer = sent(step, 'SnapshotReply').find((one) => one.tx === tx);
      const timestamp = (answer ?? step.after.host?.waitingReads.get(source))?.timestamp ?? null;
      const latest = timeAt(step)?.latest ?? Number.NaN;
      return timestamp === null || latest - staleTicks <= timestamp;
    },
  ),
  stepProperty<Client>(
    'a client reports or repeats a read-write transaction according to its decision',
    ({ before, after }) =>
      isClient(after) &&
      before.open !== undefined &&
      (!after.open || after.number !== before.number),
    (step) => {
      const { before, world } = step;
      const { txns, committed, aborted } = abstracted(world).view;
      const tx = txns.find(({ id }) => id === txOf(before.self, before.number));
      const outcome = outcomeIn(step)?.type;
      if (tx === undefined || tx.writes.size === 0 || outcome === 'info') return true;
      if (outcome === 'ok') return committed.some((commit) => commit.tx === tx);
      return before.phase === 'reading' || aborted.includes(tx);
    },
  ),
  stepProperty<Client>(
    'a client makes up to attemptsMax attempts, and a conflict fails only the last',
    ({ after, event }) => isClient(after) && event.type === 'deliver',
    (step) => {
      const { attemptsMax } = settingsOf(layoutOf(step.world).options);
      const outcome = outcomeIn(step);
      const isConflict = outcome?.type === 'fail' && outcome.reason !== 'too large';
      return isConflict ? step.before.attempts === attemptsMax : step.after.attempts <= attemptsMax;
    },
  ),
];
