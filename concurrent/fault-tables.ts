/**
 * The faults, and what each does. The compiler asks for a row for each name in options.ts, and for
 * a host's fault then names the places that must inject it. Replay tokens have the positions of
 * the rows, so append a new one.
 */
import type { Fault, HostFault } from './options.ts';

interface RequestFault {
  /** When the target is called: before the answer, after it, or never. */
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

/** `stops`: the processes that end, which are the host's own or all that share its disk. */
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
