/** Scenarios: outages that balancers have made worse, and why these do not. */
import {
  arrive,
  crash,
  type Event,
  lose,
  type Move,
  overtakeIfSent,
  reboot,
  type Scenario,
  scenario,
  textIs,
  timer,
  work,
} from 'lockstep/model';
import { checksAreDue, routesIn, routing, summary, toAll, toBusy, works } from './moves.ts';
import { comeBack, deregister, fails, leave, request } from './workload.ts';

/** Requests of alice, one after another, each with all that comes of it. */
const servedOne = (...bodies: readonly string[]): readonly (Event | Move)[] =>
  bodies.flatMap((body) => [
    request('alice', body),
    ...arrive('Call', 'Request'),
    works,
    ...arrive('Response', 'Reply'),
  ]);
const failedOne = (...bodies: readonly string[]): readonly (Event | Move)[] =>
  bodies.flatMap((body) => [
    request('alice', body),
    ...arrive('Call', 'Request', 'Response', 'Reply'),
  ]);

const everybody = ['l1', 'l2', 'b1', 'b2', 'b3'];
/** The requests that alice is answered with `words`. */
const alice = (words: string, count: number) => Array<string>(count).fill(`alice: ${words}`);
const notDone = 'no backend has done it';
/** Only b1 is left, or b1 and b2. */
const alone = [leave('b2'), leave('b3'), work(...everybody)];
const pair = [leave('b3'), work(...everybody)];

const removal: readonly Scenario[] = [
  scenario('one request, one backend, one answer')
    .from('a run without faults')
    .play(servedOne('o1'))
    .expect(summary, ...alice('done', 1)),
  scenario('a deregistered balancer is refused, also after the backends have restarted')
    .from('fencing: a balancer that was declared dead no longer learns which backends have left')
    .play(
      toAll((backend) => deregister(backend, 'l1')),
      failedOne('o1'),
    )
    .play(['b1', 'b2', 'b3'].flatMap(reboot), failedOne('o2'))
    .expect(summary, ...alice(notDone, 2)),
  scenario('a backend is to leave while it works: it answers first, and is gone then')
    .from('a deployment that breaks the requests in flight, each time')
    .play(request('alice', 'o1'), arrive('Call', 'Request'), toBusy(leave))
    .play(work(...everybody), works, arrive('Response', 'Reply'))
    .expect(summary, ...alice('done', 1), 'gone: 1'),
  scenario('a request is under way when its backend is to leave, and still gets there in time')
    .from('Kubernetes: a pod stops before all proxies know that it does')
    .play(request('alice', 'o1'), arrive('Call'), toAll(leave), work('l1', 'l2', 'b1', 'b2', 'b3'))
    .play(works, arrive('Response', 'Reply'))
    .expect(summary, ...alice('done', 1), 'gone: 3'),
  scenario(
    'a backend is switched off as soon as its work is done, and its last answer has left before',
  )
    .from('a pod that is killed between its work and its answer')
    .play(alone, request('alice', 'o1'), arrive('Call', 'Request'), leave('b1'))
    .play(work(...everybody), { ...timer('b1', 'work'), crashAfter: 2 } as Event)
    .play(arrive('Response', 'Reply'))
    .expect(summary, ...alice('done', 1), 'gone: 2'),
  scenario('a balancer restarts, and still knows that the backends have left')
    .from('a proxy that starts with yesterday’s list of addresses')
    .play(toAll(leave), work(...everybody), reboot('l1'))
    .play(request('alice', 'o1'), arrive('Call', 'Reply'))
    .expect(summary, ...alice(notDone, 1), 'gone: 3'),
  scenario('a backend crashes when it is to leave: it asks again who still sends it requests')
    .from('a removal that waits for ever for an answer that was lost')
    .play(leave('b1'), arrive('Change l1', 'Heard l1'), reboot('b1'))
    .settle()
    .expect(summary, 'gone: 1'),
  scenario('a backend that is gone is started by mistake, and disturbs nobody')
    .from('a machine that reboots after its removal')
    .play(leave('b1'), work(...everybody), reboot('b1'))
    .check(({ world }) =>
      world.network.inFlight.some(({ type }) => type === 'Change')
        ? 'b1 leaves once more'
        : textIs(summary, 'gone: 1')({ world, steps: [] }),
    ),
  scenario('a backend comes back, leaves once more, and an old answer does not send it away')
    .from('acknowledgements that do not say of what')
    .play(leave('b1'), timer('b1', 'tell'), arrive('Change l1', 'Change l1', 'Change l2'))
    .play(arrive('Heard l1', 'Heard l2'), comeBack('b1'), leave('b1'), arrive('Heard l1'))
    .play(arrive('Change l2', 'Change l2', 'Heard l2', 'Heard l2'))
    .expect(summary),
];

