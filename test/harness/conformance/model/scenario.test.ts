import { describe, expect, test } from 'vitest';
import {
  allChecks,
  crash,
  type FinishedRun,
  heal,
  reboot,
  restart,
  scenario,
  textIs,
} from '../../../../harness/model-api.ts';

const run = { steps: [] } as unknown as FinishedRun;
const twoParts = () => 'alice ok; 2 sent';

describe('a scenario built as a chain', () => {
  test('has its events in order, with lists flattened', () => {
    const move = () => [heal];
    const built = scenario('reboot').from('a paper').play(heal, reboot('a')).settle().play(move);
    expect(built).toMatchObject({ name: 'reboot', source: 'a paper' });
    expect(built.events).toEqual([heal, crash('a'), restart('a'), 'settle', move]);
    expect(built.wrong(run)).toBeUndefined();
  });

  test('is not changed by the scenarios that extend it', () => {
    const start = scenario('start').play(heal);
    start.play(crash('a')).check(() => 'fails');
    expect([start.events, start.wrong(run)]).toEqual([[heal], undefined]);
  });

  test('keeps every assertion, and reports the first that fails', () => {
    const passing = scenario('checks').expect(twoParts, 'alice ok', '2 sent');
    expect(passing.wrong(run)).toBeUndefined();
    const failing = passing
      .check(
        () => undefined,
        () => 'first',
      )
      .check(() => 'second');
    expect(failing.wrong(run)).toBe('first');
    expect(failing.play(heal).expect(twoParts, twoParts()).wrong(run)).toBe('first');
  });

  test('reports the expected and the actual text', () => {
    expect(scenario('text').expect(twoParts, 'alice ok').wrong(run)).toBe(
      "expected 'alice ok', but got 'alice ok; 2 sent'",
    );
  });
});

test('an empty description of a problem is still a failure', () => {
  expect(allChecks(() => '', textIs(twoParts, twoParts()))(run)).toBe('it does not hold');
});
