/**
 * The callers' condition rejects wrong histories, and the next stronger condition does not hold.
 */
import { expect, test } from 'vitest';
import type { Condition, FinishedRun } from '../../../harness/conformance/model/condition.ts';
import type { RecordedOperation } from '../../../harness/simulation/world.ts';
import type { Message } from '../../../impl/circuit-breaker/message.ts';
import { accurateResults } from '../../../models/circuit-breaker/condition.ts';
import { model } from '../../../models/circuit-breaker/model.ts';
import { failingIn } from '../../../models/circuit-breaker/scopes.ts';
import { brokenByChance } from '../../generated-history.ts';

type Seen = readonly [body: string, shard: string, outcome: 'ok' | 'failed' | 'rejected'];

/** One call after another; `requests`: the calls that the service received. */
function judge(seen: readonly Seen[], requests: readonly string[] = [], output?: string) {
  const history = seen.map(([body, shard, result], index): RecordedOperation => {
    const entry = { process: 'alice', operation: { shard, body }, invoke: 2 * index };
    if (result === 'failed') return { ...entry, outcome: { type: 'info', reason: result } };
    const outcome =
      result === 'ok'
        ? ({ type: 'ok', output: output ?? body } as const)
        : ({ type: 'fail', reason: result } as const);
    return { ...entry, return: 2 * index + 1, outcome };
  });
  const everSent = requests.map((body) => ({ type: 'Request', body }));
  const world = { protocol: model.replay.protocol, network: { everSent }, history };
  const verdict = accurateResults.judge({ world, steps: [] } as unknown as FinishedRun);
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
}

const first: Seen = ['c1', 'orders', 'failed'];
const second: Seen = ['c2', 'orders', 'failed'];
const third: Seen = ['c3', 'orders', 'rejected'];

test('a call may be rejected after as many failures of its shard as open the circuit', () => {
  expect(judge([first, second, third])).toBe('ok');
  expect(judge([first, third])).toBe('a rejection follows failures of the same shard');
});

test('a call may not be rejected for failures of another shard, or for later ones', () => {
  const other: Seen = ['c3', 'users', 'rejected'];
  expect(judge([first, second, other])).toBe('a rejection follows failures of the same shard');
  expect(judge([third, first, second])).toBe('a rejection follows failures of the same shard');
});

test('a call that was rejected has not reached the service', () => {
  expect(judge([first, second, third], ['c3'])).toBe('rejected means not served');
});

test('a reply to another call is a violation', () => {
  expect(judge([['c1', 'orders', 'ok']])).toBe('ok');
  expect(judge([['c1', 'orders', 'ok']], [], 'c2')).toBe('each caller gets its own reply');
});

/** The next stronger condition. */
const onlyFailing: Condition = {
  name: 'a breaker that rejects calls to failing shards only',
  judge({ steps }) {
    const isWrong = steps.some(({ event, effects, before }) => {
      const message = event.type === 'deliver' ? (event.message as Message) : undefined;
      if (message?.type !== 'Ask' || failingIn(before).has(message.shard)) return false;
      return effects.some((effect) => effect.kind === 'send' && effect.message.type === 'Answer');
    });
    if (!isWrong) return { verdict: 'ok' };
    return { verdict: 'violation', broken: 'only failing shards are rejected', words: '' };
  },
};

test('the next stronger condition fails in a generated history: a healthy shard can be rejected', () => {
  expect(brokenByChance(model.replay, onlyFailing)).toBe('only failing shards are rejected');
});
