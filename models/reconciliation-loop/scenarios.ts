/**
 * Scenarios of the reconciliation loop. A result lists the revisions: `+a` creates a pod with image
 * a, and `-a` removes one.
 */
import {
  arrive,
  arriveAndDie,
  call,
  crash,
  type FinishedRun,
  loseAll,
  type Moves,
  restart,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/reconciliation-loop/message.ts';
import { groupOf, noObjects } from '../../impl/reconciliation-loop/objects.ts';
import { api, autoscaler, kubelet, revisionsOf, storeOf } from './scopes.ts';
import { apply, kill, remove, sample, unstable } from './workload.ts';

const user = (operation: Operation): Moves => [
  call('alice', operation),
  ...arrive('Request alice', 'Reply alice'),
];

/** The first controller and the kubelet work until they are idle. */
const converge = work(api, 'c1', kubelet);
const convergeAll = work(api, 'c1', 'c2', kubelet, autoscaler);

/** The changes of the desired replicas, and the pods that come and go. */
const changesOf =
  (name: string) =>
  ({ world }: FinishedRun): string =>
    revisionsOf(world)
      .flatMap((objects, index, all) => {
        const was = groupOf(all[index - 1] ?? noObjects, name);
        const is = groupOf(objects, name);
        if (is.set === null && was.set !== null) return 'gone';
        if (is.set?.generation !== was.set?.generation)
          return is.set?.deleting ? 'deleting' : `want ${is.set?.replicas}${is.set?.image}`;
        const added = is.pods.filter(({ uid }) => was.pods.every((pod) => pod.uid !== uid));
        const removed = was.pods.filter(({ uid }) => is.pods.every((pod) => pod.uid !== uid));
        return [
          ...added.map(({ image }) => `+${image}`),
          ...removed.map(({ image }) => `-${image}`),
        ];
      })
      .join(', ');

export const scenarios: readonly Scenario[] = [
  scenario('a controller creates pods, replaces them one by one, and cleans up')
    .from('Burns et al. 2016')
    .play(user(apply('web', 2, 'a')), converge, user(apply('web', 2, 'ab')), converge)
    .play(user(remove('web', 'foreground')), converge)
    .expect(
      changesOf('web'),
      'want 2a, +a, +a, want 2ab, -a, +ab, -a, +ab, deleting, -ab, -ab, gone',
    ),
  scenario('a set grows to ordinals of two digits, and shrinks again')
    .from('Burns et al. 2016')
    .play(user(apply('web', 12, 'a')), converge, user(apply('web', 9, 'a')), converge)
    .expect(changesOf('web'), `want 12a, ${'+a, '.repeat(12)}want 9a, -a, -a, -a`),
  scenario('a controller misses every event, and repairs the set from a listing')
    .from('the Kubernetes API conventions: level-based behaviour')
    .play(user(apply('web', 2, 'a')), convergeAll, user(kill('web', 0)), user(apply('web', 3, 'a')))
    .play(user(apply('web', 0, 'a')), user(apply('web', 1, 'a')), loseAll)
    .play(timer('c1', 'resync'), arrive('Watch c1', 'Listing c1'), converge)
    .check(({ world }) => unstable(storeOf(world))),
  scenario(
    'a controller crashes after a create, restarts with an old cache, and creates no second pod',
  )
    .from('Kubernetes issue 59848; Sun et al. 2022')
    .play(loseAll, user(apply('web', 2, 'a')), arriveAndDie('Events c1'), restart('c1'))
    .play(arrive('Watch c1', 'Write c1', 'Events c1', 'Write c1'), converge)
    .expect(changesOf('web'), 'want 2a, +a, +a'),
  scenario("a second controller's late eviction does not hit the replacement")
    .from('Sun et al. 2022: stale state')
    .play(user(apply('web', 2, 'a')), convergeAll, user(apply('web', 2, 'ab')))
    .play(arrive('Events c1', 'Events c2', 'Write c1'), arrive('Events c1', 'Write c1'))
    .play(work(api, kubelet), arrive('Write c2'), convergeAll)
    .expect(changesOf('web'), 'want 2a, +a, +a, want 2ab, -a, +ab, -a, +ab'),
  scenario('an eviction is refused, because a pod has failed that the cache still shows')
    .from('a disruption budget that is checked where the pods are stored')
    .play(user(apply('web', 2, 'a')), convergeAll, user(apply('web', 2, 'ab')), crash('c2'))
    .play(arrive('Events c1'), user(kill('web', 0)), arrive('Write c1'), converge)
    .expect(changesOf('web'), 'want 2a, +a, +a, want 2ab, -a, +ab, -a, +ab'),
  scenario('the autoscaler waits for starting pods, and for a full window before it scales down')
    .from('the Horizontal Pod Autoscaler of Kubernetes')
    .play(user(apply('auto', 1, 'a')), convergeAll, sample('auto', 20, 1), work(api, autoscaler))
    .play(sample('auto', 20, 1), convergeAll, sample('auto', 10, 2), sample('auto', 20, 2))
    .play(sample('auto', 10, 2), convergeAll, sample('auto', 10, 2), convergeAll)
    .expect(changesOf('auto'), 'want 1a, +a, want 2a, +a, want 1a, -a'),
];
