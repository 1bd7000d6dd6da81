/** The events that could happen next in a state: protocol steps, workload calls and faults. */
import type { Scope } from '../../harness/conformance/model/model.ts';
import { enabledEvents } from '../../harness/simulation/enabled.ts';
import { type Event, faultOf } from '../../harness/simulation/event.ts';
import { openOperations } from '../../harness/simulation/history.ts';
import { keyOf } from '../../harness/simulation/key.ts';
import type { World } from '../../harness/simulation/world.ts';
import { labelOf } from './sentences.ts';

export interface Option {
  readonly event: Event;
  /** The node at which it happens; empty for the network. */
  readonly node: string;
  readonly label: string;
  readonly kind: 'step' | 'workload' | 'fault';
}

export function optionsIn(scope: Scope, world: World): readonly Option[] {
  const option = (kind: Option['kind']) => (event: Event) => ({
    event,
    node: nodeOf(event),
    label: labelOf(event),
    kind,
  });
  const steps = enabledEvents(world);
  const known = new Set(steps.map(keyOf));
  const faults = enabledEvents(world, {
    ...scope,
    faults: scope.faults.filter((fault) => !/middle|torn/.test(fault)),
  }).filter((event) => !known.has(keyOf(event)) && !isWide(event));
  return [
    ...steps.map(option('step')),
    ...workloadIn(scope, world).map(option('workload')),
    ...faults.map((event) => option(event.type === 'deliver' ? 'step' : 'fault')(event)),
  ];
}

/** The calls and inputs that can happen now. */
export function workloadIn(scope: Scope, world: World): readonly Event[] {
  const waiting = new Set(openOperations(world).map(({ process }) => process));
  return scope.workload(world).filter((event) => {
    const node = nodeOf(event);
    return world.nodes.get(node)?.up === true && (event.type === 'input' || !waiting.has(node));
  });
}

export function nodeOf(event: Event): string {
  if ('message' in event) return event.message.dest;
  return 'node' in event ? event.node : '';
}

/** Only partitions that isolate a single node get a button. */
function isWide(event: Event): boolean {
  return event.type === 'partition' && event.from.length > 1 && event.to.length > 1;
}

export function isFault({ type }: Event): boolean {
  return type !== 'drift' && faultOf({ type }) !== undefined;
}
