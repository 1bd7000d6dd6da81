/**
 * Benchmarks a local three-server store under load: Raft as `lockstep run raft` starts it, and etcd
 * if it is installed. Both acknowledge a write once a majority has synced it. Three closed-loop
 * clients alternate writes and reads.
 */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Cluster } from '../../cluster/cluster.ts';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { locateModel } from '../../models/located-model.ts';
import { pause } from '../../test-drive/load.ts';
import { startEtcd } from './etcd.ts';
import type { Store } from './measured-store.ts';

export interface StoreRow {
  readonly name: string;
  readonly perSecond: number;
  /** Latency in milliseconds. */
  readonly p50: number;
  readonly p99: number;
}

const clientCount = 3;
const warmMillis = 2_000;
const loadMillis = 10_000;
const betweenKillsMillis = 2_000;
const downMillis = 500;

export async function measureStores(): Promise<readonly StoreRow[]> {
  const folder = temporaryFolder('bench');
  const hasEtcd = spawnSync('etcd', ['--version']).status === 0;
  const rows: StoreRow[] = [];
  try {
    for (const kills of [false, true]) {
      const suffix = kills ? ', a server dies every two seconds' : '';
      const ours = await startRaft(join(folder, `raft ${kills}`));
      rows.push({ name: `Lockstep's Raft${suffix}`, ...(await underLoad(ours, kills)) });
      if (!hasEtcd) continue;
      const theirs = await startEtcd(join(folder, `etcd ${kills}`));
      rows.push({ name: `etcd${suffix}`, ...(await underLoad(theirs, kills)) });
    }
  } finally {
    removeOwned(folder, temporary);
  }
  return rows;
}

async function underLoad(store: Store, kills: boolean): Promise<Omit<StoreRow, 'name'>> {
  try {
    await store.put(0, 'x', 'first');
    const begin = performance.now() + warmMillis;
    const end = begin + loadMillis;
    const times: number[] = [];
    const work = async (client: number): Promise<void> => {
      for (let count = 0; performance.now() < end; count++) {
        const called = performance.now();
        const key = `k${count % 100}`;
        await (count % 2 === 0
          ? store.put(client, key, `${client} ${count}`)
          : store.get(client, key));
        if (called >= begin) times.push(performance.now() - called);
      }
    };
    const trouble = async (): Promise<void> => {
      for (let server = 0; kills; server = (server + 1) % 3) {
        await pause(betweenKillsMillis);
        if (performance.now() > end) return;
        await store.interrupt(server, downMillis);
      }
    };
    await Promise.all([
      ...Array.from({ length: clientCount }, (_, index) => work(index)),
      trouble(),
    ]);
    times.sort((one, other) => one - other);
    const at = (share: number): number => times[Math.floor(share * times.length)] ?? Number.NaN;
    return { perSecond: times.length / (loadMillis / 1000), p50: at(0.5), p99: at(0.99) };
  } finally {
    await store.end();
  }
}

async function startRaft(folder: string): Promise<Store> {
  const cluster = new Cluster(await locateModel('raft'), { tickMillis: 10, onEnd: () => {} });
  await cluster.open(folder);
  const { clients, nodes } = cluster.protocol;
  const servers = nodes.filter((node) => !clients.includes(node));
  // Bypass the cluster's `call`, which would record a history that is never checked.
  const call = async (client: number, operation: unknown): Promise<void> => {
    const member = cluster.members.get(clients[client] as string);
    while ((await member?.call(operation))?.type !== 'ok') await pause(10);
  };
  return {
    put: (client, key, value) => call(client, { type: 'put', key, value }),
    get: (client, key) => call(client, { type: 'get', key }),
    async interrupt(server, millis) {
      const node = servers[server] as string;
      cluster.members.get(node)?.kill();
      await pause(millis);
      await cluster.start(node);
    },
    end: () => cluster.end(),
  };
}
