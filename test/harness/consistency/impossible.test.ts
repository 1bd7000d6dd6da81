import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { History, Operation } from '../../../harness/consistency/history.ts';
import { explainViolation } from '../../../harness/consistency/linearizability/explain.ts';
import {
  checkLinearizable,
  type Violation,
} from '../../../harness/consistency/linearizability/linearizability.ts';
import { bank } from '../../../harness/consistency/objects/bank.ts';
import { casRegister } from '../../../harness/consistency/objects/cas-register.ts';
import { counter } from '../../../harness/consistency/objects/counter.ts';
import { fencingLock } from '../../../harness/consistency/objects/fencing-lock.ts';
import { keyValueStore, kv } from '../../../harness/consistency/objects/kv.ts';
import { lock } from '../../../harness/consistency/objects/lock.ts';
import { log } from '../../../harness/consistency/objects/log.ts';
import { priorityQueue } from '../../../harness/consistency/objects/priority-queue.ts';
import { queue } from '../../../harness/consistency/objects/queue.ts';
import { register } from '../../../harness/consistency/objects/register.ts';
import { set, snapshotSet } from '../../../harness/consistency/objects/set.ts';
import { stack } from '../../../harness/consistency/objects/stack.ts';
import { type AnyObject, histories } from './histories.ts';
import { obviouslyLinearizable } from './obvious.ts';
import { get, info, ok, read, write } from './operations.ts';
import { shapes } from './shapes.ts';

const dequeue = { type: 'dequeue' };
const add = (value: number) => ({ type: 'add', value });
const members = { type: 'members' };
const append = (value: string) => ({ type: 'append', value });
const plus = (amount: number) => ({ type: 'add', amount });
const cas = (from: number, to: number) => ({ type: 'cas', from, to });
const appendTo = (value: string) => ({ type: 'append', key: 'x', value });
const acquire = (owner: string) => ({ type: 'acquire', owner });
const release = (owner: string) => ({ type: 'release', owner });

/** The last operation of each is the one that can never be right. */
const cases: readonly [string, AnyObject, History, string][] = [
  ['a value that nobody wrote', register(), [ok('b', [2, 3], read, 12)], 'no operation wrote 12'],
  [
    'a number that is read as a string',
    register(),
    [ok('a', [0, 1], write(4), null), ok('b', [2, 3], read, '4')],
    'no operation wrote "4", but one wrote 4, of another type',
  ],
  [
    'a value that is written later',
    register(),
    [ok('a', [4, 5], write(12), null), ok('b', [2, 3], read, 12)],
    'no operation had written 12 by then',
  ],
  [
    'the value of a compare-and-set that answered no',
    casRegister(0),
    [ok('a', [0, 1], cas(5, 6), false), ok('b', [2, 3], read, 6)],
    'no operation wrote 6',
  ],
  [
    'a compare-and-set that found what only it writes',
    casRegister(0),
    [ok('b', [2, 3], cas(7, 7), true)],
    'no operation wrote 7',
  ],
  ['a key with a value of another', kv, [ok('b', [2, 3], get('x'), 9)], 'no operation wrote 9'],
  [
    'the first value of a store that has another one',
    keyValueStore(5),
    [ok('b', [2, 3], get('x'), null)],
    'no operation wrote null',
  ],
  [
    'a text with a piece that nobody appended',
    kv,
    [
      ok('a', [0, 1], appendTo('ab'), null),
      info('a', 2, appendTo('c')),
      ok('b', [4, 5], get('x'), 'abcab?'),
    ],
    'no operation had written a string starting with "?" there',
  ],
  ['a value that nobody enqueued', queue, [ok('b', [2, 3], dequeue, 7)], 'no operation enqueued 7'],
  [
    'a value that is dequeued twice',
    queue,
    [
      ok('a', [0, 1], { type: 'enqueue', value: 7 }, null),
      ok('b', [2, 5], dequeue, 7),
      ok('c', [2, 5], dequeue, 7),
    ],
    '7 was enqueued once, and already removed',
  ],
  [
    'a value that nobody pushed',
    stack,
    [ok('b', [2, 3], { type: 'pop' }, 7)],
    'no operation pushed 7',
  ],
  [
    'a number that nobody inserted',
    priorityQueue,
    [ok('b', [2, 3], { type: 'removeMin' }, 7)],
    'no operation inserted 7',
  ],
  [
    'an element that nobody added',
    set,
    [info('a', 0, add(1)), ok('b', [2, 3], { type: 'contains', value: 2 }, true)],
    'no operation added 2',
  ],
  [
    'an element that is added later',
    snapshotSet,
    [ok('a', [4, 5], add(2), true), ok('b', [2, 3], members, [2])],
    'no operation had added 2 by then',
  ],
  [
    'a set without an element that was added',
    snapshotSet,
    [ok('a', [0, 1], add(1), null), info('a', 2, add(2)), ok('b', [4, 5], members, [2])],
    '1 had been added before, and no operation removed it',
  ],
  [
    'a count that nothing comes to',
    counter,
    [ok('a', [0, 1], plus(2), null), info('a', 2, plus(3)), ok('b', [4, 5], read, 6)],
    'process b read 6, though the count was at most 5 by then',
  ],
  [
    'a count without what was added before',
    counter,
    [ok('a', [0, 1], plus(2), null), info('a', 2, plus(3)), ok('b', [4, 5], read, 1)],
    'process b read 1, though 2 had been acknowledged',
  ],
  [
    'a release by somebody who never held the lock',
    lock,
    [ok('a', [0, 1], acquire('a'), true), ok('b', [2, 3], release('b'), true)],
    'b had not acquired the lock, and only its holder can release it',
  ],
  [
    'a lock that is granted while another holds it',
    lock,
    [
      ok('a', [0, 1], acquire('a'), true),
      info('a', 6, release('a')),
      ok('b', [2, 5], acquire('b'), true),
    ],
    'a held the lock, and had not begun to release it',
  ],
  [
    'a token below an earlier one',
    fencingLock(),
    [ok('a', [0, 1], acquire('a'), 8), ok('b', [2, 3], acquire('b'), 3)],
    'token 3 was granted after token 8',
  ],
  [
    'a token that is granted twice',
    fencingLock(),
    [ok('a', [0, 3], acquire('a'), 8), ok('b', [2, 3], acquire('b'), 8)],
    'token 8 was granted twice',
  ],
  [
    'an entry that nobody appended',
    log(),
    [ok('a', [0, 1], append('x'), 0), ok('b', [2, 3], { type: 'read', position: 0 }, 'y')],
    'no operation appended y',
  ],
  [
    'an entry beyond the end',
    log(),
    [ok('a', [0, 1], append('x'), 0), ok('b', [2, 3], { type: 'read', position: 1 }, 'x')],
    'the log had 1 entries by then',
  ],
  [
    'balances with another total',
    bank({ a: 5, b: 5 }),
    [ok('b', [2, 3], { type: 'balances' }, { a: 5, b: 6 })],
    'the balances add up to 11, but transfers preserve a total of 10',
  ],
];

