/**
 * The mapping to specs/cdn/CdnHierarchy.tla. A hop through the overlay network is a stuttering
 * step.
 */
import {
  type ActionOf,
  defineSignature,
  keyOf,
  type MappingContext,
  setupOf,
  stutter,
  type World,
} from 'lockstep/model';
import type { Payload } from '../../impl/cdn/message.ts';
import { serversOf } from '../../impl/cdn/options.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { uninterrupted } from '../lib/whole-step.ts';
import {
  cacheOf,
  clearedAt,
  fillsAt,
  hierarchyOf,
  ledgerOf,
  messageOf,
  messagesOf,
  numberOf,
  payloadsIn,
  purgesOf,
  storedAt,
  writesOf,
} from './projection.ts';
import { origin, type Setup } from './scopes.ts';

const spec = defineSignature({
  module: 'CdnHierarchy',
  variables: ['newest', 'requests', 'stored', 'fills', 'messages', 'purges', 'cleared', 'crashes'],
  actions: {
    Get: ['e', 'v'],
    Return: ['m'],
    Write: [],
    Respond: ['m'],
    Hit: ['c', 'm'],
    CollapseWait: ['c', 'm'],
    Miss: ['c', 'm'],
    Fill: ['c', 'm'],
    Purge: [],
    ApplyPurge: ['e', 'n'],
    GiveUp: ['c', 'r'],
    Lose: ['m'],
    Evict: ['c'],
    Discard: ['c'],
    Crash: ['c'],
  },
});

type Action = ActionOf<typeof spec>;

export const isServer = ({ node, before }: MappingContext): boolean =>
  serversOf(setupOf<Setup>(before).settings).includes(node);

/** The message of a delivery that has reached its end. */
export function arrived({ event, node }: MappingContext): Payload | undefined {
  const [payload] = event.type === 'deliver' ? payloadsIn([event.message]) : [];
  return payload?.dest === node ? payload : undefined;
}

export const mapping = spec.mapping({
  strict: true,
  abstraction: hierarchyOf,
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    call: actionsOf,
    input: actionsOf,
    drop: ({ before, after }) => lost(before, after),
    crash: (context) => (isServer(context) ? ['Crash', context.node] : stutter),
    restart: stutter,
  },
});

/** The messages that a crash kept from being sent count as lost. */
function actionsOf(context: MappingContext): readonly Action[] {
  const { before, after } = context;
  const whole = uninterrupted(context);
  const own = handled(context, whole) ?? timedOut(context) ?? changed(context);
  const made = ledgerOf(after).requests.slice(ledgerOf(before).requests.length);
  const gets = made.map(({ edge, variant }): Action => ['Get', edge, variant]);
  return [...own, ...gets, ...(whole === after ? [] : lost(whole, after))];
}

function lost(from: World, after: World): readonly Action[] {
  const left = new Set(messagesOf(after).map(keyOf));
  return messagesOf(after, from)
    .filter((message) => !left.has(keyOf(message)))
    .map((message) => ['Lose', message]);
}

function handled(context: MappingContext, whole: World): readonly Action[] | undefined {
  const { node, before } = context;
  const payload = arrived(context);
  const message = payload && messageOf(before, payload);
  if (payload === undefined || message === undefined) return undefined;
  if (payload.type === 'Response')
    return [
      cacheOf(before, node)?.open.has(payload.id) ? ['Fill', node, message] : ['Return', message],
    ];
  if (node === origin) return [['Respond', message]];
  const count = (world: World) => cacheOf(world, node)?.open.size ?? 0;
  if (count(whole) > count(before)) return [['Miss', node, message]];
  const isAnswered = whole.network.inFlight.length === before.network.inFlight.length;
  return [[isAnswered ? 'Hit' : 'CollapseWait', node, message]];
}

function timedOut({ event, node, before }: MappingContext): readonly Action[] | undefined {
  const given = event.type === 'input' ? (event.input as { readonly timer?: string }) : undefined;
  const [what, id] = timerParts((event.type === 'timer' ? event.timer : given?.timer) ?? '');
  const fill = what === 'wait' ? cacheOf(before, node)?.open.get(id) : undefined;
  const number = fill && numberOf(before, fill.request);
  return number === undefined ? undefined : [['GiveUp', node, number]];
}

/** Writes and purges, and what the traffic of other pages does to this one. */
function changed(context: MappingContext): readonly Action[] {
  const { node, before, after } = context;
  if (writesOf(after).length > writesOf(before).length) return [['Write']];
  if (purgesOf(after).length > purgesOf(before).length) return [['Purge']];
  if (clearedAt(after, node) > clearedAt(before, node))
    return [['ApplyPurge', node, clearedAt(after, node)]];
  if (cacheOf(after, node) === undefined) return [];
  if (keyOf(fillsAt(after, node)) !== keyOf(fillsAt(before, node))) return [['Discard', node]];
  return storedAt(after, node).length < storedAt(before, node).length ? [['Evict', node]] : [];
}
