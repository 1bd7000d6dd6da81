/**
 * Scenarios of Multi-Paxos: the steady state, and what a new leader must do about the old one's
 * work.
 */
import {
  arrive,
  call,
  crash,
  type FinishedRun,
  giveUp,
  loseAll,
  type Move,
  type Moves,
  type NodeId,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import { durableOf, serverOf } from './mapping.ts';

const put = (client: NodeId, value: Value) => call(client, { type: 'put', key: 'x', value });
const get = (client: NodeId) => call(client, { type: 'get', key: 'x' });
const deliverAll = work('s1', 's2', 's3', 'alice', 'bob', 'carol');

/** The election timers of these servers fire, if they have a leader. */
const leaderSilent =
  (...servers: readonly NodeId[]): Move =>
  (world) =>
    servers.flatMap((server) => {
      const { role } = serverOf(world, server);
      return role.type === 'follower' && role.leader !== null ? [timer(server, 'election')] : [];
    });

/** The candidate wins with the promise of one other server. */
const elect = (candidate: NodeId, voter: NodeId): Moves => [
  leaderSilent(candidate, voter),
  timer(candidate, 'election'),
  ...arrive(`Prepare ${candidate} ${voter}`, `Promise ${voter} ${candidate}`),
];

const first: Moves = [...elect('s1', 's2'), deliverAll];

/** The clients' results, and a server's log. */
const summary =
  (server: NodeId) =>
  ({ world }: FinishedRun): string => {
    const results = world.history.map(
      ({ process, outcome }) => `${process} ${outcome?.type === 'ok' ? outcome.output : 'open'}`,
    );
    const log = durableOf(world, server).log.map((command) =>
      command === null ? 'no-op' : `${command.client} ${command.operation.type}`,
    );
    return `${results.join(', ')}; ${log.join(', ')}`;
  };

const proposed = (client: NodeId): Moves => [put(client, client), ...arrive(`Request ${client}`)];

const simple = 'Lamport, Paxos Made Simple, 2001, section 3';
const live = 'Chandra, Griesemer and Redstone, Paxos Made Live, 2007';

export const scenarios: readonly Scenario[] = [
  scenario('a stable leader runs phase 1 once, and then needs one round trip for each command')
    .from(simple)
    .play(first, put('alice', 'a'), deliverAll, get('bob'), deliverAll)
    .expect(summary('s1'), 'alice null, bob a', 'alice put, bob get'),
  scenario('a new leader completes a reported command, and fills the gap before it with a no-op')
    .from(`${simple}: commands 136 and 137`)
    .play(first, put('alice', 'a'), arrive('Request alice'), loseAll)
    .play(put('bob', 'b'), arrive('Request bob', 'Accept s1 s2'), loseAll, crash('s1'))
    .play(elect('s3', 's2'), work('s2', 's3', 'bob'))
    .expect(summary('s3'), 'alice open, bob null', 'no-op, bob put'),
  scenario('a deposed leader cannot answer a read, and its follower drops the vote that has lost')
    .from(`${live}, section 5.2: a former master must not serve stale data`)
    .play(first, get('alice'), arrive('Request alice'), loseAll, elect('s2', 's3'))
    .play(put('bob', 'b'), timer('bob', 'retry'), work('s2', 's3', 'bob'), loseAll)
    .play(timer('s2', 'heartbeat'), arrive('Heartbeat s2 s1', 'Alive s1 s2', 'CatchUp s2 s1'))
    .expect(summary('s1'), 'alice open, bob null', 'bob put'),
  scenario('a new leader keeps a write that its predecessor has acknowledged')
    .from('Lamport, Paxos Made Simple, 2001, section 2.2')
    .play(first, put('alice', 'a'), work('alice', 's1', 's2'), loseAll, crash('s1'))
    .play(elect('s3', 's2'), work('s2', 's3'), get('bob'))
    .play(timer('bob', 'retry'), work('s2', 's3', 'bob'))
    .expect(summary('s3'), 'alice null, bob a', 'alice put, bob get'),
  scenario('a request that is chosen in two slots is applied once')
    .from('Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.3')
    // Only s1 has alice's request, in slot 3. Under s2 her retry is chosen in slot 1, and bob's
    // write in slot 2.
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
];
