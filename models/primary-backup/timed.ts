/** The durations: heartbeats, the failure detector's timeout, and retries. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import type { Message } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { exactTimeout } from '../lib/exact-timeout.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { coordinator, isServer } from './disk.ts';

const { sent, received } = messageReaders<Message>();

export const [beatTicks, timeoutTicks, retryTicks] = [10, 35, 8];

/** A heartbeat of the current primary, or progress in a failover. */
function restartsDetector(step: TimedStep<Coordinator>): boolean {
  const { node, event, before, after } = step;
  if (node !== coordinator || after === undefined) return false;
  if (event.type === 'restart' || isTimer(step, 'watch')) return true;
  const alive = received(step, 'Alive');
  if (alive !== undefined)
    return alive.epoch === after.epoch && after.membership.inSync.includes(alive.source);
  return before?.primary !== after.primary;
}

export const timed: readonly TimedProperty[] = [
  within<Replica>(`a primary sends a heartbeat within ${beatTicks} ticks`, {
    appliesTo: (_, node) => isServer(node),
    pending: ({ serving }) => serving !== null,
    closes: (step) => sent(step, 'Alive').length > 0,
    ticks: beatTicks,
  }),
  notBefore<Replica>(`heartbeats are ${beatTicks} ticks apart`, {
    opens: (step) => sent(step, 'Alive').length > 0,
    forbids: (step) => sent(step, 'Alive').length > 0,
    ticks: beatTicks,
  }),
  ...exactTimeout<Coordinator>(`the coordinator times out after ${timeoutTicks} ticks`, {
    opens: restartsDetector,
    ends: (step) => isTimer(step, 'watch'),
    ticks: timeoutTicks,
  }),
  ...retriesEvery(retryTicks, (node) => !isServer(node) && node !== coordinator),
  within<Replica>(`a replica with a new disk asks for the state every ${beatTicks} ticks`, {
    appliesTo: (_, node) => isServer(node),
    pending: ({ recoveryId }) => recoveryId !== undefined,
    closes: (step) => sent(step, 'Recover', 'Register', 'RequestId').length > 0,
    ticks: beatTicks,
  }),
];
