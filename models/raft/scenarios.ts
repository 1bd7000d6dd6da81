/**
 * Scenarios of Raft: checks that no invariant makes, such as the cost of a run without faults, and cases that random histories
 * rarely reach. test/protocols/raft/scenarios.test.ts has the famous failures with their whole traces.
 */
import type { Scenario } from 'lockstep/model';
import { checkpointScenarios } from './checkpoint-scenarios.ts';
import { clientScenarios } from './client-scenarios.ts';
import { diskScenarios } from './disk-scenarios.ts';
import { electionScenarios } from './election-scenarios.ts';
import { embeddedScenarios } from './embedded-scenarios.ts';
import { flowScenarios } from './flow-scenarios.ts';
import { keyValueScenarios } from './key-value-scenarios.ts';
import { largeLeaderScenarios } from './large-leader-scenarios.ts';
import { largeStateScenarios } from './large-state-scenarios.ts';
import { lessonScenarios } from './lesson-scenarios.ts';
import { logScenarios } from './log-scenarios.ts';
import { membershipScenarios } from './membership-scenarios.ts';
import { recordScenarios } from './record-scenarios.ts';
import { serviceScenarios } from './service-scenarios.ts';
import { snapshotScenarios } from './snapshot-scenarios.ts';
import { stepScenarios } from './step-scenarios.ts';
import { transferScenarios } from './transfer-scenarios.ts';
import { upgradeScenarios } from './upgrade-scenarios.ts';

export const scenarios: readonly Scenario[] = [
  ...serviceScenarios,
  ...electionScenarios,
  ...transferScenarios,
  ...logScenarios,
  ...snapshotScenarios,
  ...flowScenarios,
  ...diskScenarios,
  ...lessonScenarios,
  ...largeStateScenarios,
  ...largeLeaderScenarios,
  ...keyValueScenarios,
  ...embeddedScenarios,
  ...upgradeScenarios,
  ...stepScenarios,
  ...recordScenarios,
  ...membershipScenarios,
  ...clientScenarios,
  ...checkpointScenarios,
];
