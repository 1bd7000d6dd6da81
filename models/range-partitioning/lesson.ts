/**
 * The picture for the study site: the key space as each node believes it to be cut, and the data on
 * each server.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import type { Client } from '../../impl/range-partitioning/client.ts';
import { keyName } from '../../impl/range-partitioning/message.ts';
import {
  endOf,
  type Range,
  rangeAt,
  type ShardMap,
} from '../../impl/range-partitioning/shard-map.ts';
import { type Server, serves } from '../../impl/range-partitioning/shards.ts';
import { mapsOf, serverOf, serversOf, service } from './projection.ts';
import { keysOf } from './settings.ts';

function maps(world: World): Widget {
  const keys = keysOf(world);
  const newest = mapsOf(world).at(-1) as ShardMap;
  const position = (key: string | null): number =>
    keys.filter((one) => key === null || one < key).length;
  const row = (label: string, map: ShardMap, fenced: ReadonlySet<number> = new Set()) => {
    const cell = ({ owner, to, epoch }: Range): Cell => {
      if (fenced.has(epoch)) return { text: 'fenced', tone: 'bad' };
      if (to !== null) return { text: `${owner} to ${to}`, tone: 'pending' };
      return { text: `${owner}, epoch ${epoch}`, tone: 'solid' };
    };
    const age = map.version < newest.version ? 'stale map' : 'newest map';
    return {
      label,
      note: world.nodes.get(label)?.up ? age : 'down',
      spans: map.ranges.map((range) => ({
        ...cell(range),
        group: range.owner,
        from: position(range.from),
        to: position(endOf(map, range)),
      })),
    };
  };
  const servers = serversOf(world).map((name) => serverOf(world, name));
  const clients = world.protocol.clients.flatMap((name) => {
    const state = world.nodes.get(name)?.state as Client | undefined;
    return state?.open === undefined ? [] : [row(name, state.map)];
  });
  const rows = [
    row(service, newest),
    ...servers.map(({ self, map, fenced }) => row(self, map, fenced)),
  ];
  return { kind: 'window', title: "Ranges in each node's shard map", rows: [...rows, ...clients] };
}

function data(world: World): Widget {
  const servers = serversOf(world).map((name) => serverOf(world, name));
  const cell = (server: Server, key: string): Cell => {
    const entry = valueAt(server.entries, keyName(key));
    if (entry === undefined) return { text: '' };
    if (entry.value === null) return { text: 'deleted', tone: 'faint' };
    const range = rangeAt(server.map, key);
    const tone = serves(server, range, range.epoch) ? 'solid' : 'pending';
    return { text: `${entry.value}`.slice(0, 12), group: server.self, tone };
  };
  const rows = keysOf(world)
    .filter((key) => servers.some(({ entries }) => valueAt(entries, keyName(key))))
    .map((key) => ({ label: `"${key}"`, cells: servers.map((server) => cell(server, key)) }));
  return { kind: 'table', title: 'Stored values', columns: serversOf(world), rows };
}

export const lesson: Lesson = { picture: (world) => [maps(world), data(world)] };
