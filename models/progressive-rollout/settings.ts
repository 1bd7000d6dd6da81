/** The settings that random histories draw. Every option varies. */
import { defineSettings } from 'lockstep/model';
import { type Fleet, fleet, protocolFor } from './scopes.ts';
import { anything } from './workload.ts';

const shapes = [
  { waves: [['h1'], ['h2', 'h3']], spare: 1 },
  { waves: [['h1'], ['h2'], ['h3']], spare: 3 },
  { waves: [['h1'], ['h2', 'h3', 'h4']], spare: 2 },
  { waves: [['h1', 'h2'], ['h3'], ['h4']], spare: 2 },
];

const analyses = [
  { pagesMin: 1, marginPercent: 0, z: 0 },
  { pagesMin: 1, marginPercent: 25, z: 1 },
];

/** Requests are served while the control plane is down. */
export const survives = [['orchestrator'], ['share'], ['orchestrator', 'share', 'switch']];

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      shape: fc.constantFrom(...shapes),
      canary: fc.constantFrom(...analyses),
      errorPercentMax: fc.constantFrom(99, 50, 0),
      bakeTicks: fc.constantFrom(9, 20),
      patienceTicks: fc.constantFrom(25, 31),
      checksHealth: fc.constantFrom(true, true, false),
      flag: fc.constantFrom('car', 'cart.2', '__proto__'),
    }),
  histories: 56,
  scope({ shape, flag, ...drawn }) {
    const options: Fleet = { ...fleet, ...shape, ...drawn };
    const hosts = new Set(shape.waves.flat());
    return {
      protocol: protocolFor(options),
      workload: anything(flag),
      constants: {
        Wave: shape.waves.map((wave) => new Set(wave)),
        Spare: shape.spare,
        'FeatureFlag!Host': hosts,
        'CanaryAnalysis!Host': hosts,
        ChecksHealth: drawn.checksHealth,
        MinPages: drawn.canary.pagesMin,
        Margin: drawn.canary.marginPercent,
        Z: drawn.canary.z,
      },
    };
  },
});
