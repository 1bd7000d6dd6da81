/** Scenarios of the load balancer. The README shows the first four. */
import {
  arrive,
  crash,
  type FinishedRun,
  lose,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import { directScenarios } from './direct-scenarios.ts';
import { routesIn, summary, toAll, toBusy, works } from './moves.ts';
import { recordsOf } from './scopes.ts';
import { comeBack, deregister, fails, leave, request } from './workload.ts';

/** One request of Alice, with a cookie for b1 so that the run does not depend on the random choice. */
const toFirst = (body: string): Moves => [
  request('alice', body, 'l1', 'b1'),
  ...arrive('Call', 'Request'),
];
const answered = arrive('Response', 'Reply');
const servers = work('l1', 'l2', 'b1', 'b2', 'b3');
const [done, failed] = ['alice: done', 'alice: no backend has done it'];

const recordsOfB1 = ({ world }: FinishedRun): string =>
  recordsOf(world, 'b1')
    .map(({ type }) => type)
    .join(', ');

function workTimersSet({ steps }: FinishedRun): string {
  const effects = steps.flatMap((step) => step.effects);
  return `${effects.filter((one) => one.kind === 'setTimer' && one.timer === 'work').length}`;
}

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
    .play(
      request('alice', 'o1'),
      arrive('Call'),
      work('alice', 'l1', 'b1', 'b2', 'b3'),
      works,
      work('alice', 'l1', 'b1', 'b2', 'b3'),
    )
    .expect(summary, done, 'failing for l1: 3'),
  scenario('a response is lost, and a request that is not idempotent is not retried')
    .from('a proxy that sends a payment twice')
    .play(
      toFirst('o1'),
      works,
      lose('Response'),
      timer('l1', 'try 1 alice'),
      work('alice', 'l1', 'b1', 'b2', 'b3'),
      works,
    )
    .expect(summary, 'alice: no answer'),
  scenario('a backend crashes, and an idempotent request is retried at another')
    .from('Envoy, retry host predicates')
    .play(
      toFirst('a1'),
      toBusy(crash),
      timer('l1', 'try 1 alice'),
      arrive('Request'),
      works,
      answered,
    )
    .expect(summary, done),
  scenario('a deregistered balancer is refused, also after the backend has restarted')
    .from('fencing: a balancer that was declared dead no longer learns which backends have left')
    .play(deregister('b1', 'l1'), toFirst('o1'), answered, reboot('b1'), toFirst('o2'), answered)
    .expect(summary, failed, failed, 'ejected by l1: 1'),
  scenario('an acknowledgement of an earlier change does not release a backend')
    .from('acknowledgements without the number of the change')
    .play(leave('b1'), timer('b1', 'tell'), arrive('Change l1', 'Change l1', 'Change l2'))
    .play(arrive('Heard l1', 'Heard l2'), comeBack('b1'), leave('b1'), arrive('Heard l1'))
    .play(arrive('Change l2', 'Change l2', 'Heard l2', 'Heard l2'))
    .expect(summary),
  scenario('a request is in flight when its backend starts draining')
    .from('Kubernetes: a pod stops before all proxies know')
    .play(request('alice', 'o1', 'l1', 'b1'), arrive('Call'), leave('b1'))
    .play(arrive('Change l2', 'Heard l2'), servers, works, answered)
    .expect(summary, done, 'gone: 1'),
  scenario('a balancer restarts, and still avoids a removed backend')
    .from('a proxy that restarts with an old list of addresses')
    .play(leave('b1'), servers, reboot('l1'), toFirst('o1'), works, answered)
    .expect(summary, done, 'gone: 1'),
  scenario('a removed backend stays silent after a restart')
    .from('a machine that reboots after its removal')
    .play(leave('b1'), servers, reboot('b1'))
    .check(({ world }) =>
      world.network.inFlight.some(({ type }) => type === 'Change') ? 'b1 leaves again' : undefined,
    ),
  scenario('requests that see the same loads are spread over all backends')
    .from('Mitzenmacher, How Useful Is Old Information?, 2000')
    .play(
      Array.from({ length: 12 }, (_, index) => [
        request(index < 6 ? 'alice' : 'bob', `o${index + 1}`),
        ...arrive('Call', 'Request'),
        works,
        ...answered,
      ]).flat(),
    )
    .check((run) => {
      const routes = routesIn(run);
      const isSpread = new Set(routes).size === 3 && new Set(routes.slice(0, 6)).size > 1;
      return isSpread ? undefined : `the requests went to ${routes.join(', ')}`;
    }),
  scenario('a repeated command to leave or to return changes nothing')
    .from('an operator who retries')
    .play(leave('b1'), tryInput('b1', { type: 'leave' }), servers, comeBack('b1'))
    .play(tryInput('b1', { type: 'return' }), servers)
    .expect(recordsOfB1, 'changed, removed, changed'),
  scenario('a repeated acknowledgement does not remove a backend again')
    .from('a retransmitted change')
    .play(leave('b1'), timer('b1', 'tell'), servers)
    .expect(recordsOfB1, 'changed, removed'),
  scenario('the last balancer cannot be deregistered')
    .from('the documentation of `deregister`')
    .play(deregister('b1', 'l2'), tryInput('b1', { type: 'deregister', balancer: 'l1' }))
    .play(toFirst('o1'), works, answered)
    .expect(summary, done),
  scenario('a request that joins the queue does not delay the one in progress')
    .from('a first-in, first-out queue')
    .play(toFirst('o1'), request('bob', 'o2', 'l1', 'b1'), arrive('Call', 'Request'))
    .expect(workTimersSet, '1'),
  ...directScenarios,
];
