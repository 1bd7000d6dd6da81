/**
 * Known bugs of controllers, planted in the code and in the specification. Each says what a user
 * loses.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/reconciliation-loop/${name}.ts`;
const writes = file('conditional-writes');

const nameCheck = 'if (pods.some((pod) => pod.ordinal === ordinal)) return undefined;';

export const mutants: readonly Mutant[] = [
  {
    name: 'pods get generated names',
    source: 'Sun et al. 2022, intermediate states',
    harm: 'A create that is repeated after a crash leaves two pods.',
    code: [patch(writes, 'createIfAbsent', nameCheck, '')],
    spec: brokenSpec('MCReconcilerBrokenGeneratedName.cfg', 'AtMostOnePodPerIdentityInv'),
    demonstration:
      'a controller crashes after a create, restarts with an old cache, and creates no second pod',
  },
  {
    name: 'the controller is edge-triggered',
    source: 'Sun et al. 2022, unobserved states',
    harm: 'After a missed event, a failed pod is never replaced.',
    code: [
      patch(
        file('informer'),
        'observe',
        'new Set(names)',
        "message.type === 'Events' ? new Set(names) : []",
      ),
    ],
    spec: brokenSpec('MCReconcilerBrokenEdgeTriggered.cfg', 'EventuallyStableProp'),
  },
  {
    name: 'a delete has no precondition on the uid',
    source: 'Sun et al. 2022, stale states',
    harm: "A late delete removes the pod's healthy replacement.",
    code: [patch(writes, 'referenced', ' && pod.uid === uid', '')],
    spec: brokenSpec('MCReconcilerBrokenNoUid.cfg', 'NeverDeleteLiveProp'),
    demonstration: "a second controller's late eviction does not hit the replacement",
  },
  {
    name: 'the status is written before the work is done',
    source: 'a wrong observedGeneration',
    harm: 'A deployment script goes on while the old pods still run.',
    code: [
      patch(
        file('decisions'),
        'manageSet',
        'const replicas =',
        `if (set.observedGeneration !== generation) return { kind: 'status', observedGeneration: generation };
         const replicas =`,
      ),
    ],
    spec: brokenSpec('MCReconcilerBrokenStatusFirst.cfg', 'ObservedGenNotAheadInv'),
  },
  {
    name: 'the disruption budget is checked only in the cache',
    source: 'a quorum guard on a stale cache',
    harm: 'Two pods are down at once, and their cluster loses its quorum.',
    code: [patch(writes, 'evict', 'isAvailable(group)', 'true')],
    spec: brokenSpec('MCReconcilerBrokenCachedBudget.cfg', 'OneDisruptionProp'),
    demonstration: 'an eviction is refused, because a pod has failed that the cache still shows',
  },
  {
    name: 'a rollback waits for the pod of the bad image',
    source: 'the forced rollback of a StatefulSet',
    harm: 'The set stays broken until an operator deletes the pod.',
    code: [patch(file('decisions'), 'manageSet', 'stuck !== undefined', 'false')],
    spec: brokenSpec('MCReconcilerBrokenRollback.cfg', 'RolledBackProp'),
  },
  {
    name: 'the autoscaler counts pods that are not ready yet',
    source: 'Hellerstein et al. 2004, delay in a feedback loop',
    harm: 'The set overshoots, and then shrinks again.',
    code: [
      patch(
        file('autoscaler'),
        'scaleDecision',
        'load / targetUsage',
        '(load * set.replicas) / (usage.length * targetUsage)',
      ),
    ],
    spec: brokenSpec('MCAutoscalerBrokenOwnLag.cfg', 'ScalerNoOscillationProp'),
  },
  {
    name: 'the autoscaler has no stabilization window',
    source: 'flapping',
    harm: 'Every short drop of the load removes pods that the next peak needs.',
    code: [patch(file('autoscaler'), 'scaleDecision', 'Math.min(set.replicas, highest)', '0')],
    spec: brokenSpec('MCAutoscalerBrokenNoWindow.cfg', 'ScalerNoOscillationProp'),
  },
];
