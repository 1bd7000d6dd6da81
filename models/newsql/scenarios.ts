/**
 * Scenarios of a sharded store. Shard `a` has the keys w and x, and shard `b` has y and z. Most are the schedule of an anomaly,
 * which the code prevents. test/protocols/newsql/anomalies.test.ts removes one rule at a time, and sees each anomaly happen.
 */
import { call, crash, type FinishedRun, type Scenario, scenario } from 'lockstep/model';
import { clientDialogues } from './client-dialogues.ts';
import { leadersIn } from './layout.ts';
import { boot, loseEvery, run, untilAnswered } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { serverDialogues } from './server-dialogues.ts';
import { append, everything, read, transaction } from './workload.ts';

const paper = 'Corbett et al. 2012, section';

/** `alice ok, bob w=1 y=`: the outcome of each call, with what it has read. */
function results({ world }: FinishedRun): string {
  const show = (output: unknown): string[] => {
    if (output === null) return [];
    if (Array.isArray(output)) return [`[${output.join(' ')}]`];
    return Object.entries(output as object).map(([key, list]) => `${key}=[${list.join(' ')}]`);
  };
  return world.history
    .map(({ process, outcome }) => {
      const seen = outcome?.type === 'ok' ? (outcome.output as unknown[]).flatMap(show) : [];
      return [process, outcome?.type ?? 'waits', ...seen].join(' ');
    })
    .join(', ');
}

const both = transaction('alice', append('w', 'A'), append('y', 'A'));
const audit = [transaction('carol', everything), untilAnswered('carol')];

export const names = {
  commitWait: 'commit wait: a read on a slow clock sees a commit from a fast one',
  startRule: 'the start rule: a slow read does not see the second of two commits alone',
  closed: 'a commit between the two halves of a read gets a later timestamp',
  inDoubt: 'a read waits for a transaction that is prepared',
  writeSkew: 'wound-wait: of two transactions that read what the other writes, one starts again',
  lostLocks: 'a transaction whose read locks died with a leader starts again',
  recovery: 'a new leader holds the locks of a prepared transaction',
  ambiguous: 'a client whose outcome is lost asks again, and does not commit twice',
  remembered: 'a coordinator remembers a commit until the last participant has it',
  deposed: 'a deposed leader does not acknowledge a commit that it has never seen',
};

