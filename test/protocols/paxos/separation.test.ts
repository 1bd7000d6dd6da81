/**
 * The next stronger condition fails: a request without an answer may have been done, and a
 * generated history shows it.
 */
import { expect, test } from 'vitest';
import { model } from '../../../models/paxos/model.ts';
import { brokenByChance } from '../../generated-history.ts';
import { answeredOrNever } from './answered-or-never.ts';

test('a request that was never answered can have been done', () => {
  const crashable = model.replay.protocol.clients;
  const scope = { ...model.replay, faults: ['crash'] as const, crashable, crashesMax: 4 };
  expect(brokenByChance(scope, answeredOrNever)).toBe('answered or never done');
});
