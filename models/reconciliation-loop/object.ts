/**
 * What users rely on: the desired state of each name is linearizable, and no `get` shows two pods
 * with one identity.
 */
import { type Answer, keyOf, type SequentialObject } from 'lockstep/model';
import type { Operation, Output } from '../../impl/reconciliation-loop/message.ts';
import type { Group, PodSet } from '../../impl/reconciliation-loop/objects.ts';
import { type Cluster, scaledNames } from './scopes.ts';

type Desired = Pick<PodSet, 'replicas' | 'image' | 'deleting' | 'generation'> | null;

type Answers = readonly Answer<Desired, Output>[];

/**
 * The autoscaler changes the replicas and the generation of its sets, and is not in the history.
 */
function normalised(set: Desired, isScaled: boolean): Desired {
  if (set === null) return null;
  const { replicas, image, deleting, generation } = set;
  return {
    image,
    deleting,
    replicas: isScaled ? 0 : replicas,
    generation: isScaled ? 0 : generation,
  };
}

function answers(state: Desired, operation: Operation, seen: unknown, isScaled: boolean): Answers {
  if (operation.type === 'kill') return [{ state, output: null }];
  if (operation.type === 'get') {
    if (seen === undefined) return [{ state, output: null }];
    const { set, pods } = seen as Group;
    const isDistinct = new Set(pods.map(({ ordinal }) => ordinal)).size === pods.length;
    const matches = keyOf(normalised(set, isScaled)) === keyOf(state);
    return isDistinct && matches ? [{ state, output: seen as Group }] : [];
  }
  if (operation.type === 'delete') {
    if (state === null) return [];
    const generation = state.generation + Number(!state.deleting);
    const marked = normalised({ ...state, deleting: true, generation }, isScaled);
    return [{ state: operation.propagation === 'background' ? null : marked, output: null }];
  }
  if (state?.deleting) return [];
  const { replicas, image } = operation;
  const isSame = state?.replicas === replicas && state.image === image;
  const generation = (state?.generation ?? 0) + Number(!isSame);
  const next = normalised({ replicas, image, deleting: false, generation }, isScaled);
  return [{ state: next, output: isScaled ? ((seen ?? 0) as number) : generation }];
}

export function desiredState(cluster: Cluster): SequentialObject<Desired, Operation, Output> {
  return {
    name: 'register of the desired state',
    initial: null,
    apply(state, operation, observed) {
      // A set that is being deleted may have been finalized at any time.
      const states = state?.deleting ? [state, null] : [state];
      const isScaled = scaledNames(cluster).includes(operation.name);
      return states.flatMap((one) => answers(one, operation, observed?.output, isScaled));
    },
    key: keyOf,
    partition: ({ name }) => name,
    describe: (operation, output) => `${JSON.stringify(operation)} -> ${JSON.stringify(output)}`,
  };
}
