/**
 * The sequential object rejects lost updates and duplicated requests, and nothing else. Invalid
 * options are refused.
 */
import { expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { toHistory } from '../../../harness/conformance/run/operations.ts';
import type { Operation } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { http } from '../../../impl/http/http.ts';
import type { Request, Response } from '../../../impl/http/message.ts';
import { model } from '../../../models/http/model.ts';
import { resourcesOf } from '../../../models/http/resources.ts';
import { clients, server } from '../../../models/http/scope.ts';
import { brokenByChance } from '../../generated-history.ts';

const resources = resourcesOf({ hasLifecycle: false });

type Seen = readonly [request: Request, output?: Response];

/** Sequential operations of different processes. One without an output has an unknown outcome. */
function verdictOf(...seen: readonly Seen[]): string {
  const history = seen.map(([input, output], index): Operation => {
    const begun = { process: `p${index}`, input, invoke: 2 * index };
    if (output === undefined) return { ...begun, outcome: 'info', return: Infinity };
    return { ...begun, outcome: 'ok', return: 2 * index + 1, output };
  });
  return checkLinearizable(history, resources).verdict;
}

const post: Request = { method: 'POST', path: 'a', body: 'milk' };
const put = (body: string): Request => ({ method: 'PUT', path: 'a', ifMatch: '"0"', body });
const read = (version: number, ...body: readonly string[]): Seen => [
  { method: 'GET', path: 'a' },
  { status: 200, etag: `"${version}"`, body },
];

test('a POST without a response takes effect at most once', () => {
  expect(verdictOf([post], read(0))).toBe('ok');
  expect(verdictOf([post], read(1, 'milk'))).toBe('ok');
  expect(verdictOf([post], read(2, 'milk', 'milk'))).toBe('violation');
});

test('of two changes with the same ETag one is refused', () => {
  const first: Seen = [put('milk'), { status: 200, etag: '"1"' }];
  expect(verdictOf(first, [put('eggs'), { status: 412 }], read(1, 'milk'))).toBe('ok');
  expect(verdictOf(first, [put('eggs'), { status: 200, etag: '"2"' }])).toBe('violation');
});

test('a PUT whose precondition holds must not be refused', () => {
  expect(verdictOf([put('milk'), { status: 412 }])).toBe('violation');
});

/** A request without a response has no effect. */
const onlyIfAnswered: Condition = {
  name: 'no effect without a response',
  judge({ world }) {
    const history = toHistory(world.history).filter(({ outcome }) => outcome === 'ok');
    const { verdict } = checkLinearizable(history, resources);
    if (verdict !== 'violation') return { verdict: 'ok' };
    return { verdict, broken: 'no effect without a response', words: '' };
  },
};

test('the next stronger condition fails in a generated history: a request without a response can take effect', () => {
  expect(brokenByChance(model.replay, onlyIfAnswered)).toBe('no effect without a response');
});

test.each(['workMax', 'timeoutTicks', 'workTicks', 'limitTicks', 'idleTicks', 'secondTicks'])(
  '%s must be positive',
  (name) => {
    expect(() => http({ clients, server, workMax: 1, [name]: 0 })).toThrow(name);
  },
);