const health: readonly Scenario[] = [
  scenario('every health check fails at once, and every request is served')
    .from('AWS, 20 October 2025: network load balancers took healthy capacity out')
    .play(
      toAll((b) => fails(b, 'checks')),
      checksAreDue,
      checksAreDue,
      servedOne('o1', 'o2'),
    )
    .expect(summary, ...alice('done', 2), 'failing for l1: 3', 'failing for l2: 3'),
  scenario('a backend is full: it refuses requests, and nobody takes it for ill')
    .from(
      'a health check that waits in the queue of an overloaded backend: one after another is taken out',
    )
    .play(leave('b2'), leave('b3'), work(...everybody), request('alice', 'o1'))
    .play(request('bob', 'o2'), arrive('Call', 'Request', 'Call', 'Request'))
    .play(
      ['o3', 'o4', 'o5'].flatMap((body) => [
        request('carol', body),
        ...arrive('Call', 'Request', 'Response', 'Reply'),
      ]),
    )
    .play(checksAreDue, work('l1', 'l2', 'b1'), checksAreDue, works, works)
    .play(arrive('Response', 'Response', 'Reply', 'Reply'))
    .expect(
      summary,
      'alice: done',
      'bob: done',
      ...Array<string>(3).fill(`carol: ${notDone}`),
      'gone: 2',
    ),
  scenario(
    'all backends pass their checks and fail requests: two are ejected, and tried again later',
  )
    .from('Envoy, Outlier detection: fast errors make a backend the least loaded one')
    .play(toAll((b) => fails(b, 'requests')))
    .play(failedOne(...Array.from({ length: 12 }, (_, index) => `o${index + 1}`)))
    .expect(summary, ...alice(notDone, 12), 'ejected by l1: 2'),
];

/** Requests, one after another, and no answer yet. */
const unanswered = (...clients: readonly string[]) =>
  clients.flatMap((client, index) => [
    request(client, `o${index + 7}`),
    ...arrive(`Call ${client}`),
    timer(client, 'patience'),
  ]);
const six = unanswered('alice', 'bob', 'carol', 'alice', 'bob', 'carol');
const toOther = Array<string>(6).fill('b2');
const checks = (count: number) =>
  Array.from({ length: count }, () => [checksAreDue, work(...everybody)]).flat();

const recovery: readonly Scenario[] = [
  scenario('a backend comes back with nothing to do, and not everybody runs to it')
    .from('a cold cache: least connections sends all requests to the newest backend')
    .play(pair, leave('b1'), work(...everybody), comeBack('b1'), work(...everybody), six)
    .check(routing(...toOther)),
  scenario('a backend passes its checks again, and not everybody runs to it')
    .from('a herd after recovery: what has just come back goes down again')
    .play(pair, fails('b1', 'checks'), checksAreDue, work(...everybody), checksAreDue)
    .play(fails('b1', 'nothing'), work(...everybody), six)
    .check(routing(...toOther)),
  scenario('a backend has passed its checks for a while, and has its full share')
    .from('slow start that never ends')
    .play(pair, leave('b1'), work(...everybody), comeBack('b1'), work(...everybody))
    .play(checks(6), unanswered('carol', 'bob'))
    .check((run) =>
      new Set(routesIn(run)).size === 2 ? undefined : `both requests went to ${routesIn(run)[0]}`,
    ),
  scenario('a backend has passed all checks but one, and the other one is still preferred')
    .from('slow start ends too soon')
    .play(pair, leave('b1'), work(...everybody), comeBack('b1'), work(...everybody))
    .play(checks(5), unanswered('carol'))
    .check(routing('b2')),
  scenario('b2 is the best of three backends, and does not get every request')
    .from('Mitzenmacher, How useful is old information?, 2000')
    .play(leave('b1'), leave('b3'), work(...everybody))
    .play(comeBack('b1'), comeBack('b3'), work(...everybody), six)
    .check((run) =>
      new Set(routesIn(run)).size > 1 ? undefined : 'every request went to the best one',
    ),
  scenario('balancers with the same old view do not all choose the same backend')
    .from('Mitzenmacher, How useful is old information?, 2000')
    .play(
      [1, 2, 3, 4].flatMap((round) => [
        request('alice', `o${2 * round}`, 'l1'),
        request('bob', `o${2 * round + 1}`, 'l2'),

        ...arrive('Call', 'Call'),
        work(...everybody),
        works,
        works,
        work('alice', 'bob', ...everybody),
      ]),
    )
    .check((run) => {
      const routes = routesIn(run);
      const differ = routes.some(
        (backend, index) => index % 2 === 0 && backend !== routes[index + 1],
      );
      return differ ? undefined : 'l1 and l2 always chose the same backend';
    }),
];

