/** All scenarios of tcp. The README shows some of them. */

import type { Scenario } from 'lockstep/model';
import type { Setting } from '../../impl/tcp/options.ts';
import { tcp } from '../../impl/tcp/tcp.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { callScenarios } from './scenarios/calls.ts';
import { closeScenarios } from './scenarios/close.ts';
import { congestionScenarios } from './scenarios/congestion.ts';
import { handshakeScenarios } from './scenarios/handshake.ts';
import { oldSegmentScenarios } from './scenarios/old-segments.ts';
import { transferScenarios } from './scenarios/transfer.ts';
import { setting } from './scopes.ts';

export const scenarios: readonly Scenario[] = [
  ...handshakeScenarios,
  ...transferScenarios,
  ...closeScenarios,
  ...oldSegmentScenarios,
  ...congestionScenarios,
  ...callScenarios,
  refusedOptions<object>(
    (options) => tcp({ ...setting, ...options } as Setting),
    [
      [{ segmentBytes: 0 }, 'segmentBytes must be a whole number'],
      [{ initialWindow: 0.5 }, 'initialWindow must be a whole number'],
      [{ timeout: { least: 0, most: 1 } }, 'timeout.least must be a whole number'],
      [{ timeout: { least: 1, most: 1.5 } }, 'timeout.most must be a whole number'],
      [{ bufferBytes: 2 ** 30 + 1 }, 'bufferBytes must be at most 2^30'],
      [{ timeout: { least: 2, most: 1 } }, 'timeout.least must be at most timeout.most'],
      [{ congestionControl: 'bbr' }, 'congestionControl must be one of newReno, cubic'],
    ],
  ),
];
