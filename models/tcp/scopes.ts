/** The hosts of the fixed scopes. */
import type { Setting } from '../../impl/tcp/options.ts';
import { tcp } from '../../impl/tcp/tcp.ts';

/** A connection has congestion control only if its `connect` or `listen` names a controller. */
export const setting: Setting = {
  hosts: ['alice', 'bob', 'carol'],
  bufferBytes: 4,
  segmentBytes: 3,
  queueBytes: 100,
  connectionsMax: 2,
  // Shorter connections share no sequence numbers.
  isnStep: 40,
  isnBlock: 2,
  timeout: { least: 1_000, most: 8_000 },
  timeWait: 60_000,
};

export const three = tcp(setting);

/** The RTO does not grow, since each value would be another world. */
export const pairWith = (bufferBytes: number) =>
  tcp({
    ...setting,
    hosts: ['alice', 'bob'],
    bufferBytes,
    segmentBytes: 1,
    timeout: { least: 1_000, most: 1_000 },
  });

/** The length of a tick in `lockstep run`. */
export const tickMillis = 10;

/** The sizes of real hosts, except for a short TIME-WAIT. */
export const running = tcp({
  hosts: ['alice', 'bob'],
  bufferBytes: 65_535,
  segmentBytes: 1_460,
  queueBytes: 1_000_000,
  connectionsMax: 1_000,
  isnStep: 250_000,
  isnBlock: 100,
  timeout: { least: 20, most: 6_000 },
  timeWait: 100,
  congestionControl: 'cubic',
  tickMillis,
});
