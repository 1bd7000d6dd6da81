/**
 * What the network of a test drive does to messages: never more than the model says that its
 * protocol stands.
 */
import { expect, test } from 'vitest';
import { type Fault, usualFaults } from '../../../harness/simulation/fault.ts';
import type { LinkAssumption } from '../../../harness/simulation/world.ts';
import { networkFaultInjector } from '../../../scripts/cluster/network-faults.ts';

const message = { type: 'Vote', source: 'a', dest: 'b' };

test('nothing leaves for a node that is cut off, until it is not', () => {
  const weather = networkFaultInjector({ options: {}, faults: usualFaults });
  weather.cutOff(['b']);
  expect(weather.departures(message)).toEqual([]);
  expect(weather.departures({ ...message, dest: 'c' })).toEqual([0]);
  weather.cutOff([]);
  expect(weather.departures(message)).toEqual([0]);
  expect(weather.counts()).toMatchObject({ lost: 1 });
});

test('connections that lose nothing are not cut, nor are protocols that know no partitions', () => {
  const link = () => ({ order: 'fifo', lossy: false, duplicating: false }) as const;
  const faults = usualFaults.filter((fault) => fault !== 'partition');
  for (const weather of [
    networkFaultInjector({ options: { link }, faults: usualFaults }),
    networkFaultInjector({ options: {}, faults }),
  ]) {
    weather.cutOff(['b']);
    expect(weather.departures(message)).toEqual([0]);
  }
});

test('a message may be a datagram where its model stands all that happens to one', () => {
  const loose = { order: 'any', lossy: true, duplicating: true } as const;
  const isDatagram = (link: LinkAssumption, faults: readonly Fault[] = usualFaults) =>
    networkFaultInjector({ options: { link: () => link }, faults }).isDatagram(message);
  expect(isDatagram(loose)).toBe(true);
  expect(networkFaultInjector({ options: {}, faults: usualFaults }).isDatagram(message)).toBe(true);
  expect(isDatagram({ ...loose, order: 'fifo' })).toBe(false);
  expect(isDatagram({ ...loose, lossy: false })).toBe(false);
  expect(isDatagram({ ...loose, duplicating: false })).toBe(false);
  expect(isDatagram(loose, ['loss', 'reordering'])).toBe(false);
});
