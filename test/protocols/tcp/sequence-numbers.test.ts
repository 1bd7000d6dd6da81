/** Sequence number arithmetic against integers of any size, and the limits of the options. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Setting } from '../../../impl/tcp/options.ts';
import { distance, laterOf, plus } from '../../../impl/tcp/segment.ts';
import { tcp } from '../../../impl/tcp/tcp.ts';
import { setting } from '../../../models/tcp/scopes.ts';

const wrapped = (position: bigint): number => Number(BigInt.asIntN(32, position));

test('positions in a stream of any length keep their order, if they are less than 2^31 apart', () => {
  const lengths = fc.integer({ min: 0, max: 2 ** 31 - 1 });
  const holds = (position: bigint, length: number): void => {
    const [from, to] = [wrapped(position), wrapped(position + BigInt(length))];
    expect(plus(from, length)).toBe(to);
    expect([distance(from, to), distance(to, from) + length]).toEqual([length, 0]);
    expect([laterOf(from, to), laterOf(to, from)]).toEqual([to, to]);
  };
  fc.assert(fc.property(fc.bigInt(0n, 2n ** 40n), lengths, holds), { seed: 9293 });
});

test.each([
  [{ segmentBytes: 0 }, 'segmentBytes must be a whole number'],
  [{ initialWindow: 0.5 }, 'initialWindow must be a whole number'],
  [{ bufferBytes: 2 ** 30 + 1 }, 'bufferBytes must be at most 2^30'],
  [{ timeout: { least: 2, most: 1 } }, 'timeout.least must be at most timeout.most'],
  [{ congestionControl: 'bbr' }, 'congestionControl must be one of newReno, cubic'],
])('the options %j are refused', (options, message) => {
  expect(() => tcp({ ...setting, ...options } as Setting)).toThrow(message);
});
