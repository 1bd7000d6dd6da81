/** The contract of `compacted`, on programs whose records are numbers. */
import { describe, expect, it } from 'vitest';
import { compactionProblem } from '../../../../harness/conformance/model/compaction.ts';

describe('compaction', () => {
  const problem = (
    start: (records: readonly number[]) => number,
    compacted: (records: readonly number[]) => readonly number[],
  ) =>
    compactionProblem(
      {
        start: (_, records) => ({ state: start(records as number[]), effects: [] }),
        compacted: (_, records) => compacted(records as number[]),
      },
      'n',
      { records: [1, 2, 3], files: new Map() },
    )?.[0];
  const sum = (records: readonly number[]) => records.reduce((a, b) => a + b, 0);

  it('must allow further records, and must not grow when it is repeated', () => {
    expect(problem(sum, (records) => [sum(records)])).toBeUndefined();
    const last = (records: readonly number[]) => (records.length === 1 ? 3 : records.length);
    expect(problem(last, () => [0])).toBe(
      'node n starts differently after compacting 2 of its 3 records',
    );
    expect(problem(sum, (records) => [...records, 0])).toMatch(/again adds records/);
  });
});
