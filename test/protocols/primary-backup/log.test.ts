/**
 * The divergence point of two logs, against the plain definition: the length of their common
 * prefix.
 */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import { divergencePoint, endsOf, firstLog, withLast } from '../../../impl/primary-backup/log.ts';

/**
 * Each epoch's primary starts from a prefix of an earlier primary's log. A replica has a prefix of
 * one of them.
 */
const epochs = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.integer({ min: 1, max: 3 })), {
  maxLength: 6,
});
const choice = fc.tuple(fc.nat(), fc.nat());

test.prop([epochs, choice, choice], { seed: 1 })(
  'it is the length of the common prefix',
  (steps, ...two) => {
    const written = [[1, 1, 1]];
    const prefix = ([which, length]: readonly [number, number, ...number[]]): number[] => {
      const log = written[which % written.length] as number[];
      return log.slice(0, 1 + (length % log.length));
    };
    for (const step of steps)
      written.push([...prefix(step), ...Array(step[2]).fill(written.length + 1)]);
    const [one, other] = two.map(prefix) as [number[], number[]];
    const logOf = (all: readonly number[]) =>
      all.slice(1).reduce((log, epoch) => withLast(log, { epoch, request: null }), firstLog);
    const common = [...one, 0].findIndex((epoch, at) => epoch !== other[at]);
    expect(divergencePoint(logOf(one), endsOf(logOf(other)))).toBe(common);
  },
);
