/**
 * Options, ports, fairness, and the arithmetic of sequence numbers against integers of any size.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { distance, laterOf, plus } from '../../../impl/tcp/segment.ts';
import { tcp } from '../../../impl/tcp/tcp.ts';
import { setting, three } from '../../../models/tcp/scopes.ts';
import { lockstep } from '../../cli/command.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const wrapped = (position: bigint): number => Number(BigInt.asIntN(32, position));

test('positions in a stream of any length keep their order, if they are less than 2^31 apart', () => {
  const lengths = fc.integer({ min: 0, max: 2 ** 31 - 1 });
  const holds = (position: bigint, length: number): void => {
    const from = wrapped(position);
    const to = wrapped(position + BigInt(length));
    expect(plus(from, length)).toBe(to);
    expect([distance(from, to), distance(to, from) + length]).toEqual([length, 0]);
    expect([laterOf(from, to), laterOf(to, from)]).toEqual([to, to]);
  };
  fc.assert(fc.property(fc.bigInt(0n, 2n ** 40n), lengths, holds), { seed: 9293 });
});

test('bytes need not arrive after their sender has crashed and reset the connection', async () => {
  const { stdout } = await lockstep([
    'replay',
    'tcp',
    '--file',
    'test/protocols/tcp/sender-gone.json',
  ]);
  expect(stdout).toMatch(/^10 events\n.*\[ok\]/s);
});

test('invalid options are refused', () => {
  expectRefusedOptions(
    (options: object) => tcp({ ...setting, ...options }),
    [
      [{ segmentBytes: 0 }, 'segmentBytes must be a whole number'],
      [{ initialWindow: 0.5 }, 'initialWindow must be a whole number'],
      [{ timeout: { least: 0, most: 1 } }, 'timeout.least must be a whole number'],
      [{ bufferBytes: 2 ** 30 + 1 }, 'bufferBytes must be at most 2^30'],
      [{ timeout: { least: 2, most: 1 } }, 'timeout.least must be at most timeout.most'],
      [{ congestionControl: 'bbr' }, 'congestionControl must be one of newReno, cubic'],
    ],
  );
});

test('a port has 16 bits', () => {
  const isPort = (port: number): boolean =>
    three.validateOperation?.({ type: 'connect', peer: 'bob', port }, 'alice') === undefined;
  expect([-1, 0, 65_535, 65_536].filter(isPort)).toEqual([0, 65_535]);
});
