/**
 * The subject of the test: three replicas of a key-value store, each on its own host, and three
 * clients.
 */
import fc from 'fast-check';
import { client, type Host, unique } from 'lockstep/concurrent';
import type { Operation } from '../viewstamped-replication/messages.ts';

interface Client {
  readonly answered: number;
  call(operation: Operation): Promise<string | null>;
}

export interface Cluster<Replica> {
  readonly hosts: readonly Host<Replica>[];
  /** The number of each client's calls that have returned. */
  answered(): ReadonlyMap<string, number>;
  get(key: string, by: string): unknown;
  append(key: string, value: string, by: string): unknown;
}

export const names = ['r0', 'r1', 'r2'];

const key = fc.constant('x');
export const calls = {
  get: { key, client },
  append: { key, value: unique.map((n) => `${n},`), client },
};

export async function startCluster<Replica>(
  startHost: (name: string) => Promise<Host<Replica>>,
  startClient: (name: string, number: number) => Client | Promise<Client>,
): Promise<Cluster<Replica>> {
  const hosts: Host<Replica>[] = [];
  for (const name of names) hosts.push(await startHost(name));
  const clients = new Map<string, Client>();
  for (const name of ['c1', 'c2', 'c3']) clients.set(name, await startClient(name, clients.size));
  return {
    hosts,
    answered: () => new Map([...clients].map(([name, { answered }]) => [name, answered])),
    get: (key, by) => clients.get(by)?.call({ type: 'get', key }),
    append: (key, value, by) => clients.get(by)?.call({ type: 'append', key, value }),
  };
}
