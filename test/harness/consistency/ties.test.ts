import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { History } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { register } from '../../../harness/consistency/objects/register.ts';
import { untied } from '../../../harness/consistency/ties.ts';
import { validateHistory } from '../../../harness/consistency/validate.ts';
import { histories } from './histories.ts';
import { ok, read, write } from './operations.ts';
import { shapes } from './shapes.ts';

const shape = shapes.find(({ object }) => object.name === 'register')!;
const judge = (history: History) => checkLinearizable(history, register()).verdict;

describe('operations that end and begin in one tick of the clock', () => {
  it('keep the order of their process, and none between processes', () => {
    const tied = [
      ok('a', [0, 3], write(1), null),
      ok('a', [3, 4], read, null),
      ok('b', [4, 4], read, 1),
    ];
    const { history, loose } = untied(tied);
    expect(loose).toBeUndefined();
    expect(validateHistory(history)).toEqual([]);
    expect(judge(history)).toBe('violation');
    expect(
      judge(untied([tied[0]!, ok('a', [3, 4], read, 1), ok('b', [3, 3], read, null)]).history),
    ).toBe('ok');
  });

  it('leave open who was first, where two processes go on in one tick', () => {
    const tied = [
      ok('a', [0, 3], write(1), null),
      ok('b', [0, 3], write(2), null),
      ok('a', [3, 5], read, 2),
      ok('b', [3, 5], read, 1),
    ];
    const { history, loose } = untied(tied);
    expect(validateHistory(history)).toEqual([]);
    expect(loose).toBeDefined();
  });

  it('are untied only where there are ties', () => {
    fc.assert(
      fc.property(histories(shape), (history) => {
        expect(untied(history).history).toBe(history);
      }),
      { numRuns: 100, seed: 4 },
    );
  });

  /**
   * A fine clock made coarse: what was linearizable must not become a violation that is called
   * certain.
   */
  it('never make a violation of what was none', () => {
    let chosen = 0;
    fc.assert(
      fc.property(histories(shape), fc.integer({ min: 2, max: 40 }), (fine, tick) => {
        if (judge(fine) !== 'ok') return;
        const coarse = fine.map((one) => ({
          ...one,
          invoke: Math.floor(one.invoke / tick),
          return: Math.floor(one.return / tick),
        }));
        const { history, loose } = untied(coarse);
        if (loose !== undefined) chosen++;
        const judged = (loose ?? history).map((one, at) => ({ ...one, process: String(at) }));
        expect(checkLinearizable(judged, register()).verdict).toBe('ok');
      }),
      { numRuns: 900, seed: 4 },
    );
    expect(chosen).toBeGreaterThan(10);
  });
});
