/**
 * A replica that replaces a lost one has forgotten its promises and its confirmed entries. It takes
 * no part until it has the log of the current primary, which covers both (Liskov and Cowling,
 * Viewstamped Replication Revisited, 2012, section 4.3). The request goes through the coordinator,
 * which knows the latest epoch. The `recoveryId` tells the answer from one that was meant for an
 * earlier disk.
 *
 * A replica cannot tell a lost disk from its first start. Unless the operator knows, it registers
 * the disk's ID with the coordinator, which admits only the first disk of each replica without a
 * recovery. The ID is `startId`, or one that the coordinator issues.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { cancelTimer, persist, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import { joined, shortened, suffixOf } from './log.ts';
import type { Message, MessageOf, Request } from './message.ts';
import { beat } from './primary.ts';
import type { Replica, ReplicaStep } from './replica.ts';
import { serve, transferTo } from './serving.ts';

const retryTicks = 10;

export function askCoordinator(replica: Replica): ReplicaStep {
  const { self: source, setting, recoveryId } = replica;
  const dest = setting.coordinator;
  const type = setting.recoveryId === undefined ? 'Register' : 'Recover';
  const request = send<Message>(
    typeof recoveryId === 'string'
      ? { type, source, dest, recoveryId }
      : { type: 'RequestId', source, dest },
  );
  return { state: replica, effects: [request, setTimer('recover', retryTicks)] };
}

/** The ID is durable before it is sent, so a first disk is still recognised after a restart. */
export function nameDisk(replica: Replica, recoveryId: string): ReplicaStep {
  const { state, effects } = askCoordinator({ ...replica, recoveryId });
  return { state, effects: [persist({ type: 'registering', recoveryId } as const), ...effects] };
}

/** A replica that waits for its admission or for the primary's log ignores all other messages. */
export function receiveWhileEmpty(replica: Replica, message: Message): ReplicaStep | undefined {
  switch (message.type) {
    case 'DiskId':
      return replica.recoveryId === null ? nameDisk(replica, message.recoveryId) : undefined;
    case 'Request':
      return defer(replica, message.request);
    case 'Admit':
      return admit(replica, message);
    case 'State':
      return restore(replica, message);
    default:
      return undefined;
  }
}

/**
 * Otherwise the first clients of a new cluster would try every other server before they come back.
 */
function defer(replica: Replica, request: Request): ReplicaStep | undefined {
  if (replica.self !== replica.setting.founder) return undefined;
  const deferred = withEntry(replica.deferred ?? new Map(), request.client, request);
  return { state: { ...replica, deferred }, effects: [] };
}

/**
 * The replica starts as in a new cluster. If epochs have passed meanwhile, it is merely slow. It
 * sends the deferred requests to itself.
 * @spec LostDisk!Admit
 */
export function admit(
  { recoveryId, deferred, ...replica }: Replica,
  message: MessageOf<'Admit'>,
): ReplicaStep | undefined {
  if (message.recoveryId !== recoveryId) return undefined;
  const { self, setting, log } = replica;
  const serving = self === setting.founder ? serve(log) : null;
  const requests = [...(deferred?.values() ?? [])].map((request) =>
    send({ type: 'Request', source: self, dest: self, request } as const),
  );
  const admitted: ReplicaStep = {
    state: { ...replica, serving },
    effects: [persist({ type: 'admitted' }), cancelTimer('recover'), ...requests],
  };
  return serving === null ? admitted : andThen(admitted, beat);
}

/**
 * A former primary must not answer: its log may lack what the lost disk had confirmed.
 * @spec LostDisk!SendState
 */
export function sendState(
  replica: Replica,
  { epoch, replica: dest, recoveryId }: MessageOf<'SendState'>,
): ReplicaStep | undefined {
  if (replica.serving === null || epoch !== replica.epoch) return undefined;
  const serving = transferTo(replica.serving, dest);
  if (serving === undefined) return undefined;
  const source = replica.self;
  const suffix = suffixOf(replica.log, 0);
  return {
    state: { ...replica, serving },
    effects: [send({ type: 'State', source, dest, epoch, recoveryId, ...suffix })],
  };
}

/**
 * Epoch and log are one record: a disk with only one of them would pass for a recovered one.
 * @spec LostDisk!Restore
 */
export function restore(
  { recoveryId, deferred: _dropped, ...replica }: Replica,
  message: MessageOf<'State'>,
): ReplicaStep | undefined {
  if (message.recoveryId !== recoveryId) return undefined;
  const { self, setting, log } = replica;
  const { epoch, position, after, store, entries } = message;
  const suffix = { position, after, store, entries };
  return {
    state: { ...replica, epoch, log: shortened(joined(log, suffix), setting.logMax) },
    effects: [
      persist({ type: 'recovered', epoch, ...suffix } as const),
      cancelTimer('recover'),
      send({
        type: 'Have',
        source: self,
        dest: message.source,
        epoch,
        length: position + entries.length,
      }),
    ],
  };
}
