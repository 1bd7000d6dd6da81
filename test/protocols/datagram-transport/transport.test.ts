/**
 * ACK ranges against a plain set, both controllers on a long transfer, the options, and the
 * applications' condition.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { applyAll } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { cubic } from '../../../impl/congestion-control/cubic.ts';
import { newReno } from '../../../impl/congestion-control/new-reno.ts';
import { type Arrived, isNew, withNumber } from '../../../impl/datagram-transport/ack-ranges.ts';
import { datagramTransport } from '../../../impl/datagram-transport/datagram-transport.ts';
import { inOrder } from '../../../models/datagram-transport/condition.ts';
import { numbersIn } from '../../../models/datagram-transport/observations.ts';
import { bytesFor, read, write } from '../../../models/datagram-transport/workload.ts';

test('ranges hold exactly the accepted numbers above the forgotten ones, and accept none twice', () => {
  const arrivals = fc.array(fc.integer({ min: 1, max: 15 }), { maxLength: 40, size: 'max' });
  const property = fc.property(arrivals, fc.integer({ min: 1, max: 8 }), (numbers, rangesMax) => {
    let arrived: Arrived = { ranges: [], forgotten: 0 };
    const accepted: number[] = [];
    for (const number of numbers) {
      if (!isNew(arrived, number)) continue;
      expect(accepted).not.toContain(number);
      accepted.push(number);
      arrived = withNumber(arrived, number, rangesMax);
    }
    expect(arrived.ranges.length).toBeLessThanOrEqual(rangesMax);
    expect(numbersIn(arrived.ranges)).toEqual(
      new Set(accepted.filter((one) => one > arrived.forgotten)),
    );
  });
  fc.assert(property, { seed: 1 });
});

test.each([
  ['NewReno', newReno],
  ['CUBIC', cubic],
])(
  '%s delivers 50,000 bytes with the default limits, although the first packet is lost',
  (_, controller) => {
    const data = bytesFor(0, 50_000);
    const { world } = applyAll(createWorld(datagramTransport({ controller })), [
      write('client', 7, data),
    ]);
    const lossy = {
      ...world,
      network: { ...world.network, inFlight: world.network.inFlight.slice(1) },
    };
    const { history } = applyAll(settle(lossy).world, [read('server', 7)]).world;
    expect(history.at(-1)?.outcome).toEqual({ type: 'ok', output: { connection: 1, data } });
  },
);

test('a packet from a new address pays for exactly the challenges that fit into three times its size', () => {
  for (let length = 0; length < 30; length++) {
    const frame = { type: 'Snapshot', sequence: 1, value: 'v'.repeat(length) } as const;
    const program = datagramTransport().program('server');
    const now = { monotonic: 0, wall: 0 };
    const packet = {
      type: 'Packet',
      source: 'client',
      dest: 'server',
      connection: 1,
      path: 9,
      number: 1,
      frame,
    };
    let step = program.receive(program.start('server', [], new Map(), now).state, packet, now);
    let challenges = 0;
    for (; step !== undefined && challenges < 99; challenges++)
      step = program.timeout?.(step.state, 'challenge', now);
    expect(challenges).toBe(Math.floor((3 * (29 + length)) / 29));
  }
});

test('a snapshot has at most 1,200 bytes', () => {
  const problem = (length: number) =>
    datagramTransport().validateOperation?.(
      { type: 'publish', value: 'v'.repeat(length) },
      'client',
    );
  expect([problem(1200), problem(1201)]).toEqual([undefined, expect.any(String)]);
});

test.each([
  [{ streams: 0 }, 'streams must be'],
  [{ initialWindow: 300 }, 'at most windowMax'],
  [{ probeTicksMax: 9 }, 'at most probeTicksMax'],
])('the options %j are refused', (options, cause) => {
  expect(() => datagramTransport(options)).toThrow(cause);
});

test('a write of text that is not bytes is refused', () => {
  const operation = { type: 'write', stream: 0, data: '€' };
  expect(datagramTransport().validateOperation?.(operation, 'client')).toMatch('must be bytes');
});

test.each([
  ['PerStreamOrder', { type: 'write', stream: 0 }, { type: 'read', stream: 0 }],
  ['SnapshotMonotone', { type: 'publish' }, { type: 'latest' }],
])('the condition reports %s for values in the wrong order', (broken, give, take) => {
  const entry = (process: string, operation: object, data: string | null) => ({
    process,
    operation,
    invoke: 0,
    outcome: { type: 'ok', output: { connection: 1, data } } as const,
  });
  const history = [
    ...['a', 'b'].map((value) => entry('client', { ...give, data: value, value }, null)),
    ...['b', 'a'].map((value) => entry('server', take, value)),
  ];
  const world = { ...createWorld(datagramTransport()), history };
  expect(inOrder.judge({ world, steps: [] })).toMatchObject({ broken });
});
