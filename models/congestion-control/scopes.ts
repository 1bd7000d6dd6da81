/** The networks that are looked at. */
import {
  congestionControl,
  type Setting,
} from '../../impl/congestion-control/congestion-control.ts';
import { initialWindow } from '../../impl/congestion-control/controller.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';

export const setting: Setting = {
  clients: new Map([
    ['alice', newReno],
    ['bob', cubic],
  ]),
  firstWindow: 2,
  windowMax: 16,
  duplicates: 3,
  packetBytes: 2,
  timeout: { least: 1_000, most: 8_000 },
  tickMillis: 10,
  beat: 20,
  queueMax: 4,
  markFrom: 3,
  ticksEach: 10,
  patience: 2_000,
};

export const replayed = congestionControl(setting);

/** Waits do not grow, and there is no clock: each would make other worlds. */
const alone: Setting = {
  ...setting,
  clients: new Map([['alice', newReno]]),
  duplicates: 1,
  windowMax: 3,
  beat: 0,
  packetBytes: 1,
  timeout: { least: 1_000, most: 1_000 },
};

export const dropping = congestionControl({ ...alone, queueMax: 1, markFrom: 1 });
export const marking = congestionControl({ ...alone, queueMax: 9, markFrom: 1 });

/** Sizes of real senders, and a link that carries 100 packets a second. */
export const running = congestionControl({
  ...setting,
  packetBytes: 1_460,
  firstWindow: initialWindow(1_460),
  windowMax: 1_000,
  timeout: { least: 200, most: 60_000 },
  beat: 1,
  patience: 12_000,
  queueMax: 50,
  markFrom: 25,
  ticksEach: 1,
});
