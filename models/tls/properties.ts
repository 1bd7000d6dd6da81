/** Checks of the limits that the specifications leave out: capacity, record sizes, key updates and the idle timeout. */
import {
  type Event,
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Host } from '../../impl/tls/host.ts';
import type { Message } from '../../impl/tls/message.ts';

/** The attacker is a node too, and has no state. */
const isHost = (state: Host | null): boolean => state !== null;

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Host>('connections and tickets are within the capacity', isHost, (host) =>
    [host.connections, host.tickets, host.issued].every(
      ({ size }) => size <= host.setting.capacity,
    ),
  ),
  nodeInvariant<Host>('unread data is within its limit', isHost, ({ connections, setting }) =>
    [...connections.values()].every(({ arrived }) => arrived.length <= setting.unreadBytes),
  ),
  nodeInvariant<Host>(
    'a key is updated when it has sealed its records',
    isHost,
    ({ connections, setting }) =>
      [...connections.values()].every(
        ({ handshake, writes }) =>
          handshake !== undefined || (writes?.number ?? 0) <= setting.recordsPerKey,
      ),
  ),
];

interface Step {
  readonly event: Event;
  readonly before: Host | undefined;
  readonly after: Host | undefined;
}

/** The connections that a step has used: it has replaced their state. */
function used({ before, after }: Step): readonly string[] {
  return [...(after?.connections ?? [])].flatMap(([id, connection]) =>
    before?.connections.get(id) === connection ? [] : [id],
  );
}

const idleTicks = ({ setting }: Host): number => setting.idleTicks ?? Number.POSITIVE_INFINITY;

/** A message that leaves the state as it is counts as activity too. */
const active = (step: Step): readonly string[] => [
  ...used(step),
  ...(step.event.type === 'deliver' ? [(step.event.message as Message).connection] : []),
];

export const timed: readonly TimedProperty[] = [
  within<Host>('an idle connection is dropped', {
    appliesTo: isHost,
    pending: ({ connections }) => connections.keys(),
    closes: active,
    ticks: idleTicks,
  }),
  notBefore<Host>('a connection in use does not time out', {
    appliesTo: isHost,
    opens: used,
    cancels: ({ event, before, after }) =>
      event.type === 'timer'
        ? []
        : [...(before?.connections.keys() ?? [])].filter((id) => !after?.connections.has(id)),
    forbids: ({ event }) => event.type === 'timer' && event.timer,
    ticks: idleTicks,
  }),
];
