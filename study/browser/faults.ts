/**
 * The faults that a reader injects by clicking on the diagram: on a node, on the gap between two
 * lanes, or on a message.
 */
import type { Scope } from '../../harness/conformance/model/model.ts';
import type { Arrow } from '../../harness/conformance/result/scene.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { World } from '../../harness/simulation/world.ts';
import { isMessageOf } from '../player/cluster.ts';
import { type Option, optionsIn } from '../player/options.ts';

/** The events, or why there are none. */
export type Choice = readonly Event[] | string;

function atNode(scope: Scope, world: World, node: string): Choice {
  const option = optionsIn(scope, world).find(
    (each) => each.node === node && /^(crash|restart)$/.test(each.event.type),
  );
  if (option !== undefined) return [option.event];
  return `${node} cannot crash here: the model's bounds allow ${scope.faults.includes('crash') ? 'no further crash of it' : 'no crashes'}.`;
}

/** Cuts the network between these nodes and all others, or heals it. */
export function atGap(scope: Scope, world: World, left: readonly string[]): Choice {
  if (world.network.blocked.size > 0) return [{ type: 'heal' }];
  if (!scope.faults.includes('partition'))
    return 'This model has no partitions. Drop messages instead.';
  const right = [...world.nodes.keys()].filter((node) => !left.includes(node));
  return [
    { type: 'partition', from: left, to: right },
    { type: 'partition', from: right, to: left },
  ];
}

/** What can happen to the message of an arrow now. */
export function atArrow(scope: Scope, world: World, arrow: Arrow): readonly Option[] {
  return optionsIn(scope, world).filter(
    ({ event }) => 'message' in event && isMessageOf(arrow, event.message),
  );
}

/** What a click on the cluster picture does to a node or a message. */
export function atCluster(scope: Scope, world: World, target: string | Arrow): Choice {
  if (typeof target === 'string') return atNode(scope, world, target);
  const drop = atArrow(scope, world, target).find(({ event }) => event.type === 'drop');
  return drop === undefined ? `In this model, ${target.label} cannot be lost here.` : [drop.event];
}
