/**
 * Requirements that the specification omits: the state in memory, the cost of catching up, and
 * timeouts.
 */
import {
  durableBeforeSent,
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import { lengthOf } from '../../impl/primary-backup/log.ts';
import type { Entry, Message } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import type { Serving } from '../../impl/primary-backup/serving.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { coordinator, diskOf, isServer } from './disk.ts';

const { sent, received } = messageReaders<Message>();

type Primary = Replica & { readonly serving: Serving };

/** A step of a replica that is the primary before and after it. */
const ofPrimary = ({ node, before, after }: NodeStep<Replica>): boolean =>
  isServer(node) && before.serving !== null && after.serving !== null;

/**
 * The plain definition of the store: the values after these entries, and the answer to the last
 * one.
 */
function executed(entries: readonly Entry[]) {
  const values = new Map<string, Value>();
  let answer: unknown;
  for (const { operation } of entries.flatMap(({ request }) => request ?? [])) {
    const old = values.get(operation.key) ?? null;
    if (operation.type === 'get') answer = old;
    else answer = operation.type === 'put' ? null : old === operation.from;
    if (operation.type === 'put') values.set(operation.key, operation.value);
    if (operation.type === 'cas' && answer) values.set(operation.key, operation.to);
  }
  return { values, answer };
}

/** These read all records, which the soak does not keep. */
export const diskProperties: readonly StepProperty[] = [
  stepProperty<Replica>(
    'the log and the snapshot in memory are those on disk',
    ({ node, before, after }) =>
      isServer(node) && after.recoveryId === undefined && before.log !== after.log,
    ({ node, after, world }) => {
      const { epoch, log } = diskOf(world, node);
      const { start, entries } = after.log;
      const { values } = executed(log.slice(0, start.length));
      return (
        sameData([epoch, log[start.length - 1]?.epoch], [after.epoch, start.last]) &&
        sameData(log.slice(start.length), entries) &&
        [...values].every(([key, value]) => start.store.versions.get(key)?.value === value)
      );
    },
  ),
  stepProperty<Replica>(
    "a reply has the result of executing the primary's log up to its request",
    (step) => sent(step, 'Reply').length > 0,
    (step) =>
      sent(step, 'Reply').every(({ dest, number, position, answer }) => {
        const prefix = diskOf(step.world, step.node).log.slice(0, position);
        const request = prefix.at(-1)?.request;
        const expected = [request?.client, request?.number, executed(prefix).answer];
        return sameData([dest, number, answer.value], expected);
      }),
  ),
];

export const stepProperties: readonly StepProperty[] = [
  // A proposal follows the replies of its step, which do not depend on it.
  durableBeforeSent((step) => sent(step, 'Propose').length === 0),
  stepProperty<Replica>(
    'a log retains at most logMax entries, and more only while they are unacknowledged',
    (step) =>
      isServer(step.node) && step.before.log !== step.after.log && !received(step, 'Promote'),
    ({ after: { log, serving, setting } }) =>
      log.entries.length <= Math.max(setting.logMax, serving ? lengthOf(log) - serving.acked : 0),
  ),
  stepProperty<Primary>(
    'a backup is not sent a second snapshot while the first is in flight',
    (step) => ofPrimary(step) && sent(step, 'Append').some(({ store }) => store !== null),
    (step) => {
      const isInFlight = ({ serving }: Primary, dest: string): boolean =>
        (serving.transfers.get(dest)?.left ?? 0) > 0;
      return sent(step, 'Append').every(
        ({ store, dest }) =>
          store === null || (!isInFlight(step.before, dest) && isInFlight(step.after, dest)),
      );
    },
  ),
  stepProperty<Primary>(
    'a proposal keeps minInSync members, adds only assigned ones, and removes only silent or replaced ones',
    (step) =>
      ofPrimary(step) &&
      step.after.proposed !== null &&
      step.after.proposed !== step.before.proposed,
    ({ after: { setting, serving, membership, proposed } }) => {
      const { assigned, inSync } = membership;
      const members = proposed ?? [];
      const isSilent = (server: string): boolean =>
        setting.minInSync !== undefined && serving.silentBeats.has(server);
      return (
        members.length >= (setting.minInSync ?? 1) &&
        members.every((server) => inSync.includes(server) || assigned.includes(server)) &&
        (assigned.every((server) => members.includes(server)) ||
          inSync.every((server) => members.includes(server) || isSilent(server)))
      );
    },
  ),
];

export const beatTicks = 10;
export const timeoutTicks = 35;
export const retryTicks = 8;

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
  within<Coordinator>(`the coordinator suspects a silent primary within ${timeoutTicks} ticks`, {
    appliesTo: (_, node) => node === coordinator,
    pending: () => true,
    closes: restartsDetector,
    ticks: timeoutTicks,
  }),
  within<Replica>(`a replica with a new disk asks for the state every ${beatTicks} ticks`, {
    appliesTo: (_, node) => isServer(node),
    pending: ({ recoveryId }) => recoveryId !== undefined,
    closes: (step) => sent(step, 'Recover', 'Register', 'RequestId').length > 0,
    ticks: beatTicks,
  }),
];
