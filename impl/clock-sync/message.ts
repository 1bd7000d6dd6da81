/** The two messages of NTP's client-server mode (RFC 5905, section 8). Times are whole ticks. */
import type { Envelope } from '../protocol.ts';

interface Exchange extends Envelope {
  /**
   * Identifies one run of the client's monotonic clock, since `origin` means nothing after a
   * restart.
   */
  readonly epoch: number;
  /** The client's monotonic clock when it sent the request (T1). The server echoes it. */
  readonly origin: number;
}

export type TimeRequest = Exchange & { readonly type: 'TimeRequest' };

export type TimeReply = Exchange & {
  readonly type: 'TimeReply';
  /**
   * The server's clock. A step takes no time, so this is both the receive time (T2) and the
   * transmit time (T3).
   */
  readonly time: number;
  /** How far the server's clock may be from the true time: NTP's root dispersion. */
  readonly error: number;
};

export type Message = TimeRequest | TimeReply;
