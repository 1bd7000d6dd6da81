/** The next stronger condition fails: a write without an answer may take effect later, in either store. */
import { expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/condition.ts';
import { toHistory } from '../../../harness/conformance/replay/operations.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { model } from '../../../models/live-migration/model.ts';
import { brokenByChance } from '../../generated-history.ts';

const condition: Condition = {
  name: 'free of writes without an answer',
  judge: ({ world }) => {
    const answered = toHistory(world.history).filter(({ outcome }) => outcome === 'ok');
    return checkLinearizable(answered, kv).verdict === 'violation'
      ? { verdict: 'violation', broken: 'free of them', words: 'such a write was read' }
      : { verdict: 'ok' };
  },
};

test('a write without an answer may have happened: a generated history shows it', () => {
  expect(brokenByChance(model.replay, condition)).toBe('free of them');
});
