/**
 * The mapping to specs/load-balancer/Deregistration.tla, for a scope with one backend and no
 * crashes.
 */
import { defineSignature, type Event, stutter, type World } from 'lockstep/model';
import type { Backend, BackendInput } from '../../impl/load-balancer/backend.ts';
import type { Message } from '../../impl/load-balancer/message.ts';
import { backendOf, balancersIn, heardBy } from './scopes.ts';
import { deregister, leave } from './workload.ts';

const backend = 'b1';

const spec = defineSignature({
  module: 'Deregistration',
  variables: ['told', 'heard', 'waiting', 'deregistered', 'gone'],
  actions: { Leave: [], Hear: ['l'], Release: ['l'], Deregister: ['l'] },
});

export const deregistrationMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { unacknowledged, deregistered, gone } = backendOf(world, backend) as Backend;
    const heard = balancersIn(world).filter((l) => heardBy(world, l, backend) > 0);
    const changes = world.network.inFlight.filter(({ type }) => type === 'Change');
    return {
      told: new Set([...heard, ...changes.map(({ dest }) => dest)]),
      heard: new Set(heard),
      waiting: new Set(unacknowledged),
      deregistered: new Set(deregistered),
      gone,
    };
  },
  actions: {
    input({ event }) {
      const input = event.input as BackendInput;
      return input.type === 'deregister' ? ['Deregister', input.balancer] : ['Leave'];
    },
    deliver({ node, event, before }) {
      const { type, source } = event.message as Message;
      if (type === 'Change') return heardBy(before, node, backend) > 0 ? stutter : ['Hear', node];
      return backendOf(before, backend)?.unacknowledged.includes(source)
        ? ['Release', source]
        : stutter;
    },
  },
});

/** The operator removes the backend, and tries to deregister any balancer at any time. */
export function deregistering(world: World): readonly Event[] {
  return [leave(backend), ...balancersIn(world).map((l) => deregister(backend, l))];
}
