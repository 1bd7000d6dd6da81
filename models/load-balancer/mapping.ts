/**
 * The mapping to LoadBalancer.tla. A request is identified by its body, which the workload uses
 * once. The actions of a step follow from its records and messages.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import {
  type BackendRecord,
  leaves,
  type Message,
  type Request,
} from '../../impl/load-balancer/message.ts';
import { mapOf } from '../lib/collections.ts';
import { messagesIn, recordsIn } from '../lib/step-io.ts';
import { isUp } from '../lib/world.ts';
import {
  backendOf,
  backendsIn,
  balancerOf,
  balancersIn,
  changeOf,
  doneIn,
  heardBy,
  isGone,
  requestsOf,
  settingOf,
} from './scopes.ts';

const spec = defineSignature({
  module: 'LoadBalancer',
  variables: [
    'via',
    'phase',
    'tried',
    'sent',
    'working',
    'done',
    'told',
    'change',
    'heard',
    'released',
    'gone',
    'view',
  ],
  actions: {
    Ask: ['r', 'l'],
    Route: ['r', 'b'],
    Accept: ['r', 'b'],
    Finish: ['r', 'b'],
    Fail: ['r', 'b'],
    Close: ['r'],
    Tell: ['r', 'answer'],
    Leave: ['b'],
    Hear: ['l', 'b', 'n'],
    Release: ['l', 'b'],
    Remove: ['b'],
    ComeBack: ['b'],
    TakeOut: ['l', 'b'],
    TakeBack: ['l', 'b'],
    Eject: ['l', 'b'],
    Readmit: ['l', 'b'],
    CrashBackend: ['b'],
    CrashBalancer: ['l'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const requests = requestsOf(world);
    const done = doneIn(world);
    const balancers = balancersIn(world);
    const backends = backendsIn(world);
    return {
      via: mapOf(requests, (r) => (operationOf(world, r)?.operation as Request)?.via ?? 'nobody'),
      phase: mapOf(requests, (r) => phaseOf(world, r)),
      tried: mapOf(requests, (r) => new Set(openOf(world, r)?.tried)),
      sent: sentIn(world),
      working: new Set(
        backends.flatMap((b) => (backendOf(world, b)?.queue ?? []).map(({ body }) => [body, b])),
      ),
      done: mapOf(requests, (r) => done.filter(({ body }) => body === r).length),
      told: mapOf(requests, (r) => outcomeOf(world, r)),
      change: mapOf(backends, (b) => changeOf(world, b)),
      heard: mapOf(balancers, (l) => mapOf(backends, (b) => heardBy(world, l, b))),
      released: mapOf(backends, (b) => releasedOf(world, b)),
      gone: new Set(backends.filter((b) => isGone(world, b))),
      view: mapOf(balancers, (l) => mapOf(backends, (b) => viewOf(world, l, b))),
    };
  },

  actions: {
    call({ event, after }) {
      const { body, via } = event.operation as Request;
      const isLost = phaseOf(after, body) === 'closed';
      return [['Ask', body, via], ...(isLost ? [['Close', body] as const] : [])];
    },
    deliver: (context) => taken(context, context.event.message as Message),
    timer: (context) => taken(context),
    input: (context) => taken(context),
    crash: ({ node, before, after, effects }) => {
      if (balancersIn(after).includes(node)) return ['CrashBalancer', node];
      if (backendsIn(after).includes(node)) return ['CrashBackend', node];
      return effects.some(({ kind }) => kind === 'complete') ? stutter : answered(before, after);
    },
    restart: stutter,
    drop({ event }) {
      const message = event.message as Message;
      if (message.type === 'Call') return ['Close', message.body];
      return message.type === 'Request' ? ['Fail', message.body, message.dest] : stutter;
    },
  },
});

/** What a node did, in the order in which the specification has it. */
function taken(context: MappingContext, message?: Message): readonly Action[] {
  const { node, before, after } = context;
  if (balancersIn(after).includes(node))
    return [...seen(context), ...routed(context), ...closed(context)];
  return backendsIn(after).includes(node) ? worked(context, message) : answered(before, after);
}

