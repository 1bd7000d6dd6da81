/** The durations that the options promise: retries, repeated votes and outcomes, and timeouts. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Client } from '../../impl/newsql/client.ts';
import type { Coordination, Leader } from '../../impl/newsql/leader.ts';
import { isServer, type Layout, type Server, shardStateOf } from './layout.ts';
import { isClient, sent } from './properties.ts';

const requests = (step: TimedStep) => sent(step, 'Read', 'Prepare', 'Abort', 'SnapshotRead');

function inPhase(leader: Leader | null | undefined, phase: Coordination['phase']): string[] {
  return [...(leader?.coordinations ?? [])].flatMap(([tx, one]) =>
    one.phase === phase ? [tx] : [],
  );
}

function unprepared({ host }: Server): readonly string[] {
  return [...(host?.transactions ?? [])].flatMap(([tx, { grant }]) =>
    host?.locks.prepared.has(tx) ? [] : [`${tx} ${grant}`],
  );
}

export function timedOf({ options }: Layout): readonly TimedProperty[] {
  const { retryTicks, resendTicks, timeoutTicks } = options;
  return [
    within<Client>('a client repeats an unanswered request within retryTicks', {
      appliesTo: isClient,
      pending: ({ open, number }) => open !== undefined && number,
      closes: (step) => requests(step).length > 0 && step.before?.number,
      ticks: retryTicks,
    }),
    within<Server>('a transaction that does not prepare loses its locks after timeoutTicks', {
      appliesTo: isServer,
      pending: unprepared,
      ticks: timeoutTicks + resendTicks,
    }),
    notBefore<Server>('a transaction does not time out early', {
      appliesTo: isServer,
      pending: unprepared,
      forbids: (step) =>
        sent(step, 'Refused')
          .filter(({ reason }) => reason === 'timed out')
          .map(({ tx }) => `${tx} ${step.before?.host?.transactions.get(tx)?.grant}`),
      ticks: timeoutTicks,
    }),
    within<Server>('a coordinator waits for votes no longer than timeoutTicks', {
      appliesTo: isServer,
      pending: ({ host }) =>
        inPhase(host, 'voting').map((tx) => `${tx} ${host?.coordinations.get(tx)?.deadline}`),
      ticks: timeoutTicks + resendTicks,
    }),
    within<Server>('a participant in doubt repeats its vote within resendTicks', {
      appliesTo: isServer,
      pending: ({ host }) =>
        [...(host?.transactions ?? [])].flatMap(([tx, { stage, work }]) => {
          const coordinators = options.shards[work.shards[0] ?? 0]?.servers;
          return stage === 'prepared' && !coordinators?.includes(host?.self ?? '') ? [tx] : [];
        }),
      closes: (step) => sent(step, 'Vote').map(({ tx }) => tx),
      ticks: resendTicks,
    }),
    within<Server>('a coordinator repeats a commit within resendTicks until all have it', {
      appliesTo: isServer,
      pending: (server) =>
        [...shardStateOf(server).committed].flatMap(([tx, { shards }]) => {
          const acks = server.host?.acks.get(tx)?.length ?? 0;
          return server.host !== null && acks < shards.length - 1 ? [tx] : [];
        }),
      closes: (step) => sent(step, 'Outcome').map(({ tx }) => tx),
      ticks: resendTicks,
    }),
  ];
}
