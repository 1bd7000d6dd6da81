/** The settings that random histories and the soak draw. Every option varies. */
import { defineSettings, type FastCheck, nodeNames, similarNames } from 'lockstep/model';
import { chargedOnce } from './object.ts';
import { protocolFor } from './scopes.ts';
import { manyKeys, settledWith } from './workload.ts';

export const drawTicks = (fc: FastCheck) =>
  fc.constantFrom(
    { retryTicks: 10, waitTicksMax: 20, leaseTicks: 40 },
    { retryTicks: 7, waitTicksMax: 7, leaseTicks: 19 },
    { retryTicks: 8, waitTicksMax: 25, leaseTicks: 13 },
  );

export const settings = defineSettings({
  keptOptions: ['keysMax', 'daysMax'],
  histories: 80,
  draw: (fc) =>
    fc.record({
      servers: fc.constantFrom(1, 2, 3),
      creditMax: fc.constantFrom(2, 5, 1_000),
      keysMax: fc.constantFrom(7, 1, 2, 3),
      daysMax: fc.constantFrom(1, 7),
      withdrawn: fc.constantFrom('', 'b1'),
      ticks: drawTicks(fc),
      // Used both as accounts and as the names of keys.
      names: fc.oneof(
        similarNames(fc, 2),
        fc.constant(['__proto__', '']),
        fc.constant(['a', 'a","a']),
      ),
    }),
  scope({ ticks, names, ...limits }) {
    const cluster = { ...limits, ...ticks };
    const servers = nodeNames('s', cluster.servers);
    return {
      protocol: protocolFor(cluster),
      workload: manyKeys(cluster, names),
      object: chargedOnce(cluster.creditMax),
      settled: settledWith(cluster),
      // One server is enough.
      survives: servers.length > 1 ? [servers.slice(1), servers.slice(0, -1)] : [],
      constants: { Server: new Set(servers) },
    };
  },
});
