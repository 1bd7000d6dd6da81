/**
 * Two failure detectors, configured: SWIM with Lifeguard's additions for slow observers, and
 * heartbeats with phi accrual.
 */

import { withOptions } from '../lib/option-classes.ts';
import { checkNonNegative, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type DetectorProgram, detectorProgram } from './detector-program.ts';
import {
  type HeartbeatProgram,
  type HeartbeatSetting,
  heartbeatProgram,
} from './heartbeat-detector.ts';
import type { Setting } from './message.ts';
import { failureDetectorShapes, heartbeatShapes } from './shapes.ts';

export interface DetectorOptions extends Partial<Setting> {
  /** Every node has clients, which ask it for the members. */
  readonly nodes: readonly NodeId[];
}

/** The defaults are for groups of up to some hundred nodes. */
const defaults = {
  beatTicks: 20,
  windowBeats: 4,
  doubtMax: 3,
  helpers: 3,
  copies: 3,
  claimsMax: 8,
  numbers: 2 ** 16,
  incarnationMax: Number.MAX_SAFE_INTEGER,
} satisfies Omit<Setting, 'seeds'>;

/** Throws RangeError where the options make no sense. */
export function failureDetector({ nodes, ...options }: DetectorOptions): Protocol<DetectorProgram> {
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  const setting: Setting = { seeds: nodes, ...defaults, ...options };
  const { beatTicks, windowBeats, numbers, doubtMax, helpers, copies, claimsMax } = setting;
  checkNonNegative({ doubtMax, helpers, copies, claimsMax });
  checkPositive({ incarnationMax: setting.incarnationMax });
  if (![beatTicks, windowBeats, numbers].every((it) => Number.isSafeInteger(it) && it >= 1))
    throw new RangeError('beatTicks, windowBeats and numbers must be whole, and at least 1');
  if (!setting.seeds.every((seed) => nodes.includes(seed)))
    throw new RangeError('every seed must be one of the nodes');
  const program = detectorProgram(setting);
  const checked = validated(
    { name: 'failure-detector', nodes, clients: nodes, program: () => program },
    failureDetectorShapes,
  );
  return withOptions(checked, setting, {
    fixed: ['numbers'],
    changeable: [
      'seeds',
      'beatTicks',
      'windowBeats',
      'doubtMax',
      'helpers',
      'copies',
      'claimsMax',
      'incarnationMax',
    ],
  });
}

export interface HeartbeatOptions extends Partial<HeartbeatSetting> {
  readonly nodes: readonly NodeId[];
}

/** The threshold is Cassandra's and Akka's. */
const heartbeatDefaults = {
  intervalTicks: 20,
  threshold: 8,
  samplesMax: 100,
  deviationMinTicks: 4,
  marginTicks: 10,
} satisfies Omit<HeartbeatSetting, 'nodes'>;

/**
 * For a small, fixed group. Its one operation is `members`. Throws RangeError if an option is out
 * of range.
 */
export function heartbeatDetector(options: HeartbeatOptions): Protocol<HeartbeatProgram> {
  const { nodes } = options;
  const setting = { ...heartbeatDefaults, ...options, nodes: nodes.toSorted() };
  const { intervalTicks, samplesMax, deviationMinTicks, marginTicks, threshold } = setting;
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  const sizes = { intervalTicks, samplesMax, deviationMinTicks, marginTicks };
  for (const [name, size] of Object.entries(sizes))
    if (!(Number.isInteger(size) && size >= 1 && size < 2 ** 32))
      throw new RangeError(`${name} must be a whole number from 1 to 2^32 - 1`);
  if (!(threshold >= 1 && threshold <= 100)) throw new RangeError('threshold must be 1 to 100');
  const program = heartbeatProgram(setting);
  const checked = validated(
    { name: 'failure-detector', nodes, clients: nodes, readsClock: true, program: () => program },
    heartbeatShapes,
  );
  return withOptions(checked, setting, {
    fixed: ['nodes'],
    changeable: ['intervalTicks', 'threshold', 'samplesMax', 'deviationMinTicks', 'marginTicks'],
  });
}
