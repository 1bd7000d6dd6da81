/**
 * Scenarios of a sharded store. Shard `a` has the keys w and x, and shard `b` has y and z. Most are
 * the schedule of an anomaly, which the code prevents.
 */

import { call, crash, type FinishedRun, type Scenario, scenario } from 'lockstep/model';
import { append, read } from '../lib/transactions/moves.ts';
import { boot, loseEvery, run, untilAnswered } from './moves.ts';
import { everything, transaction } from './workload.ts';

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
  inDoubt: 'a read waits for a transaction that is prepared',
  writeSkew: 'wound-wait: of two transactions that read what the other writes, one starts again',
  ambiguous: 'a client whose outcome is lost asks again, and does not commit twice',
};

export const scenarios: readonly Scenario[] = [
  scenario('the leaders of both shards crash during the commit wait, and the next ones commit')
    .from(`${paper} 4.2.1`)
    .play(boot(), both, run(1), crash('a1'), crash('b1'), untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok w=[A] y=[A]'),
  scenario(names.commitWait)
    .from(`${paper} 4.1.2`)
    .play(boot(), transaction('alice', append('y', 'A')), untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok y=[A]'),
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
  scenario(names.ambiguous)
    .from('Jepsen, CockroachDB beta-20160829: a retry after an ambiguous commit')
    .play(boot(), transaction('alice', append('w', 'A')), run(20, { held: ['Outcome'] }))
    .play(loseEvery('Outcome'), untilAnswered('alice'), audit)
    .expect(results, 'alice ok, carol ok w=[A]'),
  scenario('a stale read does not wait for a transaction that is prepared')
    .from(`${paper} 4.1.3: bounded staleness`)
    .play(boot(), audit, transaction('alice', append('y', 'A')), run(1))
    .play(call('bob', { accesses: [read('y')], staleTicks: 25 }), run(0))
    .expect(results, 'carol ok, alice waits, bob ok'),
];
