/**
 * Scenarios of Raft: what no invariant says, such as what a run without faults costs, and what chance
 * hits too seldom. Its famous situations are tested in test/protocols/raft/scenarios.test.ts, with their whole traces.
 */
import type { Scenario } from 'lockstep/model';
import { diskScenarios } from './disk-scenarios.ts';
import { electionScenarios } from './election-scenarios.ts';
import { flowScenarios } from './flow-scenarios.ts';
import { lessonScenarios } from './lesson-scenarios.ts';
import { logScenarios } from './log-scenarios.ts';
import { serviceScenarios } from './service-scenarios.ts';
import { snapshotScenarios } from './snapshot-scenarios.ts';
import { transferScenarios } from './transfer-scenarios.ts';

export const scenarios: readonly Scenario[] = [
  ...serviceScenarios,
  ...electionScenarios,
  ...transferScenarios,
  ...logScenarios,
  ...snapshotScenarios,
  ...flowScenarios,
  ...diskScenarios,
  ...lessonScenarios,
];
