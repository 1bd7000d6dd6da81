/** The settings that random histories and the soak draw. Every option varies. */
import { defineSettings, type FastCheck, nodeNames, similarNames } from 'lockstep/model';
import { effectiveConfigs } from './condition.ts';
import { type Cluster, control, protocolFor } from './scopes.ts';

export const drawCluster = (fc: FastCheck) =>
  fc
    .record({
      mode: fc.constantFrom('deltas', 'snapshots', 'deltas'),
      size: fc.constantFrom(
        { stores: 2, proxies: 3, uploadTicks: 6, pollTicks: 9 },
        { stores: 1, proxies: 5, uploadTicks: 8, pollTicks: 4 },
        { stores: 3, proxies: 2, uploadTicks: 15, pollTicks: 5 },
      ),
      limits: fc.constantFrom(
        { entriesMax: 2, snapshotBytes: 128 },
        { entriesMax: 1, snapshotBytes: 96 },
        { entriesMax: 200, snapshotBytes: 56 },
      ),
      keys: fc.oneof(similarNames(fc, 3), fc.constant(['__proto__', '', '€ "'])),
    })
    .map(
      ({ mode, size, limits, keys }): Cluster => ({
        ...size,
        ...limits,
        control,
        stores: nodeNames('s', size.stores),
        proxies: nodeNames('p', size.proxies),
        mode,
        keys: [...keys],
      }),
    );

/** The data plane does without the control plane, without the stores, and without both. */
export function survivesOf({ stores }: Cluster): readonly (readonly string[])[] {
  return [[control], ['s1'], [control, ...stores]];
}

export const settings = defineSettings({
  keptOptions: ['entriesMax'],
  draw: drawCluster,
  histories: 70,
  scope: (cluster) => ({
    protocol: protocolFor(cluster),
    condition: effectiveConfigs(cluster),
    survives: survivesOf(cluster),
    constants: {
      Store: new Set(cluster.stores),
      'ConfigDistribution!Proxy': new Set(cluster.proxies),
      Limit: cluster.entriesMax,
      Size: cluster.snapshotBytes,
      Push: cluster.mode === 'deltas',
      Proxies: cluster.proxies.length,
      PollPeriod: cluster.pollTicks,
      UploadPeriod: cluster.uploadTicks,
    },
  }),
});
