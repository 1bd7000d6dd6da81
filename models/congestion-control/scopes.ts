/** The networks of the fixed scopes. */
import { withSetup } from 'lockstep/model';
import {
  congestionControl,
  type Setting,
} from '../../impl/congestion-control/congestion-control.ts';
import { initialWindow } from '../../impl/congestion-control/controller.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import type { Protocol } from '../../impl/protocol.ts';

export const setting: Setting = {
  clients: new Map([
    ['alice', newReno],
    ['bob', cubic],
  ]),
  initialWindow: 2,
  windowMax: 16,
  duplicateThreshold: 3,
  packetBytes: 2,
  timeout: { least: 1_000, most: 8_000 },
  tickMillis: 10,
  clockTicks: 20,
  queueMax: 4,
  markThreshold: 3,
  serviceTicks: 10,
  reassemblyTicks: 2_000,
};

export const clusterOf = (setup: Setting): Protocol => withSetup(congestionControl(setup), setup);

export const replayed = clusterOf(setting);

/** The RTO does not grow and the clock stands still, since each value would be another world. */
const alone: Setting = {
  ...setting,
  clients: new Map([['alice', newReno]]),
  duplicateThreshold: 1,
  windowMax: 3,
  clockTicks: 0,
  packetBytes: 1,
  timeout: { least: 1_000, most: 1_000 },
};

export const dropping = congestionControl({ ...alone, queueMax: 1, markThreshold: 1 });
export const droppingLater = congestionControl({
  ...alone,
  queueMax: 2,
  markThreshold: 2,
  duplicateThreshold: 2,
});
export const marking = congestionControl({ ...alone, queueMax: 9, markThreshold: 1 });

/** Sizes of real senders, and a link that carries 100 packets a second. */
export const running = congestionControl({
  ...setting,
  packetBytes: 1_460,
  initialWindow: initialWindow(1_460),
  windowMax: 1_000,
  timeout: { least: 200, most: 60_000 },
  clockTicks: 1,
  reassemblyTicks: 12_000,
  queueMax: 50,
  markThreshold: 25,
  dropPolicy: 'longest queue',
  serviceTicks: 1,
});