describe('one operation that can never be right', () => {
  it.each(cases)('is found and told alone: %s', (_, object, history, why) => {
    const verdict = checkLinearizable(history, object);
    expect(verdict).toMatchObject({ verdict: 'violation', stuck: history.length - 1 });
    expect((verdict as Violation).impossible?.why).toBe(why);
    expect(explainViolation(history, object, verdict as Violation).replaceAll('\n', ' ')).toContain(
      `: ${why}.`,
    );
    expect(obviouslyLinearizable(history, object)).toBe(false);
  });

  it('may have been there at first only if nobody had written before', () => {
    const wrong = ok('b', [4, 5], read, 12);
    const initiallyOf = (history: History) =>
      (checkLinearizable(history, register()) as Violation).impossible?.initially?.value;
    expect(initiallyOf([wrong])).toBe(12);
    expect(initiallyOf([ok('a', [0, 4], write(1), null), wrong])).toBe(12);
    expect(initiallyOf([ok('a', [0, 1], write(1), null), wrong])).toBeUndefined();
  });

  it('is found at once in a long history with operations of unknown outcome', () => {
    const long = Array.from({ length: 5000 }, (_, at): Operation => {
      const times: [number, number] = [3 * at, 3 * at + 40];
      if (at % 20 === 0) return info(`u${at}`, 3 * at, write(at % 5));
      return ok(`p${at % 15}`, times, write(at % 5), null);
    });
    const wrong = ok('r', [7000, 7001], read, 12);
    const verdict = checkLinearizable([...long, wrong], casRegister(), { stepsMax: 10_000 });
    expect(verdict).toMatchObject({ verdict: 'violation', impossible: { operation: 5000 } });
  });

  it('is impossible by the definition, however the others were answered', () => {
    const shaped = fc
      .constantFrom(...shapes)
      .chain((shape) => histories(shape).map((history) => ({ history, object: shape.object })));
    let found = 0;
    fc.assert(
      fc.property(shaped, ({ history, object }) => {
        // A diagnosis may rely on the answers of others (diagnose.test.ts).
        const { diagnose: _, ...undiagnosed } = object;
        const verdict = checkLinearizable(history, undiagnosed);
        if (verdict.verdict !== 'violation' || verdict.impossible === undefined) return;
        found++;
        const { operation, together = [] } = verdict.impossible;
        const part = verdict.operations.map((index) =>
          forgotten(history[index]!, index === operation || together.includes(index)),
        );
        expect(obviouslyLinearizable(part, answeredAnyhow(object))).toBe(false);
      }),
      { numRuns: 3000, seed: 8 },
    );
    expect(found).toBeGreaterThan(300);
  });
});

/** Answers are forgotten, but for those that say that nothing was done. */
function forgotten(operation: Operation, isKept: boolean): Operation {
  const { input, output, outcome } = operation;
  const isTold = isKept || outcome !== 'ok' || output === false;
  return { ...operation, input: { input, isTold }, ...(!isTold && { output: 'any' }) };
}

function answeredAnyhow(object: AnyObject): AnyObject {
  return {
    ...object,
    apply: (state, { input, isTold }) =>
      object
        .apply(state, input)
        .filter(({ output }) => isTold || output !== false)
        .map((answer) => (isTold ? answer : { ...answer, output: 'any' })),
  };
}
