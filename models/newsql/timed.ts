/** The durations of a cluster: retries, repeated votes and outcomes, timeouts, and the end of the commit wait. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Client } from '../../impl/newsql/client.ts';
import type { Coordination, Leader } from '../../impl/newsql/leader.ts';
import { isTimer } from '../lib/step-io.ts';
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

function retries(retryTicks: number): readonly TimedProperty[] {
  return [
    within<Client>('a client repeats an unanswered request within retryTicks', {
      appliesTo: isClient,
      pending: ({ open, number }) => open !== undefined && number,
      closes: (step) => requests(step).length > 0 && step.before?.number,
      ticks: retryTicks,
    }),
    notBefore<Client>('a client does not repeat a request before retryTicks', {
      appliesTo: isClient,
      opens: (step) => requests(step).length > 0,
      forbids: (step) => isTimer(step, 'retry'),
      ticks: retryTicks,
    }),
  ];
}

/** A leader need not poll after `pollsUntil` on its monotonic clock. */
export function timedOf({ options }: Layout, pollsUntil: number): readonly TimedProperty[] {
  const { retryTicks, resendTicks, timeoutTicks, clock } = options;
  const polls = ({ effects }: TimedStep): readonly number[] =>
    effects.flatMap((one) =>
      'message' in one && 'origin' in one.message ? [one.message.origin as number] : [],
    );
  return [
    ...retries(retryTicks),
    within<Server>('a transaction that does not prepare loses its locks after timeoutTicks', {
      appliesTo: isServer,
      pending: unprepared,
      ticks: timeoutTicks + resendTicks,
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
    within<Server>('a leader polls the time servers within pollTicks', {
      appliesTo: isServer,
      opens: (step) => polls(step).some((origin) => origin < pollsUntil),
      closes: (step) => polls(step).length > 0,
      cancels: ({ after }) => after?.host === null,
      ticks: clock.pollTicks ?? 0,
    }),
  ];
}
