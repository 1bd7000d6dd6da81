/**
 * The pure parts of the clock against their definitions, its options, and the condition on clients'
 * histories.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { newClock, poll, receiveReply } from '../../../impl/clock-sync/clock.ts';
import { clockSync } from '../../../impl/clock-sync/clock-sync.ts';
import { type Interval, intersection } from '../../../impl/clock-sync/marzullo.ts';
import { clockSettings } from '../../../impl/clock-sync/options.ts';
import { intervalOf, sampleOf } from '../../../impl/clock-sync/sample.ts';
import { orderedReadings } from '../../../models/clock-sync/properties.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const seeded = { seed: 10, numRuns: 300 };
const timeServers = ['t1', 't2', 't3'];

test("Marzullo's sweep finds the points that counting finds", () => {
  const interval = fc
    .tuple(fc.nat(12), fc.nat(6))
    .map(([earliest, width]): Interval => ({ earliest, latest: earliest + width }));
  const property = fc.property(fc.array(interval, { maxLength: 6 }), fc.nat(2), (all, faulty) => {
    const inAtLeast = (count: number) =>
      [...Array(19).keys()].filter(
        (at) =>
          all.filter(({ earliest, latest }) => earliest <= at && at <= latest).length >= count,
      );
    const points = inAtLeast(faulty + 1).length > 0 ? inAtLeast(all.length - faulty) : [];
    const expected = points.length > 0 ? { earliest: points[0], latest: points.at(-1) } : undefined;
    expect(intersection(all, faulty)).toEqual(expected);
  });
  fc.assert(property, seeded);
});

test('a sample contains the true time when events fall between ticks, as on real nodes', () => {
  const duration = fc.nat(400).map((sixteenths) => sixteenths / 16);
  const durations = fc.tuple(duration, duration, duration, duration);
  const rates = fc.constantFrom(0.75, 1, 1.25);
  const property = fc.property(durations, rates, ([start, out, back, age], rate) => {
    const local = (real: number): number => Math.floor(real * rate);
    const reply = { ...envelope, origin: local(start), time: Math.floor(start + out) };
    const real = start + out + back + age;
    const { earliest, latest } = intervalOf(sampleOf(reply, local(real - age)), local(real), 4);
    return earliest <= Math.floor(real) && Math.floor(real) <= latest;
  });
  fc.assert(property, seeded);
});

const settings = clockSettings({ timeServers });
const envelope = { type: 'TimeReply', source: 't1', dest: 'c', epoch: 1, error: 0 } as const;

test.each([
  [[0], 0, 20],
  [[0], 400, 100],
  [[0], 60_000, 3_000],
  [[0, 0], 0, 3_000],
  [[0, 0, 200], 0, 20],
])('after two servers in turn report %j, the period at %i is %i', (times, now, ticks) => {
  let clock = newClock('c', 1);
  for (const [index, time] of times.entries()) {
    const reply = { ...envelope, source: `t${1 + (index % 2)}`, origin: 0, time };
    clock = receiveReply(settings, clock, { reply, monotonic: 0 }) ?? clock;
  }
  expect(poll(settings, clock, now).effects.at(-1)).toMatchObject({ ticks });
});

test.each([
  [100, 1],
  [5, 8],
])('a fast sample that is wrong by %i gives way to a slow one after %i polls', (time, polls) => {
  const samples = new Map([['t1', sampleOf({ ...envelope, origin: 0, time }, 0)]]);
  const isTaken = [polls - 1, polls].map((count) => {
    const origin = count * settings.pollTicks;
    const slow = { reply: { ...envelope, origin, time: origin + 20 }, monotonic: origin + 40 };
    return receiveReply(settings, { ...newClock('c', 1), samples }, slow) !== undefined;
  });
  expect(isTaken).toEqual([false, true]);
});

test.each([
  [{ earliest: 0, latest: 10, time: 12, epoch: 1 }, undefined],
  [{ earliest: 0, latest: 9, time: 12, epoch: 1 }, 'IntervalContainsReal'],
  [{ earliest: 0, latest: 10, time: 11, epoch: 1 }, 'MonotonicNeverBack'],
  [{ earliest: 0, latest: 10, time: 11, epoch: 2 }, undefined],
])('after 12 in [10, 14], the reading %j violates %s', (second, broken) => {
  const history = [{ earliest: 10, latest: 14, time: 12, epoch: 1 }, second].map((output, at) => ({
    process: 'c',
    operation: { type: 'now' },
    invoke: at,
    return: at,
    outcome: { type: 'ok', output } as const,
  }));
  const world = { ...createWorld(clockSync({ timeServers, clients: ['c'] }), {}), history };
  const verdict = orderedReadings.judge({ world, steps: [] });
  expect('broken' in verdict ? verdict.broken : undefined).toBe(broken);
});

test('falsetickers are a minority, by default the largest, and periods are whole numbers', () => {
  const tolerated = (count: number) =>
    clockSettings({ timeServers: [...'abcde'].slice(0, count) }).falsetickersMax;
  expect([1, 2, 3, 4, 5].map(tolerated)).toEqual([0, 0, 1, 1, 2]);
  expectRefusedOptions(clockSettings, [
    [{ timeServers: [] }, 'there must be a time server'],
    [{ timeServers, falsetickersMax: 2 }, 'less than half'],
    [{ timeServers, driftOneIn: 1 }, 'at least 2'],
    [{ timeServers, pollTicks: 1.5 }, 'pollTicks must be a whole number'],
  ]);
});
