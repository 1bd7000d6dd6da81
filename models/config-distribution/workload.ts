/**
 * Operators publish good, bad and oversized configurations, proxies are read, and files are
 * corrupted.
 */

import { call, callsOf, type Event, freeClients, isFree, type World } from 'lockstep/model';
import type { Change, Config } from '../../impl/config-distribution/config.ts';
import type { ControlPlane } from '../../impl/config-distribution/control-plane.ts';
import type { StoredObject } from '../../impl/config-distribution/message.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import type { Store } from '../../impl/config-distribution/store.ts';
import { recordsOf, stateOf } from '../lib/world.ts';
import { corruptionsIn, isIntact } from './mapping.ts';
import { fileBytes } from './properties.ts';
import { type Cluster, clusterOf, control, corrupt, damageKinds, isGood } from './scopes.ts';

export const publish = (...changes: readonly Change[]): Event =>
  call(control, { type: 'publish', changes });

export const read = (proxy: string, ...keys: readonly string[]): Event =>
  call(proxy, { type: 'read', keys });

/** The changes that may follow `config`. Each has values of its own, which `number` tells apart. */
export function changesAfter(config: Config, cluster: Cluster, number: number): Change[][] {
  const keyAt = (offset: number) => cluster.keys[(number + offset) % 3] as string;
  const key = keyAt(0);
  const second = keyAt(1);
  const third = keyAt(2);
  const only = (value: string): Change[] => [
    [second, null],
    [key, value],
    [third, null],
  ];
  const alone = { version: config.version + 1, entries: new Map([[key, `b${number}€`]]) };
  const filling = `b${number}€${'.'.repeat(cluster.snapshotBytes - fileBytes(alone))}`;
  const twice: Change[] = [
    [key, null],
    [key, `b${number}`],
    [second, `a${number}`],
  ];
  const rare: Change[][] = [[[key, '']], only(filling), twice, only(`${filling}.`), []];
  const usual: Change[][] = [[[key, `a${number}`]], only(`b${number}`), [[second, null]]];
  return [...usual, rare[(number + config.version) % rare.length] as Change[]];
}

function corruptions(world: World, damage: number): readonly Event[] {
  return clusterOf(world).stores.flatMap((store) => {
    const stored = stateOf<Store>(world, store)?.stored;
    if (stored === undefined || !isIntact(stored.file, world)) return [];
    return corrupt(store, damageKinds[damage % damageKinds.length] ?? 'version');
  });
}

/** `cluster` is for real runs, whose worlds have no messages and get no corruptions. */
export function workload(callsMax: number, real?: Cluster): (world: World) => readonly Event[] {
  return (world) => {
    const cluster = real ?? clusterOf(world);
    const calls = freeClients(world, callsMax).flatMap((client) => {
      if (client !== control) {
        const { keys } = cluster;
        const isAll = callsOf(world, client) % 3 !== 1;
        return read(client, ...(isAll ? keys : [...keys.slice(1), 'constructor', ...keys]));
      }
      const config = stateOf<ControlPlane>(world, control)?.published;
      const offered = config ? changesAfter(config, cluster, world.history.length) : [];
      return offered.map((changes) => publish(...changes));
    });
    const mayCorrupt = !real && world.time % 4 === 0 && corruptionsIn(world) < 2;
    return mayCorrupt ? [...calls, ...corruptions(world, world.time)] : calls;
  };
}

/** The scripts of MCConfigDistribution.tla. */
export const goodBadGood = (...keys: readonly string[]) => [
  publish(['x', 'a']),
  publish(...keys.map((key): [string, string] => [key, 'a'])),
  publish(['x', null]),
];
export const goodGood = [publish(['x', 'a']), publish(['x', null], ['y', 'a'])];

export function scripted(script: readonly Event[], corruptionsMax = 0) {
  return (world: World): readonly Event[] => [
    ...(isFree(world, control) ? script.slice(callsOf(world, control)).slice(0, 1) : []),
    ...(corruptionsIn(world) < corruptionsMax ? corruptions(world, 0) : []),
  ];
}

/** Describes a proxy that lacks this version, or does not serve it although it is good. */
export function lagging(
  proxy: ProxyState,
  latest: Config | undefined,
  cluster: Cluster,
): string | undefined {
  if (latest === undefined) return undefined;
  const { version } = isGood(latest.entries, cluster) ? proxy.applied : proxy.seen;
  if (version >= latest.version) return undefined;
  return `${proxy.self} lacks version ${latest.version}: ConvergesProp`;
}

/** Every proxy has the latest version that can still reach it. */
export function settled(world: World): string | undefined {
  const cluster = clusterOf(world);
  const published = recordsOf<Config>(world, control);
  const available = cluster.stores.flatMap((store) => {
    if (stateOf(world, store) === undefined) return [];
    if (stateOf(world, control) !== undefined) return published.length;
    const stored = recordsOf<StoredObject>(world, store).at(-1);
    return stored !== undefined && isIntact(stored.file, world) ? stored.version : [];
  });
  const latest = published[Math.max(0, ...available) - 1];
  return cluster.proxies
    .map((proxy) => lagging(stateOf(world, proxy) as ProxyState, latest, cluster))
    .find((problem) => problem !== undefined);
}