export const scenarios: readonly Scenario[] = [
  ...optionScenarios,
  ...clientDialogues,
  ...serverDialogues,
  scenario('the leaders of both shards crash during the commit wait, and the next ones commit')
    .from(`${paper} 4.2.1`)
    .play(boot(), both, run(1), crash('a1'), crash('b1'), untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok w=[A] y=[A]'),
  scenario("the coordinator's leader crashes after the decision, and the next one announces it")
    .from(`${paper} 2.1`)
    .play(boot(), both, run(14, { held: ['Outcome'] }), crash('a1'), loseEvery('Outcome'))
    .play(untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok w=[A] y=[A]'),
  scenario(names.commitWait)
    .from(`${paper} 4.1.2`)
    .play(boot(), transaction('alice', append('y', 'A')), untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok y=[A]'),
  scenario(names.startRule)
    .from('Jepsen, CockroachDB beta-20160829: causal reverse')
    .play(boot(), transaction('carol', everything), run(0, { held: ['SnapshotRead b'] }))
    .play(
      transaction('alice', append('w', 'A')),
      untilAnswered('alice', { held: ['SnapshotRead'] }),
    )
    .play(transaction('bob', append('y', 'B')), untilAnswered('bob', { held: ['SnapshotRead'] }))
    .play(untilAnswered('carol'))
    .expect(results, 'carol ok, alice ok, bob ok'),
  scenario(names.closed)
    .from(`${paper} 4.1.3`)
    .play(boot(), transaction('carol', everything), run(0, { held: ['SnapshotRead b'] }))
    .play(both, untilAnswered('alice', { held: ['SnapshotRead'] }))
    .play(run(0, { held: ['SnapshotRead'] }), untilAnswered('carol'))
    .expect(results, 'carol ok, alice ok'),
  scenario(names.inDoubt)
    .from(`${paper} 4.1.3`)
    .play(boot(), both, untilAnswered('alice', { held: ['Outcome b'] }))
    .play(transaction('carol', everything), run(3, { held: ['Outcome b'] }), untilAnswered('carol'))
    .expect(results, 'alice ok, carol ok w=[A] y=[A]'),
  scenario(names.writeSkew)
    .from('Rosenkrantz, Stearns and Lewis 1978')
    .play(boot(), transaction('alice', read('w'), append('y', 'A')))
    .play(transaction('bob', read('y'), append('w', 'B')), run(0, { held: ['Prepare'] }))
    .play(untilAnswered('alice'), untilAnswered('bob'), audit)
    .expect(results, 'alice ok, bob ok [A], carol ok w=[B] y=[A]'),
  scenario(names.lostLocks)
    .from(`${paper} 2.1: the lock table is volatile`)
    .play(boot(), transaction('alice', append('y', 'A')), run(0, { held: ['Prepare'] }))
    .play(crash('b1'), { type: 'pause', node: 'alice', ticks: 90 }, loseEvery('Prepare'), run(45))
    .play(transaction('bob', append('y', 'B')), untilAnswered('bob'), audit)
    .play(untilAnswered('alice'), audit)
    .expect(results, 'alice ok, bob ok, carol ok y=[B], carol ok y=[B A]'),
  scenario(names.recovery)
    .from(`${paper} 4.2.1`)
    .play(boot(), both, untilAnswered('alice', { held: ['Outcome b'] }), crash('b1'))
    .play(run(45, { held: ['Outcome b'] }), transaction('bob', append('y', 'B')))
    .play(run(0, { held: ['Outcome b'] }), untilAnswered('bob'), audit)
    .expect(results, 'alice ok, bob ok, carol ok w=[A] y=[A B]'),
  scenario(names.ambiguous)
    .from('Jepsen, CockroachDB beta-20160829: a retry after an ambiguous commit')
    .play(boot(), transaction('alice', append('w', 'A')), run(20, { held: ['Outcome'] }))
    .play(loseEvery('Outcome'), untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok w=[A]'),
  scenario(names.remembered)
    .from('Mohan, Lindsay and Obermarck 1986: presumed abort')
    .play(boot(), both, untilAnswered('alice', { held: ['Outcome b'] }))
    .play(transaction('alice', append('x', 'A')), untilAnswered('alice', { held: ['Outcome b'] }))
    .play(loseEvery('Outcome'), audit)
    .expect(results, 'alice ok, alice ok, carol ok w=[A] x=[A] y=[A]'),
  scenario(names.deposed)
    .from('Ongaro 2014, section 6.4: a leader may be deposed without knowing it')
    .play(boot(), { type: 'pause', node: 'b1', ticks: 80 }, run(45), both)
    .play(
      run(36, {
        held: [
          'Outcome b2',
          'Outcome b3',
          'AppendEntriesRequest b1',
          'RequestVoteRequest b1',
          'Prepare b1',
          'Read b1',
        ],
      }),
    )
    .play(transaction('alice', append('x', 'A')), untilAnswered('alice', { held: ['Outcome b'] }))
    .play(loseEvery('Outcome'), audit)
    .expect(results, 'alice ok, alice ok, carol ok w=[A] x=[A] y=[A]'),
  scenario('a stale read does not wait for a transaction that is prepared')
    .from(`${paper} 4.1.3: bounded staleness`)
    .play(boot(), audit, transaction('alice', append('y', 'A')), run(1))
    .play(call('bob', { accesses: [read('y')], staleTicks: 25 }), run(0))
    .expect(results, 'carol ok, alice waits, bob ok'),
  scenario('the locks of a client that dies are released, and its half-prepared commit aborts')
    .from(`${paper} 4.2.1`)
    .play(
      boot(),
      both,
      run(0, { held: ['Prepare b'] }),
      crash('alice'),
      loseEvery('Prepare'),
      run(90),
    )
    .expect(
      ({ world }) => `${leadersIn(world).map(({ leader }) => leader.locks.held.size)} locks`,
      '0,0 locks',
    ),
];
