import { describe, expect, test } from 'vitest';
import type { History, Operation, OutcomeType } from '../../../harness/consistency/history.ts';
import { type LevelName, transactionalLevels } from '../../../harness/consistency/levels.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import type { AnyObject } from '../../../harness/consistency/linearizability/steps.ts';
import { counter } from '../../../harness/consistency/objects/counter.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { register } from '../../../harness/consistency/objects/register.ts';
import { snapshotSet } from '../../../harness/consistency/objects/set.ts';
import { isSameAnswer } from '../../../harness/consistency/plain.ts';
import { judgeTransactions } from '../../../harness/consistency/transactions/judge.ts';
import type { Access } from '../../../harness/consistency/transactions/transactions.ts';
import {
  type Checker,
  mergeVacuity,
  type Vacuity,
  VacuityCheck,
} from '../../../harness/consistency/vacuity/vacuity.ts';
import {
  kinds,
  randomFrom,
  searchedKinds,
  smallHistory,
} from '../../../scripts/dev/fuzz-consistency/generate.ts';
import { cases } from '../../effort.ts';

type Call = readonly [input: unknown, output?: unknown, outcome?: OutcomeType];

const serial = (calls: readonly Call[]): History =>
  calls.map(([input, output = null, outcome = 'ok'], at) => ({
    process: `p${at}`,
    input,
    outcome,
    invoke: 2 * at,
    return: outcome === 'info' ? Infinity : 2 * at + 1,
    ...(outcome === 'ok' && { output }),
  }));
const word = (result: Vacuity): string => ('lack' in result ? result.lack : result.verdict);
const resultOf = (checker: Checker, calls: readonly Call[]): string =>
  word(new VacuityCheck().add(serial(calls), checker).result);
const own = (initial: unknown, apply: AnyObject['apply']): AnyObject => ({
  name: 'own',
  initial,
  apply,
  key: JSON.stringify,
  describe: String,
});
const write = (value: number): unknown => ({ type: 'write', value });
const read = { type: 'read' };

describe('with an object', () => {
  const cell = own(0, (state, { type, value }) => [
    type === 'read' ? { state, output: state } : { state: value, output: 'stored' },
  ]);
  const gate = own(false, (isOpen, { type }) =>
    type === 'open' || isOpen ? [{ state: true, output: null }] : [],
  );
  const memo = own([], (seen, { key }) => [{ state: [...seen, key], output: `value of ${key}` }]);
  test.each<[string, AnyObject, Call[], string]>([
    ['no operations', register(), [], 'operations'],
    ['only failures', register(), [[write(1), null, 'fail']], 'success'],
    ['only reads', register(), [[read]], 'update'],
    ['only writes', register(), [[write(1)], [write(2)]], 'observation'],
    ['failed reads', register(), [[write(1)], [read, null, 'fail']], 'observation'],
    ['failed writes', register(), [[write(1), null, 'fail'], [read]], 'acknowledgement'],
    [
      'unseen writes that time out',
      register(),
      [[write(1), null, 'info'], [read]],
      'acknowledgement',
    ],
    [
      'a seen write that timed out',
      register(),
      [
        [write(1), null, 'info'],
        [read, 1],
      ],
      'could-fail',
    ],
    ['a read before the write', register(), [[read], [write(1)]], 'observation'],
    [
      'a read of another key',
      kv,
      [[{ type: 'put', key: 'x', value: 'a' }], [{ type: 'get', key: 'y' }]],
      'observation',
    ],
    [
      'updates that cancel',
      counter,
      [[{ type: 'add', amount: 1 }], [{ type: 'add', amount: -1 }], [read, 0]],
      'could-fail',
    ],
    [
      'constant acknowledgements',
      cell,
      [
        [write(1), 'stored'],
        [write(2), 'stored'],
      ],
      'observation',
    ],
    [
      'a read of a value written twice',
      cell,
      [
        [write(1), 'stored'],
        [write(1), 'stored'],
        [read, 1],
      ],
      'could-fail',
    ],
    [
      'a call that could have blocked',
      gate,
      [[{ type: 'open' }], [{ type: 'open' }], [{ type: 'pass' }]],
      'could-fail',
    ],
    [
      'outputs computed from the arguments',
      memo,
      [
        [{ key: 1 }, 'value of 1'],
        [{ key: 2 }, 'value of 2'],
      ],
      'could-fail',
    ],
  ])('%s', (_, object, calls, expected) => {
    expect(checkLinearizable(serial(calls), object).verdict).toBe('ok');
    expect(resultOf({ object }, calls)).toBe(expected);
  });

  test('the given check decides, and one without a verdict leaves the question open', () => {
    const calls: Call[] = [[write(1)], [read, 1]];
    const answering = (verdict: string): string =>
      resultOf({ object: register(), check: () => ({ verdict }) }, calls);
    expect(['ok', 'unknown', 'violation'].map(answering)).toEqual([
      'rejection',
      'undecided',
      'could-fail',
    ]);
  });

  test('one useful history among many suffices, in any order of merging', () => {
    const results = [[[write(1)]], [[read]], [[write(1)], [read, 1]]].map(
      (calls) =>
        new VacuityCheck().add(serial(calls as unknown as Call[]), { object: register() }).result,
    );
    expect(word(results.slice(0, 2).reduce(mergeVacuity))).toBe('observation');
    expect(word(results.reduce(mergeVacuity))).toBe('could-fail');
    expect(word(results.reduceRight(mergeVacuity))).toBe('could-fail');
  });

  test('a long history is decided without giving it to the checker again', () => {
    const adds = Array.from({ length: 20_000 }, (_, value): Call => [{ type: 'add', value }]);
    let given = 0;
    const check = (spoiled: History): { verdict: string } => {
      given += spoiled.length;
      return checkLinearizable(spoiled, snapshotSet);
    };
    const members = { type: 'members' };
    expect(resultOf({ object: snapshotSet, check }, [...adds, [members, null, 'fail']])).toBe(
      'observation',
    );
    expect(resultOf({ object: snapshotSet, check }, [...adds, [members, [0, 1]]])).toBe(
      'could-fail',
    );
    expect(given).toBeLessThan(adds.length / 20);
  });

  test('no history is vacuous in which lost or reordered updates could have shown', () => {
    const outputsAfter = (
      object: AnyObject,
      state: unknown,
      updates: History,
      one: Operation,
    ): unknown[] => [
      ...object.apply(state, one.input, one).map(({ output }) => output),
      ...updates.flatMap((update) =>
        object
          .apply(state, update.input, update)
          .filter(({ output }) => isSameAnswer(output, update.output))
          .flatMap((next) =>
            outputsAfter(
              object,
              next.state,
              updates.filter((other) => other !== update),
              one,
            ),
          ),
      ),
    ];
    /** The histories in which one operation has an output that other updates would have given. */
    function* withOtherOutputs(object: AnyObject, history: History): Generator<History> {
      const successes = history.filter(({ outcome }) => outcome === 'ok');
      for (const changed of successes) {
        const updates = successes.filter(
          (update) =>
            update !== changed &&
            update.invoke <= changed.return &&
            !object.isRead?.(update.input, update.output),
        );
        for (const output of outputsAfter(object, object.initial, updates, changed))
          if (!isSameAnswer(output, changed.output))
            yield history.with(history.indexOf(changed), { ...changed, output });
      }
    }
    let vacuous = 0;
    for (const kind of [...kinds, ...searchedKinds])
      for (let seed = 0; seed < cases(300, 100); seed++) {
        const { object } = kind;
        const history = smallHistory(kind, randomFrom(seed)).slice(0, 5);
        if (checkLinearizable(history, object).verdict !== 'ok') continue;
        if (new VacuityCheck().add(history, { object }).isSettled) continue;
        vacuous++;
        for (const spoiled of withOtherOutputs(object, history))
          expect(checkLinearizable(spoiled, object).verdict, `${kind.name} ${seed}`).toBe('ok');
      }
    expect(vacuous).toBeGreaterThan(100);
  });
});

