/** The clusters of replay, of its generated settings, of refine and of `lockstep run`. */
import { defineSettings, type World } from 'lockstep/model';
import { linkAbstractions } from '../../impl/link-abstractions/link-abstractions.ts';
import { oneCrash, reliable } from '../lib/refine-faults.ts';
import { attacked, symbolicKeys } from './attacker.ts';
import { authenticatedMapping } from './mapping.ts';
import { attacks, firstAttack, sendNext, sendOnce, sendToAll, texts } from './workload.ts';

const pair = ['alice', 'bob'];
const three = [...pair, 'carol'];

export const replayed = {
  config: 'MCPerfectLinkReplay.cfg',
  protocol: attacked(
    linkAbstractions({ nodes: three, window: 3, timeoutTicks: [10, 40] }, symbolicKeys),
  ),
  options: { network: 'copies' },
  workload: (world: World) => [...sendToAll(world, 6), ...attacks(world)],
  crashable: three,
} as const;

/**
 * Prefixes and suffixes of each other. The list is fixed, since each set of names compiles the
 * specification again.
 */
const names = ['n1', 'n10', 'n', 'an1', 'N1'];

export const settings = defineSettings({
  histories: 72,
  draw: (fc) =>
    fc.record({
      size: fc.constantFrom(3, 2, 5),
      window: fc.constantFrom(2, 1, 4, 1_000),
      first: fc.constantFrom(10, 7),
      longest: fc.constantFrom(10, 25, 90),
      isFocused: fc.boolean(),
      isAttacked: fc.constantFrom(false, false, true),
    }),
  scope({ size, window, first, longest, isFocused, isAttacked }) {
    const nodes = names.slice(0, size);
    const links = linkAbstractions({ nodes, window, timeoutTicks: [first, longest] }, symbolicKeys);
    return {
      protocol: isAttacked ? attacked(links) : links,
      workload: (world) => [...sendNext(world, isFocused), ...attacks(world)],
      crashable: nodes,
      survives: [nodes.slice(-1)],
      constants: {
        Node: new Set(nodes),
        Text: new Set(texts),
        'StubbornLink!Message': new Set(texts),
      },
    };
  },
});

/** A demonstration on one machine. A deployment passes `hmacKeys`, with keys of its own. */
export const running = {
  protocol: () =>
    linkAbstractions({ nodes: three, window: 1_000, timeoutTicks: [10, 1_000] }, symbolicKeys),
  workload: (world: World) => sendToAll(world, Number.POSITIVE_INFINITY),
} as const;

/** The timeout does not grow, since each value would be another world. */
const small = linkAbstractions({ nodes: pair, window: 2, timeoutTicks: [10, 10] }, symbolicKeys);

export const refined = {
  ...reliable,
  config: 'MCPerfectLinkRefine.cfg',
  protocol: small,
  workload: (world: World) => sendOnce(world, ['t1', 't2']),
  worldsMax: 30_000,
} as const;

export const refinedCrash = {
  ...refined,
  config: 'MCPerfectLinkRefineCrash.cfg',
  ...oneCrash,
} as const;

export const refinedAttacked = {
  ...refined,
  config: 'MCAuthenticatedLinkRefine.cfg',
  mapping: authenticatedMapping,
  protocol: attacked(small),
  workload: (world: World) => [...refined.workload(world), ...firstAttack(world)],
} as const;
