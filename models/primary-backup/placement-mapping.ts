/**
 * Compares impl/primary-backup/placement.ts with PlacementZones.tla. One node applies every
 * decision, valid or not.
 */
import {
  type ActionOf,
  defineSignature,
  input,
  type Mapping,
  nodeNames,
  type Program,
  type Protocol,
  type RefineScopeDefinition,
  stutter,
} from 'lockstep/model';
import {
  emptyPlacement,
  type Placement,
  place,
  rebalance,
  takeOver,
  zoneFail,
  zoneReturn,
} from '../../impl/primary-backup/placement.ts';
import { mapOf } from '../lib/collections.ts';

const spec = defineSignature({
  module: 'PlacementZones',
  variables: ['place', 'works', 'up'],
  actions: {
    Place: ['s', 'copies', 'z'],
    Rebalance: ['s', 'from', 'to'],
    TakeOver: ['s', 'z'],
    ZoneFail: ['z'],
    ZoneReturn: ['z'],
  },
});

export type Decision =
  | readonly ['Place', shard: string, counts: readonly number[], zone: string]
  | readonly ['Rebalance', shard: string, from: string, to: string]
  | readonly ['TakeOver', shard: string, zone: string]
  | readonly ['ZoneFail' | 'ZoneReturn', zone: string];

const zones = nodeNames('z', 3);
const byZone = (counts: readonly number[]) => mapOf(zones, (_, at) => counts[at] ?? 0);

function decide(placement: Placement, decision: Decision): Placement | undefined {
  switch (decision[0]) {
    case 'Place':
      return place(placement, decision[1], { copies: byZone(decision[2]), primary: decision[3] });
    case 'Rebalance':
      return rebalance(placement, decision[1], { from: decision[2], to: decision[3] });
    case 'TakeOver':
      return takeOver(placement, decision[1], decision[2]);
    case 'ZoneFail':
      return zoneFail(placement, decision[1]);
    case 'ZoneReturn':
      return zoneReturn(placement, decision[1]);
  }
}

/** Spreads of three, four and five copies, and two in which one zone has too many. */
const spreads = ['111', '210', '211', '221', '212', '122', '311'].map((text) =>
  [...text].map(Number),
);

function decisionsFor(shards: readonly string[]): readonly Decision[] {
  return zones.flatMap((zone): readonly Decision[] => [
    ['ZoneFail', zone],
    ['ZoneReturn', zone],
    ...shards.flatMap((shard): readonly Decision[] => [
      ['TakeOver', shard, zone],
      ...spreads.map((counts) => ['Place', shard, counts, zone] as const),
      ...zones.map((to) => ['Rebalance', shard, zone, to] as const),
    ]),
  ]);
}

/** They must match the constants of the configuration. */
type Options = Pick<Placement, 'replicationFactor' | 'capacity'> & { readonly shards: number };

function placer(options: Options): Program<Placement, never, never, never, Decision> {
  return {
    start: () => ({ state: emptyPlacement({ ...options, zones }), effects: [] }),
    receive: () => undefined,
    input(placement, decision) {
      const state = decide(placement, decision);
      return state && { state, effects: [] };
    },
  };
}

/** In a world without the node, nothing is placed. */
function mappingOf(options: Options): Mapping {
  const shards = nodeNames('s', options.shards);
  return spec.mapping({
    strict: true,
    abstraction({ nodes }) {
      const placement = nodes.get('placer')?.state as Placement | undefined;
      return {
        place: mapOf(shards, (s) => placement?.shards.get(s)?.copies ?? byZone([])),
        works: mapOf(shards, (s) => placement?.shards.get(s)?.primary ?? 'None'),
        up: new Set(zones.filter((zone) => zone !== placement?.failed)),
      };
    },
    actions: {
      input({ event, node }) {
        if (node !== 'placer') return stutter;
        const one = event.input as Decision;
        if (one[0] === 'Place') return ['Place', one[1], byZone(one[2]), one[3]] as const;
        return one as ActionOf<typeof spec>;
      },
    },
  });
}

export function placementScope(config: string, options: Options): RefineScopeDefinition {
  const program = placer(options);
  const events = decisionsFor(nodeNames('s', options.shards)).map((one) => input('placer', one));
  return {
    config,
    mapping: mappingOf(options),
    protocol: { name: 'placement', nodes: ['placer'], clients: [], program: () => program },
    workload: () => events,
    options: {},
    faults: [],
    crashesMax: 0,
    worldsMax: 1_000,
  };
}

const replayed: Options = { shards: 3, replicationFactor: 5, capacity: 1 };

export const placementMapping = {
  mapping: mappingOf(replayed),
  config: 'MCPlacementZonesReplay.cfg',
};

/** The protocol with a node for placement, which only scenarios give inputs. */
export function withPlacer(protocol: Protocol): Protocol {
  const program = placer(replayed);
  return {
    ...protocol,
    nodes: [...protocol.nodes, 'placer'],
    program: (node) => (node === 'placer' ? program : protocol.program(node)),
  };
}
