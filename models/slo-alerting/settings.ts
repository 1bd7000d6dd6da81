/** The settings that random histories draw. Every option varies. */
import { defineSettings, nodeNames, similarNames } from 'lockstep/model';
import type { Objective } from '../../impl/slo-alerting/burn-rate.ts';
import { countedWithin } from './condition.ts';
import { type Cluster, objective, protocolFor } from './scopes.ts';

const objectives: readonly Objective[] = [
  { oneIn: 2, requestsLeast: 1, rules: [{ burn: 1, long: 1, short: 1 }] },
  {
    oneIn: 10,
    requestsLeast: 2,
    rules: [
      { burn: 2, long: 5, short: 3 },
      { burn: 5, long: 2, short: 1 },
    ],
  },
  { oneIn: 3, requestsLeast: 1, rules: [{ burn: 1, long: 3, short: 2 }] },
  objective,
];

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      hosts: fc.constantFrom(2, 3, 1),
      engineers: fc.constantFrom(['alice', 'bob'], ['alice']),
      services: similarNames(fc, 3),
      objective: fc.nat(objectives.length - 1),
      error: fc.constantFrom(0.01, 0.2),
      pushTicks: fc.constantFrom(4, 9),
      beatTicks: fc.constantFrom(6, 13),
    }),
  histories: 66,
  scope(drawn) {
    const [first, second] = [0, 1].map(
      (offset) => objectives[(drawn.objective + offset) % objectives.length],
    ) as [Objective, Objective];
    const cluster: Cluster = {
      ...drawn,
      hosts: nodeNames('h', drawn.hosts),
      services: drawn.services.map((name, at) => [name, [first, second][at] ?? null]),
    };
    return {
      protocol: protocolFor(cluster),
      condition: countedWithin(cluster.error),
      survives: [['h1'], ['alice']],
      constants: {
        Host: new Set(cluster.hosts),
        Rule: new Set(first.rules),
        OneIn: first.oneIn,
        Least: first.requestsLeast,
      },
    };
  },
});
