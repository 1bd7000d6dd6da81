/**
 * The condition that callers rely on. `ok` carries the reply to the caller's own call. A rejected
 * call never reached the service, and enough calls to the same shard had failed before. The
 * condition does not read the breaker's state.
 */
import {
  type Condition,
  type ConditionVerdict,
  type RecordedOperation,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/circuit-breaker/message.ts';
import { everSent, type Setup } from './scopes.ts';

export const accurateResults: Condition = {
  name: 'accurate, with rejections only after failures',
  judge({ world }) {
    for (const entry of world.history) {
      const verdict = judgeEntry(world, entry);
      if (verdict !== undefined) return verdict;
    }
    return { verdict: 'ok' };
  },
};

function judgeEntry(world: World, entry: RecordedOperation): ConditionVerdict | undefined {
  const { shard, body } = entry.operation as Operation;
  if (entry.outcome?.type === 'ok' && entry.outcome.output !== body)
    return violation('each caller gets its own reply', `${body} returned ${entry.outcome.output}`);
  if (entry.outcome?.type !== 'fail') return undefined;
  if (everSent(world, 'Request').some((request) => request.body === body))
    return violation('rejected means not served', `${body} was rejected, and sent to the service`);
  const { threshold } = setupOf<Setup>(world).limits;
  const failed = world.history.filter((other) => mayHaveFailed(other, entry)).length;
  if (failed >= threshold) return undefined;
  const words = `${body} to ${shard} was rejected after ${failed} failures there, not ${threshold}`;
  return violation('a rejection follows failures of the same shard', words);
}

function violation(broken: string, words: string): ConditionVerdict {
  return { verdict: 'violation', broken, words };
}

/**
 * A call to the same shard that began before the other one was rejected. The breaker knows of a
 * failure before its caller does.
 */
function mayHaveFailed(other: RecordedOperation, rejected: RecordedOperation): boolean {
  if ((other.operation as Operation).shard !== (rejected.operation as Operation).shard)
    return false;
  if (other.invoke >= (rejected.return as number)) return false;
  return other.outcome === undefined || other.outcome.type === 'info';
}