/** Changes of the view. Of a step that a crash cut short, only what the next effects need. */
function seen({ node: l, before, after, effects }: MappingContext): readonly Action[] {
  return backendsIn(after).flatMap((b): readonly Action[] => {
    const n = heardBy(after, l, b);
    if (n !== heardBy(before, l, b)) return [['Hear', l, b, n]];
    const isEjected = effects.some(
      (effect) => effect.kind === 'setTimer' && effect.timer === `readmit ${b}`,
    );
    if (isEjected) return [['Eject', l, b]];
    const old = viewOf(before, l, b);
    const now = viewOf(after, l, b);
    if (old === now || !isUp(after, l)) return [];
    if (old === 'ejected') return [['Readmit', l, b]];
    return [[now === 'failing' ? 'TakeOut' : 'TakeBack', l, b]];
  });
}

function routed({ effects, after }: MappingContext): readonly Action[] {
  return messagesIn<Message>(effects).flatMap((message): readonly Action[] => {
    if (message.type !== 'Request') return [];
    const { body, dest } = message;
    // There is no connection to a backend that is down.
    const isLost = !isUp(after, dest);
    return [['Route', body, dest], ...(isLost ? [['Fail', body, dest] as const] : [])];
  });
}

function closed({ node, before, after }: MappingContext): readonly Action[] {
  if (!isUp(after, node)) return [];
  return requestsOf(after)
    .filter((r) => phaseOf(before, r) !== phaseOf(after, r) && phaseOf(after, r) === 'closed')
    .map((r) => ['Close', r]);
}

function worked(context: MappingContext, message?: Message): readonly Action[] {
  const { node: b, before, after, effects } = context;
  const written = recordsIn<BackendRecord>(effects).flatMap((record): readonly Action[] => {
    if (record.type === 'done') return [['Finish', record.body, b]];
    if (record.type === 'removed') return [['Remove', b]];
    if (record.type === 'deregistered') return [];
    return [[leaves(record.change) ? 'Leave' : 'ComeBack', b]];
  });
  if (message?.type === 'Heard') {
    const isReleased = releasedOf(after, b).size > releasedOf(before, b).size;
    return [...(isReleased ? [['Release', message.source, b] as const] : []), ...written];
  }
  const now = backendOf(after, b);
  if (message?.type !== 'Request' || now === undefined) return written;
  const isTaken = now.queue.length > (backendOf(before, b)?.queue.length ?? 0);
  return [[isTaken ? 'Accept' : 'Fail', message.body, b]];
}

/** The last request of a client, if its end is known. */
function answered(before: World, after: World): readonly Action[] {
  return requestsOf(after)
    .filter((r) => outcomeOf(before, r) !== outcomeOf(after, r))
    .map((r) => ['Tell', r, outcomeOf(after, r)]);
}

const operationOf = ({ history }: World, r: string) =>
  history.find(({ operation }) => (operation as Request).body === r);

function outcomeOf(world: World, r: string) {
  const outcome = operationOf(world, r)?.outcome?.type;
  return outcome === undefined ? 'nothing' : { ok: 'ok', fail: 'failed', info: 'unknown' }[outcome];
}

function phaseOf(world: World, r: string): string {
  if (operationOf(world, r) === undefined) return 'new';
  const inFlight = world.network.inFlight as readonly Message[];
  if (inFlight.some((message) => message.type === 'Call' && message.body === r)) return 'asked';
  return openOf(world, r) === undefined ? 'closed' : 'open';
}

function openOf(world: World, r: string) {
  return balancersIn(world)
    .flatMap((l) => [...(balancerOf(world, l)?.open.values() ?? [])])
    .find(({ body }) => body === r);
}

function sentIn({ network }: World): ReadonlySet<readonly [string, NodeId]> {
  const inFlight = network.inFlight as readonly Message[];
  return new Set(
    inFlight.flatMap((message) =>
      message.type === 'Request' ? [[message.body, message.dest] as const] : [],
    ),
  );
}

/** A backend that is down remembers no answers. */
function releasedOf(world: World, b: NodeId): ReadonlySet<NodeId> {
  const state = backendOf(world, b);
  if (isGone(world, b)) return new Set(balancersIn(world));
  if (state === undefined || !leaves(changeOf(world, b))) return new Set();
  return new Set(balancersIn(world).filter((l) => !state.unacknowledged.includes(l)));
}

function viewOf(world: World, l: NodeId, b: NodeId) {
  const view = balancerOf(world, l)?.views.get(b);
  if (view?.ejected === true) return 'ejected';
  return (view?.misses ?? 0) > settingOf(world).missesMax ? 'failing' : 'healthy';
}
