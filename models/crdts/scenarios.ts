/** Scenarios of replicas: concurrent updates, wrong clocks and old backups. */
import {
  crash,
  type FinishedRun,
  type Move,
  restart,
  type Scenario,
  scenario,
} from 'lockstep/model';
import type { Operation, Output } from '../../impl/crdts/replica-program.ts';
import { root } from '../../impl/crdts/rga.ts';
import {
  add,
  begin,
  collect,
  count,
  erase,
  hear,
  insert,
  read,
  remove,
  rollBack,
  sync,
  syncTo,
  update,
  write,
} from './moves.ts';

/** The results of all reads, in their order: `a text ["A"], b clicks 3`. */
function reads({ world }: FinishedRun): string {
  const outcomes = world.history.flatMap(({ process, operation, outcome }) => {
    const { type, object } = operation as Operation;
    if (type !== 'read' || outcome?.type !== 'ok') return [];
    const { value } = outcome.output as Extract<Output, { value: unknown }>;
    return [`${process} ${object} ${JSON.stringify(value)}`];
  });
  return outcomes.join(', ');
}

const ready: readonly Move[] = ['a', 'b', 'c'].map(begin);
/** Each replica sends before it receives from the other. */
const atOnce = [sync('a', 'b'), sync('b', 'a'), hear('a', 'b'), hear('b', 'a')];

export const scenarios: readonly Scenario[] = [
  scenario('an old backup is restored, and a removed element stays removed')
    .from('DeCandia et al. 2007, section 4.4: removed items come back into the cart')
    .play(ready, update('a', 'labels', add('A')), update('a', 'text', insert(root, 'A')))
    .play(syncTo('a', 'b'), syncTo('a', 'c'))
    .play(update('b', 'labels', remove('A')), update('b', 'text', erase('a#1.2')))
    // Once every replica knows that all have seen the deletion, the tombstone goes.
    .play(syncTo('b', 'a'), syncTo('b', 'c'), syncTo('a', 'b'), syncTo('c', 'b'))
    .play(syncTo('c', 'a'), collect('a'), collect('b'))
    // The disk of a is a backup from before b's removals. Replica a does not know that, and
    // continues typing.
    .play(crash('a'), rollBack('a', 2), restart('a'), read('a', 'labels'))
    .play(begin('a'), update('a', 'text', insert('a#1.2', 'B')), update('a', 'labels', add('B')))
    // b cannot insert after an element that it has discarded, so this delta is not merged.
    .play(syncTo('a', 'b'), read('b', 'text'), syncTo('b', 'a'), syncTo('a', 'b'), syncTo('b', 'c'))
    .play(['a', 'b', 'c'].flatMap((node) => [read(node, 'labels'), read(node, 'text')]))
    .expect(
      reads,
      'a labels ["A"], b text [], a labels ["B"], a text ["B"], b labels ["B"], b text ["B"], c labels ["B"], c text ["B"]',
    ),
  scenario('an old backup is restored, and no click is lost')
    .from('counters after the restore of a node')
    .play(ready, update('a', 'clicks', count(1)), update('a', 'clicks', count(2)))
    .play(syncTo('a', 'b'), crash('a'), rollBack('a', 1), restart('a'), begin('a'))
    .play(update('a', 'clicks', count(3)), read('a', 'clicks'))
    .play(
      syncTo('a', 'b'),
      syncTo('b', 'a'),
      syncTo('a', 'b'),
      read('a', 'clicks'),
      read('b', 'clicks'),
    )
    .expect(reads, 'a clicks 4, a clicks 6, b clicks 6'),
  scenario('one adds what another removes, and it stays')
    .from('Shapiro et al., INRIA RR-7506, 2011, specification 15')
    .play(ready, update('a', 'labels', add('A')), syncTo('a', 'b'))
    .play(update('a', 'labels', remove('A')), update('b', 'labels', add('A')), atOnce)
    .play(read('a', 'labels'), read('b', 'labels'))
    .expect(reads, 'a labels ["A"], b labels ["A"]'),
  scenario('two clocks disagree about the last write')
    .from('Kingsbury, Call me maybe: Cassandra, 2013')
    .play(ready, update('a', 'title', write('A'), 2), update('b', 'title', write('B'), 2))
    .play(atOnce, read('a', 'title'), read('b', 'title'))
    // The clock of a is behind; it has read B, so its write comes after B anyway.
    .play(update('a', 'title', write('A'), 0), syncTo('a', 'b'), read('b', 'title'))
    .expect(reads, 'a title "B", b title "B", b title "A"'),
  scenario('two people type at the same place at once')
    .from('Kleppmann et al., Interleaving anomalies in collaborative text editors, PaPoC 2019')
    .play(
      ready,
      ['B', 'A'].map((elem) => update('a', 'text', insert(root, elem))),
    )
    .play(['A', 'B'].map((elem) => update('b', 'text', insert(root, elem))))
    .play(atOnce, read('a', 'text'), read('b', 'text'))
    .expect(reads, 'a text ["B","A","A","B"], b text ["B","A","A","B"]'),
  scenario('two replicas count at the same time')
    .from('Shapiro et al., INRIA RR-7506, 2011: the G-Counter')
    .play(ready, update('a', 'clicks', count(2)), update('b', 'clicks', count(3)))
    .play(atOnce, read('a', 'clicks'))
    .expect(reads, 'a clicks 5'),
];
