/**
 * The refinement mapping to specs/tcp/TcpStates.tla: the state of every endpoint that the workload
 * uses.
 */
import {
  defineSignature,
  type MappedOf,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/tcp/user.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { arrivedIn, classify, find, nameIn } from './steps.ts';
import { endpointsIn, hostOf, idOf } from './workload.ts';

const spec = defineSignature({
  module: 'TcpStates',
  variables: ['tcb'],
  actions: {
    Connect: ['e'],
    Listen: ['e'],
    Close: ['e'],
    Abort: ['e'],
    EndTimeWait: ['e'],
    Arrive: ['e', 'm'],
  },
});
type Mapped = MappedOf<typeof spec>;

export const statesMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({ tcb: blocksIn(world) }),
  actions: {
    call: stepped,
    deliver: stepped,
    timer: stepped,
    input: stepped,
    crash: ({ before, node }) =>
      endpointsIn(before)
        .filter((one) => one.host === node && blocksIn(before).get(idOf(one))?.phase !== 'CLOSED')
        .map((one) => ['Abort', idOf(one)] as const),
    restart: stutter,
  },
});

function blocksIn(world: World) {
  return new Map(
    endpointsIn(world).map((endpoint) => {
      const known = find(hostOf(world, endpoint.host), endpoint);
      const phase = known?.state ?? 'CLOSED';
      return [idOf(endpoint), { phase, passive: phase !== 'CLOSED' && known?.isPassive === true }];
    }),
  );
}

const actionOfCall = {
  connect: 'Connect',
  listen: 'Listen',
  close: 'Close',
  abort: 'Abort',
} as const;

/** An interrupted step leaves no state, so only the crash counts. */
function stepped(context: MappingContext): Mapped {
  const { event, node, before, after } = context;
  const host = hostOf(before, node);
  const name = host && nameIn(event, host);
  if (host === undefined || name === undefined || hostOf(after, node) === undefined) return [];
  const id = idOf({ ...name, host: node });
  const arrived = arrivedIn(event);
  const known = find(host, name);
  if (arrived !== undefined)
    return known ? ['Arrive', id, classify(arrived, known, host.context.setting)] : [];
  if (event.type === 'timer') return event.timer.startsWith('wait') ? ['EndTimeWait', id] : [];
  // Giving up a call aborts the connection only in some states.
  if (event.type !== 'call') return orStutter(['Abort', id]);
  const { type } = event.operation as Operation;
  if (type === 'read' || type === 'write') return [];
  // The connection may have ended already.
  if (type === 'close' || type === 'abort') return orStutter([actionOfCall[type], id]);
  return outcomeIn(context)?.type === 'fail' ? [] : [actionOfCall[type], id];
}
