/** The rows of a report that show how the observed state has changed. */
import { expect, test } from 'vitest';
import { changesOf, snapshotOf } from '../../concurrent/run/snapshot.ts';

test('only the changed entry of a map is shown, even if its keys are objects', () => {
  const forward = ['a', 'b'];
  const backward = ['b', 'a'];
  const sent = new Map([
    [forward, 0],
    [backward, 0],
  ]);
  const before = snapshotOf({ sent }, undefined);
  sent.set(backward, 1);
  const after = snapshotOf({ sent }, before);
  expect(changesOf(before, after)).toBe("sent[[ 'b', 'a' ]] = 1");
});
