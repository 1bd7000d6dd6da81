/** The accounts of an exhaustive search, which sees single steps and no whole runs. */
import type { Applied } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { type Fault, faultKinds } from '../../simulation/fault.ts';
import type { Explained } from '../mapping/explained.ts';
import type { Session } from '../mapping/session.ts';
import type { Ledger } from '../run/ledger.ts';
import { faultCountsOf } from '../run/run-counts.ts';

/** A network that keeps every message has these faults in each delivery. */
const faultsOfSet: readonly Fault[] = ['loss', 'duplication', 'reordering', 'partition'];

export type OnStep = (step: Applied, answer: Explained) => void;

export function stepCounter(ledger: Ledger, { scope, mapping }: Session): OnStep {
  const ofDeliveries =
    scope.options.network === 'set'
      ? faultsOfSet
      : scope.faults.filter((fault) => fault === 'reordering');
  // Counting runs handlers again, and events of one shape have the same faults.
  const byShape = new Map<string, readonly Fault[]>();
  const faultsOf = (step: Applied): readonly Fault[] => {
    const counts = faultCountsOf([step]);
    const own = faultKinds.filter((fault) => counts[fault].injected > 0);
    return [...new Set([...own, ...(step.event.type === 'deliver' ? ofDeliveries : [])])];
  };
  return (step, answer) => {
    const shape = shapeOf(step.event);
    const faults = byShape.get(shape) ?? faultsOf(step);
    byShape.set(shape, faults);
    for (const fault of faults) ledger.add('faults', fault);
    if (answer.kind === 'actions') ledger.add('specification', mapping.module);
    ledger.addActions(answer);
    ledger.addInferred(step, answer);
  };
}

/** Most events have no optional field that makes a fault, and building a key would be slow. */
function shapeOf(event: Event): string {
  if (!('crashAfter' in event || 'kept' in event || 'outcome' in event)) return event.type;
  return `${event.type} ${Object.keys(event)} ${'kept' in event && event.kept?.writes === 'cache'}`;
}
