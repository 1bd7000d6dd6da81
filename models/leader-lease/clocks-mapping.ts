/**
 * Maps worlds of impl/leader-lease to SteadyClocks.tla, one of whose ticks is a renewal period. A
 * session's ticks are its beats. The store takes all ticks of a lease at once, when its timer
 * fires. Renewals are read from the messages.
 */

import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { type MessageOf, ticks } from '../../impl/leader-lease/message.ts';
import type { Session } from '../../impl/leader-lease/session.ts';
import { cached } from '../lib/cached.ts';
import {
  actionsOf,
  endedByCrash,
  jobs,
  leaseRecords,
  leaseState,
  nameOf,
  sent,
  sessionOf,
  sessionsOf,
  storesOf,
} from './mapping.ts';
import { settings } from './settings.ts';

const spec = defineSignature({
  module: 'SteadyClocks',
  variables: [
    'given',
    'over',
    'asked',
    'waits',
    'leads',
    'released',
    'sent',
    'seen',
    'held',
    'since',
    'renewals',
  ],
  actions: {
    ProtocolStep: [],
    Tick: ['s'],
    Renew: ['s'],
    Extend: ['s', 'age'],
    ReceiveRenewal: ['s', 'age'],
    TickStore: [],
    LeaseEnds: [],
    StoreFails: [],
  },
});
type Action = ActionOf<typeof spec>;

interface Running {
  readonly session: Session;
  /**
   * The requests to renew that are later than the last answered one: by their beat, whether the
   * store has granted them.
   */
  readonly renewals: ReadonlyMap<number, boolean>;
}

const clocksAt = (age: number) => ({ ticks: age, lag: 0 });
const zero = clocksAt(0);
const none: ReadonlySet<never> = new Set();

export const clocksMapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const since = new Map(sessionsOf(world).map((name) => [name, zero]));
    const pending = new Map<string, ReadonlySet<unknown>>(
      sessionsOf(world).map((name) => [name, none]),
    );
    for (const [name, { session, renewals }] of runningIn(world)) {
      since.set(name, clocksAt(session.beat - session.ackedBeat));
      const records = [...renewals].map(([beat, isGranted]) => ({
        clocks: clocksAt(session.beat - beat),
        isGranted,
      }));
      pending.set(name, new Set(records));
    }
    return { ...leaseState(world), held: 0, since, renewals: pending };
  },
  actions: {
    deliver: clockedActions,
    timer: clockedActions,
    call: clockedActions,
    input: clockedActions,
    sync: clockedActions,
    crash(step) {
      if (storesOf(step.before).includes(step.node)) return ['StoreFails'];
      return endedByCrash(step) === stutter ? stutter : ['ProtocolStep'];
    },
  },
});

function clockedActions(step: MappingContext): MappedOf<typeof spec> {
  const mapped = actionsOf(step);
  const unclocked = mapped === stutter ? [] : typeof mapped[0] === 'string' ? [mapped] : mapped;
  const steps = (unclocked as readonly (readonly unknown[])[]).flatMap(([name]): Action[] =>
    name === 'Expire'
      ? [...repeated(['TickStore'], leaseBeats(step)), ['LeaseEnds']]
      : [['ProtocolStep']],
  );
  const isClient = step.after.protocol.clients.includes(step.node);
  return isClient ? [...steps, ...sessionActions(step)] : [...sessionActions(step), ...steps];
}

function sessionActions({ before, after }: MappingContext): readonly Action[] {
  const actions: Action[] = [];
  for (const [name, { session, renewals }] of runningIn(after)) {
    const old = runningIn(before).get(name);
    if (old === undefined) continue;
    actions.push(...repeated(['Tick', name], session.beat - old.session.beat));
    for (const [beat, isGranted] of renewals) {
      if (!old.renewals.has(beat)) actions.push(['Renew', name]);
      if (isGranted && !old.renewals.get(beat)) actions.push(['Extend', name, session.beat - beat]);
    }
    if (session.ackedBeat !== old.session.ackedBeat)
      actions.push(['ReceiveRenewal', name, session.beat - session.ackedBeat]);
  }
  return actions;
}

function repeated(action: Action, count: number): readonly Action[] {
  return Array.from({ length: count }, () => action);
}

/**
 * The duration of the store's timer. On Raft a lease ends later, with a commit, so only the timed
 * properties check its duration.
 */
function leaseBeats({ before, node }: MappingContext): number {
  if (storesOf(before).length === 1)
    return Math.floor((before.nodes.get(node)?.timers.get(jobs) ?? 0) / ticks.beat);
  return (settings.of(before)?.beats ?? 3) + 1;
}

/** The sessions that wait or lead, by name. */
const runningIn = cached((world: World): ReadonlyMap<string, Running> => {
  const sessions = new Map<string, Running>();
  for (const client of world.protocol.clients) {
    const session = sessionOf(world, client);
    if (session === undefined) continue;
    const requests = sent(world, 'Renew').filter(
      ({ source, dest, token, beat }) =>
        source === client &&
        dest === 'store' &&
        token === session.token &&
        beat > session.ackedBeat,
    );
    const renewals = new Map(requests.map((request) => [request.beat, isGranted(world, request)]));
    sessions.set(nameOf(world, client, session.look.number), { session, renewals });
  }
  return sessions;
});

/**
 * Raft's leader holds its answer until a read index is confirmed, and the end of the lease may be
 * committed meanwhile. So at that commit, every earlier request counts as granted. A later one must
 * never be answered with `Renewed`.
 */
function isGranted(world: World, request: MessageOf<'Renew'>): boolean {
  const { token, beat } = request;
  if (sent(world, 'Renewed').some((reply) => reply.token === token && reply.beat === beat))
    return true;
  if (storesOf(world).length === 1 || leaseState(world).over < token) return false;
  const { network } = world;
  const everSent = network.everSent.slice(0, network.everSent.indexOf(request));
  return !leaseRecords({ ...world, network: { ...network, everSent } }).some(
    (record) => record.type === 'over' && record.token === token,
  );
}
