/**
 * The mapping to BackendViews.tla, for the balancer l1. Its hidden variable makes replay check
 * actions that change nothing, too.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { leaves, type Message, type Request } from '../../impl/load-balancer/message.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { messageReaders } from '../lib/step-io.ts';
import { backendsIn, balancerOf, heardBy, settingOf } from './scopes.ts';

const spec = defineSignature({
  module: 'BackendViews',
  variables: ['view', 'strayed'],
  actions: {
    Route: ['b', 'tried', 'sticky'],
    Learn: ['b', 'result', 'load'],
    TimeOut: ['b'],
    Readmit: ['b'],
    TakeOut: [],
    TakeBack: ['b', 'load'],
    Hear: ['b', 'member'],
    Crash: [],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

const { sent } = messageReaders<Message>();
const balancer = 'l1';
const down = { misses: 0, errors: 0, ejected: false, ejections: 0, cold: 0, load: 0 };

function viewOf(world: World, backend: string) {
  const view = balancerOf(world, balancer)?.views.get(backend) ?? down;
  const { misses, ejected, ejections, cold, load } = view;
  const errors = Math.min(view.errors, settingOf(world).errorsMax);
  const member = !leaves(heardBy(world, balancer, backend));
  return { member, misses, errors, ejected, ejections, cold, load };
}

/** `Set` is not an action of its own, but the update of one view in several actions. */
export const viewsMapping = spec.mapping({
  strict: true,
  hidden: ['strayed'],
  abstraction: (world) => ({
    view: new Map(backendsIn(world).map((backend) => [backend, viewOf(world, backend)])),
  }),
  actions: {
    ...environmentStutters,
    deliver: (context) =>
      context.node === balancer ? delivered(context, context.event.message as Message) : stutter,
    timer(context) {
      if (context.node !== balancer || !isUp(context)) return stutter;
      const [what, subject] = timerParts(context.event.timer);
      if (what === 'check') return ['TakeOut'];
      if (what === 'readmit') return ['Readmit', subject];
      const open = balancerOf(context.before, balancer)?.open.get(subject);
      return [['TimeOut', open?.tried.at(-1)], ...routed(context, open?.tried)];
    },
    crash: ({ node }) => (node === balancer ? ['Crash'] : stutter),
    restart: (context) => (context.node === balancer && isUp(context) ? ['TakeOut'] : stutter),
    call: stutter,
    input: stutter,
  },
});

const isUp = ({ after }: MappingContext): boolean => balancerOf(after, balancer) !== undefined;

/** Of a step that a crash interrupted, only a change of membership remains. */
function delivered(context: MappingContext, message: Message): Actions {
  const { before, after } = context;
  const { source } = message;
  const known = heardBy(before, balancer, source);
  if (message.type === 'Change') {
    const isNew = isUp(context) ? message.change > known : heardBy(after, balancer, source) > known;
    return isNew ? [['Hear', source, !leaves(message.change)]] : [];
  }
  if (!isUp(context)) return [];
  if (message.type === 'Call') return routed(context);
  if (message.type === 'Checked') return leaves(known) ? [] : [['TakeBack', source, message.load]];
  if (message.type !== 'Response') return [];
  const { number, client, result, load } = message;
  const tried = balancerOf(before, balancer)?.open.get(`${number} ${client}`)?.tried;
  if (tried === undefined || (result !== 'done' && tried.at(-1) !== source)) return [];
  return [['Learn', source, result, load], ...routed(context, tried)];
}

/** The cookie is taken from the client's operation. */
function routed(context: MappingContext, tried: readonly string[] = []): Actions {
  return sent(context, 'Request').map(({ dest, body }) => {
    const operations = context.after.history.map((one) => one.operation as Request);
    const { sticky = 'none' } = operations.find((one) => one.body === body) ?? {};
    return ['Route', dest, new Set(tried), sticky];
  });
}
