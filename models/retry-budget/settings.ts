/** The settings that random histories draw. */
import { defineSettings, similarNames } from 'lockstep/model';
import { clusterOf, frontsWith, type Setup, unhedged } from './scopes.ts';
import { asks } from './workload.ts';

export const settings = defineSettings({
  keptOptions: ['fronts'],
  draw: (fc) =>
    fc.record({
      // Each distinct choice compiles the specifications again, so budgets and servers come in a
      // few combinations.
      pool: fc.constantFrom(
        { servers: ['s1'], retryCost: 1, budgetMax: 3 },
        { servers: ['s1', 's2'], retryCost: 1, budgetMax: 1 },
        { servers: ['s1', 's2'], retryCost: 3, budgetMax: 4 },
        { servers: ['s1', 's2'], retryCost: 0, budgetMax: 2 },
        { servers: ['s1', 's10', 's2', 's3'], retryCost: 1, budgetMax: 2 },
      ),
      tryTicks: fc.constantFrom(19, 30),
      wayTicks: fc.constantFrom(4, 6),
      pauseTicks: fc.constantFrom(2, 0, 3),
      pauseTicksMax: fc.constantFrom(16, 5),
      workTicks: fc.constantFrom(5, 1, 9),
      queueMax: fc.constantFrom(1, 2, 50),
      callsMax: fc.constantFrom(50, 2, 1),
      seed: fc.constantFrom(7, 8),
      hasEdge: fc.boolean(),
      // 0 disables hedging. 13 leaves no time for the hedge of a short attempt.
      hedgeTicks: fc.constantFrom(0, 3, 7, 13),
      clients: similarNames(fc, 4, { stem: 'client', separators: ' ' }),
    }),
  scope(drawn) {
    const { pool, tryTicks, wayTicks, pauseTicks, pauseTicksMax, hasEdge, ...rest } = drawn;
    const { servers, ...budget } = pool;
    const { hedgeTicks, ...sizes } = rest;
    // Of four servers, the last has no replica.
    const group = servers.length > 1 ? servers.slice(0, 3) : [];
    const policy = { ...budget, tryTicks, wayTicks, pauseTicks, pauseTicksMax };
    const setup: Setup = {
      ...unhedged,
      ...sizes,
      servers,
      fronts: frontsWith(policy, hasEdge),
      ...(hedgeTicks > 0 && {
        hedging: { delayTicks: hedgeTicks, replicaGroups: group.length > 0 ? [group] : [] },
      }),
    };
    // The short deadlines are just enough, or one tick too short, for the last front or the server.
    const margins = (setup.fronts.length + 1) * wayTicks;
    const short = [margins, margins + sizes.workTicks - 1, margins + sizes.workTicks];
    return {
      protocol: clusterOf(setup),
      workload: asks([150, 100, 150, margins + tryTicks + 3, 100, 150, ...short]),
      survives: [['s1']],
      constants: {
        Server: new Set(servers),
        RetryCost: budget.retryCost,
        MaxBudget: budget.budgetMax,
        Replica: new Set(group.flatMap((s) => group.filter((r) => r !== s).map((r) => [s, r]))),
      },
    };
  },
  histories: 70,
});
