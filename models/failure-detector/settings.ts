/**
 * The drawn settings of random histories. Each has one of the two detectors, and varies all of its
 * options.
 */
import { call, defineSettings, freeClients, type SettingScope, usualFaults } from 'lockstep/model';
import {
  type DetectorOptions,
  failureDetector,
  type HeartbeatOptions,
  heartbeatDetector,
} from '../../impl/failure-detector/failure-detector.ts';
import { heartbeatsSettled } from './heartbeat-checks.ts';
import { idleMapping } from './mapping.ts';

export const clockFaults = [...usualFaults, 'clock drift', 'clock jump', 'pause'] as const;
export const clock = { share: 0.5, delay: 2, drift: 0.1, jump: 50, pause: 40 };

/**
 * A history that loses every acknowledgement has a refutation in each period, so the bound is as
 * large as the longest history.
 */
export const incarnationBound = { 'Swim!MaxInc': 20_000 };

const names = ['a', 'b', 'c', 'd', 'e'];
type Sized<Options> = Omit<Options, 'nodes'> & { readonly size: number };

function swimScope({ size, ...options }: Sized<DetectorOptions>): SettingScope {
  const nodes = names.slice(0, size);
  return {
    protocol: failureDetector({ nodes, ...options }),
    constants: { ...incarnationBound, Node: new Set(nodes) },
    survives: [['b'], ['b', 'c']],
  };
}

function heartbeatScope({ size, ...options }: Sized<HeartbeatOptions>): SettingScope {
  return {
    protocol: heartbeatDetector({ nodes: names.slice(0, size).reverse(), ...options }),
    mapping: idleMapping,
    workload: (world) => freeClients(world, 6).map((node) => call(node, { type: 'members' })),
    condition: { name: 'checked step by step', judge: () => ({ verdict: 'ok' }) },
    eventsMax: 250,
    clock,
    settled: heartbeatsSettled,
    survives: [['b'], ['b', 'c']],
  };
}

export const settings = defineSettings({
  keptOptions: ['windowBeats', 'doubtMax', 'incarnationMax'],
  histories: 16,
  draw: (fc) =>
    fc.oneof(
      fc.record({
        size: fc.constantFrom(3, 4, 5),
        seeds: fc.constantFrom(['a'], ['a', 'b', 'c']),
        beatTicks: fc.constantFrom(7, 20),
        windowBeats: fc.constantFrom(4, 5),
        doubtMax: fc.constantFrom(0, 2, 3),
        helpers: fc.constantFrom(1, 2, 3),
        copies: fc.constantFrom(1, 3),
        claimsMax: fc.constantFrom(1, 2, 8),
        numbers: fc.constantFrom(2, 3),
        incarnationMax: fc.constantFrom(60, Number.MAX_SAFE_INTEGER),
      }),
      fc.record({
        size: fc.constantFrom(3, 4),
        intervalTicks: fc.constantFrom(5, 12),
        threshold: fc.constantFrom(1, 3, 8),
        samplesMax: fc.constantFrom(1, 2, 100),
        deviationMinTicks: fc.constantFrom(1, 3),
        marginTicks: fc.constantFrom(2, 7),
      }),
    ),
  scope: (setting) => ('threshold' in setting ? heartbeatScope(setting) : swimScope(setting)),
});
