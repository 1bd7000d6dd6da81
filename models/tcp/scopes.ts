/** The hosts of the worlds that are looked at. */
import type { Setting } from '../../impl/tcp/connection.ts';
import { tcp } from '../../impl/tcp/tcp.ts';

export const setting: Setting = {
  hosts: ['alice', 'bob', 'carol'],
  bufferBytes: 4,
  segmentBytes: 3,
  queueBytes: 100,
  connectionsMax: 2,
  // Connections of so many bytes share no numbers.
  firstNumberStep: 40,
  firstNumbersAtOnce: 2,
  timeout: { least: 1_000, most: 8_000 },
  timeWait: 60_000,
};

export const three = tcp(setting);

/** Waits do not grow: each of them would be another world. */
export const pair = tcp({
  ...setting,
  hosts: ['alice', 'bob'],
  bufferBytes: 1,
  segmentBytes: 1,
  timeout: { least: 1_000, most: 1_000 },
});

/** Sizes of real hosts, but for a TIME-WAIT that a run can see end. Times are in ticks of 10 ms. */
export const running = tcp({
  ...setting,
  hosts: ['alice', 'bob'],
  bufferBytes: 65_535,
  segmentBytes: 1_460,
  queueBytes: 1_000_000,
  connectionsMax: 1_000,
  firstNumberStep: 250_000,
  firstNumbersAtOnce: 100,
  timeout: { least: 20, most: 6_000 },
  timeWait: 100,
});
