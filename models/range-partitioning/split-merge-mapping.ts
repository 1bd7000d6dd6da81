/**
 * The mapping to specs/range-partitioning/SplitMerge.tla: all ranges, and the keys that each server
 * stores. Keys are numbered from 1.
 */

import {
  type ActionOf,
  defineSignature,
  type Mapping,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Command } from '../../impl/range-partitioning/map-service.ts';
import { keyName, type ServerRecord } from '../../impl/range-partitioning/message.ts';
import { type Range, rangeOf, type ShardMap } from '../../impl/range-partitioning/shard-map.ts';
import { versionOf } from '../../impl/range-partitioning/shards.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { recordsOf } from '../lib/world.ts';
import { mapsOf, serverOf, serversOf, service } from './projection.ts';

const spec = defineSignature({
  module: 'SplitMerge',
  variables: ['maps', 'known', 'fenced', 'has', 'written'],
  actions: {
    Split: ['key'],
    Merge: ['key'],
    StartMove: ['key', 's'],
    Commit: ['key'],
    GiveUp: ['key'],
    Hear: ['s', 'n'],
    Write: ['s', 'key'],
    TakeCopy: ['s', 'key'],
    Fence: ['s', 'key'],
  },
});
type Action = ActionOf<typeof spec>;
type Keys = readonly string[];

const numberOf = (keys: Keys, key: string): number => keys.indexOf(key) + 1;

/** The range with this epoch, and the number of the map that created it. */
function originOf(maps: readonly ShardMap[], epoch: number): { range: Range; created: number } {
  const index = maps.findIndex((map) => rangeOf(map, epoch));
  return { range: rangeOf(maps[index] as ShardMap, epoch) as Range, created: index + 1 };
}

const versionIn = (maps: readonly ShardMap[], { version }: ShardMap): number =>
  maps.findIndex((map) => map.version === version) + 1;

function keysAt(world: World, name: string, keys: Keys): Keys {
  const server = serverOf(world, name);
  return keys.filter((key) => versionOf(server, keyName(key)) > 0);
}

const namesEverStored = cached(
  (records: readonly ServerRecord[]) =>
    new Set(records.flatMap((r) => (r.type === 'stored' ? r.entries.map(([name]) => name) : []))),
);

/** The maps belong to one run, so its keys are the same whenever they are asked for. */
const rangeSetsOf = cached((maps: readonly ShardMap[]) => {
  let sets: readonly ReadonlySet<object>[] | undefined;
  return (keys: Keys) => {
    sets ??= maps.map(({ ranges }) => {
      const ends = [...ranges.slice(1).map(({ from }) => numberOf(keys, from) - 1), keys.length];
      return new Set(
        ranges.map(({ from, epoch, owner, to }, at) => ({
          from: numberOf(keys, from),
          until: ends[at],
          epoch: originOf(maps, epoch).created,
          owner,
          to: to ?? 'Nobody',
        })),
      );
    });
    return sets;
  };
});

/** `loaded` are the keys that have data before the first step. */
export function splitMergeMapping(keysOf: (world: World) => Keys, loaded: Keys = []): Mapping {
  const rule = (context: MappingContext): readonly Action[] =>
    actionsOf(context, keysOf(context.after));
  return spec.mapping({
    strict: true,
    abstraction: (world) => {
      const keys = keysOf(world);
      const maps = mapsOf(world);
      const names = serversOf(world);
      const disks = names.map((name) => recordsOf<ServerRecord>(world, name));
      const numbers = (some: Keys): ReadonlySet<number> =>
        new Set(some.map((key) => numberOf(keys, key)));
      const isWritten = (key: string): boolean =>
        loaded.includes(key) || disks.some((disk) => namesEverStored(disk).has(keyName(key)));
      const fenced = disks
        .flatMap((disk) => disk.filter((record) => record.type === 'fenced'))
        .map(({ epoch }) => originOf(maps, epoch));
      return {
        maps: rangeSetsOf(maps)(keys),
        known: mapOf(names, (name) => versionIn(maps, serverOf(world, name).map)),
        fenced: new Set(fenced.map(({ range, created }) => [numberOf(keys, range.from), created])),
        has: mapOf(names, (name) => numbers(keysAt(world, name, keys))),
        written: numbers(keys.filter(isWritten)),
      };
    },
    actions: { deliver: rule, timer: rule, input: rule, crash: stutter },
  });
}

/** A step is named by the records that it writes. */
function actionsOf(context: MappingContext, keys: Keys): readonly Action[] {
  const { node, effects, event, before, after } = context;
  if (after.protocol.clients.includes(node)) return [];
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind !== 'persist') return [];
    if (node === service) return [decision(context, keys)];
    const record = effect.record as ServerRecord;
    if (record.type === 'map') return [['Hear', node, versionIn(mapsOf(after), record.map)]];
    if (record.type === 'fenced')
      return [['Fence', node, numberOf(keys, originOf(mapsOf(after), record.epoch).range.from)]];
    const isCopy = event.type === 'deliver' && event.message.type === 'Copy';
    const old = keysAt(before, node, keys);
    return keysAt(after, node, keys)
      .filter((key) => !old.includes(key))
      .map((key) => [isCopy ? 'TakeCopy' : 'Write', node, numberOf(keys, key)]);
  });
}

function decision({ event, before, after }: MappingContext, keys: Keys): Action {
  const old = mapsOf(before).at(-1) as ShardMap;
  const next = mapsOf(after).at(-1) as ShardMap;
  const changed = old.ranges.find(({ epoch, to }) => rangeOf(next, epoch)?.to !== to);
  const first = numberOf(keys, changed?.from ?? '');
  if (event.type !== 'input') return [event.type === 'timer' ? 'GiveUp' : 'Commit', first];
  const command = event.input as Command;
  if (command.type === 'move') return ['StartMove', first, command.to];
  return [command.type === 'split' ? 'Split' : 'Merge', numberOf(keys, command.at)];
}
