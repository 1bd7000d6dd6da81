/** Two ways for a soak to take an epoch from one digit to two: many restarts, or a late start. */
import { type Event, type NodeId, type Protocol, reboot, type SoakView } from 'lockstep/model';
import { withProgram } from './programs.ts';

/** For an operator: during the transient faults, a node that is up restarts every ten ticks. */
export function crashLoop({ phase, now, state }: SoakView, node: NodeId): readonly Event[] {
  const isDue = phase === 'transient faults' && now % 10 === 0;
  return isDue && state(node) !== undefined ? reboot(node) : [];
}

/**
 * The node starts as if its disk began with these records. Unlike with `withInitialRecords`, the
 * disk is still compacted, so a later record must replace an earlier one, and not add to it.
 */
export function aged(protocol: Protocol, node: NodeId, old: readonly unknown[]): Protocol {
  const inner = protocol.program(node);
  const start: typeof inner.start = (self, records, ...rest) =>
    inner.start(self, [...old, ...records], ...rest);
  return withProgram(protocol, node, { ...inner, start });
}
