/**
 * The faults that a test can ask for, and what each of them does. To add a fault, add its name in
 * options.ts. The compiler then asks for a row here, and for a host's fault also names the places
 * that must inject it. Append the row, because replay tokens refer to faults by their positions.
 */
import type { Fault, HostFault } from './options.ts';

interface RequestFault {
  /**
   * When the target is called: `first`, before the caller gets an answer; `late`, after it; or
   * never.
   */
  readonly effect: 'first' | 'late' | 'never';
  /** Whether the caller gets an error. Otherwise it gets no answer. */
  readonly hasError: boolean;
}

export const requestFaults: Readonly<Record<Fault, RequestFault>> = {
  'error before effect': { effect: 'never', hasError: true },
  'error after effect': { effect: 'first', hasError: true },
  'effect after error': { effect: 'late', hasError: true },
  'no answer': { effect: 'first', hasError: false },
  outage: { effect: 'never', hasError: true },
};

/**
 * `stops` says which processes end: that of the host, or those of all hosts that share its disk.
 */
export const hostFaults: Readonly<Record<HostFault, { readonly stops?: 'host' | 'disk' }>> = {
  crash: { stops: 'host' },
  'power loss': { stops: 'disk' },
  disconnect: {},
  partition: {},
  loss: {},
  duplication: {},
  'one link cut': {},
  pause: {},
};

export const allFaults = Object.keys(requestFaults) as readonly Fault[];
export const allHostFaults = Object.keys(hostFaults) as readonly HostFault[];
