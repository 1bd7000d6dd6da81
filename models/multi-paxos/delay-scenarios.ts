/** Scenarios of Multi-Paxos with lost, late and repeated messages: retransmission, catching up, and the quorum check. */
import {
  arrive,
  copy,
  crash,
  type FinishedRun,
  giveUp,
  loseAll,
  type Moves,
  type NodeId,
  overtake,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/multi-paxos/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { serverOf } from './mapping.ts';
import { count, deliverAll, elect, first, get, put, summary } from './moves.ts';

const { sent } = messageReaders<Message>();

const heartbeat = timer('s1', 'heartbeat');
const election = (server: NodeId) => timer(server, 'election');
const proposed = (client: NodeId): Moves => [put(client, client), ...arrive(`Request ${client}`)];
/** s1 and s2 choose a write of each of these clients, and s3 misses them. */
const missed = (...clients: readonly NodeId[]): Moves => [
  ...clients.flatMap((client) => [put(client, client), work('s1', 's2', client)]),
  loseAll,
];
/** s3 answers a heartbeat, so a `CatchUp` is in flight if it lags. */
const reported: Moves = [heartbeat, ...arrive('Heartbeat s1 s3', 'Alive s3 s1')];

const roleOfS1 = ({ world }: FinishedRun): string => serverOf(world, 's1').role.type;

const catchUps = ({ steps }: FinishedRun): string =>
  steps
    .flatMap((step) => sent(step, 'CatchUp'))
    .map(({ dest, prefix }) => `${prefix.type} to ${dest}`)
    .join(', ');

/** For each heartbeat of the run, the proposals that are sent again with it. */
const retransmissions = ({ steps }: FinishedRun): string =>
  steps
    .filter(({ event }) => event.type === 'timer' && event.timer === 'heartbeat')
    .map((step) => sent(step, 'Accept').map(({ slot, dest }) => `${slot} to ${dest}`))
    .map((accepts) => accepts.join(', ') || 'none')
    .join('; ');

export const delayScenarios: readonly Scenario[] = [
  scenario('a request that is chosen in two slots is applied once')
    .from('Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.3')
    // Only s1 has alice's request, in slot 3. Under s2 her retry is chosen in slot 1, and bob's write in slot 2.
    .play(first, proposed('carol'), giveUp('carol'), proposed('carol'), proposed('alice'), loseAll)
    .play(elect('s2', 's3'), timer('alice', 'retry'), work('s2', 's3', 'alice'))
    .play(put('bob', 'bob'), timer('bob', 'retry'), work('s2', 's3', 'bob'), loseAll)
    .play(timer('s2', 'heartbeat'), work('s1', 's2', 's3'), crash('s2'), elect('s1', 's3'))
    .play(work('s1', 's3'), get('bob'), timer('bob', 'retry'), work('s1', 's3', 'bob'))
    .expect(
      summary('s1'),
      'carol open, carol open, alice null, bob null, bob bob',
      'alice put, bob put, alice put, bob get',
    ),
  scenario('a proposal is sent again after a whole interval, to those that have not accepted it')
    .from('the documentation of `heartbeatTimeout`')
    .play(first, proposed('alice'), loseAll, proposed('bob'))
    .play(arrive('Accept s1 s2', 'Accepted'), heartbeat, proposed('carol'), heartbeat)
    .expect(retransmissions, 'none', '1 to s2, 1 to s3, 2 to s3'),
  scenario('acceptances that arrive out of order all count')
    .from('Lamport, Paxos Made Simple, 2001, section 3')
    .play(first, proposed('alice'), proposed('bob'), proposed('carol'), overtake('Accept s1 s2'))
    .play(arrive('Accepted', 'Accept s1 s2', 'Accepted', 'Accept s1 s2', 'Accepted'))
    .expect(count('Reply'), '3 Reply'),
  scenario("a client's abandoned request does not block its next one")
    .from('a client that gives up')
    .play(first, proposed('alice'), giveUp('alice'), proposed('alice'), deliverAll)
    .expect(summary('s1'), 'alice open, alice null', 'alice put, alice put'),
  scenario('an acceptance of an earlier ballot does not count')
    .from('a leader that is elected again')
    .play(first, proposed('alice'), arrive('Accept s1 s2'), election('s1'), election('s1'))
    .play(elect('s1', 's3'), arrive('Accepted s2 s1'))
    .expect(roleOfS1, 'leader')
    .expect(count('Reply'), '0 Reply'),
  scenario('a leader stays while a majority answers its heartbeats')
    .from("etcd's CheckQuorum")
    .play(first, reported, election('s1'), reported, election('s1'))
    .expect(roleOfS1, 'leader'),
  scenario('answers from before the last quorum check do not keep a leader')
    .from("etcd's CheckQuorum")
    .play(first, reported, election('s1'), heartbeat, loseAll, election('s1'))
    .expect(roleOfS1, 'follower'),
  scenario('a repeated Prepare is answered again')
    .from('a duplicated message')
    .play(election('s1'), copy('Prepare s1 s2'), arrive('Prepare s1 s2', 'Prepare s1 s2'))
    .expect(count('Promise'), '2 Promise'),
  scenario('of two candidates that hear of each other, the one with the higher ballot wins')
    .from('Lamport, Paxos Made Simple, 2001, section 2.4')
    .play(election('s1'), election('s2'), arrive('Prepare s1 s2', 'Prepare s2 s1'))
    .play(work('s1', 's2'))
    .expect(({ world }) => serverOf(world, 's2').role.type, 'leader'),
  scenario('a refusal of an earlier ballot does not end a campaign')
    .from('a duplicated message')
    .play(election('s2'), arrive('Prepare s2 s3'), loseAll, election('s1'))
    .play(arrive('Prepare s1 s3'), copy('Refused'), arrive('Refused'), election('s1'))
    .play(arrive('Refused', 'Prepare s1 s3', 'Promise s3 s1'))
    .expect(roleOfS1, 'leader'),
  scenario('only a follower that lags gets commands, and no snapshot while they are retained')
    .from('the documentation of `retained`')
    .play(first, missed('alice', 'bob'), heartbeat, deliverAll)
    .expect(catchUps, 'commands to s3'),
  scenario('catch-ups that overlap are applied once')
    .from('a delayed message')
    .play(first, missed('alice'), reported, put('bob', 'b'), work('s1', 's2', 'bob'))
    .play(reported, arrive('CatchUp', 'CatchUp'))
    .expect(summary('s3'), 'alice null, bob null', 'alice put, bob put'),
  scenario('a server that has become the leader ignores a delayed catch-up')
    .from('a delayed message')
    .play(first, missed('alice'), reported, elect('s3', 's2'), arrive('CatchUp'))
    .expect(({ world }) => `${serverOf(world, 's3').applied} applied`, '0 applied'),
];
