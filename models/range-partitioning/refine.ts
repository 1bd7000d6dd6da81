/** The scopes in which code and specification are compared exhaustively. */
import {
  callsOf,
  type Event,
  isFree,
  type Protocol,
  type RefineScopeDefinition,
  type World,
  withInitialRecords,
  withRewrittenEffects,
} from 'lockstep/model';
import { send } from '../../impl/lib/effects.ts';
import { keyName, type ServerRecord } from '../../impl/range-partitioning/message.ts';
import {
  type RangePartitioningOptions,
  rangePartitioning,
} from '../../impl/range-partitioning/range-partitioning.ts';
import type { ShardMap } from '../../impl/range-partitioning/shard-map.ts';
import { crashing, reliable } from '../lib/refine-faults.ts';
import { mapsOf, service, x } from './projection.ts';
import { splitMergeMapping } from './split-merge-mapping.ts';
import { merge, move, put, split } from './workload.ts';

const never = Number.POSITIVE_INFINITY;
const servers = ['s1', 's2'];
const pair = { service, servers, clients: ['alice'] };

const anyCrash = { ...crashing, crashable: [service, ...servers] };

/** s1 starts with a value of x. */
function loaded(options: Partial<RangePartitioningOptions>): Protocol {
  const record: ServerRecord = {
    type: 'stored',
    entries: [[keyName(x), { version: 1, value: 'a' }]],
  };
  return withInitialRecords(
    rangePartitioning({ ...pair, ...options }),
    new Map([['s1', [record]]]),
  );
}

/**
 * Any server gets the newest map when a client's request makes it ask. These scopes have no
 * clients, so the map service sends each map to every server instead, and no server asks.
 */
function broadcasting(protocol: Protocol): Protocol {
  return withRewrittenEffects(protocol, (effect, node) => {
    if (effect.kind === 'send' && effect.message.type === 'Look') return [];
    if (effect.kind !== 'persist' || node !== service) return [effect];
    const map = effect.record;
    return [effect, ...servers.map((dest) => send({ type: 'Map', source: service, dest, map }))];
  });
}

/** Each client puts once, and the range moves once. */
function oneMove(clients: readonly string[]) {
  return (world: World): readonly Event[] => {
    const free = clients.filter((client) => isFree(world, client) && callsOf(world, client) === 0);
    const hasBegun = mapsOf(world).length > 1;
    return [...free.map((client) => put(client, client)), ...(hasBegun ? [] : [move('s2')])];
  };
}

/**
 * Every command, valid or not, as long as the map has at most four versions when all moves have
 * ended.
 */
function threeDecisions(world: World): readonly Event[] {
  const maps = mapsOf(world);
  const moving = (maps.at(-1) as ShardMap).ranges.filter(({ to }) => to !== null);
  const left = 4 - maps.length - moving.length;
  return ['', x].flatMap((key) => [
    ...(left >= 1 ? [split(key), merge(key)] : []),
    ...(left >= 2 ? servers.map((to) => move(to, key)) : []),
  ]);
}

const allRanges = { mapping: splitMergeMapping(() => ['', x], [x]), workload: threeDecisions };

export const refine: RefineScopeDefinition = {
  ...reliable,
  config: 'MCRangeMoveRefine.cfg',
  protocol: rangePartitioning({ ...pair, giveUpAfter: never, lookAfter: never }),
  workload: oneMove(['alice']),
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  {
    ...anyCrash,
    config: 'MCRangeMoveRefineGiveUp.cfg',
    protocol: loaded({}),
    workload: oneMove([]),
  },
  {
    ...anyCrash,
    ...allRanges,
    crashable: ['s1'],
    config: 'MCSplitMergeRefine.cfg',
    protocol: broadcasting(loaded({ giveUpAfter: never })),
  },
  {
    ...reliable,
    ...allRanges,
    config: 'MCSplitMergeRefineColocate.cfg',
    protocol: broadcasting(
      loaded({
        giveUpAfter: never,
        ranges: [
          ['', 's2'],
          [x, 's1'],
        ],
      }),
    ),
  },
  {
    ...reliable,
    config: 'MCRangeMoveRefineLarge.cfg',
    protocol: rangePartitioning(pair),
    workload: oneMove(['alice']),
  },
];
