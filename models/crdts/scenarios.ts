/**
 * Scenarios of replicas: the famous failures, and what no type's specification covers: messages, records and garbage collection.
 * The first five have their traces in test/protocols/crdts/scenarios.
 */
import {
  type Effect,
  type FinishedRun,
  type Move,
  type RunCheck,
  type Scenario,
  scenario,
} from 'lockstep/model';
import type { DataMessage } from '../../impl/crdts/message.ts';
import type { Replica } from '../../impl/crdts/replica.ts';
import type { Operation, Output } from '../../impl/crdts/replica-program.ts';
import type { Rga } from '../../impl/crdts/rga.ts';
import { root } from '../../impl/crdts/rga.ts';
import { deltaScenarios } from './delta-scenarios.ts';
import {
  add,
  begin,
  collect,
  count,
  crash,
  deliverLate,
  erase,
  hear,
  insert,
  read,
  remove,
  restart,
  rollBack,
  sendState,
  sync,
  syncTo,
  update,
  write,
} from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';

/** The results of the readers' calls, in their order, and how much was sent and written: `a text ["A"]; Delta 1 (2)`. */
function summaryOf({ world, steps }: FinishedRun): string {
  const outcomes = world.history.flatMap(({ process, operation, outcome }) => {
    const { type, object } = operation as Operation;
    if (type !== 'read' || outcome?.type !== 'ok') return [];
    const { value } = outcome.output as Extract<Output, { value: unknown }>;
    return [`${process} ${object} ${JSON.stringify(value)}`];
  });
  const sent = new Map<string, number>();
  for (const [what, times] of steps.flatMap(({ effects }) => effects.flatMap(costOf)))
    sent.set(what, (sent.get(what) ?? 0) + times);
  return `${outcomes.join(', ')}; ${[...sent].map(([what, n]) => `${what} ${n}`).join(' ')}`;
}

function costOf(effect: Effect): readonly (readonly [string, number])[] {
  if (effect.kind === 'persist') return [['record', 1]];
  if (effect.kind !== 'send') return [];
  const message = effect.message as DataMessage;
  if (message.type === 'State') return [['State', 1]];
  return [
    ['Delta', 1],
    ['deltas', message.deltas.length],
  ];
}

/** Each replica's buffered deltas, and the elements of its text, including tombstones. */
function storedIn({ world }: FinishedRun): string {
  const stored = [...world.nodes].map(([node, { state }]) => {
    if (state === undefined) return `${node} is down`;
    const { buffer, store } = state as Replica;
    return `${node} ${buffer.size} ${(store.objects.get('text') as Rga).size}`;
  });
  return stored.join(', ');
}

