/**
 * What callers rely on. A caller that gets `ok` has the answer to their own call. A call that was rejected has not been served, and there
 * was a reason: calls to the same shard had failed. The condition never looks into the breaker.
 */
import type { Condition, ConditionVerdict, RecordedOperation, World } from 'lockstep/model';
import type { Operation } from '../../impl/circuit-breaker/message.ts';
import { sceneOf, sent } from './scene.ts';

export const honestBreaker: Condition = {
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
    return violation('everybody gets their own answer', `${body} was told ${entry.outcome.output}`);
  if (entry.outcome?.type !== 'fail') return undefined;
  if (sent(world, 'Request').some((request) => request.body === body))
    return violation('rejected means not served', `${body} was rejected, and sent to the service`);
  const { threshold } = sceneOf(world).limits;
  const failed = world.history.filter((other) => mayHaveFailed(other, entry)).length;
  if (failed >= threshold) return undefined;
  const words = `${body} to ${shard} was rejected after ${failed} failures there, not ${threshold}`;
  return violation('no shard is cut off for another', words);
}

function violation(broken: string, words: string): ConditionVerdict {
  return { verdict: 'violation', broken, words };
}

/** A call to the same shard that began before the other one was rejected. The breaker knows of a failure before its caller does. */
function mayHaveFailed(other: RecordedOperation, rejected: RecordedOperation): boolean {
  if ((other.operation as Operation).shard !== (rejected.operation as Operation).shard)
    return false;
  if (other.invoke >= (rejected.return as number)) return false;
  return other.outcome === undefined || other.outcome.type === 'info';
}
