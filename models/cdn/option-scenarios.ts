/** Scenarios for the options, their defaults, and the placement of URIs. */
import { type Scenario, scenario } from 'lockstep/model';
import { type CdnOptions, cdn } from '../../impl/cdn/cdn.ts';
import { placement } from '../../impl/cdn/client.ts';
import { defaultTuning } from '../../impl/cdn/options.ts';
import { ownersOnRing, ringOf } from '../../impl/consistent-hashing/ring.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const layout = { origin: 'origin', shield: 'shield', pops: [['e1']], clients: ['alice'] };

/** Few URIs depend on one virtual node, so random histories rarely meet one. */
function misplaced(): string | undefined {
  const members = ['e1', 'e2', 'e3', 'e4'];
  const [edgesFor, ring] = [placement({ ...layout, pops: [members] }), ringOf(members, 64)];
  const uri = Array.from({ length: 200 }, (_, index) => `/page/${index}`).find(
    (one) => `${edgesFor('alice', one)}` !== `${ownersOnRing(ring, one, { members, copies: 4 })}`,
  );
  return uri && `${uri} is placed differently`;
}

export const optionScenarios: readonly Scenario[] = [
  refusedOptions(
    (options: Partial<CdnOptions>) => cdn({ ...layout, ...options }),
    [
      [{ pops: [] }, 'pops'],
      [{ pops: [['e1'], []] }, 'pops'],
      [{ pops: [['alice']] }, 'distinct'],
      [{ pops: [['origin']] }, 'distinct'],
      [{ logMax: 0 }, 'logMax'],
      [{ probeTicks: 32_767, hysteresisTicks: 1 }, 'probeTicks'],
    ],
    [{ probeTicks: 32_766, hysteresisTicks: 2 }],
  ),
  documentedDefaults(defaultTuning, {
    capacity: 1000,
    originTicks: 100,
    shieldTicks: 250,
    edgeTicks: 300,
    attemptsMax: 3,
    purgeTicks: 200,
    retryTicks: 20,
    logMax: 1024,
    batchMax: 64,
    probeTicks: 50,
    lossesMax: 3,
    hysteresisTicks: 2,
  }),
  scenario('an edge has 64 virtual nodes on the ring of its PoP')
    .from('the README, defaults')
    .check(misplaced),
];
