/**
 * Views of a world for the mappings. RangeMove follows one key: its map has a new version whenever
 * the range of that key changes.
 */

import type { Protocol, World } from 'lockstep/model';
import type { MapService } from '../../impl/range-partitioning/map-service.ts';
import { keyName, type Message, type MessageOf } from '../../impl/range-partitioning/message.ts';
import { type Range, rangeAt, type ShardMap } from '../../impl/range-partitioning/shard-map.ts';
import type { Server } from '../../impl/range-partitioning/shards.ts';
import { cached } from '../lib/cached.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { recordsOf } from '../lib/world.ts';

/** The key of the specification. */
export const x = 'x';
/** The map service. */
export const service = 'map';

/** A version of the map that changes the range of the key. */
interface Version {
  /** The number of the whole map. */
  readonly version: number;
  readonly range: Range;
}

export const isServer = (node: string): boolean => /^s\d+$/.test(node);
export const isClient = (node: string): boolean => node !== service && !isServer(node);

const mapsByRecords = cached((protocol: Protocol) => {
  const { map: first } = protocol.program(service).start(service, [], new Map())
    .state as MapService;
  return cached((records: readonly ShardMap[]): readonly ShardMap[] => [first, ...records]);
});

/** Every version of the shard map, oldest first. */
export function mapsOf(world: World): readonly ShardMap[] {
  return mapsByRecords(world.protocol)(recordsOf<ShardMap>(world, service));
}

const versionsIn = cached((maps: readonly ShardMap[]): readonly Version[] => {
  const versions: Version[] = [];
  for (const map of maps) {
    const range = rangeAt(map, x);
    const last = versions.at(-1)?.range;
    if (last?.epoch !== range.epoch || last.to !== range.to)
      versions.push({ version: map.version, range });
  }
  return versions;
});

export const versionsOf = (world: World): readonly Version[] => versionsIn(mapsOf(world));

/** The number that this map has in the specification. */
export function numberAt(versions: readonly Version[], map: ShardMap): number {
  return versions.filter(({ version }) => version <= map.version).length;
}

/** The number that the epoch has in the specification; none for a range without the key. */
export function epochAt(versions: readonly Version[], epoch: number): readonly number[] {
  const index = versions.findIndex(({ range }) => range.epoch === epoch);
  return index < 0 ? [] : [index + 1];
}

export function serversOf({ protocol }: World): readonly string[] {
  return protocol.nodes.filter(isServer);
}

export const serverOf = (world: World, name: string): Server => recoveredState(world, name);

export function sent<Type extends Message['type']>({ network }: World, type: Type) {
  return (network.everSent as readonly Message[]).filter(
    (message): message is MessageOf<Type> => message.type === type,
  );
}

/** The copy of the key in the message, if any. */
export function copyIn(versions: readonly Version[], message: MessageOf<'Copy'>) {
  const [, entry] = message.entries.find(([name]) => name === keyName(x)) ?? [];
  if (entry === undefined) return [];
  return epochAt(versions, message.epoch).map((epoch) => ({ epoch, data: entry.version }));
}

/** The acknowledgement of a batch without the key says only that its sender knows of the move. */
export function copiedIn(versions: readonly Version[], message: MessageOf<'Copied'>) {
  const [, data = 0] = message.versions.find(([name]) => name === keyName(x)) ?? [];
  return epochAt(versions, message.epoch).map((epoch) => ({ epoch, data }));
}