const endsWith =
  (outcomes: string, stored: string): RunCheck =>
  (run) => {
    const found = `${summaryOf(run)} | ${storedIn(run)}`;
    const wanted = `${outcomes} | ${stored}`;
    return found === wanted ? undefined : `it came to\n${found}\nand not to\n${wanted}`;
  };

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
    // The disk of a is a backup from before b's removals. Replica a does not know that, and continues typing.
    .play(crash('a'), rollBack('a', 2), restart('a'), read('a', 'labels'))
    .play(begin('a'), update('a', 'text', insert('a#1.2', 'B')), update('a', 'labels', add('B')))
    // b cannot insert after an element that it has discarded, so this delta is not merged.
    .play(syncTo('a', 'b'), read('b', 'text'), syncTo('b', 'a'), syncTo('a', 'b'), syncTo('b', 'c'))
    .play(['a', 'b', 'c'].flatMap((node) => [read(node, 'labels'), read(node, 'text')]))
    .check(
      endsWith(
        'a labels ["A"], b text [], a labels ["B"], a text ["B"], b labels ["B"], b text ["B"], c labels ["B"], c text ["B"]; record 15 Delta 8 deltas 16 State 3',
        'a 4 2, b 0 2, c 4 2',
      ),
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
    .check(
      endsWith(
        'a clicks 4, a clicks 6, b clicks 6; record 6 Delta 4 deltas 5',
        'a 3 0, b 3 0, c 0 0',
      ),
    ),
  scenario('one adds what another removes, and it stays')
    .from('Shapiro et al., INRIA RR-7506, 2011, specification 15')
    .play(ready, update('a', 'labels', add('A')), syncTo('a', 'b'))
    .play(update('a', 'labels', remove('A')), update('b', 'labels', add('A')), atOnce)
    .play(read('a', 'labels'), read('b', 'labels'))
    .check(
      endsWith('a labels ["A"], b labels ["A"]; record 6 Delta 3 deltas 4', 'a 3 0, b 3 0, c 0 0'),
    ),
  scenario('two clocks disagree about the last write')
    .from('Kingsbury, Call me maybe: Cassandra, 2013')
    .play(ready, update('a', 'title', write('A'), 2), update('b', 'title', write('B'), 2))
    .play(atOnce, read('a', 'title'), read('b', 'title'))
    // The clock of a is behind; it has read B, so its write comes after B anyway.
    .play(update('a', 'title', write('A'), 0), syncTo('a', 'b'), read('b', 'title'))
    .check(
      endsWith(
        'a title "B", b title "B", b title "A"; record 6 Delta 3 deltas 4',
        'a 3 0, b 3 0, c 0 0',
      ),
    ),
  scenario('two people type at the same place at once')
    .from('Kleppmann et al., Interleaving anomalies in collaborative text editors, PaPoC 2019')
    .play(
      ready,
      ['B', 'A'].map((elem) => update('a', 'text', insert(root, elem))),
    )
    .play(['A', 'B'].map((elem) => update('b', 'text', insert(root, elem))))
    .play(atOnce, read('a', 'text'), read('b', 'text'))
    .check(
      endsWith(
        'a text ["B","A","A","B"], b text ["B","A","A","B"]; record 6 Delta 2 deltas 4',
        'a 4 4, b 4 4, c 0 0',
      ),
    ),
  scenario('letters are inserted into the middle of a word')
    .from('Attiya et al., PODC 2016, section 4: the tree is read depth first')
    .play(ready, update('b', 'text', insert(root, 'A')), syncTo('b', 'a'))
    .play(update('a', 'text', insert(root, 'B')), update('a', 'text', insert('a#1.1', 'B')))
    .play(update('a', 'text', insert('a#1.1', 'A')), read('a', 'text'))
    .check(endsWith('a text ["B","A","B","A"]; record 5 Delta 1 deltas 1', 'a 4 4, b 1 1, c 0 0')),
  scenario('tombstones are discarded once all replicas have seen the deletion')
    .from('Baquero, Almeida and Shoker, DAIS 2014: causal stability')
    .play(ready, update('a', 'text', insert(root, 'A')), update('a', 'text', insert('a#1.1', 'B')))
    .play(syncTo('a', 'b'), syncTo('a', 'c'), update('a', 'text', erase('a#1.1')))
    .play(update('a', 'text', erase('a#1.2')), collect('a'), syncTo('a', 'b'), syncTo('a', 'c'))
    // b has acknowledged the deletion, and c has not, so nothing may be discarded yet.
    .play(syncTo('b', 'a'), collect('a'), syncTo('c', 'a'), collect('a'), collect('a'))
    .play(collect('a'), read('a', 'text'), read('c', 'text'))
    .check(
      endsWith('a text [], c text []; record 10 Delta 4 deltas 4 State 2', 'a 0 0, b 2 2, c 2 2'),
    ),
  scenario('a tombstone stays, since an element was inserted after it')
    .from('Roh et al. 2011, section 4.4: cemeteries')
    .play(ready, update('a', 'text', insert(root, 'A')), syncTo('a', 'b'), syncTo('a', 'c'))
    .play(update('c', 'text', insert('a#1.1', 'B')), update('b', 'text', erase('a#1.1')))
    .play(syncTo('b', 'a'), syncTo('b', 'c'), syncTo('c', 'b'), syncTo('a', 'b'), collect('b'))
    .play(syncTo('b', 'a'), syncTo('c', 'a'), collect('a'), read('a', 'text'), read('b', 'text'))
    .check(
      endsWith(
        'a text ["B"], b text ["B"]; record 11 Delta 5 deltas 5 State 3',
        'a 0 2, b 0 2, c 3 2',
      ),
    ),
  scenario('an old backup types behind a letter that was cleaned up')
    .from('the reason why a context must say what was seen: DeCandia et al. 2007, section 4.4')
    .play(ready, update('a', 'text', insert(root, 'A')))
    .play(update('a', 'text', insert('a#1.1', 'B')), syncTo('a', 'b'), syncTo('a', 'c'))
    .play(update('b', 'text', erase('a#1.2')), update('b', 'text', erase('a#1.1')))
    .play(syncTo('b', 'a'), syncTo('b', 'c'), syncTo('a', 'b'), syncTo('c', 'b'))
    .play(collect('b'), collect('b'), crash('a'), rollBack('a', 2), restart('a'), begin('a'))
    .play(update('a', 'text', insert('a#1.2', 'A')), syncTo('a', 'c'))
    .play(sendState('b', 'c'), hear('c', 'b'), sendState('c', 'b'), hear('b', 'c'))
    .play(read('b', 'text'), read('c', 'text'))
    .check(
      endsWith(
        'b text ["A"], c text ["A"]; record 13 Delta 5 deltas 7 State 4',
        'a 3 3, b 0 3, c 3 3',
      ),
    ),
  scenario('an old backup lacks the causal dependencies of a delta')
    .from('Almeida, Shoker and Baquero, JPDC 2018, section 6.2: the causal delta-merging condition')
    .play(ready, update('b', 'labels', add('A')), syncTo('b', 'a'), syncTo('a', 'b'))
    .play(update('b', 'labels', add('B')), crash('a'), rollBack('a', 0), restart('a'))
    .play(
      syncTo('b', 'a'),
      read('a', 'labels'),
      syncTo('a', 'b'),
      syncTo('b', 'a'),
      read('a', 'labels'),
    )
    .check(
      endsWith('a labels [], a labels ["A","B"]; record 4 Delta 5 deltas 4', 'a 2 0, b 2 0, c 0 0'),
    ),
  scenario('a tombstone stays, since its deletion is not causally stable')
    .from('Baquero, Almeida and Shoker, DAIS 2014: causal stability')
    .play(ready, update('c', 'text', insert(root, 'A')), syncTo('c', 'a'), syncTo('c', 'b'))
    .play(update('b', 'text', erase('c#1.1')), update('a', 'text', insert('c#1.1', 'B')))
    .play(syncTo('a', 'b'), syncTo('b', 'a'), crash('b'), rollBack('b', 2), restart('b'))
    // b has forgotten what a has typed, and a does not know.
    .play(update('a', 'labels', add('A')), syncTo('a', 'b'), syncTo('b', 'c'), syncTo('c', 'b'))
    .play(collect('b'), read('b', 'text'))
    .check(endsWith('b text []; record 9 Delta 7 deltas 8', 'a 4 2, b 2 1, c 2 1')),
  scenario('no replica is sent an update that it has acknowledged')
    .from('Almeida, Shoker and Baquero, JPDC 2018, section 6: delta intervals')
    .play(ready, update('a', 'stock', count(2)), syncTo('a', 'b'), syncTo('a', 'b'))
    .play(syncTo('b', 'a'), update('a', 'stock', count(-1)), syncTo('a', 'b'))
    .play(sendState('a', 'b'), hear('b', 'a'), sendState('b', 'c'), hear('c', 'b'))
    .play(update('c', 'stock', count(-2)), syncTo('c', 'a'), syncTo('c', 'b'))
    .play(read('a', 'stock'), read('b', 'stock'), read('c', 'stock'))
    .check(
      endsWith(
        'a stock -1, b stock -1, c stock -1; record 8 Delta 5 deltas 4 State 3',
        'a 2 0, b 3 0, c 1 0',
      ),
    ),
  scenario('an old message arrives late and changes nothing')
    .from('Shapiro et al., SSS 2011: messages may be lost, duplicated and reordered')
    .play(ready, update('a', 'labels', add('A')), update('a', 'text', insert(root, 'A')))
    .play(update('a', 'clicks', count(1)), update('a', 'stock', count(1)), sendState('a', 'b'))
    .play(update('a', 'clicks', count(2)), update('a', 'stock', count(-1)))
    .play(update('a', 'title', write('A')), syncTo('a', 'b'))
    .play(update('b', 'labels', remove('A')), update('b', 'text', erase('a#1.2')))
    .play(deliverLate('b', 'a'), read('b', 'labels'), read('b', 'text'), read('b', 'title'))
    .play(read('b', 'clicks'), read('b', 'stock'), read('c', 'title'))
    .check(
      endsWith(
        'b labels [], b text [], b title "A", b clicks 3, b stock 0, c title null; record 10 State 1 Delta 1 deltas 7',
        'a 7 1, b 9 1, c 0 0',
      ),
    ),
  scenario('a replica crashes, and sends its state to all peers again')
    .from('Almeida, Shoker and Baquero, JPDC 2018, algorithm 2: what is durable, and what is not')
    .play(ready, update('a', 'labels', add('A')), syncTo('a', 'b'), syncTo('b', 'a'))
    .play(update('a', 'shape', write('A')), crash('a'), restart('a'), syncTo('a', 'b'))
    .play(begin('a'), update('a', 'labels', add('B')), syncTo('a', 'c'))
    .play(read('b', 'shape'), read('c', 'labels'), read('c', 'shape'))
    .check(
      endsWith(
        'b shape ["A"], c labels ["A","B"], c shape ["A"]; record 6 Delta 4 deltas 6',
        'a 3 0, b 2 0, c 3 0',
      ),
    ),
  scenario('two write at the same time, and both values stay')
    .from('DeCandia et al. 2007, section 4.4')
    .play(ready, update('a', 'shape', write('B')), update('b', 'shape', write('A')), atOnce)
    .play(read('a', 'shape'), read('b', 'shape'), update('a', 'shape', write('A')))
    .play(update('b', 'shape', write('A')), atOnce, read('a', 'shape'), syncTo('b', 'c'))
    .play(update('c', 'shape', write('B')), syncTo('c', 'a'), read('a', 'shape'))
    .check(
      endsWith(
        'a shape ["A","B"], b shape ["A","B"], a shape ["A"], a shape ["B"]; record 11 Delta 6 deltas 15',
        'a 5 0, b 4 0, c 5 0',
      ),
    ),
  scenario('two replicas have added an element, one removes it, and it is gone')
    .from('Shapiro et al., INRIA RR-7506, 2011, specification 15: all pairs of the element')
    .play(ready, update('a', 'labels', add('A')), update('b', 'labels', add('A')), atOnce)
    .play(update('a', 'labels', remove('A')), read('a', 'labels'))
    .play(syncTo('a', 'b'), read('b', 'labels'))
    .check(endsWith('a labels [], b labels []; record 6 Delta 3 deltas 4', 'a 3 0, b 3 0, c 0 0')),
  ...optionScenarios,
  ...deltaScenarios,
];
