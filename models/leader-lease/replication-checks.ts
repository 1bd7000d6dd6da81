/** Checks of the store on Raft: when its replies may leave, and how long its leases last. */
import {
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import { leaseTicks, type Message } from '../../impl/leader-lease/message.ts';
import type { StoreReplica } from '../../impl/leader-lease/replicated-store.ts';
import { withLease } from '../../impl/leader-lease/store.ts';
import { replicaOf } from '../../impl/raft/embedded-server.ts';
import { entriesFrom, lastIndex } from '../../impl/raft/server.ts';
import { messageReaders } from '../lib/step-io.ts';
import { fires, isReady } from '../raft/steps.ts';

const { received, sent } = messageReaders<Message>();
const isReplica = (state: object): boolean => 'raft' in state;
const leads = (state: StoreReplica): boolean => isReplica(state) && state.host.store !== undefined;

export const replicaInvariants = [
  nodeInvariant<StoreReplica>(
    "only Raft's leader runs the store, and its leases are those of its whole log",
    isReplica,
    ({ raft, host: { store, held } }) => {
      if (replicaOf(raft).leadingTerm === null) return store === undefined && held.length === 0;
      const { server } = raft;
      const leases = entriesFrom(server, server.applied + 1, lastIndex(server))
        .flatMap(({ command }) =>
          typeof command === 'object' && 'operation' in command ? [command.operation] : [],
        )
        .reduce(withLease, server.machine.store);
      return sameData(new Map(leases), new Map(store?.leases));
    },
  ),
  nodeInvariant<StoreReplica>(
    'a reply waits for each uncommitted entry and each unconfirmed read index',
    leads,
    ({ raft: { server }, host: { held } }) =>
      held.filter(({ isReady }) => !isReady).length >=
      lastIndex(server) - server.commitIndex + server.reads.length,
  ),
];

export const replicaSteps = [
  stepProperty<StoreReplica>(
    'a replica forgets its leader at its election timeout, so that it can vote again',
    (step) => isReplica(step.before) && fires(step, 'election') && isReady(step.before.raft),
    ({ after }) => after.raft.server.leader === null,
  ),
  stepProperty<StoreReplica>(
    'a replica does not answer a request from its own state, since it may have been deposed',
    ({ before, event, world }) =>
      isReplica(before) &&
      event.type === 'deliver' &&
      world.protocol.clients.includes(event.message.source),
    (step) => sent(step, 'Free', 'Held', 'Granted', 'Renewed', 'Released').length === 0,
  ),
];

const running = ({ host }: StoreReplica): readonly string[] =>
  [...(host.store?.leases ?? [])].flatMap(([lock, { over }]) => (over ? [] : [lock]));

/** The locks whose leases a step begins, renews, or inherits from the last leader. */
function extended(step: TimedStep<StoreReplica>): readonly string[] {
  const { before, after } = step;
  if (before === undefined || after === undefined) return [];
  const renewal = received(step, 'Renew');
  return running(after).filter((lock) => {
    const token = after.host.store?.leases.get(lock)?.token;
    const isRenewed = renewal?.lock === lock && renewal.token === token;
    return isRenewed || before.host.store?.leases.get(lock)?.token !== token;
  });
}

const duration = ({ host: { store } }: StoreReplica): number =>
  store ? leaseTicks(store.setting) : 0;

export const replicaTimed = [
  notBefore<StoreReplica>(
    "Raft's leader does not expire a lease early, even one that it inherited",
    {
      appliesTo: leads,
      opens: extended,
      forbids: ({ event, before, after }) =>
        event.type === 'timer' && before !== undefined && after !== undefined
          ? running(before).filter((lock) => !running(after).includes(lock))
          : false,
      ticks: duration,
    },
  ),
  within<StoreReplica>("Raft's leader expires a lease that is not renewed", {
    appliesTo: leads,
    pending: running,
    // If Raft has no room for the end of a lease, the lease begins again.
    closes: (step) => [
      ...extended(step),
      ...(step.after?.host.lastId !== step.before?.host.lastId &&
      step.after?.raft === step.before?.raft
        ? running(step.after as StoreReplica)
        : []),
    ],
    ticks: duration,
  }),
];