const errors: readonly Scenario[] = [
  scenario('now and then a request fails: that is no reason to eject a backend')
    .from('Envoy, Outlier detection: consecutive errors')
    .play(alone, fails('b1', 'requests'), failedOne('o1'), fails('b1', 'nothing'))
    .play(servedOne('o2'), fails('b1', 'requests'), failedOne('o3'))
    .expect(
      summary,
      ...['alice', 'alice', 'alice'].map((who, i) => `${who}: ${i === 1 ? 'done' : notDone}`),
      'gone: 2',
    ),
  scenario('an ejected backend is readmitted, and one more error does not eject it')
    .from('Envoy, Outlier detection: the ejection time')
    .play(alone, fails('b1', 'requests'), failedOne('o1', 'o2'), timer('l1', 'readmit b1'))
    .play(failedOne('o3'))
    .expect(summary, ...alice(notDone, 3), 'gone: 2'),
  scenario('an ejected backend leaves: nobody waits for the end of its ejection')
    .from('a timer of before, which takes a backend for cold that is not')
    .play(alone, fails('b1', 'requests'), failedOne('o1', 'o2'), leave('b1'), work(...everybody))
    .check(({ world }) =>
      world.nodes.get('l1')?.timers.has('readmit b1') ? 'l1 still waits' : undefined,
    ),
  scenario('an ejected backend is readmitted, and not everybody runs to it')
    .from('fast errors: it has nothing to do')
    .play(alone, fails('b1', 'requests'), failedOne('o1', 'o2'), comeBack('b2'))
    .play(work(...everybody), checks(6), timer('l1', 'readmit b1'), six)
    .check(routing('b1', 'b1', ...toOther)),
];

const retries: readonly Scenario[] = [
  scenario('a request that may be retried is done by another backend')
    .from('Envoy: a retry goes to another host')
    .play(request('alice', 'a1'), arrive('Call', 'Request'), toBusy(crash))
    .play(timer('l1', 'try 1 alice'), arrive('Request'), works, arrive('Response', 'Reply'))
    .expect(summary, ...alice('done', 1)),
  scenario('a backend is slow, another one is asked, and the first answer counts')
    .from('a client that waits for the second backend when the first one has done its request')
    .play(request('alice', 'a1'), arrive('Call', 'Request'), timer('l1', 'try 1 alice'))
    .play(works, arrive('Response', 'Reply'))
    .expect(summary, ...alice('done', 1)),
  scenario('a backend refuses late, when another one has the request: the other one is waited for')
    .from('an old error that is taken for the new answer')
    .play(request('alice', 'a1'), arrive('Call'), timer('l1', 'try 1 alice'))
    .play(
      toAll((b) => fails(b, 'requests')),
      arrive('Request', 'Response'),
    )
    .play(
      toAll((b) => fails(b, 'nothing')),
      arrive('Request'),
      works,
      arrive('Response', 'Reply'),
    )
    .expect(summary, ...alice('done', 1)),
  scenario('a request that may not be retried is not: nobody knows whether it was done')
    .from('a proxy that sends a payment twice since the first answer was lost')
    .play([request('alice', 'o1'), ...arrive('Call', 'Request'), works, lose('Response')].flat())
    .play(timer('l1', 'try 1 alice'), arrive('Reply'))
    .expect(summary, ...alice('no answer', 1)),
  scenario('every backend that may be tried fails the request, and its client is told')
    .from('a client that waits for a retry that nobody makes')
    .play(
      toAll((b) => fails(b, 'requests')),
      request('alice', 'a1'),
      arrive('Call'),
    )
    .play(arrive('Request', 'Response', 'Request', 'Response', 'Reply'))
    .expect(summary, ...alice(notDone, 1)),
  scenario('requests that wait at a backend are done in their order')
    .from('the last one comes first: under load the first one never does')
    .play(alone, request('alice', 'o1'), request('bob', 'o2'), arrive('Call', 'Request'))
    .play(arrive('Call', 'Request'), works, arrive('Response', 'Reply'))
    .expect(summary, 'alice: done', 'bob waits', 'gone: 2'),
  scenario('a backend is at work when the next request comes, and does not begin anew')
    .from('a timer that each request sets again: under load nothing is ever done')
    .play(alone, request('alice', 'o1'), arrive('Call', 'Request'))
    .play(request('bob', 'o2'), arrive('Call', 'Request'))
    .check(({ steps }) => {
      const begun = steps
        .flatMap(({ effects }) => effects)
        .filter((effect) => effect.kind === 'setTimer' && effect.timer === 'work');
      return begun.length === 1 ? undefined : `work was begun ${begun.length} times`;
    }),
  scenario('a backend dies when it has done a request: nobody is told that it failed')
    .from('a timeout that is taken for a failure')
    .play(alone, request('alice', 'o1'), arrive('Call', 'Request'))
    .play({ ...timer('b1', 'work'), crashAfter: 1 } as Event, overtakeIfSent('Response'))
    .play(timer('l1', 'try 1 alice'), arrive('Reply'))
    .expect(summary, 'alice: no answer', 'gone: 2'),
];

export const scenarios: readonly Scenario[] = [
  ...removal,
  ...health,
  ...recovery,
  ...errors,
  ...retries,
];
