/** The picture of the textbook version, and the run that its lesson plays. */
import {
  type Cell,
  call,
  type FinishedRun,
  type Lesson,
  lose,
  loseAll,
  type Move,
  type Moves,
  type Scenario,
  scenario,
  type TypesOf,
  timer,
  type Widget,
  type World,
} from 'lockstep/model';
import type {
  Operation,
  Request,
  Server,
  textbookRetry,
} from '../../impl/retry-budget/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

type Retry = TypesOf<typeof textbookRetry>;

const requestsIn = ({ network }: World<Retry>) =>
  network.everSent.filter((message) => message.type === 'Request');

const requestText = ({ call, attempt }: Request): string =>
  `call ${call}${attempt > 1 ? ', retry' : ''}`;

function picture(world: World<Retry>): readonly Widget[] {
  const token: Cell = { text: 'token', group: 2, tone: 'solid' };
  const clients = nodesWith<{ tokens: number }>(world, 'tokens').map((node) => {
    const { tokens } = node.state;
    return rowOf(
      node,
      `tokens: ${tokens}`,
      Array.from({ length: tokens }, () => token),
    );
  });
  const servers = nodesWith<Server>(world, 'executed').map((node) =>
    rowOf(node, node.state.isOverloaded ? 'overloaded' : '', [
      { text: `executed: ${node.state.executed.size}` },
    ]),
  );
  const cells = requestsIn(world).map((request) => ({
    text: requestText(request),
    group: request.call,
  }));
  return [
    { kind: 'nodes', title: '', rows: [...clients, ...servers] },
    { kind: 'queue', title: 'Requests sent', rows: [{ label: 'client', cells: cells.slice(-6) }] },
  ];
}

export const lesson: Lesson = {
  picture,
  messageText: (message: Request) =>
    message.type === 'Request' ? requestText(message) : undefined,
  operationText: ({ isIdempotent }: Operation) => (isIdempotent ? 'idempotent call' : 'call'),
};

const begin = call('client', { type: 'call', isIdempotent: true });
const timesOut: Moves = [...lose('Request'), timer('client', 'timeout')];

const fireTimers: Move = ({ nodes }) =>
  [...(nodes.get('client')?.timers.keys() ?? [])].map((name) => timer('client', name));
/** Three timeouts and the two backoffs between them, as far as the client goes on. */
const failsEveryAttempt: Moves = Array.from({ length: 5 }, () => [loseAll, fireTimers]).flat();

const requests = ({ world }: FinishedRun<Retry>): string =>
  requestsIn(world).map(requestText).join('; ');

const retriesAtMostOnce = ({ world }: FinishedRun<Retry>): true | string =>
  requestsIn(world).length <= 3 || 'two calls have paid for a second retry';

export const lessonScenarios: readonly Scenario[] = [
  scenario('in an outage, two calls pay for one retry')
    .from('the token bucket of a retry budget')
    .play(begin, timesOut, begin, timesOut, timer('client', 'backoff'), timesOut)
    .expect(requests, 'call 1; call 2; call 2, retry'),
  scenario('the server answers neither of two calls')
    .from('the token bucket of a retry budget')
    .play(begin, failsEveryAttempt, begin, failsEveryAttempt)
    .check(retriesAtMostOnce),
];
