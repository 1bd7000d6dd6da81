/**
 * Workloads read the setup of a protocol, and `verify` builds none of those that real clusters run.
 */
import { expect, test } from 'vitest';
import { createWorld } from '../../harness/simulation/start.ts';
import { protocolToServe } from '../../scripts/cluster/listen-scope.ts';
import { workloadToRun } from '../../scripts/cluster/run-scope.ts';
import { models } from './models.ts';

test.each(models)('$name: the workload and the operator accept a real cluster', (model) => {
  for (const listening of [undefined, { secret: '0'.repeat(64) } as never]) {
    const world = createWorld(protocolToServe(model, { tickMillis: 10, listening }), {});
    expect(() => [workloadToRun(model)(world), model.run?.operator?.(world)]).not.toThrow();
  }
});
