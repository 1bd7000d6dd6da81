/** The settings that random histories draw. */
import { defineSettings, similarNames } from 'lockstep/model';
import { clusterOf, replayed } from './scopes.ts';

export const settings = defineSettings({
  keptOptions: ['limits'],
  draw: (fc) =>
    fc.record({
      // Each distinct choice compiles the specification again, so the limits come in a few
      // combinations.
      limits: fc.constantFrom(
        { window: 1, threshold: 1, probes: 1, shardsMax: 1 },
        { window: 1, threshold: 1, probes: 3, shardsMax: 2 },
        { window: 2, threshold: 1, probes: 2, shardsMax: 100 },
        { window: 2, threshold: 2, probes: 1, shardsMax: 2 },
        { window: 3, threshold: 2, probes: 3, shardsMax: 1 },
        { window: 5, threshold: 3, probes: 2, shardsMax: 100 },
      ),
      slowTicks: fc.constantFrom(20, 7),
      coolDownTicks: fc.constantFrom(13, 4, 31),
      patienceTicks: fc.constantFrom(60, 25),
      names: similarNames(fc, 3, { stem: 'orders', separators: ' /' }),
      shardCount: fc.constantFrom(1, 2, 3),
    }),
  scope({ names, shardCount, ...options }) {
    const shards = names.slice(0, shardCount);
    const setup = { ...replayed, ...options, shards, specShards: replayed.shards };
    const { window, threshold, probes, shardsMax } = options.limits;
    return {
      protocol: clusterOf(setup),
      constants: { Window: window, Threshold: threshold, Probes: probes, MaxShards: shardsMax },
    };
  },
  histories: 70,
});
