/** All scenarios of tcp. The README shows some of them. */
import type { Scenario } from 'lockstep/model';
import { closeScenarios } from './scenarios/close.ts';
import { handshakeScenarios } from './scenarios/handshake.ts';
import { oldSegmentScenarios } from './scenarios/old-segments.ts';
import { transferScenarios } from './scenarios/transfer.ts';

export const scenarios: readonly Scenario[] = [
  ...handshakeScenarios,
  ...transferScenarios,
  ...closeScenarios,
  ...oldSegmentScenarios,
];
