/** Checks of the read paths where they act: what justifies each reply, what a lease and a bound rest on, and the promises. */
import { type NodeStep, nodeInvariant, stepProperty, timeOf } from 'lockstep/model';
import { replicaOf } from '../../impl/raft/embedded-server.ts';
import type { ServerMessage } from '../../impl/raft/message.ts';
import type { Client } from '../../impl/read-consistency/client.ts';
import type { Message, Read } from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/promises.ts';
import { revisionOf } from '../../impl/read-consistency/store.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { isReplica } from './timed.ts';

type ReplicaStep = NodeStep<Replica>;
const { received, sent } = messageReaders<Message | ServerMessage>();

/** The time that the step read. Undefined in the soak, whose worlds have no clocks. */
function nowIn({ world, node }: ReplicaStep): number | undefined {
  if (world.protocol.readsClock !== true) return 0;
  return world.nodes.get(node)?.clock && timeOf(world, node).monotonic;
}

const isBefore = (step: ReplicaStep, until: number): boolean => (nowIn(step) ?? 0) < until;

/** Whether a duration begins at this step, both on the clock and in the timer of this name. */
function begins(step: ReplicaStep, timer: 'lease' | 'bound', ticks: number): boolean {
  const now = nowIn(step);
  return (
    (now === undefined || step.after.host[timer]?.until === now + ticks) &&
    step.effects.every((it) => it.kind !== 'setTimer' || it.timer !== timer || it.ticks === ticks)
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
    'at most readsMax reads wait, one for each client, and none that could be served',
    isReplica,
    ({ raft, host: { reads, setting } }) =>
      reads.length <= setting.readsMax &&
      new Set(reads.map(({ source }) => source)).size === reads.length &&
      reads.every(
        ({ level, token }) =>
          level !== 'any' && (level !== 'session' || token > revisionOf(raft.stable.machine.store)),
      ),
  ),
];

export const stepProperties = [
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
    'a lease lasts leaseTicks from a new read index request, and is valid once that is confirmed',
    ({ before, after }) => isReplica(before) && after.host.lease !== undefined,
    (step) => {
      const [old, { lease, setting }] = [step.before.host.lease, step.after.host];
      if (old !== undefined && old.round === lease?.round)
        return (
          old.until === lease.until &&
          lease.isConfirmed === (old.isConfirmed || confirms(step, old.round))
        );
      return (
        lease?.isConfirmed === false &&
        lease.round > step.before.host.round &&
        begins(step, 'lease', setting.leaseTicks)
      );
    },
  ),
  stepProperty<Replica>(
    'a bound lasts boundTicks from a strong read with a new number, and takes the revision of its reply',
    ({ before, after }) => isReplica(before) && after.host.bound !== undefined,
    (step) => {
      const [old, { bound, setting }] = [step.before.host.bound, step.after.host];
      const [reply, [request]] = [received(step, 'Value'), sent(step, 'Read')];
      if (old !== undefined && old.number === bound?.number)
        return (
          old.until === bound.until &&
          bound.revision === (reply?.number === old.number ? reply.at : old.revision)
        );
      const { records = [], timers } = step.world.nodes.get(step.node) ?? {};
      // The nodes of `refine` have neither records nor timers.
      const isReserved = records.length > 0 || timers?.size === 0;
      return (
        request?.level === 'strong' &&
        request.number > step.before.host.number &&
        isReserved &&
        bound?.revision === undefined &&
        begins(step, 'bound', setting.boundTicks)
      );
    },
  ),
  stepProperty<Replica>(
    "a bounded read is answered within an unexpired bound, from a store that has the leader's revision",
    (step) => repliedTo(step, 'bounded').length > 0,
    (step) => {
      const { revision = Number.NaN, until = 0 } = step.after.host.bound ?? {};
      return isBefore(step, until) && revisionOf(step.after.raft.stable.machine.store) >= revision;
    },
  ),
  stepProperty<Replica>(
    'a replica that has promised stays in its term with its vote, unless a leader tells it otherwise',
    (step) => isReplica(step.before) && step.before.host.hasPromised,
    (step) => {
      const request = received(step, 'RequestVoteRequest');
      const [before, after] = [step.before.raft.server, step.after.raft.server];
      if (request === undefined) return after.role !== 'PreCandidate';
      return request.transfer === true || after === before;
    },
  ),
  stepProperty<Client>(
    'a client gives up a read as failed, and a write as unknown',
    (step) => (outcomeIn(step)?.type ?? 'ok') !== 'ok',
    (step) =>
      outcomeIn(step)?.type === (step.before.open?.operation.type === 'put' ? 'info' : 'fail'),
  ),
];
