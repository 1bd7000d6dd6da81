/** A progressive rollout: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, defineSettings, ok, usualFaults } from 'lockstep/model';
import { progressiveRollout } from '../../impl/progressive-rollout/progressive-rollout.ts';
import { keptPromises, settled } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { fleet, refined, refinedTwo, replayed } from './scopes.ts';
import { soak } from './soak.ts';
import { anything, load, once, releaseAgain } from './workload.ts';

const refine = {
  protocol: refinedTwo,
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 100_000,
} as const;

export const model = defineModel({
  name: 'progressive-rollout',
  topic: 'Continuous delivery',
  book: ['30.2', '30.3', '33', '24.3'],
  sources: [
    'Liguori, Automating safe, hands-off deployments, Amazon Builders Library',
    'Beyer et al., Site Reliability Workbook, 2018, chapter 16',
  ],
  configs: [
    { file: 'MCRollout.cfg', expect: ok(3998, 11_527, 47) },
    { file: 'MCRolloutLiveness.cfg', expect: ok(569, 1708, 25) },
    { file: 'MCRolloutLarge.cfg', expect: ok(19_624, 53_626, 85) },
    { file: 'MCFeatureFlag.cfg', expect: ok(8880, 42_473, 24) },
    { file: 'MCFeatureFlagLiveness.cfg', expect: ok(1366, 8901, 17) },
    { file: 'MCRolloutDebugLateOrder.cfg', expect: { violation: 'DebugLateOrder', states: 6 } },
    { file: 'MCRolloutDebugFailsLast.cfg', expect: { violation: 'DebugFailsLast', states: 15 } },
  ],
  mapping,
  replay: {
    config: 'MCRolloutReplay.cfg',
    protocol: replayed,
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    crashesMax: 6,
    histories: 50,
    eventsMax: 150,
    settled,
    settings: defineSettings({
      draw: (fc) => fc.record({ spare: fc.integer({ min: 1, max: 3 }) }),
      scope: ({ spare }) => ({
        protocol: progressiveRollout({ ...fleet, spare }),
        constants: { Spare: spare },
      }),
      histories: 24,
    }),
  },
  run: { protocol: () => progressiveRollout(fleet), workload: load, operator: releaseAgain },
  refine: { ...refine, config: 'MCRolloutRefine.cfg', protocol: refined, workload: once('fine') },
  refineAlso: [
    { ...refine, config: 'MCRolloutRefineFails.cfg', workload: once('v fails at h1') },
    { ...refine, config: 'MCRolloutRefineLarge.cfg', workload: once('fine') },
  ],
  condition: keptPromises,
  evidence: {
    operations: 200,
    effectiveFaults: {
      loss: 5,
      duplication: 5,
      reordering: 4,
      partition: 4,
      crash: 8,
      'crash in the middle of a step': 8,
    },
    untaken: {},
  },
  scenarios,
  soak,
  mutants,
  equivalents,
});
