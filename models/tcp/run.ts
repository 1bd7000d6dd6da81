/**
 * The cluster of `lockstep run tcp`: bob repeatedly connects to alice on one port, writes and
 * closes.
 */
import { type Event, freeClients, type RunScopeDefinition, type World } from 'lockstep/model';
import type { Received } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { running, tickMillis } from './scopes.ts';
import { abort, clock, close, connect, listen, read, write } from './workload.ts';

const port = 2;

export const run: RunScopeDefinition = {
  protocol: () => running,
  workload: (world) =>
    freeClients(world).flatMap((name) =>
      name === 'alice' ? serverCalls(world) : clientCalls(world),
    ),
  operator: ({ nodes }) =>
    [...nodes].flatMap(([name, { up }]) =>
      up ? [clock(name, Math.floor(Date.now() / tickMillis))] : [],
    ),
  status: ({ connections }: Host) =>
    [...connections.values()].map(({ peer, state }) => `${state} with ${peer}`).join(', ') ||
    'has no connection',
};

/** The result of a host's last call. Its reported state may be older. */
function lastOf({ history }: World, name: string) {
  const last = history.findLast(({ process }) => process === name);
  const { type } = (last?.operation ?? { type: 'abort' }) as Operation;
  const output = last?.outcome?.type === 'ok' ? (last.outcome.output as Received | null) : null;
  return { type, isOk: last?.outcome?.type === 'ok', hasEnded: output?.hasEnded === true };
}

function serverCalls(world: World): readonly Event[] {
  const { type, isOk, hasEnded } = lastOf(world, 'alice');
  if (type === 'abort') return [listen('alice', 'bob', port)];
  if (!isOk || type === 'close') return [abort('alice', 'bob', port)];
  return [hasEnded ? close('alice', 'bob', port) : read('alice', 'bob', port)];
}

function clientCalls(world: World): readonly Event[] {
  const { type, isOk } = lastOf(world, 'bob');
  if (type === 'abort') return [connect('bob', 'alice', port)];
  if (!isOk || type === 'read') return [abort('bob', 'alice', port)];
  if (type === 'close') return [read('bob', 'alice', port)];
  const text = (length: number) => `${world.history.length} `.repeat(length);
  return [
    ...[1, 10, 100, 1_000].map((length) => write('bob', 'alice', text(length), port)),
    close('bob', 'alice', port),
  ];
}
