/** The options of a TCP host. Durations are in ticks. */
import type { Limits } from '../lib/retransmission-time.ts';
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';

export const controllerNames = ['newReno', 'cubic'] as const;
export type ControllerName = (typeof controllerNames)[number];

export interface Setting {
  readonly hosts: readonly NodeId[];
  /** The size of a receive buffer, and so the largest receive window. */
  readonly bufferBytes: number;
  /** The maximum segment size (MSS). */
  readonly segmentBytes: number;
  /** The size of a send buffer, which holds bytes until they are acknowledged. */
  readonly queueBytes: number;
  readonly connectionsMax: number;
  /** The initial sequence number (ISN) of a host's first connection. Default: -2. */
  readonly firstIsn?: number;
  /** The increase of the ISN from one connection of a host to its next. */
  readonly isnStep: number;
  /** The number of ISNs that one durable record reserves. */
  readonly isnBlock: number;
  /** The bounds of the retransmission timeout (RTO). */
  readonly timeout: Limits;
  /** Twice the maximum segment lifetime (2 MSL). */
  readonly timeWait: number;
  /**
   * The controller of a connection that names none. Without one, there is no congestion window and
   * no fast retransmit.
   */
  readonly congestionControl?: ControllerName;
  /** The initial congestion window, in segments. Default: that of RFC 6928. */
  readonly initialWindow?: number;
  /** The number of duplicate ACKs that trigger a fast retransmit. Default: 3. */
  readonly duplicateThreshold?: number;
  /** The length of a tick, which CUBIC needs. Default: 1. */
  readonly tickMillis?: number;
}

/** Throws RangeError, naming the option that is out of range. */
export function checkSetting(setting: Setting): void {
  const { hosts: _, firstIsn = defaultFirstIsn, congestionControl, timeout, ...sizes } = setting;
  checkPositive({ ...sizes, 'timeout.least': timeout.least, 'timeout.most': timeout.most });
  if (!Number.isSafeInteger(firstIsn)) throw new RangeError('firstIsn must be a whole number');
  if (timeout.least > timeout.most)
    throw new RangeError('timeout.least must be at most timeout.most');
  // A larger window would make old and new sequence numbers ambiguous (RFC 7323, section 2.3).
  if (setting.bufferBytes > 2 ** 30) throw new RangeError('bufferBytes must be at most 2^30');
  if (congestionControl !== undefined && !controllerNames.includes(congestionControl))
    throw new RangeError(`congestionControl must be one of ${controllerNames.join(', ')}`);
}

export const defaultFirstIsn = -2;
export const defaults = { duplicateThreshold: 3 };
