/** Known bugs of controllers, planted in the code and in the specification. Each says what a user loses. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/reconciliation-loop/${name}.ts`;
const writes = file('conditional-writes');
const broken = (why: string, killedBy: string) =>
  brokenSpec(`MCReconcilerBroken${why}.cfg`, killedBy);

const nameCheck = 'if (pods.some((pod) => pod.ordinal === ordinal)) return undefined;';

export const mutants: readonly Mutant[] = [
  {
    name: 'a create trusts the stale cache that the pod is missing',
    source: 'Kubernetes issue 59848',
    harm: 'A second pod of one identity starts while the first one still runs.',
    code: [
      patch(
        writes,
        'createIfAbsent',
        nameCheck,
        'pods = pods.filter((p) => p.ordinal !== ordinal);',
      ),
    ],
    spec: broken('Overwrite', 'NoDuplicateChildProp'),
  },
  {
    name: 'pods get generated names',
    source: 'Sun et al. 2022, intermediate states',
    harm: 'A create that is repeated after a crash leaves two pods.',
    code: [patch(writes, 'createIfAbsent', nameCheck, '')],
    spec: broken('GeneratedName', 'AtMostOnePodPerIdentityInv'),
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
    spec: broken('EdgeTriggered', 'EventuallyStableProp'),
  },
  {
    name: 'a delete has no precondition on the uid',
    source: 'Sun et al. 2022, stale states',
    harm: "A late delete removes the pod's healthy replacement.",
    code: [patch(writes, 'referenced', ' && pod.uid === uid', '')],
    shownBy: "a second controller's late eviction does not hit the replacement",
    spec: broken('NoUid', 'NeverDeleteLiveProp'),
  },
  {
    name: 'a delete has no precondition on the resource version',
    source: 'Sun et al. 2022, stale states',
    harm: 'A pod is deleted although the user has scaled up again.',
    code: [
      patch(
        writes,
        'mutated',
        'mutation.resourceVersion !==',
        "mutation.kind !== 'delete' && mutation.resourceVersion !==",
      ),
    ],
    spec: broken('NoVersion', 'NeverDeleteLiveProp'),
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
    spec: broken('StatusFirst', 'ObservedGenNotAheadInv'),
  },
  {
    name: 'the disruption budget is checked only in the cache',
    source: 'a quorum guard on a stale cache',
    harm: 'Two pods are down at once, and their cluster loses its quorum.',
    code: [patch(writes, 'evict', 'isAvailable(group)', 'true')],
    spec: broken('CachedBudget', 'OneDisruptionProp'),
  },
  {
    name: 'a rollback waits for the pod of the bad image',
    source: 'the forced rollback of a StatefulSet',
    harm: 'The set stays broken until an operator deletes the pod.',
    code: [patch(file('decisions'), 'manageSet', 'stuck !== undefined', 'false')],
    spec: broken('Rollback', 'RolledBackProp'),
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
  {
    name: 'events are applied across a gap',
    source: 'a watch that resumes too late',
    harm: 'The cache holds a state that never existed.',
    code: [patch(file('informer'), 'observe', 'message.after > known', 'false')],
  },
  {
    name: 'a new write inherits the backoff of the one before',
    source: 'a counter that is not reset',
    harm: 'After one outage, every lost write of a rollout waits for the longest backoff.',
    code: [
      patch(
        file('controller'),
        'enqueue',
        'retries: 0',
        'retries: state.expectations.get(name)?.retries ?? 0',
      ),
    ],
  },
  {
    name: 'a set that is created again inherits the stabilization window',
    source: 'Sun et al. 2022, unobserved states',
    harm: 'The new set is scaled down on the samples of the old one.',
    code: [
      patch(
        file('autoscaler'),
        'forgetDeleted',
        'state.windows.get(name)?.uid === liveSet(state, name)?.uid',
        'liveSet(state, name) !== undefined',
      ),
    ],
  },
];
