/** Scenarios of a client's retries: ballots with priority, giving way to them, and the reason for giving up. */
import { type FinishedRun, type Moves, type NodeId, type Scenario, scenario } from 'lockstep/model';
import type { Message } from '../../impl/paxos/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { begin, deliverReplies, deliverRequests, prepare, put, retry } from './moves.ts';

const { sent } = messageReaders<Message>();

const starvation = 'the README: backoff alone starves the loser of a duel';
const givingUp = 'the README: a client gives up after attemptsMax ballots';

const timeOut = (client: NodeId, count: number): Moves =>
  Array.from({ length: count }, () => retry(client));

const refused = (client: NodeId, type: 'Prepare' | 'Accept', acceptor: NodeId): Moves => [
  deliverRequests(client, type, acceptor),
  deliverReplies(client, 'Refused', acceptor),
];

/** Bob's ballot in round 6 is promised by a3, which then refuses the ballot that Alice begins after this many timeouts. */
const refusedAfter = (timeouts: number): Moves => [
  ...begin,
  put('bob', 'b'),
  ...timeOut('bob', 5),
  deliverRequests('bob', 'Prepare', 'a3'),
  put('alice', 'a'),
  ...timeOut('alice', timeouts),
  ...refused('alice', 'Prepare', 'a3'),
];

function lastBallot({ steps }: FinishedRun): string {
  const ballot = steps.flatMap((step) => sent(step, 'Prepare')).at(-1)?.ballot;
  return `round ${ballot?.round}, priority ${ballot?.priority}`;
}

const timeoutsOf =
  (client: NodeId) =>
  ({ steps }: FinishedRun): string =>
    steps
      .flatMap(({ node, effects }) => (node === client ? effects : []))
      .flatMap((effect) => (effect.kind === 'setTimer' ? [effect.ticks] : []))
      .join(', ');

function firstOutcome({ world: { history } }: FinishedRun): string {
  const outcome = history[0]?.outcome;
  return outcome && 'reason' in outcome ? `${outcome.type}: ${outcome.reason}` : 'no reason';
}

export const retryScenarios: readonly Scenario[] = [
  ...[4, 8, 16, 16].map((rounds, index) =>
    scenario(`a ballot that is refused after timeout ${index + 1} is outbid by ${rounds} rounds`)
      .from(starvation)
      .play(refusedAfter(index + 1))
      .expect(lastBallot, `round ${6 + rounds}, priority ${index + 1}`),
  ),
  scenario('Carol gives way to a ballot with priority once, whatever replies follow')
    .from(starvation)
    .play(refusedAfter(1), deliverRequests('alice', 'Prepare', 'a3'))
    .play(put('carol', 'c'), refused('carol', 'Prepare', 'a3'), prepare('carol', 'a1', 'a2'))
    .play(refused('carol', 'Accept', 'a3'))
    .play(deliverRequests('bob', 'Prepare', 'a1'), refused('carol', 'Accept', 'a1'))
    .expect(timeoutsOf('carol'), '10, 20'),
  scenario('the last proposal of Alice is refused, and she reports the higher ballot')
    .from(givingUp)
    .play(begin, put('alice', 'a'), timeOut('alice', 5), prepare('alice', 'a1', 'a2'))
    .play(put('bob', 'b'), refused('bob', 'Prepare', 'a1'), deliverRequests('bob', 'Prepare', 'a1'))
    .play(refused('alice', 'Accept', 'a1'), retry('alice'))
    .expect(firstOutcome, 'info: another client has a higher ballot'),
  scenario('only the first ballot of Alice is refused, and she reports that no quorum has answered')
    .from(givingUp)
    .play(begin, put('alice', 'a'), put('bob', 'b'), deliverRequests('bob', 'Prepare', 'a1'))
    .play(refused('alice', 'Prepare', 'a1'), timeOut('alice', 5))
    .expect(firstOutcome, 'fail: no quorum has answered'),
];
