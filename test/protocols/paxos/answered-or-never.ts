/** A condition that is stronger than linearizability. */
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { toHistory } from '../../../harness/conformance/run/operations.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';

/** The history as a client sees it that treats a missing reply as a failure. */
export const answeredOrNever: Condition = {
  name: 'answered or never done',
  judge({ world }) {
    const answered = toHistory(world.history).filter(({ outcome }) => outcome === 'ok');
    if (checkLinearizable(answered, kv).verdict === 'ok') return { verdict: 'ok' };
    return { verdict: 'violation', broken: 'answered or never done', words: '' };
  },
};