describe('without an object', () => {
  const proposals: Call[] = [
    ['a', 'a'],
    ['b', 'a'],
  ];
  test('a check of agreement could fail, although all outputs are equal', () => {
    const check = (history: History): { verdict: string } => ({
      verdict: new Set(history.map(({ output }) => output)).size > 1 ? 'violation' : 'ok',
    });
    expect(resultOf({ check }, proposals)).toBe('could-fail');
  });

  test('a check that accepts everything is vacuous, unless the budget ends first', () => {
    const check = (): { verdict: string } => ({ verdict: 'ok' });
    expect(resultOf({ check }, proposals)).toBe('rejection');
    expect(resultOf({ check }, Array(100).fill(proposals).flat())).toBe('undecided');
  });

  test('a check that throws decides nothing', () => {
    expect(resultOf({ check: () => JSON.parse('') }, proposals)).toBe('undecided');
  });
});

describe.each(Object.keys(transactionalLevels) as LevelName[])('transactions at %s', (level) => {
  const ofTransactions = (...all: readonly (readonly [Access, OutcomeType?])[]): string => {
    const transactions = serial(
      all.map(([access, outcome]) => [access, null, outcome ?? 'ok']),
    ).map((one) => ({ ...one, accesses: [one.input as Access] }));
    const { result } = new VacuityCheck().addTransactions(
      { model: 'list-append', transactions },
      (spoiled) => judgeTransactions(spoiled, { only: [level] }).levels[level],
    );
    return word(result);
  };
  const append: Access = { type: 'append', key: 'x', value: 1 };
  const reading = (key: string, value: number[]): Access => ({ type: 'read', key, value });

  test('need a committed read of a key with a committed write', () => {
    expect(ofTransactions([append], [{ type: 'read', key: 'x' }, 'fail'])).toBe('observation');
    expect(ofTransactions([append], [reading('y', [])])).toBe('observation');
    expect(ofTransactions([append, 'fail'], [reading('x', [])])).toBe('acknowledgement');
    expect(ofTransactions([append], [reading('x', [1])])).toBe('could-fail');
    expect(ofTransactions([append], [reading('x', [])])).toBe('could-fail');
  });
});
