/** What justifies each reply, and how long a lease or a bound holds on a replica's own clock. */
import { type NodeStep, nodeInvariant, stepProperty, timeOf } from 'lockstep/model';
import { replicaOf } from '../../impl/raft/embedded-server.ts';
import type { Client } from '../../impl/read-consistency/client.ts';
import type { Message, Read } from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/promises.ts';
import { revisionOf } from '../../impl/read-consistency/store.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { isReplica } from './timed.ts';

type ReplicaStep = NodeStep<Replica>;
const { received, sent } = messageReaders<Message>();

/** The time that the step read. Undefined in the soak, whose worlds have no clocks. */
function nowIn({ world, node }: ReplicaStep): number | undefined {
  if (world.protocol.readsClock !== true) return 0;
  return world.nodes.get(node)?.clock && timeOf(world, node).monotonic;
}

const isBefore = (step: ReplicaStep, until: number): boolean => (nowIn(step) ?? 0) < until;

/** A lease or a bound is measured from its request, because the reply may have been delayed. */
function countsFromRequest(kind: 'lease' | 'bound') {
  const requestOf = ({ host }: Replica) =>
    kind === 'lease' ? host.lease?.round : host.bound?.number;
  return stepProperty<Replica>(
    `a ${kind} ends at most ${kind}Ticks after its request, on the monotonic clock`,
    ({ after }) => isReplica(after) && after.host[kind] !== undefined,
    (step) => {
      const { before, after } = step;
      const latest =
        requestOf(before) === requestOf(after)
          ? before.host[kind]?.until
          : (nowIn(step) ?? Infinity) + after.host.setting[`${kind}Ticks`];
      return (after.host[kind]?.until ?? 0) <= (latest ?? 0);
    },
  );
}

/** The reads of these levels that the step replies to. */
function repliedTo(step: ReplicaStep, ...levels: string[]): readonly (Read & { round?: number })[] {
  if (!isReplica(step.before)) return [];
  const reads = [received(step, 'Read') ?? [], step.before.host.reads].flat();
  return sent(step, 'Value').flatMap(({ dest, number }) => {
    const read = reads.find((one) => one.source === dest && one.number === number);
    return read !== undefined && levels.includes(read.level) ? [read] : [];
  });
}

/** Whether Raft has confirmed, in this step, the read index request with this id. */
function confirms({ before, after }: ReplicaStep, round: number | undefined): boolean {
  const isPending = ({ raft }: Replica) =>
    [...raft.stable.reads, ...raft.server.reads].some(
      ({ request }) => request.operation.readIndexId === round,
    );
  return isPending(before) && !isPending(after) && after.raft.stable.role === 'Leader';
}

export const invariants = [
  nodeInvariant<Replica>(
    'only a leader holds a lease, and none in a term in which it began a transfer',
    isReplica,
    ({ raft, host }) =>
      (raft.server.transferee === null || host.transferTerm === raft.server.currentTerm) &&
      (host.lease === undefined ||
        ![null, host.transferTerm].includes(replicaOf(raft).leadingTerm)),
  ),
  nodeInvariant<Replica>(
    'at most readsMax reads wait, and none that could be served',
    isReplica,
    ({ raft, host: { reads, setting } }) =>
      reads.length <= setting.readsMax &&
      reads.every(
        ({ level, token }) =>
          level !== 'any' && (level !== 'session' || token > revisionOf(raft.stable.machine.store)),
      ),
  ),
];

export const stepProperties = [
  countsFromRequest('lease'),
  countsFromRequest('bound'),
  stepProperty<Replica>(
    'a late reply to an earlier request does not renew a bound',
    (step) => isReplica(step.before) && received(step, 'Value') !== undefined,
    (step) => {
      const before = step.before.host.bound;
      const after = step.after.host.bound;
      return (
        received(step, 'Value')?.number === before?.number || after?.revision === before?.revision
      );
    },
  ),
  stepProperty<Replica>(
    'a strong or lease read is answered by its own read index, or a lease read by an unexpired lease',
    (step) => repliedTo(step, 'strong', 'lease').length > 0,
    (step) => {
      const { lease } = step.after.host;
      const hasLease = lease?.isConfirmed === true && isBefore(step, lease.until);
      return repliedTo(step, 'strong', 'lease').every(
        ({ level, round }) => confirms(step, round) || (level === 'lease' && hasLease),
      );
    },
  ),
  stepProperty<Replica>(
    "a bounded read is answered at once only within an unexpired bound, from a store that has the leader's revision",
    (step) => !!received(step, 'Read') && repliedTo(step, 'bounded').length > 0,
    (step) => {
      const { revision = Number.NaN, until = 0 } = step.after.host.bound ?? {};
      return isBefore(step, until) && revisionOf(step.after.raft.stable.machine.store) >= revision;
    },
  ),
  stepProperty<Client>(
    'a client gives up a read as failed, and a write as unknown',
    (step) => (outcomeIn(step)?.type ?? 'ok') !== 'ok',
    (step) =>
      outcomeIn(step)?.type === (step.before.open?.operation.type === 'put' ? 'info' : 'fail'),
  ),
];
