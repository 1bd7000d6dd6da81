import { describe, expect, it } from 'vitest';
import type { Operation } from '../../../../harness/consistency/history.ts';
import { judgeReplicated } from '../../../../harness/consistency/replicated/replicated-history.ts';

let clock = 0;
const op = (process: string, input: object, output: object): Operation => ({
  process,
  input,
  output,
  invoke: clock++,
  return: clock++,
  outcome: 'ok',
});
const add = (elem: number, id: string) => ({ type: 'add', elem, id });
const read = { type: 'read' };

describe('a recorded history of a replicated set', () => {
  const added = [op('a', add(1, 'a1'), { saw: [] }), op('b', add(2, 'b1'), { saw: [] })];
  const verdict = (...more: Operation[]) => judgeReplicated([...added, ...more], 'add-wins-set');

  it('is ok where all who saw the same were told the same', () => {
    const both = { saw: ['a1', 'b1'], value: [1, 2] };
    expect(verdict(op('a', read, both), op('b', read, both))).toEqual({ verdict: 'ok' });
    expect(verdict(op('a', read, { saw: ['a1'], value: [1] }))).toEqual({ verdict: 'ok' });
  });

  it('is a violation where somebody was told what is not in what it saw, or forgot', () => {
    expect(verdict(op('a', read, { saw: ['a1', 'b1'], value: [1] }))).toMatchObject({
      verdict: 'violation',
    });
    const forgetful = [...added, op('a', read, { saw: ['b1'], value: [2] })];
    expect(judgeReplicated(forgetful, 'add-wins-set')).toEqual({ verdict: 'ok' });
    expect(judgeReplicated(forgetful, 'add-wins-set', { isCausal: true })).toMatchObject({
      verdict: 'violation',
      errorText: 'session a does not see a1 any more',
    });
  });

  it('takes the elements in any order, and the lines too', () => {
    const reads = [
      [1, 2],
      [2, 1],
    ].map((value) => op('a', read, { saw: ['a1', 'b1'], value }));
    const history = [...added, ...reads].toReversed();
    expect(judgeReplicated(history, 'add-wins-set', { isCausal: true })).toEqual({ verdict: 'ok' });
  });

  it('has no verdict once the time is up', () => {
    const history = [...added, op('a', read, { saw: ['a1'], value: [1] })];
    expect(judgeReplicated(history, 'add-wins-set', { millisMax: 0 })).toMatchObject({
      verdict: 'unknown',
    });
  });

  it('has no verdict where an update of unknown outcome was seen', () => {
    const open: Operation = {
      process: 'c',
      input: add(3, 'c1'),
      invoke: 1,
      return: Number.POSITIVE_INFINITY,
      outcome: 'info',
    };
    expect(verdict(open, op('a', read, { saw: ['a1', 'c1'], value: [1, 3] }))).toMatchObject({
      verdict: 'unknown',
    });
  });

  it('is refused where an answer does not tell what it saw', () => {
    expect(verdict(op('a', read, { value: [] }))).toContain('operation 2: output must list');
    expect(verdict(op('a', { kind: 'read' }, { saw: [] }))).toContain('operation 2: input');
  });
});

it('a register that the last writer wins needs stamps, from the operation or from its answer', () => {
  const write = (process: string, value: number, id: string, stamp: number) =>
    op(process, { type: 'write', value, id }, { saw: [], stamp: [stamp, process] });
  const writes = [write('a', 1, 'a1', 1), write('b', 2, 'b1', 2)];
  const told = (value: number) =>
    judgeReplicated([...writes, op('a', read, { saw: ['a1', 'b1'], value })], 'last-writer-wins');
  expect(told(2)).toEqual({ verdict: 'ok' });
  expect(told(1)).toMatchObject({ verdict: 'violation' });
});

it('wall clocks may order writes against visibility, except at the causal level', () => {
  const history = [
    op('a', { type: 'write', value: 1, id: 'a1', stamp: [9] }, { saw: [] }),
    op('b', { type: 'write', value: 2, id: 'b1', stamp: [4] }, { saw: ['a1'] }),
    op('b', read, { saw: ['a1', 'b1'], value: 1 }),
  ];
  expect(judgeReplicated(history, 'last-writer-wins')).toEqual({ verdict: 'ok' });
  expect(judgeReplicated(history, 'last-writer-wins', { isCausal: true })).toMatchObject({
    verdict: 'violation',
  });
});

it('a list keeps an element behind its deleted predecessor', () => {
  const insert = (elem: string, after: string, saw: string[]) =>
    op(elem, { type: 'insert', elem, after, id: elem }, { saw });
  const history = [
    insert('p', '', []),
    insert('q', 'p', ['p']),
    insert('r', 'q', ['p', 'q']),
    op('r', { type: 'delete', target: 'q', id: 'd' }, { saw: ['p', 'q', 'r'] }),
  ];
  const told = (value: string[]) =>
    judgeReplicated(
      [...history, op('s', read, { saw: ['p', 'q', 'r', 'd'], value })],
      'replicated-list',
    );
  expect(told(['p', 'r'])).toEqual({ verdict: 'ok' });
  expect(told(['r', 'p'])).toMatchObject({ verdict: 'violation' });
});

it.each([
  ['replicated-counter', { type: 'increment', id: 'u' }, 'increment needs `amount`'],
  ['replicated-counter', { type: 'increment', amount: 1 }, 'an update needs an `id`'],
  ['last-writer-wins', { type: 'write', value: 1, id: 'u' }, 'a write needs a `stamp`'],
  ['add-wins-set', { type: 'insert', elem: 1, id: 'u' }, 'there is no update insert'],
] as const)('a %s refuses the update %j', (name, input, message) => {
  expect(judgeReplicated([op('a', input, { saw: [] })], name)).toContain(message);
});
