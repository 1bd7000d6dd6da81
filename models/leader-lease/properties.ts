/** Checks of renewals and of the durations of leases, which LeaderLease.tla leaves out. */
import {
  durableBeforeSent,
  type Effect,
  nodeInvariant,
  notBefore,
  stepProperty,
  type TimedProperty,
  timeOf,
  type World,
  within,
} from 'lockstep/model';
import {
  leaseTicks,
  type Message,
  type Operation,
  ticks,
} from '../../impl/leader-lease/message.ts';
import type { Client } from '../../impl/leader-lease/session.ts';
import type { Store } from '../../impl/leader-lease/store.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { replicaInvariants, replicaSteps, replicaTimed } from './replication-checks.ts';

const { received, sent } = messageReaders<Message>();

const isClient = (state: object): boolean => 'sessions' in state;
const isStore = (state: object): boolean => 'leases' in state;

const lastCall = (world: World, node: string): Operation | undefined =>
  world.history.findLast(({ process }) => process === node)?.operation as Operation | undefined;

export const invariants = [
  ...replicaInvariants,
  nodeInvariant<Client>(
    'a watch is open only while the client leads',
    isClient,
    ({ watched, sessions }) => watched === undefined || sessions.get(watched)?.leads === true,
  ),
];

export const stepProperties = [
  ...replicaSteps,
  durableBeforeSent<object>(({ before }) => !isClient(before)),
  stepProperty<Client>(
    'a watch returns exactly when the client does not lead with its token',
    ({ before, world, node }) =>
      isClient(before) && (before.watched !== undefined || lastCall(world, node)?.type === 'watch'),
    (step) => {
      const { lock, token } = lastCall(step.world, step.node) as Operation & { type: 'watch' };
      const isOpen = step.event.type === 'call' || step.before.watched !== undefined;
      if (!isOpen) return step.after.watched === undefined;
      if (step.event.type === 'input')
        return step.after.watched === undefined && outcomeIn(step)?.type === 'fail';
      return (outcomeIn(step) === undefined) === (step.after.sessions.get(lock)?.token === token);
    },
  ),
  stepProperty<Client>(
    'a leader stops when it learns that its lease is over, and not for an earlier lease',
    (step) => received(step, 'Over') !== undefined,
    (step) => {
      const { lock = '', token } = received(step, 'Over') ?? {};
      const session = step.before.sessions.get(lock);
      return step.after.sessions.get(lock) === (session?.token === token ? undefined : session);
    },
  ),
  stepProperty<Client>(
    'a request goes to the storage only if the lease covers the ticks that it needs',
    (step) => step.event.type === 'call' && sent(step, 'Write', 'Read').length > 0,
    ({ before, world, node }) => {
      const { lock, ticks: needed = 0 } = lastCall(world, node) as Operation & { type: 'write' };
      const { since = 0, beat = 0, ackedBeat = 0 } = before.sessions.get(lock) ?? {};
      const passed = world.clock === undefined ? 0 : timeOf(world, node).monotonic - since;
      const end = (ackedBeat + before.setting.beats) * ticks.beat;
      return Math.max(passed, beat * ticks.beat) + needed < end;
    },
  ),
  stepProperty<Client>(
    'the renewal of an earlier lease does not extend a session',
    (step) => received(step, 'Renewed') !== undefined,
    (step) => {
      const { lock = '', token } = received(step, 'Renewed') ?? {};
      const before = step.before.sessions.get(lock);
      const after = step.after.sessions.get(lock);
      return after === undefined || after.token === token || after.ackedBeat === before?.ackedBeat;
    },
  ),
];

/** The locks whose leases a step of the store begins or renews. */
function extended(effects: readonly Effect[]): readonly string[] {
  return effects.flatMap((effect) => {
    if (effect.kind === 'persist') {
      const { type, lock } = effect.record as { readonly type: string; readonly lock: string };
      return type === 'granted' ? [lock] : [];
    }
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    return message?.type === 'Renewed' ? [message.lock] : [];
  });
}

const running = ({ leases }: Store): readonly string[] =>
  [...leases].flatMap(([lock, { over }]) => (over ? [] : [lock]));

/**
 * The requirement itself. It holds through pauses, since a client reads its clock before it sends.
 */
const noSplitBrain: TimedProperty = {
  name: 'no leader begins a request to the storage after a later leader was elected',
  observe() {
    const elected = new Map<string, number>();
    let checked = 0;
    return {
      step(step) {
        const grant = received(step, 'Granted');
        if (grant !== undefined && outcomeIn(step)?.type === 'ok')
          elected.set(grant.lock, Math.max(grant.token, elected.get(grant.lock) ?? 0));
        const [request] = step.event.type === 'call' ? sent(step, 'Write', 'Read') : [];
        if (request === undefined) return undefined;
        checked += 1;
        if (request.token >= (elected.get(request.lock) ?? 0)) return undefined;
        return `${step.node} uses token ${request.token}, although a later leader was elected`;
      },
      advance: () => undefined,
      counts: () => ({ triggered: checked, decided: checked }),
    };
  },
};

export const timed = [
  noSplitBrain,
  ...replicaTimed,
  within<Client>('a leader sends a renewal in every beat, until renewalsMax', {
    appliesTo: isClient,
    pending: ({ sessions, setting }) =>
      [...sessions].flatMap(([lock, { leads, beat }]) =>
        leads && beat < setting.renewalsMax ? [lock] : [],
      ),
    closes: (step) => sent(step, 'Renew').map(({ lock }) => lock),
    ticks: ticks.beat,
  }),
  notBefore<Store>('the store does not expire a lease early, even across a crash', {
    appliesTo: isStore,
    opens: ({ effects }) => extended(effects),
    forbids: ({ event }) => event.type === 'timer' && event.timer,
    survivesCrash: true,
    ticks: ({ setting }) => (setting.beats + 1) * ticks.beat,
  }),
  within<Store>('a lease that is not renewed expires', {
    appliesTo: isStore,
    pending: running,
    closes: ({ effects }) => extended(effects),
    ticks: ({ setting }) => leaseTicks(setting),
  }),
];
