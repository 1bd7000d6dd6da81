/** The nodes that are looked at: three in random histories, with an attacker, and two for every step. */
import { defineSettings, type World } from 'lockstep/model';
import { linkAbstractions } from '../../impl/link-abstractions/link-abstractions.ts';
import { attacked, symbolicKeys } from './attacker.ts';
import { attacks, firstAttack, sayOnce, talk } from './workload.ts';

const pair = ['alice', 'bob'];
const three = [...pair, 'carol'];

/** The window is smaller than what may wait. */
export const replayed = {
  config: 'MCPerfectLinkReplay.cfg',
  protocol: attacked(
    linkAbstractions({ nodes: three, window: 3, pauseTicks: [10, 40] }, symbolicKeys),
  ),
  options: { network: 'copies' },
  workload: (world: World) => [...talk(world, 6), ...attacks(world)],
  crashable: three,
} as const;

/** The window is in the code alone, so no constant follows it. */
export const settings = defineSettings({
  histories: 30,
  draw: (fc) => fc.record({ window: fc.constantFrom(1, 2, 6), longest: fc.constantFrom(10, 25) }),
  scope: ({ window, longest }) => ({
    protocol: attacked(
      linkAbstractions({ nodes: three, window, pauseTicks: [10, longest] }, symbolicKeys),
    ),
  }),
});

/** A cluster on one machine, to be looked at. Real ones have `hmacKeys`, and keys of their own. */
export const running = {
  protocol: () =>
    linkAbstractions({ nodes: three, window: 1_000, pauseTicks: [10, 1_000] }, symbolicKeys),
  workload: (world: World) => talk(world, Number.POSITIVE_INFINITY),
} as const;

/** Pauses do not grow: else each time would be another world. */
const small = linkAbstractions({ nodes: pair, window: 2, pauseTicks: [10, 10] }, symbolicKeys);
const refine = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 30_000,
} as const;

export const refined = {
  ...refine,
  config: 'MCPerfectLinkRefine.cfg',
  protocol: small,
  workload: (world: World) => sayOnce(world, ['t1', 't2']),
} as const;

export const refinedCrash = {
  ...refined,
  config: 'MCPerfectLinkRefineCrash.cfg',
  faults: ['crash', 'crash in the middle of a step'],
  crashesMax: 1,
} as const;

export const refinedAttacked = {
  ...refine,
  config: 'MCPerfectLinkRefineAttacked.cfg',
  protocol: attacked(small),
  workload: (world: World) => [...sayOnce(world, ['t1']), ...firstAttack(world)],
} as const;
