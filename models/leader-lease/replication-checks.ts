/** Checks of the store on Raft: when its replies may leave, and how long its leases last. */
import {
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import { type Message, ticks } from '../../impl/leader-lease/message.ts';
import type { StoreReplica } from '../../impl/leader-lease/replicated-store.ts';
import { type Lease, type Store, withLease } from '../../impl/leader-lease/store.ts';
import { setTimer } from '../../impl/lib/effects.ts';
import { replicaOf } from '../../impl/raft/embedded-server.ts';
import { entriesFrom, lastIndex } from '../../impl/raft/server.ts';
import { messageReaders } from '../lib/step-io.ts';
import { fires, isReady } from '../raft/steps.ts';

const { received, sent } = messageReaders<Message>();
const isReplica = (state: object): boolean => 'raft' in state;
const leads = (state: StoreReplica): boolean => isReplica(state) && state.host.store !== undefined;
const replyTypes = ['Free', 'Held', 'Granted', 'Refused', 'Renewed', 'Over', 'Released'] as const;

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
      const text = (all: Iterable<[string, object]>) =>
        JSON.stringify([...all].map(([lock, lease]) => [lock, Object.entries(lease).sort()]));
      return text(leases) === text(store?.leases ?? []);
    },
  ),
  nodeInvariant<StoreReplica>(
    'replies are held exactly while Raft has not committed or confirmed their step, or an earlier one',
    leads,
    ({ raft: { server, stable }, host: { held } }) => {
      const reads = new Set(
        [...stable.reads, ...server.reads].map(({ request }) => request.operation.readIndexId),
      );
      const waiting = held.filter(({ isReady }) => !isReady);
      const records = waiting.filter(({ record }) => record !== undefined);
      return (
        held[0]?.isReady !== true &&
        records.length === lastIndex(server) - stable.applied &&
        waiting.every(({ id, record }) => record !== undefined || reads.has(id)) &&
        [...reads].every((round) => waiting.some(({ id }) => id === round))
      );
    },
  ),
];

export const replicaSteps = [
  stepProperty<StoreReplica>(
    'a replica forgets its leader at its election timeout, so that it can vote again',
    (step) => isReplica(step.before) && fires(step, 'election') && isReady(step.before.raft),
    ({ after }) => after.raft.server.leader === null,
  ),
  stepProperty<StoreReplica>(
    'a replica sends only replies that it has held, and none ahead of an earlier one',
    (step) => isReplica(step.before) && sent(step, ...replyTypes).length > 0,
    (step) => {
      const held = step.before.host.held.flatMap(({ replies }) => replies);
      return sent(step, ...replyTypes).every((reply, index) => {
        const effect = held[index];
        return effect?.kind === 'send' && JSON.stringify(effect.message) === JSON.stringify(reply);
      });
    },
  ),
  stepProperty<StoreReplica>(
    'if Raft refused the expiry or release of a lease, the lease would continue with a timer, and no reply be sent',
    ({ before, after }) =>
      leads(after) && before.host.store !== after.host.store && running(after).length > 0,
    ({ node, after, world }) => {
      const program = world.protocol.program(node);
      // Raft refuses every request while it transfers its leadership.
      const server = { ...after.raft.server, transferee: node };
      const refusing = { ...after, raft: { ...after.raft, server } };
      const { held } = after.host;
      const { leases } = after.host.store as Store;
      return running(after).every((lock) => {
        const { client: source, token } = leases.get(lock) as Lease;
        const release = { type: 'Release', source, dest: node, lock, number: 0, token };
        const timer = `lease ${lock}`;
        return [program.timeout?.(refusing, timer), program.receive(refusing, release)].every(
          (step) => {
            if (step === undefined) return false;
            const { host } = step.state as StoreReplica;
            return (
              sameData([host.store?.leases, host.held], [leases, held]) &&
              step.effects.every(({ kind }) => kind !== 'send') &&
              sameData(step.effects.at(-1), setTimer(timer, leaseTicks(after)))
            );
          },
        );
      });
    },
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

const leaseTicks = ({ host }: StoreReplica): number =>
  ((host.store?.setting.beats ?? 0) + 1) * ticks.beat;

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
      ticks: leaseTicks,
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
    ticks: leaseTicks,
  }),
];
