/** The settings that random histories and the soak draw. Every option varies. */
import { defineSettings, type FastCheck, nodeNames, similarNames } from 'lockstep/model';
import { desiredState } from './object.ts';
import { autoscaler, type Cluster, protocolFor, replayed } from './scopes.ts';

export const drawCluster = (fc: FastCheck) =>
  fc
    .record({
      controllers: fc.constantFrom(2, 1, 3),
      namesMax: fc.constantFrom(256, 2, 1),
      eventsMax: fc.constantFrom(1, 2, 32),
      timeouts: fc.constantFrom(
        { resyncTicks: 20, requeueTicks: 5, requeueTicksMax: 5, retryTicks: 7 },
        { resyncTicks: 35, requeueTicks: 3, requeueTicksMax: 20, retryTicks: 11 },
      ),
      scaling: fc.constantFrom(
        { targetUsage: 10, minReplicas: 1, maxReplicas: 2, windowSamples: 1 },
        { targetUsage: 7, minReplicas: 2, maxReplicas: 4, windowSamples: 3 },
        { targetUsage: 15, minReplicas: 1, maxReplicas: 3, windowSamples: 2 },
      ),
      scaledCount: fc.constantFrom(1, 2),
      names: fc.oneof(similarNames(fc, 3), fc.constant(['a b', '', '__proto__'])),
    })
    .map(
      ({ controllers, timeouts, scaling, names, ...limits }): Cluster => ({
        ...replayed,
        ...limits,
        ...timeouts,
        ...scaling,
        controllers: nodeNames('c', controllers),
        names: [...names],
      }),
    );

/** One controller suffices, whichever it is. */
export function survivesOf({ controllers }: Cluster): readonly (readonly string[])[] {
  return [[...controllers.slice(1), autoscaler], controllers.slice(0, -1)].filter(
    (down) => down.length > 0,
  );
}

export const settings = defineSettings({
  draw: drawCluster,
  histories: 60,
  scope: (cluster) => ({
    protocol: protocolFor(cluster),
    object: desiredState(cluster),
    survives: survivesOf(cluster),
    constants: {
      Controller: new Set(cluster.controllers),
      Target: cluster.targetUsage,
      Min: cluster.minReplicas,
      Max: cluster.maxReplicas,
      Window: cluster.windowSamples,
    },
  }),
});
