/**
 * The next stronger condition fails: snapshot isolation is not serializable, and generated histories show it. That they are strict
 * serializable in the other modes is checked by replay.
 */
import { expect, test } from 'vitest';
import { isolation } from '../../../models/snapshot-isolation/isolation.ts';
import { model } from '../../../models/snapshot-isolation/model.ts';
import { brokenByChance } from '../../generated-history.ts';

/** Each mode is checked at its own level, except SI, which is checked at a stronger one. */
const stronger = isolation({
  OCC: 'strict-serializable',
  SI: 'serializable',
  SSI: 'strict-serializable',
});

test('under SI a generated history is not serializable', () => {
  expect(brokenByChance(model.replay, stronger)).toBe('serializable');
});
