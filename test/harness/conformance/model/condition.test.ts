/**
 * A condition checks a finished run as a whole. Its failures are shrunk and reported like any
 * other.
 */
import { describe, expect, it } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import type { Condition } from '../../../../harness/conformance/model/condition.ts';
import { tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

describe('a condition', () => {
  const fewer: Condition = {
    name: 'modesty',
    judge({ world, steps }) {
      expect(steps.length).toBe(world.time);
      const answered = world.history.filter(({ outcome }) => outcome?.type === 'ok').length;
      if (answered < 2) return { verdict: 'ok' };
      return { verdict: 'violation', broken: 'modest', words: `${answered} were\nanswered` };
    },
  };

  it('checks the whole run, and its finding is shrunk and reported with its own message', () => {
    const failure = replay(
      tallyModel({ model: { condition: fewer } }),
      tallySpec('replay'),
    ).failure;
    expect(failure).toMatchObject({
      kind: 'condition',
      name: 'modesty',
      summary: 'the client history violates the condition "modest"',
      guilty: { party: 'consistency only' },
    });
    expect(failure?.events.length).toBe(6);
    expect(failure?.story).toContain('2 were\n  answered');
  });

  it('that cannot decide makes the verdict unknown', () => {
    const condition: Condition = {
      name: 'modesty',
      judge: () => ({ verdict: 'unknown', reason: 'no time' }),
    };
    const model = tallyModel({ model: { condition } });
    expect(replay(model, tallySpec('replay'), { histories: 8 }).verdict).toBe('unknown');
  });

  it('makes operations count as checked, without an object', () => {
    const { object: _, ...model } = tallyModel({});
    const judged = (condition?: Condition) =>
      replay(condition === undefined ? model : { ...model, condition }, tallySpec('replay'), {
        histories: 8,
      }).operations;
    expect(judged({ name: 'nothing', judge: () => ({ verdict: 'ok' }) })).toBeGreaterThan(0);
    expect(judged()).toBe(0);
  });
});
