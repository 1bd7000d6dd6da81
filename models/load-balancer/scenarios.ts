/** Scenarios of the load balancer. The README shows the first four. */
import {
  arrive,
  type Event,
  type FinishedRun,
  lose,
  type Move,
  type Moves,
  type NodeId,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { backendOf, backendsIn, balancerOf, balancersIn, isGone, settingOf } from './scopes.ts';
import { fails, leave, request } from './workload.ts';

/** Each busy backend finishes a request. */
const works: Move = (world) =>
  backendsIn(world).flatMap((b) => (backendOf(world, b)?.queue.length ? timer(b, 'work') : []));

/** What happens to every backend. */
const toAll =
  (happens: (backend: NodeId) => Event): Move =>
  (world) =>
    backendsIn(world).map(happens);

/**
 * `alice: done; gone: 1; ejected by l1: 1`: the result of each call, and what became of the
 * backends.
 */
function summary({ world }: FinishedRun): string {
  const outcomes = world.history.map(({ process, outcome }) => {
    if (outcome === undefined) return `${process} waits`;
    return `${process}: ${outcome.type === 'ok' ? 'done' : outcome.reason}`;
  });
  const gone = backendsIn(world).filter((b) => isGone(world, b)).length;
  const seen = balancersIn(world).flatMap((l) => {
    const views = [...(balancerOf(world, l)?.views.values() ?? [])];
    const ejected = views.filter((view) => view.ejected).length;
    const failing = views.filter((view) => view.misses > settingOf(world).missesMax).length;
    return [
      ...(ejected > 0 ? [`ejected by ${l}: ${ejected}`] : []),
      ...(failing > 0 ? [`failing for ${l}: ${failing}`] : []),
    ];
  });
  return [...outcomes, ...(gone > 0 ? [`gone: ${gone}`] : []), ...seen].join('; ');
}

/**
 * One request of Alice, with a cookie for b1 so that the run does not depend on the random choice.
 */
const toFirst = (body: string): Moves => [
  request('alice', body, 'l1', 'b1'),
  ...arrive('Call', 'Request'),
];
const answered = arrive('Response', 'Reply');
const deliver = work('alice', 'l1', 'b1', 'b2', 'b3');
const servers = work('l1', 'l2', 'b1', 'b2', 'b3');
const done = 'alice: done';
const failed = 'alice: no backend has done it';

export const scenarios: readonly Scenario[] = [
  scenario('a backend drains: it finishes its request, and is then removed')
    .from('a rolling deployment')
    .play(toFirst('o1'), leave('b1'), arrive('Change l1', 'Change l2', 'Heard l1', 'Heard l2'))
    .play(works, answered)
    .expect(summary, done, 'gone: 1'),
  scenario('a backend passes its health checks but fails requests, and is ejected')
    .from('Envoy, Outlier detection')
    .play(fails('b1', 'requests'), toFirst('o1'), answered, toFirst('o2'), answered)
    .play(toFirst('o3'), works, answered)
    .expect(summary, failed, failed, done, 'ejected by l1: 1'),
  scenario('all health checks fail at once, and the balancer fails open')
    .from('Yanacek, Implementing health checks')
    .play(
      toAll((backend) => fails(backend, 'checks')),
      timer('l1', 'check'),
    )
    .play(request('alice', 'o1'), arrive('Call'), deliver, works, deliver)
    .expect(summary, done, 'failing for l1: 3'),
  scenario('a response is lost, and a request that is not idempotent is not retried')
    .from('a proxy that sends a payment twice')
    .play(toFirst('o1'), works, lose('Response'), timer('l1', 'try 1 alice'), deliver, works)
    .expect(summary, 'alice: no answer'),
  scenario('a request is in flight when its backend starts draining')
    .from('Kubernetes: a pod stops before all proxies know')
    .play(request('alice', 'o1', 'l1', 'b1'), arrive('Call'), leave('b1'))
    .play(arrive('Change l2', 'Heard l2'), servers, works, answered)
    .expect(summary, done, 'gone: 1'),
];
