/**
 * Network faults (loss, delay, duplication), injected in the sending node. Only faults that the
 * model tolerates are injected, and links that the model assumes reliable stay reliable.
 */
import type { Scope } from '../../harness/conformance/api.ts';
import type { Envelope, NodeId } from '../../impl/protocol.ts';

/** The probability of each fault per message, from 0 to 1. */
export interface FaultRates {
  readonly lost: number;
  readonly late: number;
  readonly doubled: number;
}

export const noFaults: FaultRates = { lost: 0, late: 0, doubled: 0 };

/**
 * Message counts. `dropped` counts losses that were not injected: the receiver was down, or a queue
 * was full.
 */
export interface FaultCounts extends FaultRates {
  readonly dropped: number;
}

const lateMillisMax = 300;
const datagramFaults = ['loss', 'duplication', 'reordering'] as const;

export function networkFaultInjector({ options, faults }: Pick<Scope, 'options' | 'faults'>) {
  let rates = noFaults;
  let unreachable: ReadonlySet<NodeId> = new Set();
  const counts = { lost: 0, late: 0, doubled: 0, dropped: 0 };
  const happens = (probability: number): boolean => probability > 0 && Math.random() < probability;
  // Most delays are short: a message that arrives after everything has finished causes no
  // interesting reordering.
  const later = (): number => Math.ceil(Math.random() ** 4 * lateMillisMax);
  return {
    setFaultRates(next: FaultRates): void {
      rates = next;
    },
    /** Drops all messages to these nodes, until the next call. */
    cutOff(nodes: readonly NodeId[]): void {
      unreachable = new Set(faults.includes('partition') ? nodes : []);
    },
    counts: (): FaultCounts => ({ ...counts }),
    dropped(count: number): void {
      counts.dropped += count;
    },
    /** Whether the link guarantees nothing, so that the message may be sent as a real datagram. */
    isDatagram({ source, dest, type }: Envelope): boolean {
      const link = options.link?.(source, dest, type);
      const isLoose =
        link?.order !== 'fifo' && link?.lossy !== false && link?.duplicating !== false;
      return isLoose && datagramFaults.every((fault) => faults.includes(fault));
    },
    departures({ source, dest, type }: Envelope): readonly number[] {
      const link = options.link?.(source, dest, type);
      const isOrdered = link?.order === 'fifo';
      const isLost = unreachable.has(dest) || (faults.includes('loss') && happens(rates.lost));
      if (isLost && link?.lossy !== false) {
        counts.lost += 1;
        return [];
      }
      if (isOrdered) return [0];
      if (faults.includes('duplication') && link?.duplicating !== false && happens(rates.doubled)) {
        counts.doubled += 1;
        return [0, later()];
      }
      if (!faults.includes('reordering') || !happens(rates.late)) return [0];
      counts.late += 1;
      return [later()];
    },
  };
}
