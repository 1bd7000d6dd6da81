/**
 * Runs that teach: how a store that replies too soon goes wrong, where each level ends, and what it
 * costs.
 */
import {
  cut,
  type Event,
  type FinishedRun,
  heal,
  loseAll,
  type Moves,
  type NodeId,
  type RunCheck,
  reboot,
  type Scenario,
  scenario,
  textIs,
  timer,
  work,
} from 'lockstep/model';
import type { Level, Output } from '../../impl/read-consistency/message.ts';
import { asked, judgeLevel, promised } from './guarantees.ts';
import { clients, replicas } from './scopes.ts';
import { elect, put, read } from './workload.ts';

const all = work(...replicas, ...clients);
const done = (...calls: readonly Event[]): Moves => calls.flatMap((call) => [call, all]);
const started: Moves = [all, elect('r1'), all];
/** The promises of the followers end, and they elect r2. */
const failover: Moves = [
  timer('r2', 'promise'),
  timer('r3', 'promise'),
  timer('r3', 'election'),
  loseAll,
  timer('r2', 'election'),
  all,
];

function cutOff(...nodes: readonly NodeId[]): Moves {
  const others = [...replicas, ...clients].filter((node) => !nodes.includes(node));
  return [cut(nodes, others), cut(others, nodes)];
}

/**
 * The outcome of each call, in the order of the calls: `alice put, bob any a, carol strong open`.
 */
function summary({ world: { history } }: FinishedRun): string {
  const results = history.map((entry) => {
    const { process, outcome } = entry;
    const operation = asked(entry);
    if (operation.type === 'put') return `${process} put ${outcome?.type ?? 'open'}`;
    const answer =
      outcome?.type === 'ok' ? (outcome.output as Output).values : [outcome?.type ?? 'open'];
    return `${process} ${operation.level} ${answer?.map((value) => value ?? 'nothing').join(' ')}`;
  });
  return results.join(', ');
}

/**
 * The run has these results, and the reads of this level break the guarantee of the stronger one.
 */
function breaks(level: Level, stronger: Level, results: string): RunCheck {
  return (run) => {
    const { verdict } = judgeLevel(run.world.history, level, promised[stronger]);
    const kept = verdict === 'violation' ? undefined : `${level} reads pass as ${stronger} reads`;
    return textIs(summary, results)(run) ?? kept;
  };
}

/** Limits the messages from each call to the next. */
function costsAtMost(...limits: readonly number[]): RunCheck {
  return ({ steps }) => {
    const costs: number[] = [];
    for (const { event, effects } of steps) {
      if (event.type === 'call') costs.push(0);
      const sent = effects.filter(({ kind }) => kind === 'send').length;
      if (costs.length > 0) costs.push((costs.pop() ?? 0) + sent);
    }
    return costs.every((cost, call) => cost <= (limits[call] ?? 0))
      ? undefined
      : `the calls cost ${costs}`;
  };
}

export const scenarios: readonly Scenario[] = [
  scenario('Alice moves to a lagging follower, and still reads her own write')
    .from('Terry et al. 1994: read your writes')
    .play(started, cutOff('r3', 'bob'), done(put('alice', 'a')), loseAll, heal)
    .play(done(read('bob', 'session', 'r3'), read('alice', 'session', 'r3')))
    .play(timer('r1', 'heartbeat'), all)
    .check(breaks('session', 'strong', 'alice put ok, bob session nothing, alice session a')),
  scenario('a deposed leader does not answer a strong read')
    .from('Kingsbury, Jepsen: etcd and Consul, 2014')
    .play(started, done(put('alice', 'old')), cutOff('r1', 'carol'), failover)
    .play(done(put('alice', 'new', 'x', 'r2'), read('carol', 'any', 'r1')))
    .play(done(read('carol', 'strong', 'r1')))
    .settle()
    .check(breaks('any', 'strong', 'alice put ok, alice put ok, carol any old, carol strong new')),
  scenario('a leader with a lease answers alone, and no other is elected meanwhile')
    .from('Ongaro 2014, section 6.4.1')
    .play(started, done(put('alice', 'a'), read('bob', 'lease')), cutOff('r1', 'bob'))
    .play(timer('r2', 'promise'), timer('r3', 'election'), timer('r2', 'election'), all)
    .play(done(read('bob', 'lease')))
    .expect(summary, 'alice put ok, bob lease a, bob lease a'),
  scenario('both followers restart during a lease, and elect no other leader')
    .from('Gray and Cheriton 1989: after a crash, wait for the longest lease')
    // Only a run on a clock requires lease reads to be fresh.
    .play({ type: 'startClock', delay: 2 }, started)
    .play(done(put('alice', 'old'), read('bob', 'lease')), cutOff('r1', 'bob'))
    .play(reboot('r2'), reboot('r3'), all, elect('r2'), all)
    .play(done(put('alice', 'new', 'x', 'r2'), read('bob', 'lease')))
    .expect(summary, 'alice put ok, bob lease old, alice put open, bob lease old'),
  scenario("a leader's clock stands still, and its lease read misses a write")
    .from('Ongaro 2014, section 6.4.1: a lease needs bounded clock drift')
    .play(started, done(put('alice', 'old'), read('bob', 'lease')), cutOff('r1', 'bob'), failover)
    .play(done(put('alice', 'new', 'x', 'r2'), read('bob', 'lease')))
    .play(timer('r1', 'lease'), done(read('bob', 'lease')))
    .check(
      breaks(
        'lease',
        'lease',
        'alice put ok, bob lease old, alice put ok, bob lease old, bob lease open',
      ),
    ),
  scenario('each level costs at most the messages that the README lists')
    .from('Abadi 2012: without a partition, too, consistency costs latency')
    .play(started, done(put('alice', 'a'), read('alice', 'strong')))
    .play(done(read('alice', 'lease'), read('alice', 'lease')))
    .play(done(read('alice', 'bounded'), read('alice', 'bounded')))
    .play(done(read('alice', 'session'), read('alice', 'any')))
    .check(costsAtMost(10, 6, 6, 2, 8, 2, 2, 2)),
];
