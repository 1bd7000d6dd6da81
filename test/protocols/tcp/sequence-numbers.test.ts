/** Sequence number arithmetic against integers of any size. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { distance, laterOf, plus } from '../../../impl/tcp/segment.ts';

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
