/**
 * The client-visible condition fails on wrong results, and the next stronger one fails on a
 * generated history.
 */
import { expect, test } from 'vitest';
import { freeClients } from '../../../harness/conformance/model/clients.ts';
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { toHistory } from '../../../harness/conformance/run/operations.ts';
import type { History, SequentialObject } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Operation, Row } from '../../../impl/range-partitioning/message.ts';
import { rangePartitioning } from '../../../impl/range-partitioning/range-partitioning.ts';
import { violationIn } from '../../../models/range-partitioning/condition.ts';
import { model } from '../../../models/range-partitioning/model.ts';
import { put, scan } from '../../../models/range-partitioning/workload.ts';
import { brokenByChance } from '../../generated-history.ts';

/** Puts of a and b, and then a scan from a that returns these keys. */
function scanned(keys: string, limit: number, to: string | null): History {
  const steps = [
    { input: { type: 'put', key: 'a', value: 'a' }, output: null },
    { input: { type: 'put', key: 'b', value: 'b' }, output: null },
    { input: { type: 'scan', from: 'a', to, limit }, output: [...keys].map((key) => [key, key]) },
  ];
  return steps.map((step, at) => ({
    ...step,
    process: 'c',
    invoke: 2 * at,
    return: 2 * at + 1,
    outcome: 'ok',
  }));
}

test.each([
  ['ab', 5, null, true],
  ['a', 1, null, true],
  ['a', 5, 'b', true],
  ['a', 5, null, false],
  ['b', 1, null, false],
  ['ba', 5, null, false],
  ['aab', 5, null, false],
  ['abc', 5, null, false],
  ['ab', 1, null, false],
  ['ab', 5, 'b', false],
])('a scan may return %s with limit %d and end %s: %s', (keys, limit, to, isAllowed) => {
  expect(violationIn(scanned(keys, limit, to)) === undefined).toBe(isAllowed);
});

/** A store whose scans read all keys atomically. */
const atomicScans: SequentialObject<readonly Row[], Operation, unknown> = {
  name: 'sorted store',
  initial: [],
  apply(rows, input) {
    if (input.type !== 'put') return [{ state: rows, output: rows }];
    const others = rows.filter(([key]) => key !== input.key);
    return [{ state: [...others, [input.key, input.value] as const].sort(), output: null }];
  },
  key: (rows) => JSON.stringify(rows),
  describe: (input) => input.type,
};

const snapshots: Condition = {
  name: 'linearizable with atomic scans',
  judge: ({ world }) =>
    checkLinearizable(toHistory(world.history) as History<Operation>, atomicScans).verdict ===
    'violation'
      ? { verdict: 'violation', broken: 'atomic scans', words: '' }
      : { verdict: 'ok' },
};

test('a scan is not a snapshot', () => {
  const scope = {
    ...model.replay,
    protocol: rangePartitioning({
      service: 'map',
      servers: ['s1'],
      clients: ['alice', 'bob'],
      batch: 1,
    }),
    faults: ['reordering'] as const,
    workload: (world: World) => {
      const puts = world.history.filter(({ process }) => process === 'alice').length;
      return freeClients(world).map((name) =>
        name === 'bob' ? scan(name) : put(name, puts, 'abc'[puts % 3]),
      );
    },
  };
  expect(brokenByChance(scope, snapshots)).toBe('atomic scans');
});
